package dev.glomers.bench.nemesis.episode;

import dev.glomers.bench.nemesis.Aim;
import dev.glomers.bench.nemesis.AimedOp;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.Split;
import dev.glomers.bench.nemesis.VictimGroup;
import dev.glomers.bench.nemesis.targeting.Grudge;
import dev.glomers.bench.nemesis.targeting.Targets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Draws the ways to divide a cluster, each once before any of them again. A test may end before it has had them all, so
 * those come first whose shape has been tried least with the leader in the same place.
 */
final class Divisions {
    /** A larger cluster has more divisions than a test has time for, so each round has a sample of them. */
    private static final int MAX_NODES_FOR_ALL = 6;

    private static final int SAMPLED_ORDERS = 50;

    private final VictimGroup cluster;
    private final RandomGenerator random;
    private final List<Division> untried = new ArrayList<>();
    private final Map<Situation, Integer> tries = new LinkedHashMap<>();

    /** @param isNew whether the leader has never been in this place of this shape */
    record Drawn(AimedOp op, boolean isNew) {}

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
        if (untried.isEmpty()) {
            beginRound();
        }
        Division next = Collections.min(
                untried, Comparator.comparingInt(division -> tries.getOrDefault(division.situationOf(leader), 0)));
        untried.remove(next);
        return new Drawn(next.op, tries.merge(next.situationOf(leader), 1, Integer::sum) == 1);
    }

    private void beginRound() {
        List<Boolean> directions = cluster.fault() == Fault.PARTITION_ONE_WAY ? List.of(true, false) : List.of(true);
        Map<Grudge, Division> byCut = new LinkedHashMap<>();
        for (List<String> order : orders()) {
            for (Split split : cluster.splitsOfEpisodes()) {
                for (boolean dropsInbound : directions) {
                    AimedOp op = cluster.partition(split, order, dropsInbound, random);
                    Grudge cut = ((Grudge) op.target().orElseThrow()).within(cluster.nodes());
                    byCut.putIfAbsent(cut, new Division(split, cut, op));
                }
            }
        }
        byCut.values().forEach(division -> untried.add(random.nextInt(untried.size() + 1), division));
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
