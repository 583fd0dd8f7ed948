package dev.glomers.bench.jepsen;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TimelineTextTest {
    @Test
    void theLogsAndOpsOfMaelstromAreMergedByTheirTimes(@TempDir Path store) throws IOException {
        Files.writeString(
                store.resolve("jepsen.log"),
                "1970-01-01 00:00:10,000{GMT}\tINFO\t[jepsen test runner] jepsen.core: Relative time begins now\n");
        Files.writeString(
                store.resolve("history.edn"), "{:index 0, :time 140000000, :type :invoke, :process 0, :f :read}\n");
        Files.writeString(Files.createDirectory(store.resolve("node-logs")).resolve("n0.log"), "before\nafter\n");
        Files.writeString(store.resolve("log-times.txt"), "10100000 0 1 n0\n10200000 0 1 n0\n");

        TimelineText.writeInto(store);

        assertEquals(
                List.of(
                        "  0.000000s  -   test     Relative time begins now",
                        "  0.100000s  n0  log      before",
                        "  0.140000s  -   op       index 0, process 0: invoke read nil",
                        "  0.200000s  n0  log      after"),
                Files.readAllLines(store.resolve("timeline.txt")));
    }
}
