package dev.glomers.bench.support.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The journal that Maelstrom 0.2.4 left of a node that answered init with a string in in_reply_to. */
final class NetJournalTest {
    private static final Path STORE = Path.of("src/test/resources");

    @TempDir
    private Path folder = Path.of("");

    @Test
    void theMessagesOfAllThreadsComeInTheirOrder() {
        List<NetJournal.Sent> sent = NetJournal.firstSent(STORE);

        assertEquals(
                List.of("c0 n0 init", "n0 c0 init_ok"),
                sent.stream()
                        .map(message -> message.src() + " " + message.dest() + " " + message.get("type"))
                        .toList());
        assertEquals(1L, sent.get(0).get("msg_id"));
        assertEquals("1", sent.get(1).get("in_reply_to"));
    }

    @Test
    void anIncompleteJournalIsReadAsFarAsPossible() throws IOException {
        assertEquals(List.of(), NetJournal.firstSent(folder));
        Path journal = Files.createDirectories(folder.resolve("net-journal"));
        for (Path file : List.of(STORE.resolve("net-journal/0.fressian"), STORE.resolve("net-journal/1.fressian"))) {
            byte[] bytes = Files.readAllBytes(file);
            for (int length = 0; length < bytes.length; length++) {
                Files.write(journal.resolve("0.fressian"), Arrays.copyOf(bytes, length));
                assertEquals(
                        List.of(),
                        NetJournal.firstSent(folder).stream()
                                .filter(sent -> sent.body().isEmpty())
                                .toList());
            }
        }
        Files.writeString(journal.resolve("0.fressian"), "no journal");
        assertEquals(List.of(), NetJournal.firstSent(folder));
    }
}
