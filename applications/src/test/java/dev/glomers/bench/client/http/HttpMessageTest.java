package dev.glomers.bench.client.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HttpMessageTest {
    @ParameterizedTest
    @CsvSource({"Köln, ISO-8859-1", "Київ, UTF-8", "Köln → 東京, UTF-8"})
    void aHeaderLosesNoCharacter(String town, Charset charset) {
        HttpMessage request = new HttpMessage("GET /", Map.of("x-town", town), "");
        byte[] sent = request.bytes().getBytes(StandardCharsets.ISO_8859_1);
        assertEquals("GET / HTTP/1.1\r\nx-town: " + town + "\r\n\r\n", new String(sent, charset));
    }
}
