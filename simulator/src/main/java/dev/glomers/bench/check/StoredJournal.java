package dev.glomers.bench.check;

import dev.glomers.bench.picture.MessageJournal;
import dev.glomers.bench.sim.Packet;
import dev.glomers.bench.support.store.NetJournal;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.OpType;
import dev.glomers.wire.Message;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Collects the events of Maelstrom's journal, which has a clock of its own, and moves them to the clock of the history. */
public final class StoredJournal {
    /** For this number of ops of a type, it is certain that they belong to the first messages of that type. */
    private static final int SURE = 10;

    /** An op sends its request within this time. */
    private static final long SEND_DELAY_NANOS = 1_000_000_000;

    private long nowNanos;
    private long firstNanos = Long.MAX_VALUE;
    private final MessageJournal recorded = new MessageJournal(() -> nowNanos);
    private final Map<Long, Packet> packets = new TreeMap<>();

    /** When the clients sent their requests, by type. */
    private final Map<String, List<Long>> requestTimes = new TreeMap<>();

    public StoredJournal() {
        recorded.begin();
    }

    /** The messages of a test on Maelstrom. */
    public static MessageJournal read(Path store, History history) {
        return of(store).during(history);
    }

    static StoredJournal of(Path store) {
        StoredJournal journal = new StoredJournal();
        NetJournal.read(store, event -> {
            if (event.isSend()) {
                journal.sent(event, StoredSpacetime.message(event.what()));
            } else {
                journal.received(event);
            }
        });
        return journal;
    }

    public void sent(NetJournal.Event event, Message message) {
        advanceTo(event);
        if (Packet.isClient(message.src())) {
            requestTimes
                    .computeIfAbsent(message.type(), type -> new ArrayList<>())
                    .add(nowNanos);
        }
        if (recorded.isFull()) {
            recorded.skip();
        } else {
            Packet packet = Packet.of(message);
            packets.put(event.message(), packet);
            recorded.sent(packet);
        }
    }

    public void received(NetJournal.Event event) {
        advanceTo(event);
        Packet packet = packets.get(event.message());
        if (packet != null) {
            recorded.received(packet);
        } else if (recorded.isFull()) {
            recorded.skip();
        }
    }

    private void advanceTo(NetJournal.Event event) {
        nowNanos = event.timeNanos();
        firstNanos = Math.min(firstNanos, nowNanos);
    }

    /** The messages without those that set up the test, with the times of this history. */
    public MessageJournal during(History history) {
        long beginNanos = beginNanos(history);
        MessageJournal journal = recorded.since(beginNanos);
        long lastCoveredNanos = nowNanos - beginNanos + SEND_DELAY_NANOS;
        // A crash can cut a journal short, and a store may have none.
        if (journal.events().isEmpty()
                || history.clientOps()
                        .anyMatch(op -> op.type() == OpType.INVOKE && op.timeNanos() > lastCoveredNanos)) {
            journal.markIncomplete();
        }
        return journal;
    }

    /**
     * When the history begins, on the messages' clock. Ops begin before their requests, so the shortest gap gives the
     * best estimate.
     */
    public long beginNanos(History history) {
        Map<String, List<Long>> asked = new TreeMap<>();
        history.clientOps().filter(op -> op.type() == OpType.INVOKE).forEach(op -> {
            asked.computeIfAbsent(op.f(), f -> new ArrayList<>()).add(op.timeNanos());
        });
        long min = Long.MAX_VALUE;
        for (Map.Entry<String, List<Long>> each : asked.entrySet()) {
            List<Long> messages = requestTimes.getOrDefault(each.getKey(), List.of());
            // If an op has no message, the later ops and messages don't match.
            int matches = messages.size() == each.getValue().size() ? messages.size() : Math.min(messages.size(), SURE);
            for (int i = 0; i < Math.min(matches, each.getValue().size()); i++) {
                min = Math.min(min, messages.get(i) - each.getValue().get(i));
            }
        }
        return min == Long.MAX_VALUE ? firstNanos : min;
    }
}
