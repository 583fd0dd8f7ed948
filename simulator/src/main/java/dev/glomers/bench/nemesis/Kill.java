package dev.glomers.bench.nemesis;

import dev.glomers.bench.nemesis.FaultParameters.Parameter;
import dev.glomers.bench.nemesis.targeting.Targets;
import dev.glomers.bench.sim.DiskMoment;
import dev.glomers.bench.sim.NodeDisk;
import dev.glomers.bench.support.Seed;
import dev.glomers.checkers.edn.Keyword;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Nodes lose their memory, and are started again. The files of a process keep even what it has not synced. */
public final class Kill implements NodeFault {

    private static final int MAX_CHANGE = 1_000_000;
    private static final Parameter BEFORE_CHANGE = Parameter.number("before-change", 1, MAX_CHANGE);
    private static final Parameter SKIP_WRITES = Parameter.flag("skip-writes");
    private static final Parameter RESTART = Parameter.flag("restart");

    /** Most updates take two to five calls. The first call after a random instant is usually the first of an update. */
    private static final List<Long> CHANGE_NUMBERS = List.of(1L, 1L, 2L, 2L, 2L, 3L, 3L, 4L, 4L, 5L);

    /** Some kills reach this far, into long updates that the test has not shown, such as a checkpoint or a recovery. */
    private static final int FAR_CHANGE = 24;

    private static final int CHANGES_PER_OP = 5;

    @Override
    public List<Parameter> parameters() {
        return List.of(
                BEFORE_CHANGE,
                SKIP_WRITES,
                RESTART,
                FaultParameters.TORN,
                FaultParameters.SEED,
                DiskMoments.WAIT_MS,
                FaultParameters.SPARE);
    }

    @Override
    public Optional<String> problem(Fault fault, @Nullable Object value, boolean hasTarget) {
        Optional<String> problem = NodeFault.super.problem(fault, value, hasTarget);
        FaultParameters given = FaultParameters.of(value);
        if (problem.isEmpty() && given.number(FaultParameters.SEED).isPresent() && !given.isSet(FaultParameters.TORN)) {
            return Optional.of("the :seed of kill needs :torn, as in {:torn true, :seed 7}");
        }
        if (problem.isEmpty()
                && !given.withoutTear().without(FaultParameters.SPARE).values().isEmpty()
                && given.number(BEFORE_CHANGE).isEmpty()) {
            return Optional.of("the parameters of kill need :before-change, as in {:before-change 2, :restart true}");
        }
        return problem;
    }

    /** A kill would wait in vain for nodes that keep nothing in files. */
    @Override
    public boolean drawsParameters(Fault fault, FaultContext test) {
        return candidates(fault, test).stream()
                .flatMap(id -> test.node(id).disk().stream())
                .anyMatch(NodeDisk::changesFiles);
    }

    /** A kill that waited for a change of a file would come at another time in each design. */
    @Override
    public Object regularValue(@Nullable Object drawn, int turn, FaultContext test) {
        return Targets.ONE;
    }

    /** A third of the kills are not aimed, because the moments that the schedule chooses find bugs of protocols. */
    @Override
    public FaultParameters drawParameters(Fault fault, FaultContext test, Seed seed) {
        List<Integer> updateLengths = candidates(fault, test).stream()
                .flatMap(id -> test.node(id).disk().stream())
                .flatMap(disk -> disk.updateLengths().stream())
                .toList();
        long change = drawChange(updateLengths, seed.fork("second"));
        FaultParameters aimed = FaultParameters.NONE.with(BEFORE_CHANGE, change);
        return switch (seed.fork("first").below(12)) {
            case 0, 1, 2 -> aimed;
            // Among the many appends to a log, no other kill would hit the rare compaction.
            case 3, 4, 5, 6 -> aimed.with(BEFORE_CHANGE, Math.max(2, change)).with(SKIP_WRITES, true);
            case 7 -> aimed.with(RESTART, true);
            default -> FaultParameters.NONE;
        };
    }

    /** Restarts a node, and kills it again before this change of its start. */
    public static FaultParameters inStart(long change) {
        return FaultParameters.NONE.with(BEFORE_CHANGE, change).with(RESTART, true);
    }

    /** Kills a node within the write that it is about to make.  */
    public static FaultParameters inWrite(FaultContext test) {
        FaultParameters torn = FaultParameters.NONE.with(FaultParameters.TORN, true);
        return torn.withDrawnSeed(test.seed().fork("torn kill at " + test.nowNanos()));
    }

    /** Draws the number of the change before which a kill strikes. All positions in a long update are equally likely. */
    static long drawChange(List<Integer> updateLengths, Seed seed) {
        int length = drawLength(updateLengths, seed.fork("update"));
        if (seed.below(6) == 0) {
            return 1L + seed.next().below(Math.max(FAR_CHANGE, length));
        }
        return length > CHANGES_PER_OP
                ? 1L + seed.next().below(length)
                : seed.next().oneOf(CHANGE_NUMBERS);
    }

    /** The length of the update that has a random one of all changes, or 0 if there are none. */
    private static int drawLength(List<Integer> updateLengths, Seed seed) {
        int total = updateLengths.stream().mapToInt(Integer::intValue).sum();
        int change = seed.below(Math.max(1, total));
        for (int length : updateLengths) {
            change -= length;
            if (change < 0) {
                return Math.min(length, MAX_CHANGE);
            }
        }
        return 0;
    }

    @Override
    public List<FaultParameters> simpler(FaultParameters parameters) {
        return List.of(
                FaultParameters.NONE,
                parameters.without(RESTART),
                parameters.without(SKIP_WRITES),
                parameters.withoutTear());
    }

    @Override
    public Optional<MomentCounter> counter() {
        return Optional.of(new MomentCounter(BEFORE_CHANGE, CHANGES_PER_OP));
    }

    @Override
    public boolean restartsFirst(FaultParameters parameters) {
        return parameters.isSet(RESTART);
    }

    @Override
    public void awaitMoment(FaultContext test, List<String> nodes, FaultParameters parameters, Runnable task) {
        OptionalLong change = parameters.number(BEFORE_CHANGE);
        if (change.isEmpty()) {
            task.run();
            return;
        }
        List<String> watched = DiskMoments.watchable(test, nodes);
        List<String> restarted = parameters.isSet(RESTART) ? watched : List.of();
        restarted.forEach(id -> test.node(id).kill());
        // Each node counts its own changes, and reports only the last one.
        DiskMoments.await(
                test,
                watched,
                new DiskMoment.Change(change.getAsLong(), parameters.isSet(SKIP_WRITES)),
                1,
                parameters,
                task);
        restarted.forEach(id -> test.cluster().start(id, result -> {}));
    }

    @Override
    public Keyword begin(FaultContext test, String id, FaultParameters parameters, Seed seed) {
        if (!test.node(id).isRunning()) {
            return NodeResults.NOT_RUNNING;
        }
        test.node(id).disk().ifPresent(NodeDisk::noteKill);
        if (parameters.isSet(FaultParameters.TORN)) {
            long tearSeed = parameters.number(FaultParameters.SEED).orElse(0);
            test.node(id).running().ifPresent(node -> node.tearWrite(tearSeed));
        }
        test.node(id).kill();
        return NodeResults.KILLED;
    }

    @Override
    public void end(FaultContext test, String id, Consumer<Keyword> done) {
        test.cluster().start(id, done);
    }
}
