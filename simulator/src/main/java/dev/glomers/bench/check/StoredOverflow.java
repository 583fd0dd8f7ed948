package dev.glomers.bench.check;

import dev.glomers.bench.picture.LogLine;
import dev.glomers.bench.picture.Overflow;
import dev.glomers.bench.sim.Packet;
import dev.glomers.bench.support.store.NetJournal;
import dev.glomers.checkers.history.History;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * Reads Maelstrom's store again for the messages that a full journal lacks.
 *
 * @param recorded the number of messages in that journal
 * @param lines passes the nodes' log lines to a reader. None of them is in memory
 */
record StoredOverflow(Path store, History history, int recorded, Consumer<Consumer<LogLine>> lines)
        implements Overflow {
    @Override
    public boolean readMessages(MessageReader reader) {
        long beginNanos = StoredJournal.of(store).beginNanos(history);
        int[] sends = {0};
        NetJournal.read(store, event -> {
            long timeNanos = event.timeNanos() - beginNanos;
            if (!event.isSend()) {
                reader.received(event.message(), timeNanos);
            } else if (timeNanos >= 0 && sends[0]++ >= recorded) {
                reader.sent(event.message(), timeNanos, Packet.of(StoredSpacetime.message(event.what())));
            }
        });
        return true;
    }

    @Override
    public void readLines(Consumer<LogLine> reader) {
        lines.accept(reader);
    }
}
