package dev.glomers.bench.jepsen;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.checkers.text.Warning;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.fressian.FressianWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LargeJournalTest {
    private static final int REQUESTS = 200;

    /** The responses fill 12 MB together. */
    private static final String PAYLOAD = "x".repeat(60_000);

    @TempDir
    private Path store = Path.of("");

    private long events;

    @Test
    void aSecondResponseAtTheEndIsFound() throws IOException {
        Files.writeString(store.resolve("history.edn"), """
                {:type :invoke, :f :echo, :value "a", :process 0, :time 1, :index 0}
                {:type :ok, :f :echo, :value {:echo "a"}, :process 0, :time 2, :index 1}
                """);
        Path journal = Files.createDirectory(store.resolve("net-journal"));
        try (FressianWriter client = writer(journal.resolve("0.fressian"));
                FressianWriter node = writer(journal.resolve("1.fressian"))) {
            for (long id = 1; id <= REQUESTS; id++) {
                send(client, "c1", "n0", "type", "echo", "msg_id", id);
                send(node, "n0", "c1", "type", "echo_ok", "in_reply_to", id, "echo", PAYLOAD);
            }
            send(node, "n0", "c1", "type", "echo_ok", "in_reply_to", (long) REQUESTS);
        }

        StoredRun run = new StoredRun(Optional.of(store), store.resolve("console.txt"), TestContext.NONE);

        assertEquals(
                List.of("n0"),
                run.unchecked().warnings().stream()
                        .filter(warning -> warning.kind() == Warning.Kind.SECOND_REPLY)
                        .map(Warning::node)
                        .toList());
    }

    private static FressianWriter writer(Path file) throws IOException {
        return new FressianWriter(new BufferedOutputStream(Files.newOutputStream(file)));
    }

    /** @param body its keys and values in turn */
    private void send(FressianWriter out, String src, String dest, Object... body) throws IOException {
        events++;
        out.writeTag("ev", 4).writeInt(events).writeInt(events);
        out.writeTag("key", 2).writeNull().writeString("send");
        out.writeTag("msg", 4).writeInt(events).writeString(src).writeString(dest);
        out.writeTag("map", 1);
        out.beginClosedList();
        for (int i = 0; i < body.length; i += 2) {
            out.writeTag("key", 2).writeNull().writeObject(body[i]);
            out.writeObject(body[i + 1]);
        }
        out.endList();
    }
}
