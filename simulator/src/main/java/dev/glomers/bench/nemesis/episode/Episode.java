package dev.glomers.bench.nemesis.episode;

import dev.glomers.bench.nemesis.Aim;
import dev.glomers.bench.nemesis.AimedOp;
import dev.glomers.bench.nemesis.Fault;
import java.util.List;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * A fault and what follows it: a {@link DuringFault} while it lasts, and an {@link AfterFault} when it ends. If that brings
 * a further fault, it continues as the episode of that fault. All faults have ended when the episode is over.
 *
 * @param op begins the fault
 * @param faultsLeft how many further faults may follow one another
 * @param mayRestart whether the test could afford restarts when the first fault was drawn
 */
record Episode(FaultInjector injector, Waits waits, Bags bags, AimedOp op, int faultsLeft, boolean mayRestart) {
    private static final int MAX_FURTHER_FAULTS = 3;

    /** All episodes of a test draw from the same bags. */
    record Bags(ShuffleBag<DuringFault> during, ShuffleBag<AfterFault> after) {
        Bags(RandomGenerator random) {
            this(new ShuffleBag<>(random), new ShuffleBag<>(random));
        }
    }

    static Episode of(FaultInjector injector, Waits waits, Bags bags, AimedOp op) {
        // Each further fault of a single node costs a restart.
        int faultsLeft = injector.hasReplicas()
                ? injector.random.nextInt(1, MAX_FURTHER_FAULTS + 1)
                : injector.upTo(MAX_FURTHER_FAULTS);
        return new Episode(injector, waits, bags, op, faultsLeft, injector.pacing.untilRestartNanos() == 0);
    }

    static Episode withoutFurtherFaults(FaultInjector injector, Waits waits, AimedOp op) {
        return new Episode(injector, waits, new Bags(injector.random), op, 0, false);
    }

    Episode followedBy(AimedOp next) {
        return new Episode(injector, waits, bags, next, faultsLeft - 1, mayRestart);
    }

    Script play() {
        return play(during -> true);
    }

    /** The fault lasts at least until other nodes have taken over. */
    Script playWithTakeover() {
        return play(DuringFault::hasTakeover);
    }

    /** Draws one of the wanted choices for the time of the fault, or any if none of them fits. */
    Script play(Predicate<DuringFault> isWanted) {
        return begin().thenChoose(() -> {
            List<DuringFault> all = List.of(DuringFault.values());
            List<DuringFault> wanted = all.stream()
                    .filter(isWanted.and(each -> each.weight(this) > 0))
                    .toList();
            return continueWith(bags.during.draw(wanted.isEmpty() ? all : wanted, each -> each.weight(this)));
        });
    }

    /** The fault lasts until any peers have taken over. Afterwards, nothing is written that could cover up its damage. */
    Script playAsLast() {
        DuringFault during = leavesPeers() ? DuringFault.TAKEOVER : DuringFault.BRIEF;
        return begin().thenChoose(() -> during.script(this))
                .then(injector.load(ClientLoad.READS))
                .then(end());
    }

    Script begin() {
        return injector.begin(op);
    }

    Script end() {
        return injector.end(op);
    }

    /** Plays the rest of the episode, whose fault has begun. */
    Script continueWith(DuringFault during) {
        AfterFault after = bags.after.draw(List.of(AfterFault.values()), each -> each.weight(this, during));
        // Requests that a stopped node has queued would end a lull as soon as it is back.
        ClientLoad load = after == AfterFault.ROTATION ? ClientLoad.USUAL.sparing(op.nodes()) : ClientLoad.USUAL;
        return (during.hasTakeover() ? injector.load(load) : Script.NOTHING)
                .thenChoose(() -> during.script(this))
                .thenChoose(() -> (hasTimeAfter(during) ? after : AfterFault.RETURN).script(this, during))
                .thenChoose(this::endRemainingFaults);
    }

    private boolean hasTimeAfter(DuringFault during) {
        return during != DuringFault.STANDOFF || waits.untilReservedNanos() > injector.pacing.intervalNanos();
    }

    /** A fault that has outlasted the first, such as a wrong clock, first gets writes to affect. */
    private Script endRemainingFaults() {
        Predicate<Fault> isOfEpisode = fault -> !FaultInjector.isOfBackground(fault);
        if (injector.active(isOfEpisode).isEmpty()) {
            return Script.NOTHING;
        }
        return injector.load(ClientLoad.USUAL)
                .then(waits.writes(1 + injector.upTo(16), injector.pacing.intervalNanos()))
                .then(injector.endAll(isOfEpisode));
    }

    Fault fault() {
        return op.fault();
    }

    /** The first of the fault's nodes. Some faults, such as the cut of one link, have none. */
    String victim() {
        return op.nodes().get(0);
    }

    /** Whether the fault's nodes all belong to one role with several nodes. */
    boolean hitsReplicas() {
        return injector.hasReplicas(op.nodes());
    }

    /** Whether the fault stops some nodes, and at least as many others could go on without them. */
    boolean leavesPeers() {
        return FaultInjector.stopsNodes(fault())
                && !op.nodes().isEmpty()
                && 2 * op.nodes().size() <= injector.nodes().size();
    }

    /** Those of these kinds of faults that the episode may still add. */
    List<Fault> further(Predicate<Fault> matches) {
        return injector.kinds(matches.and(kind -> faultsLeft > 0 && !FaultInjector.isOfBackground(kind))
                .and(kind -> mayRestart && injector.pacing.affordsFurtherRestarts(1) || !kind.needsRestart())
                .and(kind -> kind == fault() || injector.canBegin(kind)));
    }

    List<Fault> furtherAtVictim(Predicate<Fault> matches) {
        return further(matches.and(
                kind -> !op.nodes().isEmpty() && injector.victims(kind).contains(victim())));
    }

    List<Fault> furtherAtPeers(Predicate<Fault> matches) {
        return further(matches.and(kind -> leavesPeers() && !peers(kind).isEmpty()));
    }

    /** The other nodes that a kind of fault may hit. */
    List<String> peers(Fault kind) {
        return Aim.without(injector.victims(kind), op.nodes());
    }
}
