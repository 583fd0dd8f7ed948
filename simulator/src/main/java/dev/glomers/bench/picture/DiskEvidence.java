package dev.glomers.bench.picture;

import dev.glomers.bench.sim.DiskEvent;
import dev.glomers.bench.sim.DiskWords;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Finds what the faults of a node's disk did to the files between a request and the read that missed its value. The
 * bench does not know which bytes hold the value, so it selects events by their times, and prefers none of them.
 *
 * @param requestNanos when the request was invoked
 * @param acknowledgedNanos when the request was acknowledged
 * @param seenNanos when the node was last known to have the value. Earlier faults have not taken it away
 * @param gapNanos when the first read that missed the value completed
 */
record DiskEvidence(
        History history, String node, long requestNanos, long acknowledgedNanos, long seenNanos, long gapNanos) {
    /** More kills than these, as in a test that has not been shrunk, say nothing about its failure. */
    private static final int MAX_KILLS = 3;

    /** A sentence with the calls between which the kills of a test have struck. Empty if none was aimed. */
    static Optional<String> aimedKills(History history) {
        List<String> kills = history.nemesisOps().stream()
                .flatMap(op -> DiskEvent.of(op).stream()
                        .filter(event -> event.kind() == DiskEvent.Kind.NEXT_CALL)
                        .map(event -> DiskWords.clause(DiskEvent.of(op, event.node()), op.timeNanos())))
                .toList();
        return kills.isEmpty() || kills.size() > MAX_KILLS
                ? Optional.empty()
                : Optional.of("In this test, " + String.join("; ", kills) + ".");
    }

    /** Some events of the node, and the completed op of the nemesis that lists them. */
    record Fact(List<DiskEvent> events, Op fault) {
        String clause() {
            return DiskWords.clause(events, fault.timeNanos());
        }

        boolean isLoss() {
            return events.get(0).kind().isLoss();
        }
    }

    /**
     * The first I/O error that the node got while it handled the request, and all of its changes in that time that a
     * power failure has undone.
     */
    List<Fact> duringRequest() {
        Predicate<DiskEvent> overlaps =
                event -> event.firstNanos() <= acknowledgedNanos && event.lastNanos() >= requestNanos;
        List<Fact> found = new ArrayList<>();
        facts(overlaps.and(event -> event.kind().isError())).stream()
                .limit(1)
                .forEach(errors -> found.add(new Fact(errors.events.subList(0, 1), errors.fault)));
        damage(overlaps.and(event -> event.kind().isLoss())).stream().limit(1).forEach(found::add);
        return found;
    }

    /** The later losses or corruption. Empty if several faults damaged the files, since each may be the cause. */
    List<Fact> afterRequest() {
        List<Fact> later = damage(event ->
                (event.kind().isLoss() || event.kind().isCorruption()) && event.lastNanos() >= acknowledgedNanos);
        return later.size() == 1 ? later : List.of();
    }

    private List<Fact> damage(Predicate<DiskEvent> wanted) {
        return facts(wanted).stream()
                .filter(fact -> fact.fault.timeNanos() >= seenNanos && fact.fault.timeNanos() < gapNanos)
                .toList();
    }

    /** One fact for each op that lists such events. */
    private List<Fact> facts(Predicate<DiskEvent> wanted) {
        return history.nemesisOps().stream()
                .map(op ->
                        new Fact(DiskEvent.of(op, node).stream().filter(wanted).toList(), op))
                .filter(fact -> !fact.events.isEmpty())
                .toList();
    }
}
