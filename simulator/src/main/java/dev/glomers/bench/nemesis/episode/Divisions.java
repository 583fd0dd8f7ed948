package dev.glomers.bench.nemesis.episode;

import dev.glomers.bench.nemesis.Aim;
import dev.glomers.bench.nemesis.AimedOp;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.Split;
import dev.glomers.bench.nemesis.Tuning;
import dev.glomers.bench.nemesis.VictimGroup;
import dev.glomers.bench.nemesis.targeting.Grudge;
import dev.glomers.bench.nemesis.targeting.Targets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Draws the ways to divide a cluster. The shapes take turns, however many variants each has: four nodes have twelve bridges, but
 * only three pairs of halves. Within a shape, each division comes once before any of them again. A test may end before it has had
 * them all, so those come first that have been tried least with the leader in the same place.
 */
final class Divisions {
    /** A larger cluster has more divisions than a test has time for, so it gets a sample of them. */
    private static final int MAX_NODES_FOR_ALL = 6;

    private static final int SAMPLED_ORDERS = 50;

    private final VictimGroup cluster;
    private final RandomGenerator random;
    private final Map<Split, List<Division>> untried = new EnumMap<>(Split.class);
    private final Map<Situation, Integer> tries = new LinkedHashMap<>();

    /** The shapes that are still to have their turn in this round. */
    private final List<Split> turns = new ArrayList<>();

    /** The division that follows out of turn. */
    private Optional<Division> again = Optional.empty();

    private Optional<Division> last = Optional.empty();

    /**
     * @param isNew whether the leader has never been in this place of this shape
     * @param mayRepeat false for a division that has come out of turn
     */
    record Drawn(AimedOp op, boolean isNew, boolean mayRepeat) {}

    /** @param cut the links that the op cuts within the cluster */
    private record Division(Split split, Grudge cut, AimedOp op) {
        Situation situationOf(String leader) {
            return new Situation(split, cut.peersOf(leader).size(), cut.drops().containsKey(leader));
        }
    }

    /** What divisions have in common that differ only in the names of the nodes. */
    private record Situation(Split split, int cutLinksOfLeader, boolean leaderMissesMessages) {}

    Divisions(VictimGroup cluster, RandomGenerator random) {
        this.cluster = cluster;
        this.random = random;
    }

    VictimGroup cluster() {
        return cluster;
    }

    Drawn draw(String leader) {
        boolean isInTurn = again.isEmpty();
        Division next = again.orElseGet(() -> nextInTurn(leader));
        again = Optional.empty();
        last = Optional.of(next);
        return new Drawn(next.op, tries.merge(next.situationOf(leader), 1, Integer::sum) == 1, isInTurn);
    }

    /** Lets the last division follow once more. */
    void repeatLast() {
        again = last;
    }

    private Division nextInTurn(String leader) {
        if (turns.isEmpty()) {
            for (Split split : cluster.splitsOfEpisodes()) {
                for (int turn = split == Split.HALVES ? Math.max(1, Tuning.SWEEP_TURNS_OF_HALVES.intValue()) : 1;
                        turn > 0;
                        turn--) {
                    turns.add(random.nextInt(turns.size() + 1), split);
                }
            }
        }
        Split split = turns.remove(0);
        List<Division> ofShape = untried.computeIfAbsent(split, first -> new ArrayList<>());
        if (ofShape.isEmpty()) {
            variantsOf(split).forEach(division -> ofShape.add(random.nextInt(ofShape.size() + 1), division));
        }
        Division next = Collections.min(
                ofShape, Comparator.comparingInt(division -> tries.getOrDefault(division.situationOf(leader), 0)));
        ofShape.remove(next);
        return next;
    }

    private Collection<Division> variantsOf(Split split) {
        List<Boolean> directions = cluster.fault() == Fault.PARTITION_ONE_WAY ? List.of(true, false) : List.of(true);
        Map<Grudge, Division> byCut = new LinkedHashMap<>();
        for (List<String> order : orders()) {
            for (boolean dropsInbound : directions) {
                AimedOp op = cluster.partition(split, order, dropsInbound, random);
                Grudge cut = ((Grudge) op.target().orElseThrow()).within(cluster.nodes());
                byCut.putIfAbsent(cut, new Division(split, cut, op));
            }
        }
        return byCut.values();
    }

    private List<List<String>> orders() {
        return cluster.nodes().size() <= MAX_NODES_FOR_ALL
                ? permutations(Targets.shuffled(cluster.nodes(), random))
                : Stream.generate(() -> Targets.shuffled(cluster.nodes(), random))
                        .limit(SAMPLED_ORDERS)
                        .toList();
    }

    private static List<List<String>> permutations(List<String> nodes) {
        if (nodes.size() == 1) {
            return List.of(nodes);
        }
        List<List<String>> all = new ArrayList<>();
        for (String first : nodes) {
            for (List<String> rest : permutations(Aim.without(nodes, List.of(first)))) {
                all.add(Stream.concat(Stream.of(first), rest.stream()).toList());
            }
        }
        return all;
    }
}
