package dev.glomers.bench.nemesis;

import dev.glomers.bench.nemesis.FaultDefinition.NoEffect;
import dev.glomers.bench.nemesis.FaultParameters.Parameter;
import dev.glomers.bench.nemesis.targeting.Targets;
import dev.glomers.bench.sim.DiskEvent;
import dev.glomers.bench.sim.DiskOptions;
import dev.glomers.bench.sim.NodeDisk;
import dev.glomers.bench.sim.TestNode;
import dev.glomers.bench.support.Seed;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.text.Sentences;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One node is stopped, one of its files suffers a {@link FileCorruption}, and the node is started again. */
public record Corruption(DiskEvent.Kind damage) implements NodeFault {
    public static final Parameter FILE = new Parameter(
            Keyword.of("file"), "a path in double quotes, relative to the storage directory", String.class::isInstance);
    public static final Parameter OFFSET = Parameter.number("offset", 0, Long.MAX_VALUE);

    @Override
    public List<Parameter> parameters() {
        return List.of(FILE, OFFSET, FaultParameters.SEED);
    }

    @Override
    public FaultParameters drawParameters(Seed seed) {
        return FaultParameters.NONE.withDrawnSeed(seed);
    }

    /** Unless the test allows more, these are a minority of each role, which is the same for all corruptions. */
    @Override
    public List<String> candidates(Fault fault, FaultContext test) {
        List<String> all = test.victims().of(fault);
        if (test.disk().corruptNodes() == DiskOptions.CorruptNodes.ALL) {
            return all;
        }
        List<String> minorities = new ArrayList<>();
        test.victims().roles().forEach((role, nodes) -> {
            int first = test.seed().fork("corruptible " + role).below(nodes.size());
            for (int i = 0; i < (nodes.size() - 1) / 2; i++) {
                minorities.add(nodes.get((first + i) % nodes.size()));
            }
        });
        return all.stream().filter(minorities::contains).toList();
    }

    @Override
    public @Nullable Keyword drawTarget(Targets targets, boolean needsNode, Seed seed) {
        return Targets.ONE;
    }

    @Override
    public AimedOp aim(Fault fault, Aim aim) {
        return AimedOp.withoutTarget(fault, drawParameters(aim.seed()).valueFor(Targets.ONE));
    }

    @Override
    public Keyword begin(FaultContext test, String id, FaultParameters parameters, Seed seed) {
        TestNode node = test.node(id);
        NodeDisk disk = node.disk().orElse(null);
        if (disk == null) {
            return NodeResults.NOT_SUPPORTED;
        }
        try {
            FileCorruption chosen = FileCorruption.choose(damage, disk.directory(), parameters, seed)
                    .orElse(null);
            if (chosen == null) {
                return Keyword.of("no-such-data");
            }
            node.kill();
            disk.flush();
            chosen.apply();
            String file = disk.directory().relativize(chosen.file()).toString();
            long now = test.loop().nowNanos();
            test.noteCorruption(new DiskEvent(id, damage, file, now, now, chosen.offset()));
            return NodeResults.CORRUPTED;
        } catch (IOException e) {
            throw new UncheckedIOException("The files of node " + id + " could not be corrupted", e);
        }
    }

    @Override
    public void end(FaultContext test, String id, Consumer<Keyword> done) {
        if (test.takeCorruption(id)) {
            test.cluster().start(id, done);
        } else {
            done.accept(test.node(id).disk().isPresent() ? NodeResults.ENDED : NodeResults.NOT_SUPPORTED);
        }
    }

    @Override
    public Optional<NoEffect> explainNoEffect(List<Op> completions) {
        if (completions.stream().allMatch(op -> NodeResults.of(op).isEmpty())) {
            Sentences noMinority = new Sentences(
                    "it corrupts only a minority of the nodes, and these nodes have no minority",
                    "test with three nodes or more, or set the option corrupt-nodes to all");
            return Optional.of(new NoEffect(noMinority, false));
        }
        Sentences noData = new Sentences("its nodes had no files with data", DiskError.USE_STORAGE);
        return NodeFault.super.explainNoEffect(completions).or(() -> Optional.of(new NoEffect(noData, true)));
    }
}
