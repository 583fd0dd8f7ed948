package dev.glomers.bench.input.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.BenchRun;
import dev.glomers.bench.check.CheckOptions;
import dev.glomers.bench.input.lookup.WorkloadLoader;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.history.HistoryFile;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The warnings about a user's workload fit its check, and the check knows the initial value. */
class RemarksOfChecksIT {
    private static final String REGISTERS = """
            workload:
              keys: 1
              requests:
                read: {read-only: true, send: {type: read, key: $key}, reply: {value: any}}
                write: {value: $1..9, send: {type: write, key: $key, value: $value}}
              check: {linearizable: %s}
            """;

    @TempDir
    Path directory;

    private BenchRun test(String workload, String flags) throws IOException {
        Files.writeString(directory.resolve("test.yaml"), workload);
        return BenchRun.of(directory, "test -w test.yaml --time-limit 1 --rate 30 --seed 1 " + flags);
    }

    @Test
    void theReadsThatACounterCheckJudgesAreNotCalledUnjudged() throws IOException {
        BenchRun run = test("""
                workload:
                  requests:
                    add: {value: $1..5, send: {type: add, delta: $value}}
                    read: {read-only: true, send: {type: read}, reply: {value: int}}
                  check: counter
                """, "--node-count 1 --program g-counter");
        assertTrue(run.text("history.txt").contains(":ok\t:read"), run::toString);
        assertFalse(run.console().contains("--checker"), run::toString);
        assertFalse(run.console().contains("are not judged"), run::toString);
    }

    @Test
    void theInitialValueOfACheckKeepsItsType() throws IOException {
        assertEquals(Validity.VALID, ofReadOfZero("initial-value: 0"));
        assertEquals(Validity.VALID, ofReadOfZero("initial-values: {0: 0}"));
        assertEquals(Validity.INVALID, ofReadOfZero("initial-value: '0'"));
        assertEquals(Validity.INVALID, ofReadOfZero("initial-value: 0, initial-values: {0: 5}"));
    }

    private Validity ofReadOfZero(String options) throws IOException {
        Path file = directory.resolve("test.yaml");
        Files.writeString(file, REGISTERS.formatted("{model: register, " + options + "}"));
        String ops = """
                {:process 0 :type :invoke :f :read :value [0 nil]} {:process 0 :type :ok :f :read :value [0 0]}
                {:process 0 :type :invoke :f :write :value [0 3]} {:process 0 :type :ok :f :write :value [0 3]}
                {:process 0 :type :invoke :f :read :value [0 nil]} {:process 0 :type :ok :f :read :value [0 3]}
                """;
        return WorkloadLoader.checker(file.toString(), CheckOptions.DEFAULT)
                .check(HistoryFile.read(new StringReader(ops), "history"))
                .validity();
    }
}
