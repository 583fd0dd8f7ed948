package dev.glomers.runner.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.scenario.Event;
import dev.glomers.bench.scenario.FaultScript;
import dev.glomers.bench.support.ShellWords;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.PlayedFaults;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.cli.common.ProcessArguments;
import dev.glomers.runner.engine.store.StoreReader;
import dev.glomers.runner.report.command.RerunCommands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code glomers run --faults-from}, and the option {@code nemesis-script} behind it. */
final class FaultsFromIT {
    private static final String EXPERIMENT = """
            question: Does the counter survive these partitions?
            workload: g-counter
            node: {program: g-counter}
            options: {node-count: 3, rate: 10, time-limit: 4, nemesis: partition, nemesis-interval: 1}
            """;

    /** In Maelstrom's notation: two sides, a partition that cuts nothing, and a ring that lasts beyond the time limit. */
    private static final String HISTORY = """
            {:index 0, :time 27852839, :type :info, :process :nemesis, :f :start-partition, :value :majority}
            {:index 1, :time 28664323, :type :info, :process :nemesis, :f :start-partition, :value [:isolated {"n2" #{"n1" "n0"}, "n1" #{"n2"}, "n0" #{"n2"}}]}
            {:index 2, :time 1377858725, :type :info, :process :nemesis, :f :stop-partition, :value nil}
            {:index 3, :time 1378583147, :type :info, :process :nemesis, :f :stop-partition, :value :network-healed}
            {:index 4, :time 1848521282, :type :info, :process :nemesis, :f :start-partition, :value :minority-third}
            {:index 5, :time 1849671534, :type :info, :process :nemesis, :f :start-partition, :value [:isolated {"n2" #{}, "n1" #{}, "n0" #{}}]}
            {:index 6, :time 2375668070, :type :info, :process :nemesis, :f :stop-partition, :value nil}
            {:index 7, :time 2376615464, :type :info, :process :nemesis, :f :stop-partition, :value :network-healed}
            {:index 8, :time 2686895875, :type :info, :process :nemesis, :f :start-partition, :value :majorities-ring}
            {:index 9, :time 2688862200, :type :info, :process :nemesis, :f :start-partition, :value [:isolated {"n0" #{"n1"}, "n1" #{"n2"}, "n2" #{"n0"}}]}
            """;

    @TempDir
    private Path folder = Path.of("");

    @AfterEach
    void forgetTheCommandLine() {
        ProcessArguments.set(List.of());
    }

    private Printed start(String experiment, String... flags) throws IOException {
        Path file = Files.writeString(folder.resolve("trial.yaml"), experiment);
        List<String> line = new ArrayList<>(List.of("run", file.toString(), "--no-pack", results()));
        line.addAll(List.of(flags));
        ProcessArguments.set(line);
        return Printed.by(line);
    }

    private String results() {
        return "--results=" + folder.resolve("results");
    }

    private Run runOf(Printed printed) {
        assertEquals(0, printed.exitCode(), printed::toString);
        return Archive.read(Archive.open(folder.resolve("results")).runs().get(0));
    }

    private static Path store(Run run) {
        return Archive.cellFolder(run.directory(), run.cells().get(0).id()).resolve("store");
    }

    private static String faults(Run run) {
        StoreReader reader = new StoreReader(Optional.of(store(run)), store(run).resolveSibling("console.txt"));
        return FaultScript.of(reader.history().orElseThrow()).text();
    }

    private static void assertRefused(Printed printed, String reason) {
        assertEquals(2, printed.exitCode(), printed::toString);
        assertTrue(printed.err().contains(reason), printed.err());
    }

    @Test
    void theSimulatorPlaysRecordedPartitionsAndReproducesThemWithoutAnyStore() throws IOException {
        Run source = runOf(start(EXPERIMENT, "--label=source"));
        Files.writeString(store(source).resolve("history.edn"), HISTORY);
        // Beside results that count more operations, it would be only a part of a history.
        Files.delete(store(source).resolve("results.edn"));

        Run played = runOf(start(EXPERIMENT, "--faults-from=source", "--label=played", "--repeats=2"));

        CellRecord cell = played.cells().get(0);
        assertTrue(faults(source).startsWith("27.852839 start-partition n2 | n1,n0 :majority;"), faults(source));
        assertEquals(faults(source), faults(played).replaceFirst("; [0-9.]+ stop-partition$", ""));
        assertFalse(PlayedFaults.script(played.cells().get(1)).isPresent(), "the source has no second repeat");

        for (Run run : List.of(source, played)) {
            String name = "trial/" + run.manifest().runId();
            assertEquals(
                    0, Printed.by("clean", "--stores", "--yes", name, results()).exitCode());
        }
        String command = RerunCommands.of(cell, played.manifest(), played.directory())
                .get(0)
                .glomers();
        List<String> words =
                ShellWords.split(command.substring(command.indexOf(" run "))).orElseThrow();
        assertEquals(cell.metrics(), runOf(Printed.by(words)).cells().get(0).metrics());

        Run again = runOf(start(EXPERIMENT, "--faults-from=played"));
        assertEquals(cell.metrics(), again.cells().get(0).metrics());
        assertEquals(PlayedFaults.origin(source.manifest()), PlayedFaults.origin(again.manifest()));

        assertRefused(start(EXPERIMENT, "--faults-from=source"), "found no history");
        assertRefused(start(EXPERIMENT.replace("count: 3", "count: 5"), "--faults-from=played"), "another node-count");
        assertRefused(start(EXPERIMENT + "matrix: {latency: [1, 2]}", "--faults-from=played"), "none of these tests");
    }

    private static List<Event> requests(Run run) {
        StoreReader reader = new StoreReader(Optional.of(store(run)), store(run).resolveSibling("console.txt"));
        return FaultScript.withRequests(reader.history().orElseThrow(), 3, 4)
                .requests()
                .orElseThrow()
                .events();
    }

    @Test
    void anotherSeedSendsTheRecordedRequestsUnlessItsLoadDiffers() throws IOException {
        Run source = runOf(start(EXPERIMENT, "--label=source", "--seed=1"));
        List<Event> recorded = requests(source);

        Printed printed = start(EXPERIMENT, "--faults-from=source", "--seed=2");
        Run played = runOf(printed);
        CellRecord cell = played.cells().get(0);

        assertEquals(recorded, requests(played));
        assertEquals(source.cells().get(0).metrics().get("ops"), cell.metrics().get("ops"), "with the final reads");
        assertTrue(printed.out().replaceAll("\\s+", " ").contains("and the requests in 1."), printed::toString);

        Run faster = runOf(start(EXPERIMENT, "--faults-from=source", "--seed=2", "--rate=40"));
        assertTrue(requests(faster).size() > 2 * recorded.size());
        assertTrue(PlayedFaults.script(faster.cells().get(0)).isPresent());

        for (Run run : List.of(source, played)) {
            String name = "trial/" + run.manifest().runId();
            assertEquals(
                    0, Printed.by("clean", "--stores", "--yes", name, results()).exitCode());
        }
        String command = RerunCommands.of(cell, played.manifest(), played.directory())
                .get(0)
                .glomers();
        assertFalse(command.contains(" client "), command);
        List<String> words =
                ShellWords.split(command.substring(command.indexOf(" run "))).orElseThrow();
        assertEquals(recorded, requests(runOf(Printed.by(words))));
    }

    @Test
    void aScriptHasOnlyFaultsThatTheNemesisNames() throws IOException {
        assertRefused(start(EXPERIMENT, "--nemesis-script=100 kill n0"), "add kill to nemesis");
        assertRefused(start(EXPERIMENT, "--nemesis-script=100 client 0 read"), "write only faults");
        Printed unknownClient = start(EXPERIMENT, "--nemesis-script=9 start-partition :one; 20 client 7 read");
        assertTrue(unknownClient.toString().contains("there is no client 7"), unknownClient::toString);
        assertRefused(start(EXPERIMENT, "--nemesis-script=100 start-partiton"), "did you mean start-partition");
    }
}
