package dev.glomers.runner.search.hunt;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.targeting.FaultTarget;
import dev.glomers.bench.nemesis.targeting.Grudge;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.runner.archive.PartitionShape;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Counts what the faults in some histories have really done to a cluster, from their completed ops alone. */
record FaultCensus(List<Entry> entries) {
    /**
     * @param name what the history calls the fault's target
     * @param shape the name that the manual has for the nodes or links that were hit
     * @param victims the nodes that were hit, or those that have lost the most links
     * @param cutsOthers whether a node outside the cluster has lost a link
     */
    record Entry(Fault fault, String name, String shape, List<String> victims, boolean cutsOthers, double seconds) {}

    /** Leaves out the faults that have only other victims. */
    static FaultCensus of(List<History> histories, List<String> cluster) {
        List<Entry> entries = new ArrayList<>();
        for (History history : histories) {
            List<Op> ops = history.nemesisOps();
            for (int i = 0; i + 1 < ops.size(); i += 2) {
                if (Fault.begunBy(ops.get(i).f()).isPresent()
                        && FaultTarget.of(ops.get(i + 1)).isPresent()) {
                    entries.add(entry(ops.subList(i, ops.size()), cluster));
                }
            }
        }
        return new FaultCensus(entries).where(entry -> !entry.victims().isEmpty());
    }

    /** @param ops those of the nemesis, from the fault's invocation on */
    private static Entry entry(List<Op> ops, List<String> cluster) {
        Fault fault = Fault.begunBy(ops.get(0).f()).orElseThrow();
        Object value = ops.get(0).value();
        Object kind = value instanceof List<?> pair ? pair.get(0) : value;
        String name = kind instanceof Keyword keyword ? keyword.name() : "any";
        Op end = ops.stream()
                .filter(op -> op.f().equals(fault.ends()))
                .findFirst()
                .orElse(ops.get(ops.size() - 1));
        double seconds = (end.timeNanos() - ops.get(1).timeNanos()) / 1e9;
        FaultTarget target = FaultTarget.of(ops.get(1)).orElseThrow();
        if (!(target instanceof Grudge grudge)) {
            List<String> hit = ((FaultTarget.Nodes) target)
                    .ids().stream().filter(cluster::contains).toList();
            return new Entry(fault, name, shapeOfNodes(hit.size(), cluster.size()), hit, false, seconds);
        }
        Grudge inner = grudge.within(cluster).drops().isEmpty() ? grudge : grudge.within(cluster);
        int most = cluster.stream()
                .mapToInt(node -> inner.peersOf(node).size())
                .max()
                .orElseThrow();
        List<String> hit = cluster.stream()
                .filter(node -> most > 0 && inner.peersOf(node).size() == most)
                .toList();
        boolean cutsOthers = cluster.stream().anyMatch(node -> !cluster.containsAll(grudge.peersOf(node)));
        return new Entry(fault, name, shapeOfCuts(fault, grudge, hit.size(), cluster), hit, cutsOthers, seconds);
    }

    private static String shapeOfNodes(int hit, int all) {
        if (hit == 1 || hit == all) {
            return hit == 1 ? "one" : "all";
        }
        return 2 * hit > all ? "majority" : "minority";
    }

    private static String shapeOfCuts(Fault fault, Grudge grudge, int hit, List<String> cluster) {
        PartitionShape shape = PartitionShape.of(
                cluster,
                (from, to) -> fault == Fault.PARTITION
                        ? !grudge.drops().getOrDefault(to, Set.of()).contains(from)
                        : !grudge.peersOf(to).contains(from));
        return switch (shape) {
            case ONE_NODE -> "one";
            case ONE_LINK -> "link";
            case HALVES -> "majority";
            case BRIDGE -> "bridge";
            case RING -> "majorities-ring";
            case SEVERAL_PARTS -> "all";
            case ONE_WAY, IRREGULAR -> "irregular";
            case MINORITY, NO_CUT -> {
                if (hit == 1 || hit == cluster.size()) {
                    yield shapeOfNodes(hit, cluster.size());
                }
                yield hit == cluster.size() / 2 ? "majority" : "minority-third";
            }
        };
    }

    FaultCensus where(Predicate<Entry> matches) {
        return new FaultCensus(entries.stream().filter(matches).toList());
    }

    FaultCensus withShape(String shape) {
        return where(entry -> entry.shape().equals(shape));
    }

    int size() {
        return entries.size();
    }

    /** Such as {@code link 4, one 20; leader 9, misnamed 0, at least 1 s 12, longest 35 s}. */
    String summary(String leader) {
        List<String> shapes = entries.stream()
                .map(Entry::shape)
                .distinct()
                .sorted()
                .map(shape -> shape + " " + withShape(shape).size())
                .toList();
        return "%s; leader %s, misnamed %s, at least 1 s %s, longest %s s"
                .formatted(
                        String.join(", ", shapes),
                        where(entry -> entry.victims().contains(leader)).size(),
                        where(entry -> !entry.name().equals(entry.shape())).size(),
                        where(entry -> entry.seconds() >= 1).size(),
                        Math.round(entries.stream()
                                .mapToDouble(Entry::seconds)
                                .max()
                                .orElse(0)));
    }
}
