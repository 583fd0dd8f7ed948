package dev.glomers.bench.sim;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import clojure.java.api.Clojure;
import clojure.lang.IFn;
import dev.glomers.checkers.edn.ClojureOrder;
import dev.glomers.wire.Json;
import dev.glomers.wire.Message;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MaelstromJsonTest {
    private static Message sent(String body) throws NodeMistake {
        return NodeLine.read(("{\"src\":\"n0\",\"dest\":\"n1\",\"body\":" + body + "}").getBytes(UTF_8), rest -> {});
    }

    /** The right column is what Maelstrom 0.2.4 makes of the left one. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            [1700000000.25, 1.10, 1e2, 0.0001, -0.0, 1e400]     | [1.70000000025E9,1.1,100.0,1.0E-4,-0.0,"Infinity"]
            [9223372036854775808, -0]                           | [9223372036854775808,0]
            ["\\u00e9\\/", "\\ud83d\\ude00", "\\ud800", "\\u001f"] | ["é/","😀","?","\\u001F"]
            {"0":0,"1":0,"2":0,"3":0,"4":0,"5":0,"6":0,"7":0}   | {"0":0,"1":0,"2":0,"3":0,"4":0,"5":0,"6":0,"7":0}
            [{"0":0,"1":0,"2":0,"3":0,"4":0,"5":0,"6":0,"7":0,"8":0,"9":0}] | [{"9":0,"3":0,"4":0,"8":0,"7":0,"5":0,"6":0,"1":0,"0":0,"2":0}]
            """)
    void aValueArrivesAsOnMaelstrom(String written, String arrived) throws NodeMistake {
        Message message = MaelstromJson.rewrite(sent("{\"value\":" + written + "}"));

        assertEquals("{\"value\":" + arrived + "}", Json.text(message.body()));
    }

    @Test
    void aMessageThatDoesNotChangeIsNotCopied() throws NodeMistake {
        Message message = sent("{\"type\":\"gossip\",\"seen\":[1,2,{\"n1\":\"é\"}]}");

        assertSame(message, MaelstromJson.rewrite(message));
    }

    @Test
    void keysAreInTheOrderOfClojuresMaps() throws NodeMistake {
        IFn eval = Clojure.var("clojure.core", "load-string");
        IFn ofMap = (IFn) eval.invoke("#(vec (keys (into {} (for [k %] [k 0]))))");
        IFn ofKeywordMap =
                (IFn) eval.invoke("#(mapv (fn [k] (subs (str k) 1)) (keys (into {} (for [k %] [(keyword k) 0]))))");
        // The first two have the same hash.
        List<String> beginnings = List.of("Aa", "BB", "", "n", "key/", "/", "é");
        for (long seed = 0; seed < 300; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            Set<String> keys = new LinkedHashSet<>();
            for (int i = random.nextInt(seed % 3 == 0 ? 200 : 14); i >= 0; i--) {
                String number = random.nextInt(4) == 0 ? "" : Integer.toString(random.nextInt(100));
                keys.add(beginnings.get(random.nextInt(beginnings.size())) + number);
            }
            Message message = sent("{}");
            keys.forEach(key -> message.body().put(key, 0));
            Object parsed = ofMap.invoke(keys);

            assertEquals(parsed, ClojureOrder.ofMap(keys), "seed " + seed);
            assertEquals(
                    ofKeywordMap.invoke(parsed),
                    List.copyOf(MaelstromJson.rewrite(message).body().propertyNames()),
                    "seed " + seed);
        }
    }
}
