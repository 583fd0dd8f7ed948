package dev.glomers.runner.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.selection.ExperimentArgument;
import dev.glomers.runner.experiment.Experiment;
import dev.glomers.runner.experiment.ExperimentFiles;
import dev.glomers.runner.experiment.IdleOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each key, axis and flag changes a test, or is refused, or is named. */
final class IdleInputIT {
    private static final String BROADCAST = """
            question: q
            workload: broadcast
            node: {program: broadcast, args: {strategy: star}}
            """;
    private static final String SHORT = "options: {time-limit: 1}\n";

    private final Path directory;

    IdleInputIT(@TempDir Path directory) {
        this.directory = directory;
    }

    private Printed glomers(String command, String experiment, String flags) throws IOException {
        Path file = Files.writeString(directory.resolve("e.yaml"), experiment);
        return glomers(command + " " + file + " " + flags);
    }

    private Printed glomers(String line) {
        List<String> words = new ArrayList<>(List.of(line.strip().split(" +", -1)));
        words.add(1, "--results=" + directory.resolve("results"));
        return Printed.asTyped(words);
    }

    private Run lastRun(String experiment) {
        return Archive.read(
                Archive.open(directory.resolve("results")).runsOf(experiment).get(0));
    }

    @Test
    @Tag("short")
    void anIdleAxisIsNamedBeforeTheRunBesideItsAnswerAndInItsRecords() throws IOException {
        Printed run = glomers("run", BROADCAST + SHORT + "matrix: {nemesis-interval: [1, 5]}", "");

        assertEquals(0, run.exitCode(), run::toString);
        assertTrue(
                run.err().contains("nemesis-interval") && run.out().contains("axis nemesis-interval"), run::toString);
        assertEquals(1, lastRun("e").manifest().experimentWarnings().size());
        assertTrue(
                lastRun("e").cells().stream().noneMatch(cell -> cell.warnings().isEmpty()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        options: {key-count: 3}                                       |                           | key-count
        matrix: {max-latency: [100ms, 900ms]}                         |                           | max-latency
        matrix: {topology: [tree, tree2]}                             |                           | tree2
        matrix: {concurrency: [5, 1n]}                                |                           | 1n
        matrix: {strategy: [flood, gossip]}                           |                           | node.args.strategy
        options: {latency: 5}; matrix: {latency: [1, 2]}              |                           | options.latency
        options: {nemesis: kill}; matrix: {nemesis-interval: [1, 2]}  | --nemesis none            | nemesis-interval
        cases: [{name: a}, {name: b, workload: echo, node: echo}]     | --only b --topology line  | --topology
        build-timeout: 1m                                             |                           | build-timeout
        memory: {harness: 1GiB}                                       |                           | memory
        seeds: [1, 2]                                                 | --seed 3                  | --seed
        repeats: 3                                                    | --repeats 2               | --repeats
        options: {time-limit: 2}                                      | --quick                   | --quick
        options: {}                                                   | --race-budget 1m          | --race-budget
        options: {}                                                   | --no-maelstrom-patch      | --no-maelstrom-patch
        options: {}                                                   | --node-memory 1GiB        | --node-memory
        """)
    void aRunNamesWhatHasNoEffect(String keys, String flags, String name) throws IOException {
        Printed run = glomers("run", BROADCAST + keys.replace("; ", "\n"), "--dry-run " + (flags == null ? "" : flags));

        assertEquals(0, run.exitCode(), run::toString);
        assertTrue(run.err().contains(name), run::toString);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        matrix: {nemesis: [none, kill], nemesis-interval: [1, 2]}                        | --seed 1
        options: {nemesis-interval: 1}                                                   | --nemesis kill
        options: {nemesis: kill, nemesis-interval: 1}                                    | --nemesis none
        options: {topology: line}; cases: [{name: a}, {name: b, workload: echo}]         | --only b
        matrix: {latency: [0, 10]}                                                       | --latency-dist uniform
        """)
    void whatHasAnEffectOnSomeTestIsNotNamed(String keys, String flags) throws IOException {
        assertEquals(
                "",
                glomers("run", BROADCAST + keys.replace("; ", "\n"), "--dry-run " + flags)
                        .err());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        test echo --program echo --time-limit 1 --nemesis-interval 1                   | --nemesis-interval
        test -w echo --program echo --time-limit 1 --nodes a,b --node-count 1          | --nodes
        test -w echo --program echo --time-limit 1 --only 3                            | --only
        test kafka --program kafka --time-limit 1 -- --strategy lin-kv --batch-delay 5 | --batch-delay
        """)
    void aSingleTestNamesWhatHasNoEffect(String line, String name) {
        Printed test = glomers(line);

        assertEquals(0, test.exitCode(), test::toString);
        assertTrue(test.err().contains(name), test::toString);
    }

    @Test
    void anIdleFlagDoesNotLiftTheLimitsOfATest() throws IOException {
        String limited = BROADCAST + SHORT + "expectations: {msgs-per-op: '< 0.01'}";

        assertEquals(
                ExitCode.MISSED.code(),
                glomers("run", limited, "--key-count 3 --no-shrink").exitCode());
    }

    @Test
    @Tag("short")
    void ourExperimentsHaveNothingIdle() {
        for (Path file : new ExperimentFiles(Path.of("../experiments")).ours()) {
            Experiment experiment = ExperimentArgument.read(file);

            assertEquals(List.of(), IdleOptions.in(experiment).warnings());
        }
    }

    @Test
    void theFlagNodeNamesTheAxesThatItDrops() throws IOException {
        Printed run = glomers("run", BROADCAST + "matrix: {flush-interval: [1, 2]}", "--dry-run --node /bin/cat");

        assertTrue(run.out().contains("flush-interval") && run.out().contains("strategy"), run::toString);
    }

    @Test
    void addedRepeatsObeyTheLimitOfAllTests() throws IOException {
        String hundred = "matrix: {latency: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10], rate: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10]}";

        assertEquals(
                ExitCode.BAD_INPUT.code(),
                glomers("run", BROADCAST + hundred, "--dry-run --repeats 1001").exitCode());
    }

    @Test
    void anImportTakesNoMetricsFromAPartOfAHistory() throws IOException {
        glomers("test echo --program echo --node-count 1 --time-limit 4 --rate 10");
        Path store = directory.resolve("results/tests/store");
        try (Stream<Path> files = Files.walk(store)) {
            Path history = files.filter(file -> file.endsWith("history.edn"))
                    .findFirst()
                    .orElseThrow();
            Files.write(history, Files.readAllLines(history).subList(0, 20));
        }

        glomers("import " + store + " --experiment half");

        CellRecord cell = lastRun("half").cells().get(0);
        assertFalse(cell.warnings().isEmpty());
        assertFalse(cell.metrics().containsKey("throughput"));
        assertTrue(cell.metrics().containsKey("ops"));
    }
}
