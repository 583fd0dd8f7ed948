package dev.glomers.runner.report.answer;

import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.joining;

import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.report.analysis.Dimension;
import dev.glomers.runner.report.effects.Variant;
import dev.glomers.runner.report.format.Bound;
import dev.glomers.runner.report.format.SafeText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Says with which values of a numeric axis all repeats are valid, and each limit of the experiment holds. */
record Thresholds(Dimension axis, List<Contest> contests) {
    /** {@code The limit msgs-per-op < 30 holds up to 10 nodes (not with 25) for flood; holds up to 25 nodes for star.} */
    List<String> sentences() {
        List<CellRecord> tests = contests.stream()
                .flatMap(contest -> contest.alternatives().stream())
                .flatMap(it -> it.cells().stream())
                .toList();
        List<String> sentences = new ArrayList<>();
        if (tests.stream().anyMatch(CellRecord::showsBrokenNodes)) {
            sentence("The tests ", "are valid", "fail", test -> Stream.of(!test.showsBrokenNodes()))
                    .ifPresent(sentences::add);
        }
        tests.stream()
                .flatMap(cell -> cell.expectations().stream())
                // A limit of 0, as on lost values, is news only when it is missed.
                .filter(result -> Bound.of(result)
                        .filter(limit -> limit.value() > 0 || !result.met())
                        .isPresent())
                // Missed limits come first.
                .sorted(comparing(CellRecord.ExpectationResult::met))
                .map(Thresholds::name)
                .distinct()
                .flatMap(limit ->
                        sentence("The limit " + limit + " ", "holds", "is missed", test -> results(test, limit))
                                .stream())
                .forEach(sentences::add);
        return sentences;
    }

    private static String name(CellRecord.ExpectationResult limit) {
        return SafeText.visible(limit.metric() + " " + limit.expected());
    }

    /** Whether the test is within the limit. A failed test can miss a limit, but does not count as meeting it. */
    private static Stream<Boolean> results(CellRecord test, String limit) {
        return test.expectations().stream()
                .filter(result -> name(result).equals(limit) && !(result.met() && test.showsBrokenNodes()))
                .map(CellRecord.ExpectationResult::met);
    }

    private Optional<String> sentence(
            String subject, String holds, String fails, Function<CellRecord, Stream<Boolean>> judge) {
        List<String> clauses = new ArrayList<>();
        CellGroup.by(contests, contest -> range(contest, holds, fails, judge))
                .forEach((range, alike) ->
                        range.ifPresent(words -> clauses.add(words + new SettingScope(contests).of(alike))));
        return clauses.isEmpty() ? Optional.empty() : Optional.of(subject + String.join("; ", clauses) + ".");
    }

    /** Empty if no test of the contest was judged. */
    private Optional<String> range(
            Contest contest, String holds, String fails, Function<CellRecord, Stream<Boolean>> judge) {
        List<Integer> met = new ArrayList<>();
        // A mean can be within a limit that single repeats miss, so each missed value has its share of the tests.
        Map<Integer, String> missed = new TreeMap<>();
        for (Alternative alternative : contest.alternatives()) {
            List<Boolean> results = alternative.cells().stream()
                    .filter(cell -> Variant.isMeasured(cell) || cell.showsBrokenNodes())
                    .flatMap(judge)
                    .toList();
            int misses = Collections.frequency(results, false);
            if (misses > 0) {
                missed.put(
                        alternative.index(),
                        misses < results.size() ? " in " + misses + " of " + results.size() + " tests" : "");
            } else if (!results.isEmpty() && alternative.failures() == 0) {
                met.add(alternative.index());
            }
        }
        if (met.isEmpty()) {
            return missed.isEmpty()
                    ? Optional.empty()
                    : Optional.of(fails + " with " + axis.words(List.copyOf(missed.keySet()))
                            + (missed.values().stream().allMatch(String::isEmpty) ? "" : " in some repeats"));
        }
        int last = met.get(met.size() - 1);
        if (met.size() == axis.size()) {
            return Optional.of(holds + " throughout");
        }
        boolean isPrefix = last > 0 && last == met.size() - 1;
        String beyond = missed.entrySet().stream()
                .limit(isPrefix ? 1 : missed.size())
                .map(it -> axis.values().get(it.getKey()) + it.getValue())
                .collect(joining(" or ", " (not with ", ")"));
        return Optional.of(holds
                + (isPrefix ? " up to " + axis.words(last) : " with " + axis.words(met))
                + (missed.isEmpty() ? "" : beyond));
    }
}
