package dev.glomers.bench.jepsen;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.process.NodeEnd;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Go's Scanner ends at a line of more than 64 KiB. The real Maelstrom only logs that the node ended. */
final class LongMessageTest {
    private static String end(int status, int longestMessage) {
        return new NodeEnd(status, Optional.empty(), "", longestMessage)
                .crash("", true)
                .text();
    }

    @Test
    void aNodeThatEndsAfterALongMessageIsToldToReadLongerLines() {
        assertEquals(
                "crashed with exit status 0 after a message of 70,000 bytes.\nHint: if it reads with Go's Scanner,"
                        + " which ends at a line of more than 64 KiB, call in.Buffer(nil, 16<<20).",
                end(0, 70_000));
        assertEquals("crashed with exit status 0. It ended as if its work were done.", end(0, 60_000));
        assertEquals("crashed with exit status 1.", end(1, 70_000));
    }

    /** The journal is one of the real Maelstrom. */
    @Test
    void theLongestMessageComesFromMaelstromsJournal() {
        Optional<Path> store = Optional.of(Path.of("src/test/resources"));
        TestLogs logs =
                new TestLogs(new HarnessLog(List.of()), new NodeLogs(store), store, Optional.empty(), TestContext.NONE);
        String init =
                "{\"src\":\"c0\",\"dest\":\"n0\",\"body\":{\"type\":\"init\",\"node_id\":\"n0\",\"node_ids\":[\"n0\"],"
                        + "\"msg_id\":1}}";
        assertEquals(init.length(), logs.longestMessage("n0"));
        assertEquals(0, logs.longestMessage("n1"));
    }

    @Test
    void theOptionsThatAJvmGotAreNotWhatItSaid() {
        NodeEnd end = new NodeEnd(1, Optional.empty(), "Picked up JAVA_TOOL_OPTIONS: -Xmx1g", 0);
        assertEquals("crashed with exit status 1.", end.crash("", true).text());
    }
}
