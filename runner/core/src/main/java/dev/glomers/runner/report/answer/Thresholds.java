package dev.glomers.runner.report.answer;

import static java.util.stream.Collectors.joining;

import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.report.analysis.Dimension;
import dev.glomers.runner.report.effects.Variant;
import dev.glomers.runner.report.format.Bound;
import dev.glomers.runner.report.format.SafeText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Says up to which value of a numeric axis each limit of the experiment holds in all repeats. */
final class Thresholds {
    private Thresholds() {}

    /** {@code msgs-per-op < 30 holds up to 10 nodes (not with 25) for flood; holds up to 25 nodes for star.} */
    static List<String> sentences(Dimension axis, List<Contest> contests) {
        return contests.stream()
                .flatMap(contest -> contest.alternatives().stream())
                .flatMap(it -> it.cells().stream())
                .flatMap(cell -> cell.expectations().stream())
                // A limit of 0, as on lost values, is news only when it is missed.
                .filter(result -> Bound.of(result)
                        .filter(limit -> limit.value() > 0 || !result.met())
                        .isPresent())
                .map(Thresholds::name)
                .distinct()
                .flatMap(limit -> sentence(limit, axis, contests).stream())
                .toList();
    }

    private static String name(CellRecord.ExpectationResult limit) {
        return SafeText.visible(limit.metric() + " " + limit.expected());
    }

    private static Optional<String> sentence(String limit, Dimension axis, List<Contest> contests) {
        List<String> clauses = new ArrayList<>();
        CellGroup.by(contests, contest -> range(limit, axis, contest))
                .forEach((range, alike) ->
                        range.ifPresent(words -> clauses.add(words + new SettingScope(contests).of(alike))));
        return clauses.isEmpty()
                ? Optional.empty()
                : Optional.of("The limit " + limit + " " + String.join("; ", clauses) + ".");
    }

    /** Empty if no test of the contest was held against the limit. */
    private static Optional<String> range(String limit, Dimension axis, Contest contest) {
        List<Integer> met = new ArrayList<>();
        List<Integer> missed = new ArrayList<>();
        // A mean can be within a limit that single repeats miss.
        Map<Integer, String> shares = new TreeMap<>();
        for (Alternative alternative : contest.alternatives()) {
            List<CellRecord.ExpectationResult> results = alternative.cells().stream()
                    .filter(cell -> Variant.isMeasured(cell) || Alternative.hasFailed(cell))
                    .flatMap(cell -> cell.expectations().stream())
                    .filter(result -> name(result).equals(limit))
                    .toList();
            long misses = results.stream().filter(result -> !result.met()).count();
            if (misses > 0) {
                shares.put(
                        alternative.index(),
                        misses < results.size() ? " in " + misses + " of " + results.size() + " tests" : "");
                missed.add(alternative.index());
            } else if (!results.isEmpty() && alternative.failures() == 0) {
                met.add(alternative.index());
            }
        }
        if (met.isEmpty()) {
            return missed.isEmpty() ? Optional.empty() : Optional.of("is missed with " + axis.words(missed));
        }
        int last = met.get(met.size() - 1);
        boolean isPrefix = last > 0 && last == met.size() - 1;
        String holds = isPrefix ? "holds up to " + axis.words(last) : "holds with " + axis.words(met);
        String beyond = missed.stream()
                .limit(isPrefix ? 1 : missed.size())
                .map(index -> axis.values().get(index) + shares.getOrDefault(index, ""))
                .collect(joining(" or ", " (not with ", ")"));
        return Optional.of(holds + (missed.isEmpty() ? "" : beyond));
    }
}
