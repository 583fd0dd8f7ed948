package dev.glomers.bench.explain.causes;

import dev.glomers.bench.explain.FailedOps;
import dev.glomers.bench.picture.MessageJournal;
import dev.glomers.bench.workload.Workloads;
import dev.glomers.checkers.history.LocalOps;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.checkers.text.Warning;
import dev.glomers.checkers.warning.ErrorReplies;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Warns of nodes that seem not to do what their challenge asks for, although their workload allows each of their responses. */
public final class UndoneTasks {
    /** With fewer chances to show something, a node may have had bad luck. */
    static final int MIN_CHANCES = 20;

    private static final int MIN_REFUSALS = 10;

    private UndoneTasks() {}

    /** @param isSilent whether the nodes sent nothing to each other or to a service, and are no adapters of a server */
    public static Optional<Warning> inHistory(Scene scene, boolean isSilent) {
        if (scene.clients().nodes().isEmpty()) {
            return Optional.empty();
        }
        Optional<Sentences> ofWorkload = switch (scene.name()) {
            case "unique-ids" -> new LuckyIds(scene).find();
            case "g-counter" -> new UncountedAdditions(scene).find(isSilent);
            case "txn-rw-register" -> UnkeptWrites.inReads(scene).or(() -> new UnsharedWrites(scene).find(isSilent));
            case "broadcast", "g-set", "kafka", "txn-list-append" -> new UnsharedWrites(scene).find(isSilent);
            default -> Optional.empty();
        };
        return refusals(scene).or(() -> ofWorkload).map(UndoneTasks::warning);
    }

    /** @param journal is asked only for the workloads that need it, since Maelstrom's takes long to read */
    public static Optional<Warning> inMessages(Scene scene, Supplier<MessageJournal> journal) {
        Optional<Sentences> found = switch (scene.name()) {
            case "kafka" -> new UnkeptCommits(scene).find(journal.get());
            case "txn-rw-register" -> UnkeptWrites.abandonedWrites(scene, journal);
            default -> Optional.empty();
        };
        return found.map(UndoneTasks::warning);
    }

    /** One success of each kind of request is enough for Maelstrom. This finds a node that refuses most of the others. */
    private static Optional<Sentences> refusals(Scene scene) {
        if (!Workloads.isOfChallenge(scene.name())
                || !ErrorReplies.of(scene.history(), false).isEmpty()) {
            return Optional.empty();
        }
        CalmPeriods calm = new CalmPeriods(scene);
        Map<String, List<Op>> byKind = scene.history()
                .clientOps()
                .filter(op -> op.type() != OpType.INVOKE
                        && !LocalOps.isLocal(scene.history().invocation(op).orElse(op)))
                .filter(op -> calm.contain(Span.of(op, scene)))
                .collect(Collectors.groupingBy(
                        op -> Span.of(op, scene).node() + " " + op.f(), TreeMap::new, Collectors.toList()));
        for (List<Op> all : byKind.values()) {
            List<Op> refused = all.stream().filter(ErrorReplies::isIn).toList();
            if (refused.size() >= MIN_REFUSALS && 2 * refused.size() > all.size()) {
                Op first = refused.get(0);
                return Optional.of(Hint.none("%s refused %s of %s that no fault disturbed, the first one %s"
                        .formatted(
                                Span.of(first, scene).node(),
                                UnitFormat.count(refused.size()),
                                Plural.of(all.size(), first.f() + " request"),
                                FailedOps.outcome(first))));
            }
        }
        return Optional.empty();
    }

    private static Warning warning(Sentences advice) {
        return new Warning(Warning.Kind.UNDONE_TASK, "", advice.withEvidence("Maelstrom's checker accepts this."));
    }
}
