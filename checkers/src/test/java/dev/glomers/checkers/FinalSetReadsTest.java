package dev.glomers.checkers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.HistoryFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FinalSetReadsTest {
    private static final Checker OF_MAELSTROM = SetFullChecker.ofMaelstrom("add");
    private static final String PARTITION = """
            {:type :info, :process :nemesis, :f :start-partition, :time 3}
            {:type :info, :process :nemesis, :f :start-partition, :time 4}
            """;

    @TempDir
    private Path directory = Path.of("");

    /** The first of two reads lacks the element, and the last one has it. */
    private History history(String faults, String mark, long seconds) throws IOException {
        String ops = """
                {:type :invoke, :process 0, :f :add, :value 7, :time 1}
                {:type :ok, :process 0, :f :add, :value 7, :time 2}
                FAULTS
                {:type :invoke, :process 1, :f :read, :time WHEN100000000 MARK}
                {:type :ok, :process 1, :f :read, :value [], :time WHEN200000000 MARK}
                {:type :invoke, :process 0, :f :read, :time WHEN300000000 MARK}
                {:type :ok, :process 0, :f :read, :value [7], :time WHEN400000000 MARK}
                """;
        String text = ops.replace("FAULTS", faults).replace("MARK", mark).replace("WHEN", Long.toString(seconds));
        return HistoryFile.read(Files.writeString(directory.resolve("history.edn"), text));
    }

    @Test
    void anElementIsLostIfAnyFinalReadLacksIt() throws IOException {
        History history = history("", ":final? true", 1);

        assertEquals(Validity.VALID, OF_MAELSTROM.check(history).validity());
        assertEquals(
                List.of("7 was acknowledged at 0.0000 s, but is missing in what process 1 read at 1.2000 s."),
                OF_MAELSTROM.strict().check(history).anomalies().stream()
                        .map(Anomaly::explanation)
                        .toList());
    }

    @Test
    void readsWithoutAMarkAreFinalOnlyAfterAPauseWithoutFaults() throws IOException {
        Checker strict = OF_MAELSTROM.strict();

        assertEquals(Validity.INVALID, strict.check(history("", "", 10)).validity());
        assertEquals(Validity.VALID, strict.check(history("", "", 9)).validity());
        assertEquals(Validity.VALID, strict.check(history(PARTITION, "", 10)).validity());
    }
}
