package dev.glomers.checkers.warning;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.checkers.edn.Edn;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The formats of errors in schema 1.4, for the schemas of Maelstrom 0.2.4. */
class SchemaWordsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        {:echo missing-required-key}                          | echo is missing
        {:src missing-required-key, :dest missing-required-key} | src is missing and dest is missing
        {:msg_id disallowed-key}                              | msg_id does not belong there
        {:value (not (integer? "5"))}                         | value is "5", not an integer
        {:value (not (integer? a-java.lang.String))}          | value is a long string, not an integer
        {:value (not (integer? nil))}                         | value is null, not an integer
        {:src (not (instance? java.lang.String 5))}           | src is 5, not a string
        {:type (not (= "echo_ok" "echook"))}                  | type is "echook" instead of "echo_ok"
        {:txn (not (sequential? {:a 1}))}                     | txn is {:a 1}, not a list
        {:msgs (not (map? a-clojure.lang.PersistentVector))}  | msgs is a long list, not an object
        {:messages [nil (not (integer? "x"))]}                | messages[1] is "x", not an integer
        {:msgs {"5" [(not (sequential? 1)) nil]}}             | msgs.5[0] is 1, not a list
        {:offset (named (not (integer? nil)) "offset")}       | offset is null, not an integer
        {:a (not (odd? 2))}                                   | a is wrong: (odd? 2)
        {:a 1, :b disallowed-key, :c 3, :d 4}                 | a is wrong: 1 and b does not belong there and c is wrong: 3 and more
        (not (map? 5))                                        | (not (map? 5))
        """)
    void whatIsWrongWithAFieldIsSaidInWords(String problems, String words) {
        assertEquals(words, MalformedReplies.words(Edn.read(problems)));
    }
}
