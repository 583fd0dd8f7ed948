package dev.glomers.runner.report;

import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.joining;

import dev.glomers.checkers.text.Cut;
import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.report.format.Axes;
import dev.glomers.runner.report.format.SafeText;
import dev.glomers.runner.report.format.StatusMark;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The tests of one program in one case that failed in the same way, whether or not the experiment expects that.
 *
 * @param label the case, and the values that all of these tests share
 * @param total how many tests with that label ran
 */
public record FailedTests(String label, List<CellRecord> cells, long total) {
    private static final int MAX_REASON_LENGTH = 160;

    /** Unexpected failures come first, and among them different kinds before repetitions. */
    public static List<FailedTests> of(List<CellRecord> all) {
        List<FailedTests> failures = new ArrayList<>();
        for (List<CellRecord> ofCase : CellGroup.by(all, CellRecord::name).values()) {
            List<CellRecord> ran =
                    ofCase.stream().filter(cell -> cell.status().isStarted()).toList();
            List<CellRecord> failed = ran.stream()
                    .filter(cell -> cell.status() != CellStatus.VALID)
                    .toList();
            if (failed.isEmpty()) {
                continue;
            }
            List<String> axes = Axes.of(ofCase);
            for (List<CellRecord> ofProgram : Axes.split(failed, Axes.ofPrograms(ofCase))) {
                CellGroup.by(ofProgram, cell -> List.of(cell.status(), StatusMark.of(cell)))
                        .values()
                        .forEach(alike -> failures.add(of(alike, ran, axes)));
            }
        }
        return differentFirst(failures, FailedTests::first).stream()
                .sorted(comparing(FailedTests::isExpected))
                .toList();
    }

    /** Takes turns among the workloads and statuses, so that many failures of one kind cannot crowd out another. */
    public static <T> List<T> differentFirst(List<T> failures, Function<T, CellRecord> example) {
        Map<List<?>, Integer> seen = new LinkedHashMap<>();
        Map<Integer, List<T>> byTurn = new TreeMap<>();
        for (T failure : failures) {
            CellRecord test = example.apply(failure);
            int turn = seen.merge(List.of(Axes.value(test, "workload"), test.status()), 1, Integer::sum);
            byTurn.computeIfAbsent(turn, any -> new ArrayList<>()).add(failure);
        }
        return byTurn.values().stream().flatMap(List::stream).toList();
    }

    private static FailedTests of(List<CellRecord> alike, List<CellRecord> ran, List<String> axes) {
        CellRecord first = alike.get(0);
        List<String> shared =
                axes.stream().filter(axis -> !Axes.varies(alike, axis)).toList();
        long total = ran.stream()
                .filter(cell ->
                        shared.stream().allMatch(axis -> Axes.value(cell, axis).equals(Axes.value(first, axis))))
                .count();
        return new FailedTests(Axes.labelWithCase(first, shared), alike, total);
    }

    /** {@code invalid, as expected}, which replaces the pass rate of a group that passes by failing. */
    public static Optional<String> asExpected(CellGroup group) {
        if (StatusMark.ofAll(group.cells()) != StatusMark.EXPECTED) {
            return Optional.empty();
        }
        return Optional.of(group.statuses().keySet().stream()
                .map(CellStatus::label)
                .collect(joining(" or ", "", ", as expected")));
    }

    public CellRecord first() {
        return cells.get(0);
    }

    public StatusMark mark() {
        return StatusMark.of(first());
    }

    public boolean isExpected() {
        return mark() == StatusMark.EXPECTED;
    }

    /** {@code 3 of 3 tests are invalid, as expected. In the first: 2 elements were acknowledged and then lost: 1, 2.} */
    public String words() {
        String count = total == 1 ? "The test" : UnitFormat.count(cells.size()) + " of " + Plural.of(total, "test");
        String verdict = count + " " + RunVerdict.predicate(first().status(), cells.size())
                + (isExpected() ? ", as expected." : ".");
        String reason = reason(first());
        boolean isCommon = cells.stream().allMatch(cell -> reason(cell).equals(reason));
        return reason.isEmpty() ? verdict : verdict + (isCommon ? " " : " In the first: ") + reason;
    }

    /** The first sentence of the explanation, which names the cause if that is known. */
    public static String reason(CellRecord cell) {
        String line = cell.explanation().lines().findFirst().orElse("");
        int end = line.indexOf(". ");
        return SafeText.visible(Cut.at(end < 0 ? line : line.substring(0, end + 1), MAX_REASON_LENGTH));
    }
}
