package dev.glomers.bench;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.wire.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nodes with ordinary mistakes get the verdicts that they get from the plain Maelstrom 0.2.4, and learn why. */
class OfficialVerdictsIT {
    private static final Path CORPUS = Path.of("../measurements/official-verdicts/development");
    private static final Path NODES = Path.of("src/test/resources/like-maelstrom");
    private static final String FLOODING = "-w broadcast --node-count 9 --rate 50 --latency 100 --time-limit 6";

    @TempDir
    Path directory;

    @BeforeEach
    void needPython() {
        needs(Need.VIRTUAL_TIME, Need.PYTHON);
    }

    private BenchRun run(Path node, String options) {
        return BenchRun.of(directory, "test --bin " + node.toAbsolutePath().normalize() + " " + options);
    }

    private static boolean says(BenchRun run, String words) {
        return run.console().replaceAll("\\s+", " ").contains(words);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            key_order.py       | -w kafka --node-count 1 --concurrency 2 --key-count 1 --rate 60 --time-limit 4          | sort its keys
            one_read.py        | -w echo --node-count 1 --rate 10 --time-limit 10                                        | Read stdin line by line
            unlocked_stdout.py | -w unique-ids --node-count 1 --concurrency 8 --rate 1000 --time-limit 2 --availability total | with a lock
            """)
    void aMistakeFailsAndIsNamed(String node, String options, String advice) {
        BenchRun run = run(CORPUS.resolve(node), options + " --seed 1");

        assertNotEquals(0, run.exitCode(), run::toString);
        assertTrue(says(run, advice), run::toString);
    }

    @Test
    void initComesBeforeTheGreetingOfAnyPeer() {
        BenchRun run = run(CORPUS.resolve("greets_peers.py"), "-w echo --node-count 5 --time-limit 2 --seed 1");

        assertEquals(0, run.exitCode(), run::toString);
    }

    /** {@code results/studies/measurements.md} has the shares on the plain Maelstrom. */
    @Tag("short")
    @Test
    void readsReturnPartsOfMessagesAndSeveralMessagesAboutAsOftenAsOnMaelstrom() {
        BenchRun run = run(NODES.resolve("reads.py"), FLOODING + " --seed 1");

        assertEquals(0, run.exitCode(), run::toString);
        List<String> reads = IntStream.range(0, 9)
                .mapToObj(node -> run.text("node-logs/n" + node + ".log"))
                .flatMap(String::lines)
                .map(line -> Json.parse(line).stringValue())
                .toList();
        double messages =
                reads.stream().mapToLong(OfficialVerdictsIT::countMessages).sum();
        double split = reads.stream().filter(read -> read.endsWith("}")).count() / messages;
        double joined = reads.stream()
                        .mapToLong(read -> Math.max(0, countMessages(read) - 1))
                        .sum()
                / messages;
        assertTrue(split > 0.14 && split < 0.26, "without their line break: " + split);
        assertTrue(joined > 0.14 && joined < 0.3, "behind another message: " + joined);
    }

    private static long countMessages(String read) {
        return read.lines().filter(line -> !line.isEmpty()).count();
    }

    @Test
    void aNodeThatHandlesOnlyOneLineOfEachReadIsToldSo() {
        String options = "-w broadcast --node-count 1 --concurrency 20 --rate 1000 --time-limit 1 --availability total";
        BenchRun run = run(NODES.resolve("reads.py"), options + " --seed 1 -- first");

        assertEquals(1, run.exitCode(), run::toString);
        assertTrue(says(run, "one read of stdin can return several lines"), run::toString);
    }

    @ParameterizedTest
    @CsvSource({"'', true, true", "'', false, false", "exec, true, false"})
    void aScriptWhoseProgramWouldKeepMaelstromWaitingFails(String exec, boolean lingers, boolean fails)
            throws IOException {
        String program = lingers ? "reads.py linger" : "reads.py";
        Path script = Files.writeString(
                directory.resolve("node.sh"),
                "#!/bin/sh\n%s %s\nexit\n"
                        .formatted(exec, NODES.toAbsolutePath().resolve(program)));
        assertTrue(script.toFile().setExecutable(true));

        BenchRun run = run(script, "-w broadcast --node-count 2 --time-limit 2 --seed 1");

        assertEquals(fails ? 1 : 0, run.exitCode(), run::toString);
        assertEquals(fails, says(run, "write exec before"), run::toString);
    }

    @Test
    void offsetsFromAClockFailSinceMaelstromCannotFinish() {
        String options = "-w kafka --node-count 1 --concurrency 2n --rate 20 --time-limit 3 --seed 1";
        BenchRun run = run(NODES.resolve("clock_offsets.py"), options);

        assertEquals(1, run.exitCode(), run::toString);
        assertTrue(says(run, "cannot finish"), run::toString);
        assertFalse(says(BenchRun.of(directory, "test --program kafka " + options), "A send got the offset"));
    }
}
