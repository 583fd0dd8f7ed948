package dev.glomers.bench.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.checkers.text.Sentences;
import dev.glomers.wire.Json;
import dev.glomers.wire.Message;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

final class UnmatchedResponseTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {}                    | 7   | without in_reply_to, so the client ignored the response. Fix: copy the msg_id of the request into in_reply_to.
            {"in_reply_to":"7"}   | 7   | with in_reply_to "7", a string, instead of 7, so the client ignored the response. Fix: copy the msg_id of the request into in_reply_to.
            {"in_reply_to":null}  | 7   | with in_reply_to null instead of 7, so the client ignored the response. Fix: copy the msg_id of the request into in_reply_to.
            {"in_reply_to":7.0}   | 7   | with in_reply_to 7.0, a number with a fraction, instead of 7, so the client ignored the response. Fix: copy the msg_id of the request into in_reply_to.
            {"in_reply_to":8}     | 7   | with in_reply_to 8 instead of 7, so the client ignored the response. Fix: copy the msg_id of the request into in_reply_to.
            {"in_reply_to":0}     | 256 | with in_reply_to 0 instead of 256, so the client ignored the response. Fix: use a larger integer type for msg_id, since the node keeps only 8 bits of it.
            {"in_reply_to":-128}  | 128 | with in_reply_to -128 instead of 128, so the client ignored the response. Fix: use a larger integer type for msg_id, since the node keeps only 8 bits of it.
            """)
    void theNumberAndItsFixAreNamed(String body, long msgId, String expected) {
        ObjectNode json = (ObjectNode) Json.parse(body);
        Message message = new Message("n0", "c1", json);
        assertEquals(
                "Node n0 answered c1's echo " + expected + " It sent: "
                        + Json.text(Json.parse("{\"src\":\"n0\",\"dest\":\"c1\",\"body\":" + body + "}")),
                Sentences.onOneLine(
                        new UnmatchedResponse(message, "echo", msgId).problem().text()));
    }
}
