package dev.glomers.bench.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.client.JsonEdn;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.wire.Json;
import dev.glomers.wire.Message;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Harmful lines, found by fuzzing or chosen as edge cases. */
final class NodeLineTest {
    private static Message message(String body) throws NodeMistake {
        return NodeLine.read(line(body), rest -> {});
    }

    private static byte[] line(String body) {
        return ("{\"src\":\"n0\",\"dest\":\"c1\",\"body\":" + body + "}").getBytes(StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "1e40056789012 | it printed a number with too large an exponent",
                "1e-99999999999 | it printed a number with too large an exponent",
            })
    void aNumberThatNoLibraryCanHoldIsMalformed(String number, String why) {
        String body = "{\"x\":" + number + "}";
        assertEquals(
                why + ". Fix: send it as a string. It printed: " + new String(line(body), StandardCharsets.UTF_8),
                refusal(body));
    }

    @ParameterizedTest
    @CsvSource({"1e400, 1E+400M", "-1e400, -1E+400M", "1e200000, ##Inf", "-1e999999999, ##-Inf", "1e-400, 0.0"})
    void aNumberBeyondADoubleEndsInAHistoryThatCanBeRead(String number, String written) throws NodeMistake {
        String edn =
                Edn.write(JsonEdn.value(message("{\"x\":" + number + "}").body().path("x")));

        assertEquals(written, edn);
        assertEquals(written, Edn.write(Edn.read(edn)));
    }

    @Test
    void aNumberOfAHundredDigitsStaysExact() throws NodeMistake {
        String digits = "1." + "7".repeat(100);
        assertEquals(
                new BigDecimal(digits),
                message("{\"x\":" + digits + "}").body().get("x").decimalValue());
    }

    @Test
    void aNegativeZeroStaysNegativeAndOtherNumbersStayExact() throws NodeMistake {
        String numbers = "[-0.0,{\"y\":-0e1,\"z\":-0},0.0,-0.10,1.70]";
        Message message = message("{\"x\":" + numbers + "}");

        assertEquals(
                "[-0.0 {\"y\" -0.0, \"z\" 0} 0.0 -0.1 1.7]",
                Edn.write(JsonEdn.value(message.body().path("x"))));
        assertEquals(
                "[-0.0,{\"y\":-0.0,\"z\":0},0.0,-0.10,1.70]",
                Json.text(message.body().path("x")));
    }

    @Test
    void deepNestingAndMillionsOfElementsAreMalformed() {
        assertTrue(refusal("{\"x\":" + "[".repeat(100_000)).contains("nesting depth"));
        assertTrue(refusal("{\"x\":[" + "[],".repeat(2_500_000) + "0]}").contains("oken count"));
    }

    private static String refusal(String body) {
        return Sentences.onOneLine(String.valueOf(
                assertThrows(NodeMistake.class, () -> message(body)).getMessage()));
    }

    private static String whatIsWrong(String line) {
        return Sentences.onOneLine(String.valueOf(assertThrows(
                        NodeMistake.class, () -> NodeLine.read(line.getBytes(StandardCharsets.UTF_8), rest -> {}))
                .getMessage()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        Listening on port 8080 | it printed "Listening on port 8080" to stdout, which is not JSON. Fix: print only messages to stdout, and all else to stderr.
        ``                     | it printed a blank line to stdout, where each line must be a message. Fix: leave out the \\n in the string, since print adds a line break.
        {'src': 'n0'}          | it printed a Python dict instead of JSON. Fix: print json.dumps(message). It printed: {'src': 'n0'}
        {                      | it printed "{" to stdout, which is incomplete JSON. Fix: print each message on one line, without line breaks in it (Python: json.dumps without indent; JavaScript: JSON.stringify).
        42                     | it printed "42" to stdout, which is JSON, but not an object. Fix: print messages of the form {"src": ..., "dest": ..., "body": {...}}.
        "{}"                   | it printed a message that was encoded twice, so it is a JSON string. Fix: encode it once. It printed: "{}"
        {"dest":"c1"}          | it printed a message without "src". Fix: set it to the node's own id. It printed: {"dest":"c1"}
        {"src":0,"dest":"c1"}  | it printed a message whose "src" is an integer, not a string. Fix: set it to the node's own id. It printed: {"src":0,"dest":"c1"}
        {"src":"n0"}           | it printed a message without "dest". Fix: set it to the id of the receiver, which for a response is the src of the request. It printed: {"src":"n0"}
        {"src":"n0","dest":"c1","type":"x"}      | it printed a message with "type" beside its body. Fix: move it into the body, since only src, dest, body and id may be beside it. It printed: {"src":"n0","dest":"c1","type":"x"}
        {"src":"n0","dest":"c1","body":"x"}      | it printed a message whose "body" is a string, not an object. Fix: print messages of the form {"src": ..., "dest": ..., "body": {...}}. It printed: {"src":"n0","dest":"c1","body":"x"}
        {"src":"n0","dest":"c1","body":"{\\"a\\":1}"} | it printed a message whose "body" is a string, not an object: it was encoded twice. Fix: encode only the whole message. It printed: {"src":"n0","dest":"c1","body":"{\\"a\\":1}"}
        {"src":"n0","dest":"c1","id":"7"}        | it printed a message whose "id" is a string, not an integer. Fix: leave it out. It printed: {"src":"n0","dest":"c1","id":"7"}
        """)
    void aMalformedLineIsExplainedWithAFix(String line, String what) {
        assertEquals(what, whatIsWrong(line));
    }

    @Test
    void theParserExplainsOtherMalformedJson() {
        String wrong = whatIsWrong("{\"src\":\"n0\",}");
        assertTrue(wrong.startsWith("it printed \"{\"src\":\"n0\",}\" to stdout, which is not JSON: "), wrong);
        assertTrue(wrong.contains("'}'"), wrong);
    }

    @Test
    void textBehindAMessageIsReportedUnlessItIsBlank() throws NodeMistake {
        for (String behind : List.of("{\"src\":\"n0\"}", "and so on")) {
            List<String> told = new ArrayList<>();
            NodeLine.read(
                    (new String(line("{\"type\":\"\u00e4\"}"), StandardCharsets.UTF_8) + " " + behind)
                            .getBytes(StandardCharsets.UTF_8),
                    told::add);
            assertEquals(List.of(behind), told);
        }
        NodeLine.read(
                (new String(line("{}"), StandardCharsets.UTF_8) + " \t\r").getBytes(StandardCharsets.UTF_8), behind -> {
                    throw new AssertionError(behind);
                });
    }

    @Test
    void aLineWithoutAnEndIsMalformed() {
        assertThrows(NodeMistake.class, () -> NodeLine.read(new byte[NodeLine.MAX_BYTES], rest -> {}));
    }

    /** As Jackson 2.17 reads a text with the options of Cheshire 5.13, which Maelstrom 0.2.4 uses. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        {"a":"1\t2"}       | {"a":"1\\t2"}
        {"a":1,"a":2}      | {"a":2}
        {"a": 1 }          | {"a":1}
        {"a":-0.0,"b":"\t"} | {"a":0.0,"b":"\\t"}
        {'a':1}            | which is not JSON:
        {a:1}              | which is not JSON:
        {"a":1,}           | which is not JSON:
        {"a":[1,]}         | which is not JSON:
        {"a":01}           | which is not JSON:
        {"a":+1}           | which is not JSON:
        {"a":.5}           | which is not JSON:
        {"a":1.}           | which is not JSON:
        {"a":"\\x41"}      | which is not JSON:
        {"a":1/*one*/}     | which is not JSON:
        {"a":True}         | which is not JSON:
        {"a":NaN}          | which JSON does not have
        {"a":-Infinity}    | which JSON does not have
        """)
    void aBodyIsReadAsOnMaelstrom(String body, String expected) {
        String read;
        try {
            read = Json.text(message(body).body());
        } catch (NodeMistake e) {
            read = String.valueOf(e.getMessage());
        }
        assertTrue(read.equals(expected) || expected.startsWith("which") && read.contains(expected), read);
        assertFalse(read.contains("eature"), "the names of Jackson's features help nobody: " + read);
    }

    @Test
    void theBytesAreReadAsOnMaelstrom() throws NodeMistake {
        String line = "{\"src\":\"n0\",\"dest\":\"c1\",\"body\":{\"a\":\"\u00e9\"}}";
        Message latin = NodeLine.read(line.getBytes(StandardCharsets.ISO_8859_1), rest -> {});
        assertEquals("{\"a\":\"\uFFFD\"}", Json.text(latin.body()));
        assertTrue(whatIsWrong("\uFEFF" + line)
                .startsWith("it printed a byte order mark (U+FEFF) before a message, and Maelstrom does not read"));
        assertTrue(String.valueOf(assertThrows(
                                NodeMistake.class,
                                () -> NodeLine.read(line.getBytes(StandardCharsets.UTF_16LE), rest -> {}))
                        .getMessage())
                .endsWith("which is not JSON in UTF-8.\nFix: write UTF-8, not UTF-16."));
    }

    @ParameterizedTest
    @CsvSource({"a, a", "a~, a", "~, ''", "a~b, a b", "a~~, a ''"})
    void aCarriageReturnEndsALineToo(String line, String expected) {
        List<String> parts = NodeLine.split(line.replace('~', '\r').getBytes(StandardCharsets.UTF_8)).stream()
                .map(part -> part.length == 0 ? "''" : new String(part, StandardCharsets.UTF_8))
                .toList();
        assertEquals(expected.isEmpty() ? "''" : expected, String.join(" ", parts));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        { src: 'n0', dest: 'c0' } | a JavaScript object instead of JSON. Fix: print JSON.stringify(message)
        [object Object]           | a JavaScript object instead of JSON. Fix: print JSON.stringify(message)
        {"src"=>"n0"}             | a Ruby hash instead of JSON. Fix: print JSON.generate(message)
        {"src" => "n0"}           | a Ruby hash instead of JSON. Fix: print JSON.generate(message)
        {:src=>"n0"}              | a Ruby hash instead of JSON. Fix: print JSON.generate(message)
        {src: "n0", dest: "c0"}   | a Ruby hash instead of JSON. Fix: print JSON.generate(message)
        map[body:map[a:1]]        | a Go value instead of JSON. Fix: print what json.Marshal makes of the message
        &{n0 c0 map[a:1]}         | a Go value instead of JSON. Fix: print what json.Marshal makes of the message
        {src=n0, dest=c0}         | a Java map instead of JSON. Fix: convert the message to JSON
        """)
    void aPrintedValueIsNamedInItsLanguage(String line, String what) {
        assertEquals("it printed " + what + ". It printed: " + line, whatIsWrong(line));
    }
}
