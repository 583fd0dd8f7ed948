package dev.glomers.bench.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.process.nodelog.ConstantText;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SignatureTest {
    private static final String STATUS = "500 Internal Server Error: ";

    private static Signature of(String body) {
        return new Signature("server-error", "add", ConstantText.ofError(STATUS + body));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"error\": \"WORDS\"}",
                "{\"id\":\"ID\",\"errors\":[{\"detail\":\"WORDS in 'ID'\"}]}",
                "{\"errors\": [\"bad\", \"WORDS\"], \"user\": \"ID\"}",
                "{\"message\": \"Internal error\", \"cause\": \"WORDS for \\\"ID\\\"\"}",
                "{\\n  \"why\": \"WORDS at ID7\"\\n}",
                "{\"message\": \"failed\", \"error\": \"WORDS and ID...",
                "\"WORDS\"",
                "msg=\"request failed\" user=\"ID\" err=\"WORDS\"",
                "<h1>WORDS</h1> ID7"
            })
    void anErrorKeepsItsWordsButNotItsData(String form) {
        String deadlock = form.replace("WORDS", "deadlock detected");
        Signature signature = of(deadlock.replace("ID", "ann"));

        assertEquals(signature, of(deadlock.replace("ID", "bob")));
        assertEquals(signature, Signature.parse(signature.toString()));
        Signature other = of(form.replace("WORDS", "TypeError: no price").replace("ID", "ann"));
        assertFalse(other.matches(signature.toString()), other::toString);
        assertFalse(other.isSameAfterEdits(signature.toString()), other::toString);
    }

    @Test
    void theSignatureOfAnEarlierReleaseStillNamesItsError() {
        String earlier = "server-error in add: Internal Server Error: {#}";
        Signature today = of("{\"error\": \"deadlock detected\"}");

        assertTrue(today.matches(earlier), today::toString);
        assertTrue(today.isSameAfterEdits(earlier));
    }
}
