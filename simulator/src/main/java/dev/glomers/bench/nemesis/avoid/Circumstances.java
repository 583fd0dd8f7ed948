package dev.glomers.bench.nemesis.avoid;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultContext;
import dev.glomers.bench.nemesis.FaultDefinition;
import dev.glomers.bench.nemesis.FaultParameters;
import dev.glomers.bench.nemesis.FaultTrait;
import dev.glomers.bench.nemesis.avoid.FaultPattern.Circumstance;
import dev.glomers.bench.nemesis.point.Point;
import dev.glomers.bench.nemesis.point.Shapes;
import dev.glomers.bench.sim.DiskEvent;
import dev.glomers.bench.sim.NodeDisk;
import dev.glomers.bench.sim.NodeDisk.FileChange;
import dev.glomers.bench.sim.TestNode;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Follows what one node is doing, and says which {@link FaultPattern}s a fault on it matches. */
final class Circumstances {
    private static final long NEVER = -1;
    private static final int MAX_WINDOWS = 16;
    private static final int MAX_SHAPES = 1_000;

    private final FaultContext test;
    private final String id;
    private final String role;
    private final Set<Fault> activeFaults = EnumSet.noneOf(Fault.class);

    /** The shapes of recent paths, which are dear to compute at each point. A scratch file has none. */
    private final Map<String, Optional<String>> shapes = new LinkedHashMap<>();

    private long servedNanos = NEVER;

    Circumstances(FaultContext test, String id, String role) {
        this.test = test;
        this.id = id;
        this.role = role;
    }

    String role() {
        return role;
    }

    void noteServed() {
        servedNanos = test.loop().nowNanos();
    }

    void noteBegin(Fault fault) {
        if (!fault.needsRestart()) {
            activeFaults.add(fault);
        }
    }

    void noteEnd(Fault fault) {
        activeFaults.remove(fault);
    }

    boolean isUnder(Fault fault) {
        return activeFaults.contains(fault);
    }

    /** The patterns of a fault that would begin now. */
    List<FaultPattern> before(Fault fault, FaultParameters parameters) {
        List<FaultPattern> patterns = new ArrayList<>(List.of(FaultPattern.anywhere(fault)));
        if (!fault.has(FaultTrait.CAN_SPARE_NODES)) {
            return patterns;
        }
        boolean isCrash = fault.has(FaultTrait.TAKES_NODES_DOWN);
        String name = isCrash ? FaultPattern.CRASH : fault.label();
        TestNode node = test.node(id);
        if (isCrash) {
            patterns.addAll(ofChanges(node.disk().map(NodeDisk::recentChanges).orElse(List.of())));
            activeFaults.forEach(other -> patterns.add(pattern(name, Circumstance.DURING, other.label())));
        }
        FaultDefinition.of(fault)
                .variant(parameters)
                .ifPresent(variant -> patterns.add(pattern(name, Circumstance.VARIANT, variant)));
        if (servedNanos == NEVER) {
            patterns.add(pattern(name, Circumstance.FIRST_START, ""));
        }
        if (!node.isRunning() || servedNanos < node.startedNanos()) {
            patterns.add(pattern(name, Circumstance.START, ""));
        }
        if (!test.victims()
                .roles()
                .getOrDefault(role, List.of())
                .containsAll(test.victims().of(fault))) {
            patterns.add(pattern(fault.label(), Circumstance.ANY_TIME, ""));
        }
        return patterns;
    }

    private List<FaultPattern> ofChanges(List<FileChange> changes) {
        Map<String, FaultPattern> windows = new LinkedHashMap<>();
        Optional<FaultPattern> last = Optional.empty();
        for (FileChange change : changes) {
            String shape = shapeOf(change.file()).orElse(null);
            if (shape != null) {
                String event = Point.Kind.of(change.call()).verb() + " " + shape;
                last = Optional.of(pattern(FaultPattern.CRASH, Circumstance.RIGHT_AFTER, event));
                if (change.nanos() > servedNanos) {
                    windows.put(shape, pattern(FaultPattern.CRASH, Circumstance.WINDOW, event));
                }
            }
        }
        return Stream.concat(last.stream(), windows.values().stream().limit(MAX_WINDOWS))
                .toList();
    }

    /** The patterns that show only in what a crash has done to the files. */
    List<FaultPattern> ofDamage(Fault fault, FaultParameters parameters, List<DiskEvent> events) {
        List<FaultPattern> patterns = new ArrayList<>();
        for (DiskEvent event : events) {
            String shape = Shapes.ofFile(event.file());
            // A lost write can leave zeros or garbage, unless everything is lost.
            boolean mayBeTorn = switch (event.kind()) {
                case TORN_CALL -> true;
                case TORN_WRITE, LOST_WRITE ->
                    parameters.number(FaultParameters.SEED).isPresent();
                default -> false;
            };
            if (mayBeTorn) {
                patterns.add(pattern(fault.label(), Circumstance.TEARING, shape));
            }
            if (event.kind().isLoss() && event.kind() != DiskEvent.Kind.DROPPED_WRITE) {
                patterns.add(pattern(fault.label(), Circumstance.UNDOING, shape));
            }
        }
        return patterns;
    }

    private FaultPattern pattern(String fault, Circumstance circumstance, String detail) {
        return new FaultPattern(fault, role, circumstance, detail);
    }

    private Optional<String> shapeOf(String file) {
        if (shapes.size() > MAX_SHAPES) {
            shapes.clear();
        }
        return shapes.computeIfAbsent(
                file, path -> Shapes.isScratch(path) ? Optional.empty() : Optional.of(Shapes.ofFile(path)));
    }
}
