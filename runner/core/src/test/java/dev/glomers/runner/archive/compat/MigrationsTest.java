package dev.glomers.runner.archive.compat;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

final class MigrationsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            embedded | bench 1.1.0     | asked for, on the real clock | os        | real
            docker   | maelstrom 0.2.4 | asked for, in virtual time   | os        | virtual
            docker   | maelstrom 0.2.4 | asked for                    | os        | real
            imported | maelstrom 0.2.4 | asked for                    | os        | none
            embedded | bench 1.0.0     | asked for                    | os        | virtual
            embedded | bench 1.0.0     | asked for                    | node mine | none
            docker   | bench 1.0.0     | asked for                    | os        | none
            """)
    void aRunGetsTheClockThatItsFactsShow(String engine, String harness, String reason, String fact, String clock) {
        ObjectNode run = JsonNodeFactory.instance.objectNode();
        run.put("engine", engine).put("harness", harness).put("engineReason", reason);
        run.putObject("provenance").put(fact, "");

        Schema1.migrateRun(run);

        assertEquals(clock, run.path("clock").stringValue("none"));
    }

    @ParameterizedTest
    @CsvSource({"muted-nodes, true", "other, false"})
    void theResultsShowWhetherTheNodesAreToBlameForAnUnknownTest(String gap, boolean areToBlame) {
        ObjectNode cell = JsonNodeFactory.instance.objectNode().put("status", "unknown");

        Schema1.migrateCell(cell, () -> Optional.of("{:bench {:evidence {:missing [{:kind :" + gap + "}]}}}"));

        assertEquals(areToBlame, cell.path("areNodesToBlame").booleanValue(false));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            5  | a,1,2,lost,                               | a,1,2,lost,,lost,true,0,0,0,,false,planned,
            10 | a,1,2,,,,false,7,6,5                      | a,1,2,,,,false,7,6,5,,false,planned,
            10 | a,1,2,,,,true,7,6,5,kill,false,timed-out  | a,1,2,,,,true,7,6,5,kill,false,timed-out,
            14 | a,1,2,lost,                               | a,1,2,lost,
            """)
    void aRowIsCompletedOnlyIfItsFileIsOfAnEarlierRelease(int headerWidth, String stored, String current) {
        assertEquals(current, String.join(",", HuntRows.current(stored.split(",", -1), headerWidth)));
    }
}
