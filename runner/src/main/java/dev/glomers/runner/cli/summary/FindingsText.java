package dev.glomers.runner.cli.summary;

import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.joining;

import dev.glomers.bench.support.Enumeration;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.cli.common.Terminal.Style;
import dev.glomers.runner.report.answer.Answer;
import dev.glomers.runner.report.answer.Finding;
import dev.glomers.runner.report.format.StatusMark;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The answers of a run in the terminal. They get as much detail as the screen has room for.
 *
 * @param others the tests that no answer covers
 */
record FindingsText(Terminal terminal, List<Answer> answers, List<CellRecord> others) {
    private static final int MAX_NAMED = 4;

    /** What a finding shows. Each one includes those before it. */
    private enum Detail {
        SENTENCE,
        QUALIFICATIONS,
        BRIEF_TABLE,
        TABLE,
        NOTES
    }

    /** Everything, however many lines that takes. */
    void printAll() {
        lines(Collections.nCopies(findings(), Detail.NOTES), answers.size()).forEach(terminal::println);
    }

    /** Failures and sentences come first. The room that is left goes to details, beginning with the first finding. */
    List<String> lines(int room) {
        List<Detail> details = new ArrayList<>(Collections.nCopies(findings(), Detail.SENTENCE));
        int shown = 1;
        while (shown < answers.size() && lines(details, shown + 1).size() <= room) {
            shown++;
        }
        for (Detail more : List.of(Detail.QUALIFICATIONS, Detail.BRIEF_TABLE, Detail.TABLE)) {
            for (int index = 0; index < findings(shown); index++) {
                Detail before = details.set(index, more);
                if (lines(details, shown).size() > room) {
                    details.set(index, before);
                }
            }
        }
        return lines(details, shown);
    }

    private int findings() {
        return findings(answers.size());
    }

    private int findings(int shownAnswers) {
        return answers.stream()
                .limit(shownAnswers)
                .mapToInt(answer -> answer.findings().size())
                .sum();
    }

    private List<String> lines(List<Detail> details, int shownAnswers) {
        return terminal.linesOf(screen -> {
            int index = 0;
            for (Answer answer : answers.subList(0, shownAnswers)) {
                String name = answer.name().isEmpty() ? "" : answer.name() + ": ";
                if (!answer.failures().isEmpty()) {
                    screen.text(name + String.join(" ", answer.failures()), Style.BOLD);
                }
                for (Finding finding : answer.findings()) {
                    if (index > 0 && details.get(index - 1).compareTo(Detail.BRIEF_TABLE) >= 0) {
                        screen.println();
                    }
                    print(screen, name, finding, details.get(index++));
                }
            }
            printOthers(screen, answers.subList(shownAnswers, answers.size()));
        });
    }

    private static void print(Terminal screen, String name, Finding finding, Detail detail) {
        if (detail == Detail.SENTENCE) {
            screen.text((name + finding.sentence() + " " + String.join(" ", finding.caveats())).strip(), Style.BOLD);
            return;
        }
        screen.text(name + finding.sentence(), Style.BOLD);
        String more = Stream.of(
                        finding.qualifications(),
                        finding.evidence(),
                        detail == Detail.NOTES ? String.join(" ", finding.notes()) : "")
                .filter(sentence -> !sentence.isEmpty())
                .collect(joining(" "));
        if (!more.isEmpty()) {
            screen.detail(more);
        }
        if (detail != Detail.QUALIFICATIONS) {
            TableText whole = new TableText(screen, finding.table());
            boolean isWhole = detail == Detail.NOTES
                    || finding.contests().size() == 1
                    || detail == Detail.TABLE && whole.fitsAcross();
            (isWhole ? whole : new TableText(screen, finding.briefTable())).print();
        }
    }

    /** Those that did not pass come first. */
    private void printOthers(Terminal screen, List<Answer> leftOut) {
        Map<String, List<CellRecord>> parts = new LinkedHashMap<>();
        leftOut.forEach(answer -> parts.put(answer.name(), answer.cells()));
        parts.putAll(CellGroup.by(others, CellRecord::name));
        List<String> names = parts.entrySet().stream()
                .sorted(comparing(part -> StatusMark.ofAll(part.getValue()).isAsExpected()))
                .map(part -> StatusMark.ofAll(part.getValue()).sign() + " " + Terminal.printable(part.getKey()))
                .toList();
        if (!names.isEmpty()) {
            screen.text("Also in the report: " + Enumeration.some(names, MAX_NAMED));
        }
    }
}
