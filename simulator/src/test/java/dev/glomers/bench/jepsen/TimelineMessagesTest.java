package dev.glomers.bench.jepsen;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.sim.Packet;
import dev.glomers.bench.sim.Segment;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TimelineMessagesTest {
    private static Optional<String> sent(String json) {
        return TimelineMessages.of(new LogEntry("0.0", "net", "", ":send " + json, List.of()), 0)
                .map(TimelineEntry::text);
    }

    private static String segment(String bytes, String label) {
        return Packet.ofSegment("n0", "n1", Segment.of("198.18.0.1:1", "198.18.0.2:2", bytes), payload -> label)
                .logLine();
    }

    @Test
    void aSegmentShowsItsLabelOrItsFirstLineOrItsSize() {
        assertEquals(Optional.of("to n1: GET /"), sent(segment("GET / HTTP/1.1\r\n", "GET /")));
        assertEquals(Optional.of("to n1: APPEND x"), sent(segment("APPEND x\n", "")));
        assertEquals(Optional.of("to n1: tcp 2 bytes"), sent(segment("\0\1", "")));
    }

    @Test
    void aMessageThatReadsLikeASegmentIsShownWhole() {
        String body = "{\"type\":\"tcp 5 bytes\",\"line\":\"x\"}";

        assertEquals(Optional.of("to n1: " + body), sent("{\"src\":\"n0\",\"dest\":\"n1\",\"body\":" + body + "}"));
    }

    @Test
    void aMessageThatIsCutOffShowsItsBeginning() {
        String body = "{\"type\":\"gossip\",\"values\":[1,";

        assertEquals(Optional.of("to n1: " + body), sent("{\"src\":\"n0\",\"dest\":\"n1\",\"body\":" + body));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{\"src\":\"n0\"", "{\"body\":{}}", "no JSON \"body\":"})
    void aDamagedLineIsNoMessage(String json) {
        assertEquals(Optional.empty(), sent(json));
    }
}
