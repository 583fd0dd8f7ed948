package dev.glomers.bench.client.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.client.http.MessageParser.Complete;
import dev.glomers.bench.client.http.MessageParser.Incomplete;
import dev.glomers.bench.client.http.MessageParser.Malformed;
import dev.glomers.bench.client.http.MessageParser.Result;
import dev.glomers.bench.client.http.MessageParser.TooLarge;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MessageParserTest {
    private static final String CHUNKED = "HTTP/1.1 200 OK|Transfer-Encoding: chunked||";

    /** Parses a response whose bytes arrive in parts of this size. A bar in the head stands for a line break. */
    private static Result parse(String method, String head, byte[] body, int partSize, boolean isClosed) {
        ReceiveBuffer input = new ReceiveBuffer();
        MessageParser parser = MessageParser.ofResponseTo(new HttpMessage(method + " /", Map.of(), ""), input);
        String all = head.replace("|", "\r\n") + new String(body, ISO_8859_1);
        Result result = new Incomplete(false);
        for (int at = 0; at < all.length() && result instanceof Incomplete; at += partSize) {
            input.add(all.substring(at, Math.min(all.length(), at + partSize)).getBytes(ISO_8859_1));
            result = parser.parse(false);
        }
        return isClosed && result instanceof Incomplete ? parser.parse(true) : result;
    }

    private static Result parse(String text, boolean isClosed) {
        Result result = parse("GET", text, new byte[0], 1, isClosed);
        assertEquals(result, parse("GET", text, new byte[0], text.length(), isClosed), "in one part");
        return result;
    }

    private static HttpMessage message(Result result) {
        return assertInstanceOf(Complete.class, result).message();
    }

    @ParameterizedTest
    @CsvSource({
        "HTTP/1.1 200 OK|Content-Length: 5||hello, hello",
        "HTTP/1.1 200|Content-Length: 0||, ''",
        CHUNKED + "3|hel|2;a=b|lo|0|Trailer: x||, hello",
        "HTTP/1.1 204 No Content||, ''",
        "HTTP/1.1 100 Continue||HTTP/1.1 103 Early Hints|Link: a||HTTP/1.1 304 Not Modified||, ''"
    })
    void aResponseIsCompleteWithItsLastByteAndNotBefore(String response, String body) {
        assertEquals(body, message(parse(response, false)).body());
        assertInstanceOf(Incomplete.class, parse(response.substring(0, response.length() - 1), true));
    }

    @Test
    void aResponseWithoutALengthEndsWithTheConnection() {
        assertInstanceOf(Incomplete.class, parse("HTTP/1.0 200 OK||hello", false));
        assertEquals("hello", message(parse("HTTP/1.0 200 OK||hello", true)).body());
    }

    @Test
    void aResponseToHeadHasNoBody() {
        assertInstanceOf(
                Complete.class, parse("HEAD", "HTTP/1.1 200 OK|Content-Length: 99999999||", new byte[0], 9, false));
    }

    @ParameterizedTest
    @CsvSource({
        "HTTP/1.1 204 X||, true",
        "HTTP/1.1 204 X|Connection: Close||, false",
        "HTTP/1.0 204 X||, false",
        "HTTP/1.0 204 X|Connection: Keep-Alive||, true",
        "HTTP/1.1 200 X||, false"
    })
    void theVersionAndTheHeadersDecideWhetherAConnectionPersists(String response, boolean isPersistent) {
        assertEquals(
                isPersistent,
                assertInstanceOf(Complete.class, parse(response, true)).isPersistent());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-ERR unknown \u001b[2J|",
                "HTTP/1.1 20000 OK||",
                "HTTP/1.1 200 OK|no colon||",
                "HTTP/1.1 200 OK|Content-Length: -1||",
                CHUNKED + "xyz|",
                "HTTP/1.1 200 OK|Content-Encoding: gzip|Content-Length: 5||hello",
                "HTTP/1.1 200 OK|Content-Encoding: br|Content-Length: 5||hello"
            })
    void whatIsNotHttpIsMalformed(String response) {
        assertFalse(
                assertInstanceOf(Malformed.class, parse(response, false)).why().contains("\u001b"));
    }

    private static Result parseCompressed(String format, byte[] content) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = format.equals("gzip")
                ? new GZIPOutputStream(bytes)
                : new DeflaterOutputStream(bytes, new Deflater(1, format.equals("raw")))) {
            out.write(content);
        }
        String coding = format.equals("gzip") ? "gzip" : "deflate";
        return parse("GET", "HTTP/1.1 200 OK|Content-Encoding: " + coding + "||", bytes.toByteArray(), 999, true);
    }

    @ParameterizedTest
    @ValueSource(strings = {"gzip", "zlib", "raw"})
    void aBodyIsDecompressed(String format) throws IOException {
        assertEquals(
                "hello",
                message(parseCompressed(format, "hello".getBytes(ISO_8859_1))).body());
    }

    @Test
    void theLimitAppliesToTheStatedLengthToWhatArrivesAndAfterDecompression() throws IOException {
        int limit = HttpMessage.MAX_BODY_BYTES;
        assertInstanceOf(TooLarge.class, parse("HTTP/1.1 200 OK|Content-Length: " + (limit + 1) + "||", false));
        assertInstanceOf(TooLarge.class, parse("GET", CHUNKED + "7fffffff|", new byte[limit + 1], 1 << 16, false));
        assertInstanceOf(TooLarge.class, parseCompressed("zlib", new byte[limit + 1]));
        assertEquals(
                limit,
                message(parse("GET", "HTTP/1.0 200 OK||", new byte[limit], 500, true))
                        .body()
                        .length());
    }

    @Test
    void aRequestThatIsSentCanBeParsedAndAHeaderCannotBeginAnother() {
        ReceiveBuffer input = new ReceiveBuffer();
        input.add(new HttpMessage("PUT /items/7?a=%20", Map.of("name", "x\r\nadmin: 1"), "ä")
                .bytes()
                .getBytes(ISO_8859_1));
        Complete read =
                assertInstanceOf(Complete.class, MessageParser.ofRequest(input).parse(false));
        assertEquals(
                new HttpMessage("PUT /items/7?a=%20", Map.of("name", "x  admin: 1", "content-length", "2"), "ä"),
                read.message());
        assertTrue(read.isPersistent());
    }

    @Test
    void eachCookieHasALine() {
        String response = "HTTP/1.1 204 No Content|Set-Cookie: a=1|set-cookie: b=2; Path=/||";
        assertEquals("a=1\nb=2; Path=/", message(parse(response, false)).header("set-cookie"));
    }
}
