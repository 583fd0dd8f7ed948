package dev.glomers.runner.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.support.store.LogTail;
import dev.glomers.bench.support.store.LogTimes;
import dev.glomers.bench.support.store.TestLog;
import dev.glomers.runner.archive.PackedStore;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LogsCommandIT {
    @TempDir
    private Path directory;

    private long nowNanos;

    /** In the line, {@code @} stands for the temporary directory. */
    private Printed glomers(int exitCode, String line) {
        List<String> words =
                new ArrayList<>(List.of(line.replace("@", directory.toString()).split(" ", -1)));
        words.addAll(1, List.of("--results", directory.resolve("results").toString()));
        Printed printed = Printed.by(words);
        assertEquals(exitCode, printed.exitCode(), printed::toString);
        return printed;
    }

    private List<String> lines(String flags) {
        return glomers(0, "logs @/store " + flags)
                .out()
                .lines()
                .map(line -> line.strip().replaceAll(" +", " "))
                .toList();
    }

    /** The store of a system that took two seconds to start, and was killed before it wrote its history. */
    private Path writeStore(int lastLines) throws IOException {
        Path store = directory.resolve("store");
        Files.createDirectories(store.resolve("node-logs"));
        try (TestLog log = new TestLog(store.resolve("jepsen.log"), () -> nowNanos)) {
            log.info("test runner", "Running test:\n{:nodes [\"db\" \"app-1\" \"app-2\"],\n :concurrency 3}");
            write(log, "db", "starting");
            nowNanos = 2_000_000_000L;
            log.info("test runner", TestLog.ORIGIN);
            nowNanos = 2_500_000_000L;
            write(log, "app-2", "before");
            log.info("jepsen worker", "1\t:invoke\t:add\t5");
            write(log, "app-1", "\u001b[2Jduring");
            log.info("jepsen worker", "1\t:ok\t:add\t5");
            nowNanos = 3_000_000_000L;
            log.info("jepsen worker nemesis", ":nemesis\t:info\t:kill\t[\"db\"]");
            for (int i = 0; i < lastLines; i++) {
                write(log, "db", "the last of its words, number " + i);
            }
        }
        return store;
    }

    private void write(TestLog log, String node, String line) throws IOException {
        Path file = directory.resolve("store/node-logs/" + node + ".log");
        Files.writeString(file, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        log.nodeWrote(node, 1);
    }

    @Test
    void eventsOfOneInstantKeepTheirOrderAndTheStartHasNegativeTimes() throws IOException {
        Path store = writeStore(1);

        assertEquals(
                List.of(
                        "-2.000000s db log starting",
                        "0.500000s app-2 log before",
                        "0.500000s app-1 op index 0, process 1: invoke add 5",
                        "0.500000s app-1 log \\u001b[2Jduring",
                        "0.500000s app-1 op index 1, process 1: ok add 5",
                        "1.000000s - fault index 2: kill [\"db\"]",
                        "1.000000s db log the last of its words, number 0"),
                lines("--kind log,op,fault"));
        assertEquals(List.of(-2_000_000L, 1_000_000L), LogTail.micros(store, "db", 5));
    }

    @Test
    void aPowerFailureSaysWhatItHasUndone() throws IOException {
        Files.writeString(writeStore(0).resolve("history.edn"), """
                {:index 0, :time 500000000, :type :invoke, :process 1, :f :add, :value 5}
                {:index 1, :time 500000000, :type :ok, :process 1, :f :add, :value 5}
                {:index 2, :time 1000000000, :type :info, :process :nemesis, :f :start-power-failure,
                 :value {"db" :killed}, :disk [{:node "db", :event :lost-write, :file "wal", :first 1, :last 1}]}
                """);

        assertEquals(
                List.of(
                        "1.000000s - fault index 2: start-power-failure {\"db\" :killed}",
                        "1.000000s - fault On db, the write to wal was not synced when the power failed at 1.00 s."),
                lines("--kind fault"));
    }

    @Test
    void filtersSelectServicesTimesAndText() throws IOException {
        writeStore(1);

        assertEquals(2, lines("--node app --kind log").size());
        assertEquals(List.of("-2.000000s db log starting"), lines("--until -1ms"));
        assertEquals(4, lines("--from 0.5 --until 500ms").size());
        assertEquals(List.of("0.500000s app-2 log before"), lines("--grep (?i)BEF"));
        assertTrue(glomers(2, "logs @/store --node ap").err().contains("db, app-1, app-2"));
        for (String wrong : List.of("--from soon", "--from 2 --until 1", "--grep (", "--kind logs")) {
            assertTrue(glomers(2, "logs @/store " + wrong).err().startsWith("--"), wrong);
        }
    }

    @Test
    void aPackedStoreHasTheSameTimeline() throws IOException {
        Path store = writeStore(2_000);
        List<String> before = lines("--node db");

        PackedStore.pack(store);

        assertTrue(Files.exists(store.resolve("node-logs/db.log.gz")));
        assertEquals(before, lines("--node db"));
    }

    @Test
    void linesWithoutTimesComeLastAndANoteSaysSo() throws IOException {
        Files.delete(writeStore(0).resolve(LogTimes.FILE));

        assertEquals("? db log starting", lines("--node db").get(1));
        assertTrue(glomers(0, "logs @/store --no-replay").err().contains("no times"));
    }

    @Test
    void theCommandEndsQuietlyWhenItsReaderHasGone() throws IOException {
        Path store = writeStore(2_000);
        int[] writes = {0};
        Writer closed = new Writer() {
            @Override
            public void write(char[] text, int offset, int length) throws IOException {
                writes[0]++;
                throw new IOException("Broken pipe");
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        };
        StringWriter err = new StringWriter();

        assertEquals(0, Main.run(List.of("logs", store.toString()), new PrintWriter(closed), new PrintWriter(err)));
        assertEquals("", err.toString());
        assertEquals(1, writes[0]);
    }

    @Test
    void theLogsOfAFailureReplayForMessagesAndLeaveTheLatestStore() throws IOException {
        String screen = glomers(1, "test echo --program unique-ids --node-count 1 --time-limit 1 --rate 10")
                .out();
        Matcher hint = Pattern.compile("Next: \\S*glomers shrink (\\S+)").matcher(screen);
        assertTrue(hint.find(), screen);
        assertFalse(screen.contains("glomers debug"), "a node in this JVM cannot be debugged");
        Path latest = directory.resolve("results/tests/store/latest");
        Path store = latest.toRealPath();

        assertEquals("", glomers(0, "logs " + hint.group(1)).err());
        Printed replayed = glomers(0, "logs " + hint.group(1) + " --kind message --from 0.000001");

        assertTrue(replayed.err().startsWith("Replaying"), replayed::toString);
        assertTrue(replayed.out().matches("(?s).* n0 +message +from c\\d+: \\{.*\"echo\".*"), replayed::toString);
        assertEquals(store, latest.toRealPath());
    }

    @Test
    void aReplayThatDiffersIsNotShownInPlaceOfTheStoredTest() throws IOException {
        glomers(0, "test echo --program echo --node-count 1 --time-limit 1 --rate 10");
        Path plan = directory.resolve("results/tests/store/latest/plan.json");
        Files.writeString(plan, Files.readString(plan).replace("\"seed\": 0", "\"seed\": 1"));

        Printed printed = glomers(0, "logs @/results/tests/store/latest --messages");

        assertTrue(printed.err().contains("Not reproduced"), printed::toString);
        assertEquals(glomers(0, "logs @/results/tests/store/latest").out(), printed.out());
    }

    @Test
    void theStoreOfMaelstromHasItsOpsAndMessages() {
        String out = glomers(0, "logs core/src/test/resources/stores/broken/echo-irt-string --messages --no-replay")
                .out();

        assertTrue(out.matches("(?s).* op +index 0, process 0: invoke echo.*"), out);
        assertTrue(out.matches("(?s).* n0 +message +from c\\d+: .*"), out);
    }
}
