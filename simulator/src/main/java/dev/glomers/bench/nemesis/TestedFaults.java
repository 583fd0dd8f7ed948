package dev.glomers.bench.nemesis;

import dev.glomers.bench.nemesis.FaultDefinition.NoEffect;
import dev.glomers.bench.sim.Seconds;
import dev.glomers.bench.workload.Workloads;
import dev.glomers.checkers.history.ClientAssignment;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.checkers.text.UnitFormat;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides from their {@link FaultEffects} which faults a valid verdict says something about. Jepsen's nemesis often draws
 * a minority without any node, or a partition so short that no message meets it.
 */
public final class TestedFaults {
    /** Shorter partitions miss the messages of any node, and so do not show that the nodes can do without them. */
    private static final long MIN_NOTED_MS = 1000;

    private final FaultEffects effects;
    private final List<Op> ops;

    /** Null if every kill that struck counts. */
    private final @Nullable VictimWork work;

    /** @param effects of a test by Maelstrom or the bench. Other Jepsen tests record faults in other forms */
    public TestedFaults(FaultEffects effects) {
        this(effects, null);
    }

    private TestedFaults(FaultEffects effects, @Nullable VictimWork work) {
        this.effects = effects;
        this.ops = List.copyOf(effects.scene().history().nemesisOps());
        this.work = work;
    }

    /**
     * The same without the kills that tested nothing, because no victim worked both before the kill and after its
     * restart. Such a kill can still have caused a failure.
     */
    public TestedFaults withoutIdleKills(ClientAssignment clients) {
        return new TestedFaults(effects, new VictimWork(effects.scene().history(), clients));
    }

    public FaultEffects effects() {
        return effects;
    }

    /**
     * A fault of {@code --nemesis} that was not tested, the reason with its fix, and whether another seed may test it.
     *
     * @param isOnlyNoted whether the test passes all the same
     */
    public record Missed(String name, Sentences why, boolean isChance, boolean isOnlyNoted) {
        Missed(String name, Sentences why, boolean isChance) {
            this(name, why, isChance, false);
        }

        public String text() {
            return why.text();
        }
    }

    /** How often a fault struck, or 0 if it was not tested. The number of nodes is the largest integer if it is unknown. */
    public long count(Fault fault, int nodes) {
        if (fault == Fault.KILL && work != null) {
            return countKills((kill, node) -> work.precedes(kill, node) && work.followsRestart(kill, node, ops));
        }
        if (sparedFile(fault).isPresent()) {
            return 0;
        }
        // A single node has links with its clients, but no peers.
        boolean isPossible = nodes > 1 || fault.reach() == FaultReach.NODES || fault.reach() == FaultReach.LINKS;
        return isPossible && !hadNoChance(fault) ? effects.times(fault) : 0;
    }

    /** The file in which the nodes kept their data out of the reach of the last power failure, and so of all before it. */
    private Optional<Object> sparedFile(Fault fault) {
        return ops.stream()
                .filter(op -> fault == Fault.POWER_FAILURE && FaultHits.count(fault, op) > 0)
                .reduce((earlier, later) -> later)
                .map(last -> last.extra().get(PowerFailure.SPARED_FILE));
    }

    /** Nodes that exchange no messages are immune to the faults of the network, so such a fault need not meet any. */
    private boolean hadNoChance(Fault fault) {
        boolean couldMeetAny = fault.haltsNodes() || effects.traffic().betweenNodes() > 0;
        return couldMeetAny && effects.times(fault) > 0 && effects.of(fault).metNothing();
    }

    /** Whether a test passes although this fault met nothing. No challenge asks nodes to talk during a partition. */
    public boolean isOnlyNoted(Fault fault) {
        return fault == Fault.PARTITION
                && Workloads.isOfChallenge(effects.scene().name())
                && hadNoChance(fault)
                && effects.of(fault).durationMs() >= MIN_NOTED_MS;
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
            VictimWork victims = work;
            return explainSilentVictim(victims).orElseGet(() -> explainIdleKills(victims));
        }
        Optional<Object> spared = sparedFile(fault);
        if (spared.isPresent()) {
            Sentences why = new Sentences(
                    " had no effect: the nodes wrote only outside their storage directories, as to " + spared.get(),
                    "keep the data in the directory that GLOMERS_STORAGE names, or in a volume that only one node mounts");
            return missed(fault, why, false);
        }
        if (hadNoChance(fault)) {
            return explainNoChance(fault);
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

    private Missed explainNoChance(Fault fault) {
        String what = fault.haltsNodes()
                ? "no request or message met a paused node"
                : FaultEffect.verb(fault) + " no message, although the nodes exchanged "
                        + UnitFormat.count(effects.traffic().betweenNodes());
        String facts = " was in force for "
                + Seconds.gap(TimeUnit.MILLISECONDS.toNanos(effects.of(fault).durationMs())) + ", and " + what;
        if (isOnlyNoted(fault)) {
            return new Missed(fault.label(), new Sentences("The fault " + fault.label() + facts, ""), true, true);
        }
        String cause = " was not tested: it" + facts;
        return missed(
                fault,
                Sentences.withHint(cause, "test for longer, at a higher rate, or with nemesis-timing: regular"),
                true);
    }

    /** Names a victim that has left requests unanswered since its kill. Advice about the schedule would hide that it may be dead. */
    private Optional<Missed> explainSilentVictim(VictimWork work) {
        for (Op kill : ops) {
            for (String node :
                    FaultHits.count(Fault.KILL, kill) > 0 ? FaultHits.nodesHit(Fault.KILL, kill) : List.<String>of()) {
                long unanswered = work.precedes(kill, node) ? work.unansweredAfter(kill, node) : 0;
                if (unanswered > 0) {
                    Sentences why = Sentences.withHint(
                            "Node " + node + " served no request after its kill: " + Plural.of(unanswered, "request")
                                    + " timed out, and the test ended too early to tell whether the node recovers",
                            "read the log of " + node + ", or test for longer");
                    return Optional.of(new Missed(Fault.KILL.label(), why, true));
                }
            }
        }
        return Optional.empty();
    }

    private Missed explainIdleKills(VictimWork work) {
        Sentences why = countKills(work::precedes) == 0
                ? new Sentences(
                        "no killed node had served a request before its kill",
                        "let clients work first, with a longer nemesis-warmup or a higher rate")
                : new Sentences(
                        "no killed node served requests both before its kill and after a restart",
                        "test for longer, or with a shorter nemesis-interval");
        return new Missed(Fault.KILL.label(), why.after("The fault kill was not tested: "), true);
    }

    private static Missed missed(Fault fault, Sentences advice, boolean isChance) {
        return new Missed(fault.label(), advice.after("The fault " + fault.label()), isChance);
    }
}
