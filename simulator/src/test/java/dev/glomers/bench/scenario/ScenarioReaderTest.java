package dev.glomers.bench.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.scenario.MessageRule.MessageKey;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScenarioReaderTest {
    private static String rewritten(String text) {
        return Scenario.read("s", text)
                .text()
                .lines()
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .reduce((a, b) -> a + "\n" + b)
                .orElse("");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "test -w echo --program \"my echo\"",
                "seed -7",
                "delays sequential",
                "members n0,n2",
                "1500.25 client 3 read [0 nil]",
                "0 client 0 echo \"a # b\\n\"",
                "0 client 0 assign [1 \"2\"] {:seek-to-beginning? true}",
                "10 kill n0,n2",
                "10 kill n0 :one",
                "10 start :all",
                "10 start-partition n0 | n1,n2 :majority",
                "10 start-partition n1,n2 -> n0 and n0 -> n1",
                "10 start-partition n0,n1 | nobody :minority-third",
                "10 start-loss n0 [:one {:percent 20}]",
                "n0 -> n1 append 3 0.512345ms",
                "n0 -> n1 append 3 0.5ms 20ms",
                "n0,n1 -> * append lost from 100 until 200.5",
                "c* -> n0 lost",
                "n0 -> n1 10% lost",
                "n0 -> * append 0.5% 20ms from 5",
                "n0 -> n1 lost 2 lost",
                "n0 -> n1 \"two words\" 2 lost"
            })
    void aLineIsWrittenAsItWasRead(String line) {
        assertEquals(line, rewritten(line));
    }

    @Test
    void commentsOrderAndSpacesDoNotMatter() {
        assertEquals(
                "5 client 0 add 1\n20 client 0 read",
                rewritten("#x\n  20   client 0 read   # last\n\n5 client 0\tadd 1 #\n"));
    }

    @Test
    void blanksThatNobodySeesAreSpacesExceptInTexts() {
        assertEquals("5 client 0 echo \"a\u00a0b\"", rewritten("\u200b5\u00a0client\u30000 echo \"a\u00a0b\"\u00a0\n"));
    }

    @Test
    void aRuleForOneMessageWinsOverAllOthers() {
        List<MessageRule> rules = Scenario.read("s", "n* -> * 5ms until 100\n* -> * lost\nn0 -> n1 gossip 2 7ms")
                .messages();
        assertTrue(rules.get(0).fits(new MessageKey("n0", "n1", "gossip", 2), 99));
        assertTrue(!rules.get(0).fits(new MessageKey("n0", "n1", "gossip", 2), 100_000_000));
        assertTrue(!rules.get(0).fits(new MessageKey("seq-kv", "n1", "read_ok", 1), 5));
        assertEquals(
                new MessageKey("n0", "n1", "gossip", 2), rules.get(2).only().orElseThrow());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "read 5 => s:1:1: found \"read\", expected a line like one of these:",
                "seed x => s:1:6: expected a seed, which is an integer, found \"x\"",
                "10ms kill n0 => s:1:1: expected a time in ms, such as 1500 or 0.25, found \"10ms\"",
                "10 klil n0 => s:1:4: expected \"client\" and an op, or a fault, found \"klil\"; did you mean kill?",
                "10 client x read => s:1:11: expected the number of a client, from 0, found \"x\"",
                "10 client 1 => s:1:12: expected what the client does, such as read, found the end of the line",
                "10 client 1 write [0 => s:1:21: expected a value or the ] for s:1:19, found the end",
                "10 kill n0, n1 => s:1:9: expected nodes, separated by commas without spaces, found \"n0,\"",
                "10 kill :some => s:1:14: kill expects nil, :one",
                "10 start-partition n0 n1 => s:1:23: expected | or ->, found \"n1\"",
                "10 start-loss n0 => s:1:17: start-loss expects [nil {:percent 10}]",
                "n0 -> n1 append 0 lost => s:1:17: expected the message's number, from 1, or lost",
                "n0 -> n1 append 3 soon => s:1:19: expected lost, or a delay such as 0.5ms",
                "n0 -> n1 lost since 5 => s:1:15: expected the end of the line, found \"since\""
            })
    void aMistakeIsNamedWithItsPlaceAndWhatWasExpected(String lineAndError) {
        String[] parts = lineAndError.split(" => ", -1);
        String message = String.valueOf(assertThrows(ScenarioException.class, () -> Scenario.read("s", parts[0]))
                .getMessage());
        assertTrue(message.startsWith(parts[1]), message);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"",
                "\\",
                "0",
                "0 \"",
                "-> ->",
                "a ->",
                "a -> ,",
                "1 client 0 f \"\\",
                "test \"",
                "9999999999 x"
            })
    void everyTextIsReadOrRefusedWithThisException(String text) {
        assertThrows(ScenarioException.class, () -> Scenario.read("s", text));
    }
}
