package dev.glomers.bench.nemesis;

import dev.glomers.bench.nemesis.FaultDefinition.NoEffect;
import dev.glomers.checkers.history.ClientAssignment;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.Sentences;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Which faults of a test took effect. In a small cluster, Jepsen's nemesis often draws a minority without any node, and
 * then a valid test shows nothing about the fault.
 */
public final class FaultEffects {

    private final History history;
    private final List<Op> ops;

    /** Null if every kill that struck counts. */
    private final @Nullable VictimWork work;

    /** @param history of a test by Maelstrom or the bench. Other Jepsen tests record faults in other forms */
    public FaultEffects(History history) {
        this(history, null);
    }

    private FaultEffects(History history, @Nullable VictimWork work) {
        this.history = history;
        this.ops = List.copyOf(history.nemesisOps());
        this.work = work;
    }

    /**
     * The same effects without the kills that tested nothing, because no victim worked both before the kill and after its
     * restart. Such a kill can still have caused a failure.
     */
    public FaultEffects withoutIdleKills(ClientAssignment clients) {
        return new FaultEffects(history, new VictimWork(history, clients));
    }

    /**
     * A fault of {@code --nemesis} that never took effect, the reason with its fix, and whether it may in another run.
     *
     * @param hasStruck whether it affected nodes, but only idle ones
     */
    public record Missed(String name, Sentences why, boolean isChance, boolean hasStruck) {
        public String text() {
            return why.text();
        }
    }

    /** How often a fault took effect. The number of nodes is the largest integer if it is unknown. */
    public long count(Fault fault, int nodes) {
        if (fault == Fault.KILL && work != null) {
            return countKills((kill, node) -> work.precedes(kill, node) && work.followsRestart(kill, node, ops));
        }
        // A single node has links with its clients, but no peers.
        boolean isPossible = nodes > 1 || fault.reach() == FaultReach.NODES || fault.reach() == FaultReach.LINKS;
        return isPossible
                ? ops.stream().mapToLong(op -> FaultHits.count(fault, op)).sum()
                : 0;
    }

    /** The number of kills with a victim for which this holds. */
    private long countKills(BiPredicate<Op, String> holds) {
        return ops.stream()
                .filter(op -> FaultHits.count(Fault.KILL, op) > 0)
                .filter(kill -> FaultHits.nodesHit(Fault.KILL, kill).stream().anyMatch(node -> holds.test(kill, node)))
                .count();
    }

    /** Those of the faults with these names that never took effect. */
    public List<Missed> missed(Collection<String> faults, int nodes) {
        return faults.stream()
                .flatMap(label -> Fault.of(label).stream())
                .filter(fault -> count(fault, nodes) == 0)
                .map(fault -> explain(fault, nodes))
                .toList();
    }

    private Missed explain(Fault fault, int nodes) {
        if (nodes <= 1 && fault.reach() != FaultReach.NODES) {
            return missed(fault, new Sentences(" needs more than one node", "test with two nodes or more"), false);
        }
        if (fault == Fault.KILL && work != null && countKills((kill, node) -> true) > 0) {
            return explainIdleKills(work);
        }
        List<Op> completions = new ArrayList<>();
        // The nemesis runs one op at a time, so every second op is a completion.
        for (int i = 1; i < ops.size(); i += 2) {
            if (ops.get(i).f().equals(fault.begins())) {
                completions.add(ops.get(i));
            }
        }
        if (completions.isEmpty()) {
            return missed(fault, new Sentences(" was requested but never began", "test for longer"), true);
        }
        NoEffect why = FaultDefinition.of(fault).explainNoEffect(completions).orElse(null);
        if (why == null) {
            String cause = " began " + Plural.of(completions.size(), "time") + " but never affected a node";
            return missed(fault, new Sentences(cause, "test for longer, or with another seed"), true);
        }
        String beginning = why.reason().cause().isEmpty() ? " had no effect" : " had no effect: ";
        return missed(fault, why.reason().after(beginning), why.isChance());
    }

    private Missed explainIdleKills(VictimWork work) {
        Sentences why = countKills(work::precedes) == 0
                ? new Sentences(
                        "no killed node had served a request before its kill",
                        "let clients work first, with a longer nemesis-warmup or a higher rate")
                : new Sentences(
                        "no killed node served requests both before its kill and after a restart",
                        "test for longer, or with a shorter nemesis-interval");
        return new Missed(Fault.KILL.label(), why.after("The fault kill was not tested: "), true, true);
    }

    private static Missed missed(Fault fault, Sentences advice, boolean isChance) {
        return new Missed(fault.label(), advice.after("The fault " + fault.label()), isChance, false);
    }
}
