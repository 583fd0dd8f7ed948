package dev.glomers.bench.nemesis;

import dev.glomers.bench.nemesis.FaultDefinition.NoEffect;
import dev.glomers.bench.nemesis.FaultParameters.Parameter;
import dev.glomers.bench.sim.NodeDisk;
import dev.glomers.bench.sim.TestNode;
import dev.glomers.bench.support.Seed;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.text.Sentences;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Writes or syncs fail with an I/O error. A node may react by exiting, and the end of the fault then starts it again. */
public final class DiskError implements NodeFault {
    public static final Parameter WRITE_PERCENT = Parameter.number("write-percent", 0, 100);
    public static final Parameter SYNC_PERCENT = Parameter.number("sync-percent", 0, 100);
    private static final Parameter SKIP_LOG = Parameter.flag("skip-log");

    /** The fix if a fault found no files to work on. */
    static final String USE_STORAGE =
            "keep the data in the storage directory, which GLOMERS_STORAGE names, or test for longer";

    private static final List<Long> PERCENTS = List.of(10L, 50L, 100L);

    /** A checkpoint syncs several files, and should not always fail at the first. */
    private static final List<Long> PERCENTS_BESIDE_LOG = List.of(25L, 50L);

    @Override
    public List<Parameter> parameters() {
        return List.of(WRITE_PERCENT, SYNC_PERCENT, SKIP_LOG, FaultParameters.SPARE);
    }

    @Override
    public Optional<String> variant(FaultParameters parameters) {
        if (parameters.number(WRITE_PERCENT).isPresent()) {
            return Optional.of("failing-writes");
        }
        return parameters.number(SYNC_PERCENT).isPresent() ? Optional.of("failing-syncs") : Optional.empty();
    }

    /** Most programs stop at a failed write, which would hide how they treat a failed sync. */
    @Override
    public FaultParameters drawParameters(Seed seed) {
        Parameter calls = seed.fork("first").below(3) == 0 ? WRITE_PERCENT : SYNC_PERCENT;
        return FaultParameters.NONE.with(calls, seed.fork("second").oneOf(PERCENTS));
    }

    /** Among the many syncs of a log, no other error would hit the rare ones of a checkpoint or a snapshot. */
    @Override
    public AimedOp aim(Fault fault, Aim aim) {
        if (aim.random().nextBoolean()) {
            return NodeFault.super.aim(fault, aim);
        }
        FaultParameters besideLog = FaultParameters.NONE
                .with(SYNC_PERCENT, aim.seed().oneOf(PERCENTS_BESIDE_LOG))
                .with(SKIP_LOG, true);
        return aim.atNodes(fault, besideLog::valueFor);
    }

    @Override
    public List<FaultParameters> simpler(FaultParameters parameters) {
        return Stream.of(WRITE_PERCENT, SYNC_PERCENT)
                .filter(calls -> parameters.number(calls).orElse(0) > 0)
                .map(calls -> parameters.with(calls, 100))
                .toList();
    }

    @Override
    public Keyword begin(FaultContext test, String id, FaultParameters parameters, Seed seed) {
        NodeDisk disk = test.node(id).disk().orElse(null);
        if (disk == null) {
            return NodeResults.NOT_SUPPORTED;
        }
        long unnamed = parameters
                        .without(SKIP_LOG)
                        .without(FaultParameters.SPARE)
                        .values()
                        .isEmpty()
                ? 100
                : 0;
        int writes = (int) parameters.number(WRITE_PERCENT).orElse(unnamed);
        int syncs = (int) parameters.number(SYNC_PERCENT).orElse(unnamed);
        disk.setErrors(new NodeDisk.Errors(writes, syncs, parameters.isSet(SKIP_LOG)));
        return NodeResults.BEGUN;
    }

    @Override
    public void end(FaultContext test, String id, Consumer<Keyword> done) {
        TestNode node = test.node(id);
        node.disk().ifPresent(disk -> disk.setErrors(NodeDisk.Errors.NONE));
        if (node.hasExitedAfterDiskError()) {
            test.cluster().start(id, done);
        } else {
            done.accept(node.disk().isPresent() ? NodeResults.ENDED : NodeResults.NOT_SUPPORTED);
        }
    }

    @Override
    public Optional<NoEffect> explainNoEffect(List<Op> completions) {
        return NodeFault.super
                .explainNoEffect(completions)
                .or(() -> Optional.of(new NoEffect(new Sentences("no write or sync failed", USE_STORAGE), true)));
    }
}
