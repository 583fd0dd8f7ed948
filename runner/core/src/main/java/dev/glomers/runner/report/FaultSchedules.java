package dev.glomers.runner.report;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.FaultImpact;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.report.format.Axes;
import java.util.List;
import java.util.stream.IntStream;

/** The faults that the tests of a run got. */
record FaultSchedules(List<Injected> injections) {
    /** The ops of the nemesis wait for the nodes, as in a restart, so their times vary a little. */
    private static final double TOLERANCE_SECONDS = 0.5;

    record Injected(CellRecord cell, FaultImpact impact) {
        /** A fault that outlasts the time limit ends with the last request, whose time the nemesis does not choose. */
        private double end() {
            String limit = Axes.value(cell, TestOption.TIME_LIMIT.label());
            return Axes.isNumber(limit) ? Math.min(impact.to(), Double.parseDouble(limit)) : impact.to();
        }

        private boolean coincides(Injected other) {
            return impact.kind().equals(other.impact.kind())
                    && impact.nodes().equals(other.impact.nodes())
                    && Math.abs(impact.from() - other.impact.from()) <= TOLERANCE_SECONDS
                    && Math.abs(end() - other.end()) <= TOLERANCE_SECONDS;
        }
    }

    static FaultSchedules of(Run run) {
        return new FaultSchedules(run.cells().parallelStream()
                .flatMap(cell -> Archive.detail(run.directory(), cell.id()).stream()
                        .flatMap(detail -> detail.impacts().stream())
                        .map(impact -> new Injected(cell, impact)))
                .toList());
    }

    /**
     * A warning if there are several tests with faults, but no configuration has had two schedules; otherwise empty. The
     * recorded faults decide, and not the seeds, since a scenario gives every seed the same faults.
     */
    String caveat() {
        List<List<Injected>> tests =
                List.copyOf(CellGroup.by(injections, it -> it.cell().id()).values());
        boolean areAlike = CellGroup.by(
                        tests,
                        faults -> CellGroup.idWithoutRepetition(
                                faults.get(0).cell().id(), faults.get(0).cell().parameters()))
                .values()
                .stream()
                .allMatch(repeats -> repeats.stream().allMatch(faults -> coincide(faults, repeats.get(0))));
        return tests.size() > 1 && areAlike
                ? "Each configuration with faults had only one fault schedule, and another one may give other results."
                : "";
    }

    private static boolean coincide(List<Injected> one, List<Injected> other) {
        return one.size() == other.size()
                && IntStream.range(0, one.size()).allMatch(i -> one.get(i).coincides(other.get(i)));
    }
}
