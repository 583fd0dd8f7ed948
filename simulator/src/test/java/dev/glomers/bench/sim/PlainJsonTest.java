package dev.glomers.bench.sim;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.glomers.wire.Json;
import dev.glomers.wire.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Compares the reader and the writer of plain JSON with Jackson, on random changes of a message. */
class PlainJsonTest {
    private static final String BODY =
            "{\"a\": [0,-1, 2147483647,-2147483648,999999999999999999],\"b\":{\"\":[],\"c\":{}},\"ab\":[true,false,null,\"x/ y\"]}";
    private static final String INSERTED = "{}[]\",: \\\t-+.e019nu\u007fé";

    private static List<String> variants() {
        SplittableRandom random = new SplittableRandom(1);
        List<String> variants = new ArrayList<>();
        for (int i = 0; i < 20_000; i++) {
            StringBuilder text = new StringBuilder(BODY);
            for (int changes = random.nextInt(1, 4); changes > 0; changes--) {
                if (random.nextBoolean()) {
                    text.deleteCharAt(random.nextInt(text.length()));
                } else {
                    text.insert(random.nextInt(text.length() + 1), INSERTED.charAt(random.nextInt(INSERTED.length())));
                }
            }
            variants.add(text.toString());
        }
        return variants;
    }

    @Test
    void whatIsReadIsWhatJacksonReads() {
        assertEquals(Json.parse(BODY), PlainJsonReader.read(BODY.getBytes(UTF_8)));
        for (String text : variants()) {
            JsonNode read = PlainJsonReader.read(text.getBytes(UTF_8));
            if (read != null) {
                assertEquals(Json.parse(text), read, text);
                assertEquals(Json.text(Json.parse(text)), Json.text(read), text);
            }
        }
    }

    @Test
    void incompleteAndDeeplyNestedTextsAreLeftToJackson() {
        for (int length = 0; length < BODY.length(); length++) {
            assertNull(PlainJsonReader.read(BODY.substring(0, length).getBytes(UTF_8)));
        }
        assertNull(PlainJsonReader.read(("[".repeat(30_000) + "]".repeat(30_000)).getBytes(UTF_8)));
    }

    @Test
    void whatIsWrittenIsWhatJacksonWrites() {
        for (String text : variants()) {
            ObjectNode body = Json.object();
            try {
                body.set("value", Json.parse(text));
            } catch (IllegalArgumentException e) {
                body.put(text, text);
            }
            Message message = new Message("n0", "n1", body);
            assertArrayEquals(Json.encode(message), PlainJsonWriter.encode(message), text);
        }
    }
}
