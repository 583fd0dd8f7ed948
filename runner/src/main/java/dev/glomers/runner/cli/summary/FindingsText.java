package dev.glomers.runner.cli.summary;

import static java.util.Comparator.comparing;

import dev.glomers.bench.support.Enumeration;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.cli.common.Terminal.Style;
import dev.glomers.runner.report.answer.Answer;
import dev.glomers.runner.report.answer.AnswerTable;
import dev.glomers.runner.report.answer.Finding;
import dev.glomers.runner.report.format.StatusMark;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * The answers of a run in the terminal. They get as much detail as the screen has room for.
 *
 * @param others the tests that no answer covers
 */
record FindingsText(Terminal terminal, List<Answer> answers, List<CellRecord> others) {
    private static final int MAX_NAMED = 4;

    /** The parts of an answer, in the order in which they get room. */
    private enum Rank {
        /** The failures, and the choice or else the first finding. */
        LEAD,
        /** The map to which the lead refers. */
        MAP_OF_LEAD,
        DETAILS_OF_LEAD,
        SENTENCE,
        MAP,
        DETAILS,
        TABLE,
        BRIEF_TABLE,
        /** A map that only says where a general lead is clear. */
        OTHER_MAP,
        EMPTY_LINE,
        EVIDENCE,
        NOTES
    }

    /** Lines that are shown together or not at all. */
    private static final class Part {
        private final Rank rank;
        private final List<String> lines;
        private boolean isShown;
        private BooleanSupplier isWanted = () -> true;

        Part(Rank rank, List<String> lines) {
            this.rank = rank;
            this.lines = lines;
        }

        Part onlyIf(BooleanSupplier condition) {
            isWanted = condition;
            return this;
        }
    }

    /** Everything, however many lines that takes. */
    void printAll() {
        lines(Integer.MAX_VALUE, true).forEach(terminal::println);
    }

    /** The lead of each answer comes first. The room that is left goes to further findings, and then to details. */
    List<String> lines(int room) {
        return lines(room, false);
    }

    private List<String> lines(int room, boolean isWhole) {
        List<Part> parts = new ArrayList<>();
        int shown = 0;
        for (Answer answer : answers) {
            List<Part> own = parts(answer, isWhole);
            if (shown > 0
                    && height(parts) + own.get(0).lines.size() + rest(shown + 1).size() > room) {
                break;
            }
            own.get(0).isShown = true;
            parts.addAll(own);
            shown++;
        }
        List<String> rest = rest(shown);
        for (Part part : parts.stream().sorted(comparing(it -> it.rank)).toList()) {
            part.isShown |= part.isWanted.getAsBoolean() && height(parts) + part.lines.size() + rest.size() <= room;
        }
        List<String> lines = new ArrayList<>();
        parts.stream().filter(part -> part.isShown).forEach(part -> lines.addAll(part.lines));
        lines.addAll(rest);
        return lines.get(lines.size() - 1).isEmpty() ? lines.subList(0, lines.size() - 1) : lines;
    }

    private static int height(List<Part> parts) {
        return parts.stream()
                .filter(part -> part.isShown)
                .mapToInt(part -> part.lines.size())
                .sum();
    }

    /** In the order of the screen. The lead is the first. */
    private List<Part> parts(Answer answer, boolean isWhole) {
        List<Part> parts = new ArrayList<>();
        List<String> lead = new ArrayList<>();
        if (!answer.failures().isEmpty()) {
            lead.addAll(bold(answer.prefix() + String.join(" ", answer.failures())));
        }
        answer.choice().ifPresent(choice -> {
            lead.addAll(bold(answer.prefix() + choice.sentence()));
            parts.add(new Part(Rank.LEAD, lead));
            parts.add(new Part(Rank.DETAILS_OF_LEAD, detail(choice.details())));
            choice.map().ifPresent(map -> parts.add(new Part(Rank.MAP_OF_LEAD, table(map))));
        });
        for (Finding finding : answer.findings()) {
            boolean isLead = parts.isEmpty();
            List<String> claim =
                    bold((answer.prefix() + finding.sentence() + " " + String.join(" ", finding.caveats())).strip());
            Part sentence = isLead
                    ? new Part(
                            Rank.LEAD,
                            Stream.concat(lead.stream(), claim.stream()).toList())
                    : new Part(Rank.SENTENCE, claim);
            // The only answer of a run keeps all its metrics, however narrow the screen is.
            sentence.isShown = answers.size() == 1;
            parts.add(sentence);
            parts.addAll(below(sentence, finding, isWhole));
        }
        return parts;
    }

    private List<Part> below(Part sentence, Finding finding, boolean isWhole) {
        boolean isLead = sentence.rank == Rank.LEAD;
        Rank ofMap = isLead ? Rank.MAP_OF_LEAD : Rank.MAP;
        AnswerTable whole = finding.table().shortened();
        boolean fits = isWhole || new TableText(terminal, whole).fitsAcross();
        Part table = new Part(Rank.TABLE, table(whole)).onlyIf(() -> sentence.isShown && fits);
        Part brief = new Part(Rank.BRIEF_TABLE, table(finding.briefTable().shortened()))
                .onlyIf(() -> sentence.isShown && !table.isShown && !finding.dependsOnSetting());
        BooleanSupplier follows = () -> sentence.isShown;
        return List.of(
                new Part(isLead ? Rank.DETAILS_OF_LEAD : Rank.DETAILS, detail(finding.details())).onlyIf(follows),
                new Part(Rank.EVIDENCE, detail(finding.evidence())).onlyIf(follows),
                new Part(Rank.NOTES, detail(String.join(" ", finding.notes()))).onlyIf(() -> isWhole),
                new Part(
                                finding.dependsOnSetting() ? ofMap : Rank.OTHER_MAP,
                                finding.map().map(this::table).orElse(List.of()))
                        .onlyIf(follows),
                table,
                brief,
                new Part(Rank.EMPTY_LINE, List.of("")).onlyIf(() -> table.isShown || brief.isShown));
    }

    private List<String> bold(String text) {
        return terminal.linesOf(screen -> screen.text(text, Style.BOLD));
    }

    private List<String> detail(String text) {
        return text.isEmpty() ? List.of() : terminal.linesOf(screen -> screen.detail(text));
    }

    private List<String> table(AnswerTable table) {
        return terminal.linesOf(screen -> new TableText(screen, table).print());
    }

    /** Names the cases that follow so many answers, and those without an answer. */
    private List<String> rest(int shown) {
        Map<String, List<CellRecord>> cases = new LinkedHashMap<>();
        answers.subList(shown, answers.size()).forEach(answer -> cases.put(answer.name(), answer.cells()));
        cases.putAll(CellGroup.by(others, CellRecord::name));
        if (cases.isEmpty()) {
            return List.of();
        }
        List<String> failed = cases.entrySet().stream()
                .filter(each -> !StatusMark.ofAll(each.getValue()).isAsExpected())
                .map(Map.Entry::getKey)
                .toList();
        String text = "The report also has the results of " + Enumeration.some(List.copyOf(cases.keySet()), MAX_NAMED)
                + "." + (failed.isEmpty() ? "" : " Not all tests pass in " + Enumeration.some(failed, MAX_NAMED) + ".");
        return terminal.linesOf(screen -> screen.text(Terminal.printable(text)));
    }
}
