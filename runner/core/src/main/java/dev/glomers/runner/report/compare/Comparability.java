package dev.glomers.runner.report.compare;

import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.PlayedFaults;
import dev.glomers.runner.archive.RunClock;
import dev.glomers.runner.archive.RunManifest;
import dev.glomers.runner.report.effects.ChangeRule;
import dev.glomers.runner.report.effects.Contrast;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides from the harness and the clock of two runs which of their metrics can be compared, and explains that in
 * notes.
 */
record Comparability(RunManifest base, RunManifest other) {
    /** In virtual time, shorter latencies consist mostly of the delay that the harness gives each message. */
    private static final int SHORT_LATENCY_MS = 5;
    /** On the wall clock, waiting for a processor can explain latencies up to this one. */
    private static final int SHORT_REAL_LATENCY_MS = 50;

    /** Why a metric does not say anything about the node. */
    enum Obstacle {
        NONE,
        /** The latency is so short that the harness or the machine determines it. */
        SHORT_LATENCY,
        /** On the wall clock, slow clients make fewer operations. */
        COUNT_ON_REAL_CLOCK
    }

    boolean harnessesDiffer() {
        return RunClock.isOfBench(base) != RunClock.isOfBench(other);
    }

    /** Whether one run is in virtual time, and the other on the wall clock. */
    private boolean clocksDiffer() {
        return has(RunClock.VIRTUAL) && has(RunClock.REAL);
    }

    private boolean has(RunClock clock) {
        return RunClock.of(base) == clock || RunClock.of(other) == clock;
    }

    private boolean areVirtual() {
        return RunClock.of(base) == RunClock.VIRTUAL && RunClock.of(other) == RunClock.VIRTUAL;
    }

    Obstacle obstacle(Metric metric, Contrast samples) {
        // A lost or duplicated value is a fault of the node on every harness.
        if (!harnessesDiffer() && !clocksDiffer() || metric == Metric.LOST_COUNT || metric == Metric.DUPLICATED_COUNT) {
            return Obstacle.NONE;
        }
        if (ChangeRule.isLatency(metric)
                && isShort(samples.before().mean(), samples.after().mean())) {
            return Obstacle.SHORT_LATENCY;
        }
        if ((metric.unit() == Metric.Unit.COUNT || metric == Metric.THROUGHPUT) && !areVirtual()) {
            return Obstacle.COUNT_ON_REAL_CLOCK;
        }
        return Obstacle.NONE;
    }

    /** A short latency stands for any value up to the limit, so only one far above the limit differs from it. */
    private boolean isShort(double beforeMs, double afterMs) {
        return Math.min(beforeMs, afterMs) < shortLatencyMs() && Math.max(beforeMs, afterMs) < clearlyLongerMs();
    }

    private int clearlyLongerMs() {
        return 2 * shortLatencyMs();
    }

    private int shortLatencyMs() {
        return areVirtual() ? SHORT_LATENCY_MS : SHORT_REAL_LATENCY_MS;
    }

    Optional<String> otherHarness() {
        String note = "The base ran on %s; this run on %s. That may explain some changes."
                .formatted(RunClock.withHarness(base), RunClock.withHarness(other));
        return !base.harness().equals(other.harness()) || clocksDiffer() ? Optional.of(note) : Optional.empty();
    }

    /** A note for each kind of obstacle that occurs, and one on the faults. */
    List<String> notes(List<Obstacle> obstacles, List<CellComparison> cells) {
        List<String> notes = new ArrayList<>();
        if (obstacles.contains(Obstacle.SHORT_LATENCY)) {
            notes.add("Two latencies are not compared if one is below %s ms and both are below %s ms, because %s."
                    .formatted(shortLatencyMs(), clearlyLongerMs(), causeOfShortLatencies()));
        }
        if (obstacles.contains(Obstacle.COUNT_ON_REAL_CLOCK)) {
            notes.add(
                    "Throughput and counts of operations and messages are not comparable, because on the real clock they depend on"
                            + " the speed of the machine.");
        }
        List<CellComparison> withFaults =
                cells.stream().filter(CellComparison::hasFaults).toList();
        if (!withFaults.isEmpty() && withFaults.stream().allMatch(cell -> haveSameFaults(cell.base(), cell.other()))) {
            String same = withFaults.stream().allMatch(this::haveSameRequests) ? "faults and requests" : "faults";
            notes.add("Tests with the same id had the same " + same + " in both runs.");
        } else if (!withFaults.isEmpty() && harnessesDiffer()) {
            // The bench draws the same faults from a seed on both clocks.
            notes.add("Tests with a nemesis had different faults in the two runs, because " + causeOfDifferentFaults()
                    + ". With --faults-from, the simulator replays Maelstrom's.");
        }
        return notes;
    }

    /** Whether one run has played the faults of the other in this setting, or both those of a third. */
    private boolean haveSameFaults(CellGroup before, CellGroup after) {
        return PlayedFaults.origin(base).equals(PlayedFaults.origin(other))
                && Stream.of(before, after)
                        .flatMap(group -> group.cells().stream())
                        .anyMatch(test -> PlayedFaults.script(test).isPresent());
    }

    /** Whether the tests of this setting had the same requests as well as the same faults. */
    boolean haveSameRequests(CellComparison cell) {
        return haveSameFaults(cell.base(), cell.other())
                && Stream.of(cell.base(), cell.other())
                        .flatMap(group -> group.cells().stream())
                        .anyMatch(PlayedFaults::hasRequests);
    }

    private String causeOfShortLatencies() {
        return has(RunClock.REAL)
                ? "on the real clock they depend on the machine"
                : "each engine adds its own small delay to a message";
    }

    private String causeOfDifferentFaults() {
        boolean isUnseeded = List.of(base, other).stream()
                .anyMatch(run -> !RunClock.isOfBench(run) && RunClock.of(run) != RunClock.VIRTUAL);
        return isUnseeded
                ? "Maelstrom has no seed on the real clock"
                : "each engine chooses different faults from the same seed";
    }
}
