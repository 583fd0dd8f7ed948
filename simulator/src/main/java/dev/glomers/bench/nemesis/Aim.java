package dev.glomers.bench.nemesis;

import dev.glomers.bench.nemesis.targeting.FaultTarget;
import dev.glomers.bench.nemesis.targeting.LeaderGuess;
import dev.glomers.bench.nemesis.targeting.Targets;
import dev.glomers.bench.support.Seed;
import dev.glomers.checkers.edn.Keyword;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the target of a fault from the state of the test. The target is never empty. Most faults affect one node, from
 * which an episode may then spread them.
 *
 * @param active the node at which the awaited event has just happened
 * @param affected the nodes that other faults affect at the moment
 * @param only the node that must be the whole target, if the episode has chosen one
 */
public record Aim(
        FaultContext test,
        LeaderGuess leader,
        RandomGenerator random,
        Optional<String> active,
        List<String> affected,
        Optional<String> only) {
    /** @param value draws the value of the op for a kind of target */
    public AimedOp atNodes(Fault fault, Function<Keyword, @Nullable Object> value) {
        List<String> candidates = test.victims().of(fault);
        String node = node(candidates);
        if (candidates.size() == 1 || only.isPresent()) {
            return op(fault, Targets.ONE, value, List.of(node));
        }
        Tuning oneNode = fault.reach() == FaultReach.MESSAGES ? Tuning.ONE_NODE_FOR_MESSAGES : Tuning.ONE_NODE;
        return switch (random.nextInt(3 + oneNode.intValue())) {
            case 0 -> op(fault, Targets.ALL, value, candidates);
            case 1 -> op(fault, Targets.MAJORITY, value, group(node, candidates, candidates.size() / 2 + 1));
            case 2 -> op(fault, Targets.MINORITY, value, group(node, candidates, candidates.size() / 2));
            default -> op(fault, Targets.ONE, value, List.of(node));
        };
    }

    private static AimedOp op(
            Fault fault, Keyword kind, Function<Keyword, @Nullable Object> value, List<String> nodes) {
        return AimedOp.of(fault, value.apply(kind), new FaultTarget.Nodes(nodes), nodes);
    }

    /** Draws a seed, such as for parameters. */
    public Seed seed() {
        return new Seed(random.nextLong());
    }

    /** The node at which something has just happened, the leader, or a follower. */
    public String node(List<String> candidates) {
        if (only.isPresent()) {
            return only.get();
        }
        if (active.filter(candidates::contains).isPresent() && !Tuning.NOT_AT_ACTIVE_NODE_ONE_IN.happens(random)) {
            return active.get();
        }
        List<String> healthy = without(candidates, affected);
        List<String> choices = Targets.shuffled(
                healthy.isEmpty() || Tuning.AT_AFFECTED_NODE_ONE_IN.happens(random) ? candidates : healthy, random);
        String guess = leader.among(choices).orElse(choices.get(0));
        List<String> followers = without(choices, List.of(guess));
        return followers.isEmpty() || random.nextBoolean() ? guess : followers.get(0);
    }

    /** This node and random others, in the order of the candidates. */
    List<String> group(String node, List<String> candidates, int size) {
        List<String> chosen = new ArrayList<>(List.of(node));
        chosen.addAll(Targets.shuffled(without(candidates, chosen), random).subList(0, size - 1));
        return candidates.stream().filter(chosen::contains).toList();
    }

    public static List<String> without(List<String> nodes, List<String> others) {
        return nodes.stream().filter(node -> !others.contains(node)).toList();
    }
}
