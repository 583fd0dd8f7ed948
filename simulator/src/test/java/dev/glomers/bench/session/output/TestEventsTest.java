package dev.glomers.bench.session.output;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.picture.OverflowFile;
import dev.glomers.bench.picture.Spacetime;
import dev.glomers.bench.sim.Packet;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.picture.Finding;
import dev.glomers.checkers.picture.Scene;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TestEventsTest {
    private long nowNanos;

    @Test
    void theDiagramOfALongTestHasTheMessagesAndLogLinesAroundItsFailure(@TempDir Path store) throws IOException {
        String page;
        try (TestEvents events = new TestEvents(() -> nowNanos, Optional.of(new OverflowFile(store)))) {
            events.begin();
            for (int millis = 0; millis < 150_000; millis++) {
                nowNanos = millis * 1_000_000L;
                String json = "{\"src\":\"n0\",\"dest\":\"n1\",\"body\":{\"type\":\"beat\",\"at\":" + millis + "}}";
                Packet packet = new Packet("n0", "n1", json.getBytes(StandardCharsets.UTF_8));
                events.sent(packet);
                if (millis != 130_000) {
                    events.received(packet);
                }
                events.lines().add("n0", "line " + millis, millis == 130_000);
            }
            Scene scene = new Scene("demo", "", List.of("n0", "n1"), 1, Fault.kinds(), new History(List.of()));
            List<Finding> crash = List.of(new Finding("Node n0 crashed.", "", List.of()));
            page = new Spacetime(scene, events.journal(), events.lines().all(), crash, events.overflow()).html();
        }

        for (String part : List.of(
                "20,000 of 150,000 messages are shown: those from 120.0000 s to 139.9990 s.",
                "5,000 of 149,999 log lines are shown: those from 127.50",
                ",0,{\"type\":\"beat\",\"at\":130000}]",
                "line 129999")) {
            assertTrue(page.contains(part), part);
        }
        assertFalse(page.contains(",0,{\"type\":\"beat\",\"at\":130001}]"), "a message that arrived is drawn as lost");
        assertFalse(page.contains("were not recorded"));
        try (Stream<Path> left = Files.list(store)) {
            assertEquals(List.of(), left.toList());
        }
    }
}
