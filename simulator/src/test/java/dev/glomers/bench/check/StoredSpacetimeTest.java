package dev.glomers.bench.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.picture.MessageJournal;
import dev.glomers.bench.picture.Spacetime;
import dev.glomers.checkers.history.History;
import dev.glomers.wire.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The store that Maelstrom 0.2.4 left of two nodes, each with registers of its own. */
class StoredSpacetimeTest {
    private static final Path STORE = Path.of("src/test/resources/maelstrom-store");

    private static Spacetime spacetime() throws IOException {
        History history = StoredHistory.read(STORE, STORE).history();
        return StoredSpacetime.of(STORE, history, () -> StoredJournal.read(STORE, history), reader -> {})
                .orElseThrow();
    }

    private static JsonNode data() throws IOException {
        String html = spacetime().html();
        int from = html.indexOf("id='data'>") + "id='data'>".length();
        return Json.parse(html.substring(from, html.indexOf("</script>", from)));
    }

    @Test
    void mistakesThatMaelstromFoundAreMarked() throws IOException {
        assertEquals(
                "Key 0 is not linearizable. Process 1 read 0 at 2.1513 s, though the newer write of 2 by"
                        + " process 2 had been acknowledged at 1.8021 s.",
                data().at("/found/0/0").stringValue());
    }

    @Test
    void theValueThatAReadMissedIsFollowedInThePageAndNotRepeatedInWords() throws IOException {
        assertTrue(data().toString().contains("missing in what n1 returned at 2.15 s"));
        assertEquals(List.of(), spacetime().stories());
    }

    /** The journal has a clock of its own. */
    @Test
    void everyRequestIsSentWhileItsOpIsGoingOn() throws IOException {
        JsonNode data = data();
        List<int[]> ops = new ArrayList<>();
        int begun = 0;
        for (JsonNode op : data.get("ops")) {
            begun += op.get(4).intValue();
            ops.add(new int[] {op.get(0).intValue(), begun, begun + op.get(5).intValue()});
        }
        int requests = 0;
        int sent = 0;
        for (JsonNode message : data.get("messages")) {
            int lane = data.get("parties").get(message.get(0).intValue()).get(1).intValue();
            sent += message.get(2).intValue();
            if (data.get("lanes").get(lane).get(1).stringValue().equals("client")) {
                requests++;
                int index = sent;
                assertTrue(
                        ops.stream().anyMatch(op -> op[0] == lane && op[1] < index && index < op[2]),
                        message::toString);
            }
        }
        assertEquals(data.get("ops").size(), requests);
    }

    @Test
    void aFolderWithoutATestHasNone(@TempDir Path folder) throws IOException {
        assertEquals(
                Optional.empty(),
                StoredSpacetime.of(folder, new History(List.of()), () -> new MessageJournal(() -> 0), reader -> {}));
    }
}
