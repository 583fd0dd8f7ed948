package dev.glomers.runner.report.index;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TestedNodesTest {
    /** @param run such as {@code 1=echo.py 3b=gossip.py} */
    private static TestedNodes nodesOf(String run) {
        SortedMap<String, List<String>> names = new TreeMap<>();
        for (String test : run.split(" ", -1)) {
            names.put(test.substring(0, test.indexOf('=')), List.of(test.substring(test.indexOf('=') + 1)));
        }
        return new TestedNodes(names);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        3b=a.py, 3b=a.py                          | 1
        3b=a.py, 3b=b.py                          | 2
        3b=a.py, 3c=a.py                          | 1
        1=echo.py 3b=a.py, 1=echo.py, 3b=a.py     | 1
        1=echo.py 3b=a.py, 1=echo.py 3b=b.py      | 2
        3b,a=a.py 3b,b=b.py, 3b=a.py, 3b=b.py     | 2
        3b=alice/node.py, 3b=bob/node.py          | 2
        3b=alice/node.py, 3b=node.py              | 1
        """)
    void runsBelongTogetherIfTheyShareAProgramAndNoTestHadAnother(String runs, int nodes) {
        assertEquals(
                nodes,
                TestedNodes.divide(List.of(runs.split(", ", -1)), TestedNodesTest::nodesOf)
                        .size());
    }
}
