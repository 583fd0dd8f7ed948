package dev.glomers.bench.nemesis;

import dev.glomers.bench.nemesis.FaultParameters.Parameter;
import dev.glomers.bench.nemesis.targeting.Targets;
import dev.glomers.bench.sim.DiskMoment;
import dev.glomers.bench.sim.NodeDisk;
import dev.glomers.bench.sim.TestNode;
import dev.glomers.bench.support.Seed;
import dev.glomers.checkers.edn.Keyword;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Nodes are killed, lose some or all of what they have not synced, and are started again. */
public final class PowerFailure implements NodeFault {
    public static final Parameter DURING_SYNC = Parameter.number("during-sync", 1, 1_000_000);

    /** The files that lose nothing. */
    public static final Parameter KEEP = Parameter.names("keep", "CURRENT,wal/*.log");

    /** The files that lose all their unsynced data, and so are not torn. */
    public static final Parameter LOSE = Parameter.names("lose", "CURRENT,wal/*.log");

    /** In a completion, a file that shows that the nodes keep all their data where a power failure loses nothing. */
    static final Keyword SPARED_FILE = Keyword.of("spared-file");

    /** A commit can take several syncs, and the first one after a random instant is usually the first of a commit. */
    private static final List<Long> SYNC_NUMBERS = List.of(1L, 1L, 1L, 2L, 2L, 3L, 4L, 5L);

    @Override
    public List<Parameter> parameters() {
        return List.of(
                DURING_SYNC,
                FaultParameters.SEED,
                FaultParameters.TORN,
                DiskMoments.WAIT_MS,
                KEEP,
                LOSE,
                FaultParameters.SPARE);
    }

    /** A random instant seldom falls into a sync, so two thirds are aimed. A third lose all unsynced data. */
    @Override
    public FaultParameters drawParameters(Seed seed) {
        Seed sync = seed.fork("second");
        FaultParameters moment = sync.below(3) == 0
                ? FaultParameters.NONE
                : FaultParameters.NONE.with(DURING_SYNC, sync.next().oneOf(SYNC_NUMBERS));
        return seed.fork("first").below(3) == 0 ? moment : moment.withDrawnSeed(seed);
    }

    @Override
    public @Nullable Keyword drawTarget(Targets targets, boolean needsNode, Seed seed) {
        return targets.draw(true, seed);
    }

    @Override
    public List<FaultParameters> simpler(FaultParameters parameters) {
        return List.of(
                FaultParameters.NONE,
                parameters.without(DURING_SYNC),
                parameters.withoutTear(),
                parameters.without(KEEP).without(LOSE));
    }

    @Override
    public Optional<MomentCounter> counter() {
        return Optional.of(new MomentCounter(DURING_SYNC, 1));
    }

    @Override
    public void awaitMoment(FaultContext test, List<String> nodes, FaultParameters parameters, Runnable task) {
        OptionalLong sync = parameters.number(DURING_SYNC);
        if (sync.isEmpty()) {
            task.run();
        } else {
            DiskMoments.await(
                    test,
                    DiskMoments.watchable(test, nodes),
                    new DiskMoment.Sync(),
                    sync.getAsLong(),
                    parameters,
                    task);
        }
    }

    @Override
    public Keyword begin(FaultContext test, String id, FaultParameters parameters, Seed seed) {
        NodeDisk.Loss loss = new NodeDisk.Loss(
                parameters.number(FaultParameters.SEED).orElse(0),
                parameters.isSet(FaultParameters.TORN),
                parameters.names(KEEP),
                parameters.names(LOSE));
        return strike(test.node(id), loss);
    }

    /** A file outside the storage directories, if those of all nodes have stayed empty. Otherwise it may only be a log. */
    static Optional<String> sparedFile(FaultContext test) {
        List<NodeDisk> disks = test.victims().all().stream()
                .flatMap(id -> test.node(id).disk().stream())
                .toList();
        return disks.stream().anyMatch(NodeDisk::hasHeldFiles)
                ? Optional.empty()
                : disks.stream().flatMap(disk -> disk.fileElsewhere().stream()).findFirst();
    }

    /** Cuts the power of one node, and returns the result for the history. */
    public static Keyword strike(TestNode node, NodeDisk.Loss loss) {
        boolean wasRunning = node.isRunning();
        if (!node.cutPower(loss)) {
            return NodeResults.NOT_SUPPORTED;
        }
        if (wasRunning) {
            node.kill();
            return NodeResults.KILLED;
        }
        // The page cache of a machine outlives its processes.
        return node.disk().isPresent() ? NodeResults.POWERED_OFF : NodeResults.NOT_RUNNING;
    }

    @Override
    public void end(FaultContext test, String id, Consumer<Keyword> done) {
        test.cluster().start(id, done);
    }
}
