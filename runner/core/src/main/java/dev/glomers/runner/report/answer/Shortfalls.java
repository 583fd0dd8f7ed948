package dev.glomers.runner.report.answer;

import static java.util.Comparator.comparing;

import dev.glomers.bench.support.Enumeration;
import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.report.analysis.CaseSummary;
import dev.glomers.runner.report.analysis.Dimension;
import dev.glomers.runner.report.effects.Variant;
import dev.glomers.runner.report.format.Axes;
import dev.glomers.runner.report.format.SafeText;
import dev.glomers.runner.report.format.SettingWords;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Says which designs fail or miss a limit, and under which conditions. These are counts of facts, and need no statistics. */
final class Shortfalls {
    private static final int MAX_SENTENCES = 3;
    private static final int MAX_CONDITIONS = 2;
    private static final int MAX_NAMED = 3;

    /** What some tests do wrong: they {@code lose} {@code values}, or {@code miss} {@code the limit ...}. */
    private record Wrong(String verb, String object, boolean isLimit, boolean isExpected) {
        static List<Wrong> of(CellRecord test) {
            if (!test.showsBrokenNodes()) {
                return Alternative.missedLimits(test).stream()
                        .map(missed -> new Wrong("miss", " " + limit(missed), true, false))
                        .toList();
            }
            boolean isExpected = test.outcome() == Outcome.PASSED;
            if (Objects.requireNonNullElse(test.metric(Metric.LOST_COUNT), 0.0) > 0) {
                return List.of(new Wrong("lose", " values", false, isExpected));
            }
            boolean isDown = test.status() == CellStatus.UNKNOWN || test.status() == CellStatus.HUNG;
            return List.of(
                    isDown
                            ? new Wrong("stop", " serving", false, isExpected)
                            : new Wrong("fail", "", false, isExpected));
        }

        private static String limit(CellRecord.ExpectationResult result) {
            return SafeText.visible("the limit " + result.metric() + " " + result.expected());
        }

        String predicate(boolean isPlural) {
            return verb + (isPlural ? "" : verb.endsWith("s") ? "es" : "s") + object;
        }
    }

    /**
     * @param upTo the last value of a numeric axis before the tests go wrong; empty if there is none
     * @param where the conditions of the tests that are counted; may be empty
     */
    private record Shortfall(Wrong wrong, String upTo, String where, int count, int total) {
        /** {@code Under partition, naive loses values in all 3 tests.} */
        String sentence(List<String> designs) {
            String names = Enumeration.some(designs, MAX_NAMED);
            String tests = total == 1
                    ? "the only test"
                    : (count == total ? Amounts.all(total) : UnitFormat.count(count) + " of " + UnitFormat.count(total))
                            + " tests";
            String predicate = wrong.predicate(names.isEmpty() ? count > 1 : designs.size() > 1);
            String clause = names.isEmpty()
                    ? tests + " " + predicate
                    : names + (designs.size() > 1 ? " each " : " ") + predicate + " in " + tests;
            String sentence = where.isEmpty()
                    ? names.isEmpty() ? Amounts.capitalized(clause) : clause
                    : Amounts.capitalized(where) + ", " + clause;
            return (upTo.isEmpty()
                            ? ""
                            : "All tests" + (names.isEmpty() ? "" : " of " + names) + " are valid up to " + upTo + ". ")
                    + sentence
                    + (wrong.isExpected() ? ", as expected." : ".");
        }
    }

    private Shortfalls() {}

    /**
     * The shortfalls of a case, and then the designs that have none.
     *
     * @param hasLimits whether missed limits are told too
     */
    static List<String> of(CaseSummary summary, boolean hasLimits) {
        List<String> sentences =
                sentences(summary.cells(), Optional.of(summary.by()).filter(Dimension::isNumeric), hasLimits);
        Optional<Dimension> designs = summary.designs().filter(axis -> !axis.equals(summary.by()) || !axis.isNumeric());
        List<Alternative> spared = designs.stream()
                .flatMap(axis -> Contest.of(summary.cells(), axis, List.of()).alternatives().stream())
                .filter(Alternative::meetsLimits)
                .toList();
        if (!sentences.isEmpty() && !spared.isEmpty()) {
            long undecided = spared.stream()
                    .flatMap(it -> it.cells().stream())
                    .filter(test -> !Variant.isMeasured(test))
                    .count();
            sentences.add(Enumeration.some(
                            spared.stream().map(Alternative::name).toList(), MAX_NAMED + 1)
                    + (spared.size() == 1 ? " passes all its tests" : " pass all their tests")
                    + (undecided == 0 ? "." : ", except for " + UnitFormat.count(undecided) + " without a verdict."));
        }
        return sentences;
    }

    /** Designs that fare alike share a sentence. Along a numeric axis, a sentence says up to where all is well. */
    private static List<String> sentences(List<CellRecord> cells, Optional<Dimension> numbers, boolean hasLimits) {
        List<String> designAxes = new ArrayList<>(Axes.ofDesigns(cells));
        numbers.ifPresent(axis -> designAxes.removeAll(axis.parameters()));
        Map<Shortfall, List<String>> names = new LinkedHashMap<>();
        CellGroup.by(Axes.sorted(cells, designAxes), cell -> Axes.label(cell, designAxes))
                .forEach((name, tests) -> tests.stream()
                        .flatMap(test -> Wrong.of(test).stream())
                        .filter(wrong -> hasLimits || !wrong.isLimit())
                        .distinct()
                        .forEach(wrong -> names.computeIfAbsent(
                                        shortfall(wrong, tests, numbers), any -> new ArrayList<>())
                                .add(name)));
        List<String> sentences = new ArrayList<>();
        names.entrySet().stream()
                .sorted(comparing((Map.Entry<Shortfall, List<String>> it) ->
                                it.getKey().wrong().isExpected())
                        .thenComparing(it -> it.getKey().wrong().isLimit()))
                .limit(MAX_SENTENCES)
                .forEach(it -> sentences.add(it.getKey().sentence(it.getValue())));
        if (names.size() > MAX_SENTENCES) {
            sentences.add("Further tests fail or miss a limit.");
        }
        return sentences;
    }

    private static Shortfall shortfall(Wrong wrong, List<CellRecord> ofDesign, Optional<Dimension> numbers) {
        List<CellRecord> affected = new ArrayList<>(ofDesign);
        affected.removeIf(test -> !Wrong.of(test).contains(wrong));
        List<CellRecord> counted = new ArrayList<>(ofDesign);
        counted.removeIf(test -> !test.wasJudged());
        List<SettingWords.Place> conditions = new ArrayList<>();
        String upTo = "";
        if (numbers.isPresent() && !wrong.isLimit()) {
            Dimension axis = numbers.get();
            int first = affected.stream().mapToInt(axis::indexOf).min().orElseThrow();
            List<CellRecord> below =
                    ofDesign.stream().filter(test -> axis.indexOf(test) < first).toList();
            boolean lasts = counted.stream()
                    .anyMatch(test -> axis.indexOf(test) == axis.size() - 1 && !Variant.isMeasured(test));
            if (lasts && !below.isEmpty() && below.stream().allMatch(Variant::isMeasured)) {
                upTo = axis.words(below.stream().mapToInt(axis::indexOf).max().orElseThrow());
                Stream.of(affected, counted).forEach(tests -> tests.removeIf(test -> axis.indexOf(test) != first));
                conditions.add(axis.place(List.of(first)));
            }
        }
        for (String axis : Axes.of(ofDesign)) {
            List<String> values = Axes.values(affected, axis);
            boolean isOfFaults = axis.equals(Axes.NEMESIS) && !values.contains(Axes.NONE);
            if (conditions.size() < MAX_CONDITIONS
                    && (values.size() <= MAX_NAMED || isOfFaults)
                    && counted.removeIf(test -> !values.contains(Axes.value(test, axis)))) {
                conditions.add(SettingWords.place(axis, values));
            }
        }
        return new Shortfall(
                wrong,
                upTo,
                SettingWords.together(conditions),
                affected.size(),
                Math.max(affected.size(), counted.size()));
    }
}
