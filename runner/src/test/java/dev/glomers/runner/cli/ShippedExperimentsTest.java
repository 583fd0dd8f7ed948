package dev.glomers.runner.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.RunManifest.PublishedRecord;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.selection.ExperimentArgument;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Experiment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ShippedExperimentsTest {
    private static final Path EXPERIMENTS = Path.of("../experiments");

    @Test
    void gossipGlomersHasAllChallenges() {
        Experiment experiment = ExperimentArgument.read(EXPERIMENTS.resolve("gossip-glomers.yaml"));

        assertEquals(
                List.of(
                        "1-echo",
                        "2-unique-ids",
                        "3a-single-node",
                        "3b-multi-node",
                        "3c-fault-tolerant",
                        "3d-efficient-I",
                        "3e-efficient-II",
                        "3de-partitioned",
                        "4-g-counter",
                        "4-g-counter-stale-reads",
                        "5a-single-node",
                        "5b-multi-node",
                        "5c-efficient",
                        "6a-single-node",
                        "6b-uncommitted",
                        "6b-uncommitted-partitioned",
                        "6c-committed"),
                experiment.cells().stream().map(Cell::id).toList());
    }

    @Test
    void everyRecordNamesItsSourceOrSaysThatItIsNotKnown() {
        List<PublishedRecord> records = ExperimentArgument.read(EXPERIMENTS.resolve("records.yaml")).cells().stream()
                .flatMap(cell -> cell.records().stream())
                .toList();

        assertEquals(
                List.of(),
                records.stream()
                        .filter(record -> record.source().isEmpty())
                        .filter(record -> !record.note().contains("not known"))
                        .toList());
        assertTrue(records.size() > 5, records::toString);
    }

    @Test
    void broadcastComparesFiveStrategiesOverFiveNodeCountsAndFiveLatencies() {
        assertEquals(
                5 * (5 + 5 - 1) * 2,
                ExperimentArgument.read(EXPERIMENTS.resolve("broadcast.yaml"))
                        .cells()
                        .size());
    }

    @Test
    void whereNoExperimentIsNamedAllAreListedAndNothingPassesForARun() {
        for (String command : List.of("run", "hunt")) {
            Printed printed = Printed.by(command);
            assertEquals(ExitCode.BAD_INPUT.code(), printed.exitCode(), printed::toString);
            List<String> lines = printed.err().lines().toList();
            assertTrue(lines.contains("  glomers " + command + " gossip-glomers --node ./my-node"), printed::toString);
            assertTrue(lines.contains("    Do the nodes pass the Gossip Glomers challenges?"), printed::toString);
            assertTrue(
                    lines.stream().anyMatch(line -> line.startsWith("  gossip-glomers: 17 tests, ")),
                    printed::toString);
            assertEquals(
                    List.of(), lines.stream().filter(line -> line.length() > 80).toList());
        }
    }

    @Test
    void anExperimentIsFoundByItsNameFromAnyFolder() {
        Printed printed = Printed.by("run", "--dry-run", "gossip-glomers", "--only", "1", "--engine", "simulator");
        assertEquals(0, printed.exitCode(), printed::toString);
        assertTrue(printed.out().startsWith("1-echo  about "), printed::toString);
    }

    @Test
    void aNodeInPlaceOfTheExperimentIsToldSo(@TempDir Path folder) throws IOException {
        Path node = Files.writeString(folder.resolve("my echo.py"), "#!/usr/bin/env python3\nprint({'a': 1})\n");
        String expected =
                "%s: found a program; if it is your node, use it with --node:%n    ./glomers run gossip-glomers --node '%s'%n"
                        .formatted(node, node);
        assertEquals(expected, Printed.by("run", node.toString()).err());
        assertTrue(node.toFile().setExecutable(true));
        assertEquals(expected, Printed.by("run", node.toString()).err());
    }

    @ParameterizedTest
    @CsvSource({
        "gosip-glomers, 'gosip-glomers: found no such experiment; did you mean gossip-glomers?'",
        "gossip-glomers.yaml, 'gossip-glomers.yaml: found no such file; did you mean gossip-glomers?'",
        "'', 'EXPERIMENT: found an empty string; name an experiment, such as gossip-glomers'"
    })
    void badInputIsExitCodeTwoWithoutAStackTrace(String written, String first) {
        Printed printed = Printed.by("run", "--dry-run", written, "--engine", "simulator");
        assertEquals(ExitCode.BAD_INPUT.code(), printed.exitCode());
        assertEquals(first, printed.err().lines().findFirst().orElse(""));
        assertFalse(printed.err().contains("\tat "), printed::toString);
    }
}
