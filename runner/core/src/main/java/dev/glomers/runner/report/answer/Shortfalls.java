package dev.glomers.runner.report.answer;

import static java.util.Comparator.comparing;

import dev.glomers.bench.support.Enumeration;
import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.report.analysis.CaseSummary;
import dev.glomers.runner.report.analysis.Dimension;
import dev.glomers.runner.report.format.Axes;
import dev.glomers.runner.report.format.SafeText;
import dev.glomers.runner.report.format.SettingWords;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Says which designs fail or miss a limit, and under which conditions. */
final class Shortfalls {

    private static final int MAX_SENTENCES = 4;

    private Shortfalls() {}

    /** {@code star and tree pass all their tests.} Without designs, it names values of the axis. Empty unless others fall short. */
    static Optional<String> survivors(CaseSummary summary) {
        Dimension axis = summary.designs().orElse(summary.by());
        List<Alternative> values = Contest.of(summary.cells(), axis, List.of()).alternatives();
        List<Integer> passing = values.stream()
                .filter(Alternative::passes)
                .map(Alternative::index)
                .toList();
        if (passing.isEmpty() || !summary.isComparable() || values.stream().noneMatch(Alternative::fallsShort)) {
            return Optional.empty();
        }
        List<String> names = passing.stream().map(axis.labels()::get).toList();
        return Optional.of(
                summary.designs().isEmpty()
                        ? "All tests with " + axis.words(passing) + " pass."
                        : Enumeration.some(names, 4)
                                + (names.size() == 1 ? " passes all its tests." : " pass all their tests."));
    }

    /** {@code naive fails in 4 of 6 tests with kills or partitions.} Designs that fare alike share a sentence. */
    static List<String> sentences(List<CellRecord> cells) {
        Map<Shortfall, List<String>> names = new LinkedHashMap<>();
        List<String> designAxes = Axes.ofDesigns(cells);
        CellGroup.by(Axes.sorted(cells, designAxes), cell -> Axes.label(cell, designAxes))
                .forEach((name, tests) -> of(tests)
                        .forEach(it -> names.computeIfAbsent(it, any -> new ArrayList<>())
                                .add(name)));
        List<String> sentences = new ArrayList<>();
        names.entrySet().stream()
                .sorted(comparing(it -> it.getKey().isExpected()))
                .limit(MAX_SENTENCES)
                .forEach(it -> sentences.add(it.getKey().sentence(it.getValue())));
        if (names.size() > MAX_SENTENCES) {
            sentences.add("Other tests fail or miss limits, too.");
        }
        return sentences;
    }

    /**
     * @param limit empty for a failure
     * @param total how many tests ran under the conditions that {@code where} names
     */
    private record Shortfall(String limit, boolean isExpected, int count, int total, String where) {

        String sentence(List<String> designs) {
            String tests =
                    (total == 1 ? "the test" : UnitFormat.count(count) + " of " + Plural.of(total, "test")) + where;
            String end = isExpected ? ", as expected." : ".";
            return designs.get(0).isEmpty()
                    ? Character.toUpperCase(tests.charAt(0)) + tests.substring(1) + " "
                            + (limit.isEmpty() ? (count == 1 ? "is" : "are") + " not valid" : verb(count)) + end
                    : Enumeration.some(designs, 4) + (designs.size() > 1 ? " each " : " ") + verb(designs.size())
                            + " in " + tests + end;
        }

        private String verb(int subjects) {
            if (limit.isEmpty()) {
                return subjects == 1 ? "fails" : "fail";
            }
            return (subjects == 1 ? "misses " : "miss ") + limit;
        }
    }

    private static List<Shortfall> of(List<CellRecord> ofDesign) {
        List<Shortfall> shortfalls = new ArrayList<>();
        List<CellRecord> failed =
                ofDesign.stream().filter(CellRecord::showsBrokenNodes).toList();
        CellGroup.by(failed, CellRecord::outcome).values().forEach(alike -> shortfalls.add(of("", alike, ofDesign)));
        Map<String, List<CellRecord>> byLimit = new LinkedHashMap<>();
        for (CellRecord cell : ofDesign) {
            for (CellRecord.ExpectationResult missed : Alternative.missedLimits(cell)) {
                byLimit.computeIfAbsent(missed.metric() + " " + missed.expected(), any -> new ArrayList<>())
                        .add(cell);
            }
        }
        byLimit.forEach((limit, alike) -> shortfalls.add(of(SafeText.visible(limit), alike, ofDesign)));
        return shortfalls;
    }

    private static Shortfall of(String limit, List<CellRecord> affected, List<CellRecord> ofDesign) {
        List<CellRecord> comparable = new ArrayList<>(ofDesign);
        comparable.removeIf(cell -> !cell.wasJudged());
        List<String> conditions = new ArrayList<>();
        for (String axis : Axes.of(ofDesign)) {
            List<String> values = Axes.values(affected, axis);
            if (comparable.removeIf(cell -> !values.contains(Axes.value(cell, axis)))) {
                conditions.add(SettingWords.atAnyOf(axis, values));
            }
        }
        String where = conditions.isEmpty() ? "" : " with " + Enumeration.and(conditions);
        return new Shortfall(
                limit, affected.get(0).outcome() == Outcome.PASSED, affected.size(), comparable.size(), where);
    }
}
