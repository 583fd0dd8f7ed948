package dev.glomers.runner.report.compare;

import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;

/** A metric in two tests of one setting. */
record Pair(Test first, Test second) {
    /** @param seed the cell's id if the harness has no seeds, since such a test shares its luck with no other */
    record Test(String cell, String seed, double value) {}

    /** Pairs the repeats of two runs by their seeds, then by their ids, and the rest in their order. */
    static List<Pair> across(CellGroup base, CellGroup other, Metric metric) {
        List<Function<Test, Object>> keys = List.of(Test::seed, Test::cell, any -> "");
        return Matching.of(tests(base, metric), tests(other, metric), keys).entrySet().stream()
                .map(match -> new Pair(match.getKey(), match.getValue()))
                .toList();
    }

    /** Pairs each repeat of one run with the next, and the last with the first. */
    static List<Pair> within(CellGroup group, Metric metric) {
        List<Test> tests = tests(group, metric);
        return IntStream.range(0, tests.size())
                .mapToObj(i -> new Pair(tests.get(i), tests.get((i + 1) % tests.size())))
                .filter(pair -> !pair.hasOneSeed())
                .toList();
    }

    private static List<Test> tests(CellGroup group, Metric metric) {
        List<Test> tests = new ArrayList<>();
        for (CellRecord cell : group.cells()) {
            Double value = cell.metric(metric);
            if (value != null) {
                tests.add(new Test(cell.id(), Objects.toString(cell.seed(), cell.id()), value));
            }
        }
        return tests;
    }

    boolean hasOneSeed() {
        return first.seed().equals(second.seed());
    }

    double before() {
        return first.value();
    }

    double after() {
        return second.value();
    }

    double difference() {
        return after() - before();
    }
}
