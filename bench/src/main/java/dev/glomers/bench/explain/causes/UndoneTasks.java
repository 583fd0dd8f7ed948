package dev.glomers.bench.explain.causes;

import dev.glomers.bench.picture.MessageJournal;
import dev.glomers.bench.picture.MessageJournal.Message;
import dev.glomers.bench.sim.Packet;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.picture.FaultInterval;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.checkers.text.Warning;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Warns of nodes that pass Maelstrom's checkers without doing what their challenge asks for. */
public final class UndoneTasks {
    /** With fewer chances to show something, a node may have had bad luck. */
    private static final int MIN_CHANCES = 20;
    /** Clients rarely ask for committed offsets. */
    private static final int MIN_LISTINGS = 5;
    /** Nodes that exchange messages get so long without faults to share a write. */
    private static final long PATIENCE_NANOS = 3_000_000_000L;
    /** Only the beginning of a passing test is read, so that it stays fast. */
    private static final int MAX_MESSAGES = 4_000;

    private static final String UNCHECKED = "Maelstrom's checker accepts this.";

    private UndoneTasks() {}

    /**
     * Warns of transactions that never see the writes of another node.
     *
     * @param isSilent whether the nodes sent nothing to each other or to a service
     */
    public static Optional<Warning> replication(Scene scene, boolean isSilent) {
        if (!List.of("txn-rw-register", "txn-list-append").contains(scene.name())
                || scene.clients().nodes().size() < 2) {
            return Optional.empty();
        }
        Map<List<@Nullable Object>, String> writers = new LinkedHashMap<>();
        Map<Object, String> lastWriters = new LinkedHashMap<>();
        List<Long> chances = new ArrayList<>();
        for (Op op : scene.history()) {
            boolean isResponse = op.isOk("txn");
            for (ObservedStep step :
                    isResponse || op.isInvocation("txn") ? ObservedStep.of(op) : List.<ObservedStep>of()) {
                String node = scene.node(op.process()).orElseThrow();
                if (!step.isRead()) {
                    writers.put(step.version(), node);
                    lastWriters.put(step.key(), node);
                } else if (isResponse
                        && !writers.getOrDefault(step.version(), node).equals(node)) {
                    return Optional.empty();
                } else if (isResponse
                        && !lastWriters.getOrDefault(step.key(), node).equals(node)) {
                    chances.add(op.timeNanos());
                }
            }
        }
        if ((isSilent ? chances.size() : afterCalm(chances, scene)) < MIN_CHANCES) {
            return Optional.empty();
        }
        String cause = "No node ever read a value that was written through another node";
        return warning(
                isSilent
                        ? Sentences.withHint(
                                cause + ", and the nodes exchanged no messages",
                                "replicate each transaction's writes to the other nodes")
                        : Sentences.withHint(
                                cause,
                                "check that replicated writes are applied, and that JSON has not turned their keys into strings"));
    }

    /** How many of these times follow a while without faults. */
    private static long afterCalm(List<Long> times, Scene scene) {
        List<FaultInterval> faults = scene.faultIntervals();
        return times.stream()
                .filter(time -> time > PATIENCE_NANOS)
                .filter(time -> faults.stream()
                        .noneMatch(
                                fault -> fault.startNanos() <= time && fault.stopNanos(time) > time - PATIENCE_NANOS))
                .count();
    }

    /** Looks for other undone tasks in a test that has passed. */
    public static Optional<Warning> others(Scene scene, MessageJournal journal) {
        return switch (scene.name()) {
            case "kafka" -> committedOffsets(scene, journal);
            case "txn-rw-register" -> unwrittenValue(scene).or(() -> abandonedWrites(scene, journal));
            default -> Optional.empty();
        };
    }

    private static Optional<Warning> unwrittenValue(Scene scene) {
        Set<List<@Nullable Object>> written = new LinkedHashSet<>();
        for (Op op : scene.history().clientOps().limit(MAX_MESSAGES).toList()) {
            for (ObservedStep step : ObservedStep.of(op)) {
                if (!step.isRead()) {
                    written.add(step.version());
                } else if (op.isOk("txn") && step.value() != null && !written.contains(step.version())) {
                    return warning(Sentences.withHint(
                            "A transaction on %s read %s, which no client had written"
                                    .formatted(Span.of(op, scene).node(), step.name()),
                            "return null for a key without a value, and other values as they came"));
                }
            }
        }
        return Optional.empty();
    }

    private static Optional<Warning> committedOffsets(Scene scene, MessageJournal journal) {
        if (!scene.history().nemesisOps().isEmpty()) {
            return Optional.empty();
        }
        List<Message> first = journal.messages().stream()
                .filter(message -> message.packet().involvesClient())
                .limit(MAX_MESSAGES)
                .toList();
        Set<String> committed = new TreeSet<>();
        int chances = 0;
        for (AnsweredRequest call : TestTraffic.withReplies(first, (caller, node) -> Packet.isClient(caller))) {
            if (call.isOk() && call.type().equals("commit_offsets")) {
                call.asked()
                        .path("offsets")
                        .propertyStream()
                        .filter(offset -> offset.getValue().asLong(0) > 0)
                        .forEach(offset -> committed.add(call.node() + " " + offset.getKey()));
            } else if (call.isOk() && call.type().equals("list_committed_offsets")) {
                if (call.answer().path("offsets").valueStream().anyMatch(offset -> offset.asLong(0) > 0)) {
                    return Optional.empty();
                }
                Stream<String> keys = call.asked().path("keys").valueStream().map(key -> key.asString(""));
                chances += keys.anyMatch(key -> committed.contains(call.node() + " " + key)) ? 1 : 0;
            }
        }
        return chances < MIN_LISTINGS
                ? Optional.empty()
                : warning(Sentences.withHint(
                        "The first " + chances
                                + " list_committed_offsets for keys with a commit returned none of the committed offsets",
                        "store the offsets of commit_offsets, and return them"));
    }

    /**
     * Finds nodes that never make up for a partition. A write need not be sent again once another has replaced it, so this
     * follows the writes of all nodes to one key that was only written during the partition.
     */
    private static Optional<Warning> abandonedWrites(Scene scene, MessageJournal journal) {
        List<FaultInterval> faults = scene.faultIntervals();
        if (faults.isEmpty() || scene.nodes().size() != 2) {
            return Optional.empty();
        }
        TestTraffic traffic = new TestTraffic(scene, journal);
        FaultInterval fault = faults.get(0);
        long healedNanos = fault.stopNanos(scene.endNanos());
        long calmEndNanos = Math.min(
                traffic.recordedNanos(), faults.size() > 1 ? faults.get(1).startNanos() : Long.MAX_VALUE);
        if (calmEndNanos - healedNanos < PATIENCE_NANOS) {
            return Optional.empty();
        }
        Map<Object, List<ObservedStep>> byKey = ObservedStep.in(scene.history())
                .filter(step -> !step.isRead())
                .collect(Collectors.groupingBy(ObservedStep::key, LinkedHashMap::new, Collectors.toList()));
        Span cutOff = new Span("", fault.startNanos(), healedNanos);
        // A small key could be mistaken for a value.
        return byKey.values().stream()
                .filter(writes -> writes.stream()
                        .allMatch(write -> write.txn().type() == OpType.OK
                                && cutOff.contains(write.txn().timeNanos())))
                .filter(writes -> writes.get(0).key() instanceof Long key && key > writes.size())
                .findFirst()
                .flatMap(writes -> neverDelivered(traffic, writes))
                .flatMap(loss -> warning(Sentences.withHint(
                        "Writes during a partition were not replicated after it: " + loss.cause(), loss.fix())));
    }

    private static Optional<Sentences> neverDelivered(TestTraffic traffic, List<ObservedStep> writes) {
        Optional<Sentences> loss = Optional.empty();
        for (int i = writes.size() - 1; i >= 0; i--) {
            Trail trail = writes.get(i).trail(traffic);
            if (trail.carriers().stream().anyMatch(Message::isReceived)) {
                return Optional.empty();
            }
            loss = loss.or(() -> trail.lastLoss(node -> true).map(trail::neverArrived));
        }
        return loss;
    }

    private static Optional<Warning> warning(Sentences advice) {
        return Optional.of(new Warning(Warning.Kind.UNCHECKED_ANOMALY, "", advice.withEvidence(UNCHECKED)));
    }
}
