package dev.glomers.bench.nemesis;

import java.util.List;
import java.util.function.Predicate;

/**
 * A fault and what follows it: an {@link Interlude} while it lasts, and a {@link Sequel} when it ends. A sequel with a
 * further fault continues as the episode of that fault. All faults have ended when the episode is over.
 *
 * @param op begins the fault
 * @param sequelsLeft how many more sequels may bring further faults
 * @param mayRestart whether the test could afford restarts when the first fault was drawn
 */
record Episode(Stage stage, Waits waits, Decks decks, AimedOp op, int sequelsLeft, boolean mayRestart) {
    private static final int MAX_SEQUELS = 3;

    /** All episodes of a test draw from the same decks. */
    record Decks(Deck<Interlude> interludes, Deck<Sequel> sequels) {}

    static Episode of(Stage stage, Waits waits, Decks decks, AimedOp op) {
        // Each further fault of a single node costs a restart.
        int sequels = stage.hasReplicas() ? stage.random.nextInt(1, MAX_SEQUELS + 1) : stage.upTo(MAX_SEQUELS);
        return new Episode(stage, waits, decks, op, sequels, stage.pacing.untilRestartNanos() == 0);
    }

    Episode followedBy(AimedOp next) {
        return new Episode(stage, waits, decks, next, sequelsLeft - 1, mayRestart);
    }

    Script play() {
        return play(interlude -> true);
    }

    /** The fault lasts at least until other nodes have taken over. */
    Script playWithTakeover() {
        return play(Interlude::hasTakeover);
    }

    /** Draws one of the wanted interludes, or any if none of them fits. */
    Script play(Predicate<Interlude> isWanted) {
        return begin().thenChoose(() -> {
            List<Interlude> all = List.of(Interlude.values());
            List<Interlude> wanted = all.stream()
                    .filter(isWanted.and(each -> each.cards(this) > 0))
                    .toList();
            return continueWith(decks.interludes.draw(wanted.isEmpty() ? all : wanted, each -> each.cards(this)));
        });
    }

    /** The fault lasts until any peers have taken over. Afterwards, nothing is written that could cover up its damage. */
    Script playAsLast() {
        Interlude interlude = leavesPeers() ? Interlude.TAKEOVER : Interlude.BRIEF;
        return begin().thenChoose(() -> interlude.script(this))
                .then(stage.demand(Demand.READS))
                .then(end());
    }

    Script begin() {
        return stage.begin(op);
    }

    Script end() {
        return stage.end(op);
    }

    /** Plays the rest of the episode, whose fault has begun. */
    Script continueWith(Interlude interlude) {
        Sequel sequel = decks.sequels.draw(List.of(Sequel.values()), each -> each.cards(this, interlude));
        // Requests that a stopped node has queued would end a lull as soon as it is back.
        Demand demand = sequel == Sequel.ROTATION ? Demand.USUAL.sparing(op.nodes()) : Demand.USUAL;
        return (interlude.hasTakeover() ? stage.demand(demand) : Script.NOTHING)
                .thenChoose(() -> interlude.script(this))
                .thenChoose(() -> sequel.script(this, interlude))
                .thenChoose(this::endRemainingFaults);
    }

    /** A fault that an interlude has left behind, such as a wrong clock, first gets writes to affect. */
    private Script endRemainingFaults() {
        Predicate<Fault> isOfEpisode = fault -> !Stage.isOfBackground(fault);
        if (stage.active(isOfEpisode).isEmpty()) {
            return Script.NOTHING;
        }
        return stage.demand(Demand.USUAL)
                .then(waits.writes(1 + stage.upTo(16), stage.pacing.intervalNanos()))
                .then(stage.endAll(isOfEpisode));
    }

    Fault fault() {
        return op.fault();
    }

    /** The first of the fault's nodes. Some faults, such as the cut of one link, have none. */
    String victim() {
        return op.nodes().get(0);
    }

    /** Whether the fault stops some nodes, and at least as many others could go on without them. */
    boolean leavesPeers() {
        return Stage.stopsNodes(fault())
                && !op.nodes().isEmpty()
                && 2 * op.nodes().size() <= stage.nodes().size();
    }

    /** Those of these kinds of faults that the episode may still add. */
    List<Fault> further(Predicate<Fault> matches) {
        return stage.kinds(matches.and(kind -> sequelsLeft > 0 && !Stage.isOfBackground(kind))
                .and(kind -> mayRestart || !kind.needsRestart())
                .and(kind -> kind == fault() || stage.canBegin(kind)));
    }

    List<Fault> furtherAtVictim(Predicate<Fault> matches) {
        return further(
                matches.and(kind -> !op.nodes().isEmpty() && stage.victims(kind).contains(victim())));
    }

    List<Fault> furtherAtPeers(Predicate<Fault> matches) {
        return further(matches.and(kind -> leavesPeers() && !peers(kind).isEmpty()));
    }

    /** The other nodes that a kind of fault may hit. */
    List<String> peers(Fault kind) {
        return Aim.without(stage.victims(kind), op.nodes());
    }
}
