package dev.glomers.checkers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CrudCheckerTest {
    /** Ops one after another, each as its process, function, argument, result and type, which defaults to ok. */
    private static History history(String text) {
        List<Op> ops = new ArrayList<>();
        for (String op : text.split("; ", -1)) {
            String[] words = op.split(" ", -1);
            int process = Integer.parseInt(words[0]);
            OpType end = words.length > 4 ? OpType.valueOf(words[4].toUpperCase(Locale.ROOT)) : OpType.OK;
            ops.add(new Op(ops.size(), Op.NO_TIME, OpType.INVOKE, process, words[1], Edn.read(words[2]), Map.of()));
            ops.add(new Op(ops.size(), Op.NO_TIME, end, process, words[1], Edn.read(words[3]), Map.of()));
        }
        return new History(ops);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 create :a 1; 0 read nil :a; 1 list nil [:z,:z,:a]                     | ''
            0 create :a 1; 0 read nil nil                                           | lost-element
            0 create :a 1; 1 create :b 2; 0 read nil :b                             | lost-element
            0 create :a 1; 1 list nil []                                            | lost-element
            1 list nil []; 0 create :a 1                                            | ''
            0 create :a :a info; 1 list nil []                                      | ''
            0 create :a 1; 0 delete nil nil; 0 read nil nil; 1 list nil []          | ''
            0 create :a 1; 0 delete nil nil; 0 read nil :a                          | resurrected-element
            0 create :a 1; 0 delete nil nil; 1 list nil [:a]                        | resurrected-element
            0 create :a 1; 0 delete nil nil info; 1 list nil [:a]                   | ''
            0 create :a 1; 0 delete nil nil info; 1 list nil []                     | ''
            0 create :a 1; 0 delete nil nil fail; 1 list nil []                     | lost-element
            0 create :a 1; 1 create :b 1                                            | duplicate-id
            0 create :a 1; 0 delete nil nil; 1 create :b 1; 0 read nil :b           | ''
            0 create :a 1; 1 create :a 2                                            | duplicate-value
            0 create :a 1; 1 create :a 1; 2 list nil [:a]                           | ''
            0 create :a 1; 0 delete nil nil; 1 create :a 2; 2 list nil [:a]         | ''
            0 create :a :a info; 1 list nil [:a,:a]                                 | duplicate-value
            """)
    void anItemExistsOnceFromItsCreationToItsDeletion(String ops, String expected) {
        Verdict verdict = new CrudChecker().check(history(ops));

        assertEquals(
                expected,
                verdict.anomalies().stream()
                        .map(anomaly -> anomaly.kind().name())
                        .collect(Collectors.joining(" ")));
        assertEquals(expected.isEmpty() ? Validity.VALID : Validity.INVALID, verdict.validity());
    }
}
