package dev.glomers.bench.result;

import dev.glomers.bench.workload.Timeouts;
import dev.glomers.checkers.Checks;
import dev.glomers.checkers.Explained;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.picture.FaultInterval;
import dev.glomers.checkers.picture.Operation;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.text.Sentences;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether a test lacks evidence only because faults made responses late. Maelstrom mutes a node that responds to
 * a client which has left, and so does the simulator. Waiting for a fault to end violates no specification, so such a test
 * is undecided.
 */
final class LateResponders {
    private static final Keyword STATS = Keyword.of(Checks.STATS);
    private static final Keyword VALID = Keyword.of("valid?");

    private LateResponders() {}

    /** Whether the test has gaps in its evidence, and such nodes explain them all. */
    static boolean explainGaps(TestEvidence evidence, Optional<Scene> scene) {
        return !evidence.gaps().isEmpty() && areOnlyTrouble(evidence, scene);
    }

    /** Makes a verdict unknown if it is only invalid because such nodes let all requests of some kind time out. */
    static Verdict excuse(Verdict verdict, TestEvidence evidence, Optional<Scene> scene) {
        Map<Keyword, @Nullable Object> results = new LinkedHashMap<>(verdict.results());
        List<Keyword> rejecting = results.keySet().stream()
                .filter(part -> Boolean.FALSE.equals(Edn.at(results.get(part), VALID.name())))
                .toList();
        if (!rejecting.equals(List.of(STATS))
                || !areOnlyTrouble(evidence, scene)
                || !haveUnservedKindsTimedOut(scene.orElseThrow())) {
            return verdict;
        }
        Map<@Nullable Object, @Nullable Object> stats = new LinkedHashMap<>();
        if (results.get(STATS) instanceof Map<?, ?> counts) {
            stats.putAll(counts);
        }
        stats.put(VALID, Validity.UNKNOWN.toEdn());
        stats.putAll(Explained.entries(new Sentences(
                "One kind of request never succeeded, because a fault delayed its responses, for which nodes were muted",
                "")));
        results.put(STATS, stats);
        return verdict.with(Validity.UNKNOWN, results);
    }

    /** Whether each kind of request that never succeeded has got no response at all, not even an error. */
    private static boolean haveUnservedKindsTimedOut(Scene scene) {
        List<String> served = scene.requests().stream()
                .filter(request -> request.type() == OpType.OK)
                .map(request -> request.invocation().f())
                .distinct()
                .toList();
        return scene.requests().stream()
                .filter(request -> !served.contains(request.invocation().f()))
                .allMatch(request -> Timeouts.timedOut(request.last()));
    }

    /** Whether nodes were muted, each for a response that a fault had delayed, and every gap can follow from that. */
    private static boolean areOnlyTrouble(TestEvidence evidence, Optional<Scene> scene) {
        return !evidence.muted().isEmpty()
                && evidence.gaps().stream().allMatch(LateResponders::followsFromMuting)
                && scene.filter(known -> evidence.muted().stream().allMatch(node -> wasDelayedByFault(node, known)))
                        .isPresent();
    }

    private static boolean followsFromMuting(EvidenceGap gap) {
        return switch (gap.kind()) {
            case NO_FINAL_READ, NO_RECOVERY -> true;
            // Only an invalid line causes the gap MUTED_NODES, and the others are about nodes that were not muted.
            case MUTED_NODES, ABSENT_NODES, SILENT_NODES, STOPPED_NODES -> false;
        };
    }

    /**
     * The history does not say which response came late. A fault therefore has to explain each timeout before the node's
     * last response, or its first timeout if there is none. Later timeouts can be effects of the muting.
     */
    private static boolean wasDelayedByFault(String node, Scene scene) {
        List<Operation> requests = scene.requests().stream()
                .filter(request -> scene.node(request.invocation().process()).equals(Optional.of(node)))
                .toList();
        long lastResponseNanos = requests.stream()
                .filter(IdleNodes::wasServed)
                .mapToLong(request -> request.last().timeNanos())
                .max()
                .orElse(0);
        List<Operation> timeouts = requests.stream()
                .filter(request -> Timeouts.timedOut(request.last()))
                .toList();
        List<Operation> before = timeouts.stream()
                .filter(request -> request.last().timeNanos() <= lastResponseNanos)
                .toList();
        List<Operation> suspects = before.isEmpty() ? timeouts.stream().limit(1).toList() : before;
        List<FaultInterval> faults = scene.effectiveFaults();
        return !suspects.isEmpty()
                && suspects.stream()
                        .allMatch(request -> faults.stream().anyMatch(fault -> IdleNodes.isDuring(fault, request)));
    }
}
