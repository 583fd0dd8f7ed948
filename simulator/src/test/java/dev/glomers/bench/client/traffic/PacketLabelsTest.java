package dev.glomers.bench.client.traffic;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.glomers.bench.sim.Packet;
import dev.glomers.bench.sim.Segment;
import dev.glomers.bench.sim.Segment.Kind;
import dev.glomers.wire.Json;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PacketLabelsTest {
    private static String label(Kind kind, String text) {
        return packet(kind, text).type();
    }

    private static Packet packet(Kind kind, String text) {
        String base64 = Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
        Segment segment = new Segment("198.18.0.1:1", "198.18.0.2:2", kind, base64);
        return Packet.ofSegment("n0", "n1", segment, Labels::of);
    }

    @ParameterizedTest
    @CsvSource({
        "PUT /items/7, PUT /items/7 HTTP/1.1~Host: n1~~{}",
        "200 OK, HTTP/1.1 200 OK~Content-Length: 0~~",
        "SET x 5, *3~$3~SET~$1~x~$1~5~",
        "PING, *1~$4~PING~*1~$4~PING~",
        "OK, +OK~",
        "5, $1~5~",
        "12, :12~",
        "ERR unknown command 'x', '-ERR unknown command \"x\"~'",
        "nil, $-1~",
        "nil, *-1~",
        "nil, _~",
        "tcp 5 bytes, hello",
        "tcp 18 bytes, GET / HTTP/1.1 and",
        "tcp 21 bytes, *2~$3~GET~$2~é~",
    })
    void theFirstLineNamesASegmentOfAKnownProtocol(String label, String text) {
        assertEquals(label, label(Kind.BYTES, text.replace("~", "\r\n")));
    }

    @ParameterizedTest
    @CsvSource({
        "APPEND 1 x, APPEND 1 x~APPEND 2 y~",
        "say 'a/b', say \"a\\b\"~",
        "'', no end of line",
        "'', A~é",
    })
    void aLineOfAnUnknownTextProtocolIsShownButIsNotTheType(String line, String text) {
        Packet packet = packet(Kind.BYTES, text.replace('~', '\n'));

        assertEquals(line, packet.message().body().path(Packet.FIRST_LINE).asString(""));
        assertEquals("tcp", packet.kind());
    }

    @Test
    void aResponseThatReadsLikeALabelOfTheNetworkStaysAResponse() {
        Packet reset = packet(Kind.BYTES, "+tcp reset\r\n");
        Packet size = packet(Kind.BYTES, "+tcp 15 bytes\r\n");

        assertEquals("tcp reset", reset.type());
        assertFalse(reset.isSegment(Kind.RESET));
        assertEquals("tcp " + size.payloadBytes() + " bytes", size.type());
        assertFalse(size.isUnreadable());
    }

    @Test
    void theTypeOfANestedObjectIsNotThatOfTheMessage() throws Exception {
        String json = "{'src':'n0','dest':'n1','body':{'entry':{'type':'write','at':0.5},'type':'append'}}"
                .replace('\'', '"');

        assertEquals("append", Packet.of(Json.decode(json)).type());
        assertEquals("append", new Packet("n0", "n1", json.getBytes(UTF_8)).type());
    }

    @Test
    void aLongLineIsCut() {
        assertEquals(
                "GET /" + "x".repeat(55) + "...", label(Kind.BYTES, "GET /" + "x".repeat(200) + " HTTP/1.1\r\n\r\n"));
        assertEquals("tcp 10000 bytes", label(Kind.BYTES, "x".repeat(10_000)));
        assertEquals(
                "SET x " + "y".repeat(54) + "...",
                label(Kind.BYTES, "*3\r\n$3\r\nSET\r\n$1\r\nx\r\n$900\r\n" + "y".repeat(900)));
    }

    @Test
    void otherSegmentsSayWhatTheyAre() {
        assertEquals("tcp connect", label(Kind.CONNECT, ""));
        assertEquals("udp 3 bytes", label(Kind.DATAGRAM, "+a\n"));
    }
}
