package dev.glomers.bench.explain.causes;

import dev.glomers.bench.picture.MessageJournal;
import dev.glomers.checkers.Anomaly;
import dev.glomers.checkers.AnomalyKind;
import dev.glomers.checkers.SetChecker;
import dev.glomers.checkers.elle.ElleKinds;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.picture.MissingValue;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.text.Sentences;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the cause of a failed test in the messages of its nodes. */
public final class MessageCauses {
    /** Each value that is followed costs a pass over the journal. */
    private static final int MAX_FOLLOWED = 5;

    /** No lost, late or outdated message explains these. */
    private static final List<AnomalyKind> INVENTED =
            List.of(ElleKinds.UNWRITTEN_VALUE, ElleKinds.MISMATCHED_ANSWER, SetChecker.UNEXPECTED_VALUE);

    private final TestTraffic traffic;
    private final Scene scene;
    private final List<Anomaly> anomalies;

    private MessageCauses(Scene scene, MessageJournal journal, List<Anomaly> anomalies) {
        this.traffic = new TestTraffic(scene, journal);
        this.scene = scene;
        this.anomalies = anomalies.stream()
                .map(anomaly -> anomaly.withOpsOf(scene.history()))
                .toList();
    }

    /**
     * The cause, with advice on the second line. Empty if the messages show none.
     *
     * @param areServers whether the nodes are servers or adapters, most of whose work no message shows
     */
    public static Optional<String> find(
            Scene scene, MessageJournal journal, List<Anomaly> anomalies, boolean areServers) {
        return diagnose(scene, journal, anomalies, areServers).map(Diagnosis::text);
    }

    /** The same, with the value that the cause tells of. */
    public static Optional<Diagnosis> diagnose(
            Scene scene, MessageJournal journal, List<Anomaly> anomalies, boolean areServers) {
        MessageCauses causes = new MessageCauses(scene, journal, anomalies);
        boolean isOpaque = areServers
                || journal.messages().stream()
                        .anyMatch(message -> message.packet().isSegment());
        Optional<Diagnosis> blocked = new BlockedNodes(scene, journal).advice().map(Diagnosis::of);
        return isOpaque
                ? blocked.or(() -> causes.ofSet().abandoned())
                : new JoinedRequests(causes.traffic)
                        .find()
                        .or(causes::ofFailedRequests)
                        .map(Diagnosis::of)
                        .or(() -> blocked)
                        .or(causes::ofWrongResults);
    }

    private Optional<Sentences> ofFailedRequests() {
        List<Op> failed = anomalies.stream()
                .filter(anomaly -> anomaly.kind().category() == AnomalyKind.Category.PROGRESS)
                .flatMap(anomaly -> anomaly.ops().stream())
                .filter(op -> op.isClient() && (op.type() == OpType.FAIL || op.type() == OpType.INFO))
                .limit(MAX_FOLLOWED)
                .toList();
        Optional<Sentences> cause = new FailedRequests(traffic).find(failed);
        // A failed transaction whose writes stay is a second mistake.
        boolean hasAbortedRead =
                anomalies.stream().anyMatch(anomaly -> anomaly.kind().equals(ElleKinds.ABORTED_READ));
        return cause.map(found ->
                hasAbortedRead ? found.withCause(found.cause() + ". Writes of failed requests stayed visible") : found);
    }

    private Stream<Anomaly> wrongResults() {
        return anomalies.stream()
                .filter(anomaly -> anomaly.kind().category() != AnomalyKind.Category.PROGRESS)
                .filter(anomaly -> !INVENTED.contains(anomaly.kind()));
    }

    private Stream<Span> wrongRequests() {
        return wrongResults()
                .flatMap(anomaly -> anomaly.ops().stream().limit(1))
                .filter(Op::isClient)
                .limit(MAX_FOLLOWED)
                .map(op -> Span.of(op, scene));
    }

    private Stream<MissingValue> missing() {
        return wrongResults().limit(Anomaly.MAX_PER_KIND).flatMap(anomaly -> anomaly.finding().missing().stream());
    }

    private Optional<Diagnosis> ofWrongResults() {
        if (scene.name().equals("g-counter") || scene.name().equals("pn-counter")) {
            return wrongRequests()
                    .flatMap(read -> CounterCauses.find(traffic, read).stream())
                    .findFirst()
                    .or(() -> CounterCauses.overflow(traffic))
                    .map(Diagnosis::of);
        }
        // Wrong polls can keep the checker of logs from reaching any verdict.
        if (wrongResults().findAny().isEmpty() && !scene.name().equals("kafka")) {
            return Optional.empty();
        }
        return switch (scene.name()) {
            case "unique-ids" -> IdCauses.find(traffic).map(Diagnosis::of);
            case "broadcast", "g-set" -> ofSet().find();
            case "kafka" -> ofLog().map(Diagnosis::of);
            case "txn-rw-register", "txn-list-append" ->
                new TxnCauses(traffic, anomalies)
                        .find()
                        .or(this::inService)
                        .or(this::ofMissedWrite)
                        .map(Diagnosis::of);
            default -> inService().map(Diagnosis::of).or(() -> ofSet().abandoned());
        };
    }

    private SetCauses ofSet() {
        return new SetCauses(
                traffic,
                missing()
                        .filter(value -> value.key() == null)
                        .limit(MAX_FOLLOWED)
                        .toList());
    }

    private Optional<Sentences> ofLog() {
        KafkaCalls log = new KafkaCalls(traffic);
        if (log.hasUnsentMessage(scene.history())) {
            // The checker explains these, and they make all offsets look wrong.
            return Optional.empty();
        }
        PollCauses polls = new PollCauses(traffic, log);
        return polls.inOrderOfKeys()
                .or(() -> new OffsetCauses(traffic, log).find())
                .or(() -> polls.find(missing().toList()));
    }

    /** Follows a write that a later transaction had to see, unless it may have travelled in another form. */
    private Optional<Sentences> ofMissedWrite() {
        if (!traffic.isComplete() || traffic.usesServices()) {
            return Optional.empty();
        }
        return missing().findFirst().flatMap(write -> {
            Trail trail = Trail.of(traffic, "the write of " + write.value() + " to key " + write.key(), write);
            return write.missed()
                    .filter(any -> !trail.carriers().isEmpty()
                            || traffic.betweenNodes().isEmpty())
                    .flatMap(reader -> trail.missedBy(Span.of(reader, scene), "transaction"));
        });
    }

    /** For any workload: a write that dropped items before the first wrong result, or the stale read that it rests on. */
    private Optional<Sentences> inService() {
        return wrongRequests()
                .findFirst()
                .flatMap(wrong -> traffic.services().all().stream()
                        .filter(access -> access.timeNanos() <= wrong.toNanos()
                                && access.lastRead.isPresent()
                                && access.dropsItems())
                        .flatMap(access -> KeyValueLog.lostUpdate(access).stream())
                        .findFirst()
                        .or(() -> traffic.services().lastBefore(wrong).values().stream()
                                .filter(access -> access.isStaleRead() && wrong.toNanos() <= traffic.recordedNanos())
                                .findFirst()
                                .map(KeyValueLog::staleRead)));
    }
}
