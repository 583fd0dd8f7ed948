package dev.glomers.bench.serial;

import dev.glomers.checkers.serial.Comparison;
import dev.glomers.checkers.serial.Field;
import dev.glomers.checkers.serial.Outcome;
import dev.glomers.checkers.serial.Pair;
import dev.glomers.checkers.serial.Side;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds the pairs whose rounds have read too early. A cache can hide what a write does, or show the right value while the
 * database has a wrong one. Waiting in each round would be too costly, so a few rounds share one wait, and read again. What
 * they show accuses nobody: it only tells which pairs to try once more with {@linkplain Pair#isLate late reads}.
 */
final class LateEffects {
    private final Rounds test;
    private final Map<Long, List<Field>> changesByRound = new TreeMap<>();

    LateEffects(Rounds test) {
        this.test = test;
    }

    /** Whether no read shows this write at once, or time changes a further field after it, and not without it. */
    boolean mayShowLate(String write) throws InterruptedException {
        Pair alone = Pair.of(write);
        Comparison comparison = test.comparisons.of(alone);
        Optional<RoundRun> done = test.firstSerial(alone, List.of(Side.A));
        if (done.isEmpty()) {
            return false;
        }
        List<Field> changes = new ArrayList<>(changesIn(done));
        // The round without the write cannot read what the write creates.
        changes.removeIf(field -> comparison.isEffect(field) || !field.of().isEmpty());
        return !comparison.hasVisibleEffect()
                || !changes.isEmpty()
                        && !changesIn(test.firstSerial(alone, List.of())).containsAll(changes);
    }

    /** Whether time changes an effect of the pair after this hold, and not after a serial order. */
    boolean mayHideRace(RoundRun held) throws InterruptedException {
        Pair pair = held.plan().pair();
        List<Field> changes = new ArrayList<>(changesIn(Optional.of(held)));
        changes.removeIf(field -> !test.comparisons.of(pair).isEffect(field));
        for (List<Side> order : pair.orders()) {
            if (!changes.isEmpty()) {
                changes.removeAll(changesIn(test.firstSerial(pair, order)));
            }
        }
        return !changes.isEmpty();
    }

    private List<Field> changesIn(Optional<RoundRun> round) throws InterruptedException {
        if (round.isEmpty()) {
            return List.of();
        }
        RoundRun run = round.get();
        if (!changesByRound.containsKey(run.number())) {
            // Later rounds have changed the data that all rounds share.
            List<String> reads = run.reads().stream()
                    .filter(read -> !test.graph.get(read).needs().isEmpty() && !test.isLongList(read))
                    .toList();
            if (reads.isEmpty()) {
                return List.of();
            }
            Outcome before = run.lastSeen();
            run.revisit(reads, any -> true);
            changesByRound.put(
                    run.number(),
                    test.comparisons
                            .revisitOf(run.round(), before, run.lastSeen())
                            .changedFields());
        }
        return changesByRound.getOrDefault(run.number(), List.of());
    }
}
