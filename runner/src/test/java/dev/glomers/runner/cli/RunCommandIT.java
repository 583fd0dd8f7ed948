package dev.glomers.runner.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.machine.EngineChoice;
import dev.glomers.runner.cli.run.HuntCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** The options of {@code run}, also with {@code --dry-run}. */
final class RunCommandIT {
    @TempDir
    private Path folder = Path.of("");

    private String file() throws IOException {
        return Files.writeString(
                        folder.resolve("x.yaml"),
                        "question: q?\nworkload: echo\nnode: echo\noptions: {time-limit: 20, rate: 50}\nseeds: 1..8\n")
                .toString();
    }

    @ParameterizedTest
    @CsvSource({"--from 24 --seeds 1, seeds", "--seeds 1 --hunt swarm, swarm", "--from 24 --seeds 2, swarm"})
    void aSingleSeedRepeatsTheCellAsItIs(String line, String method) {
        HuntCommand hunt = CommandLine.populateCommand(new HuntCommand(), line.split(" "));
        assertEquals(method, hunt.method(true));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-j 2",
                "--jobs=2",
                "--resume",
                "--fresh",
                "--retries 3",
                "--fail-disturbed",
                "--no-pack",
                "--log-format json",
                "--verbose",
                "--seed 5",
                "--only seed=3"
            })
    void aDryRunTakesEachOfThem(String flags) throws IOException {
        for (boolean isInFront : new boolean[] {true, false}) {
            String line = isInFront ? flags + " " + file() : file() + " " + flags;
            Printed plan = Printed.by(("run --dry-run --engine simulator " + line).split(" ", -1));
            assertEquals(ExitCode.MET.code(), plan.exitCode(), plan::toString);
            assertTrue(plan.out().contains(" on the simulator "), plan::toString);
        }
    }

    @Test
    void theManualHasTheRuleForTheEngineAsTheHelpDoes() throws IOException {
        String manual = Files.readString(Path.of("../docs/experiments.md"));
        assertTrue(manual.replaceAll("\\s+", " ").contains(EngineChoice.RULE), EngineChoice.RULE);
    }

    @ParameterizedTest
    @CsvSource({"--no-pack, false", "--fresh, true"})
    void storesOfValidCellsArePackedUnlessTheUserSaysNo(String flag, boolean arePacked) throws IOException {
        String results = folder.resolve("results").toString();
        Printed run =
                Printed.by("run", file(), "--only", "seed=1", "--engine", "simulator", "--results", results, flag);
        assertEquals(ExitCode.MET.code(), run.exitCode(), run::toString);
        try (Stream<Path> files = Files.walk(Path.of(results))) {
            assertEquals(arePacked, files.anyMatch(file -> file.toString().endsWith(".gz")));
        }
    }

    @Test
    void fewerJobsTakeLonger() throws IOException {
        Printed one = Printed.by("run", "--dry-run", file(), "--engine", "simulator", "-j", "1");
        Printed eight = Printed.by("run", "--dry-run", file(), "--engine", "simulator", "-j", "8");
        assertTrue(one.out().contains("With --jobs, one test runs at a time."), one::toString);
        assertTrue(eight.out().contains("With --jobs, 8 tests run at a time."), eight::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--dry-run", "--fresh"})
    void aDryRunRefusesWhatARunRefuses(String flag) throws IOException {
        Printed printed = Printed.by("run", file(), flag, "--jobs", "0");
        assertEquals(ExitCode.BAD_INPUT.code(), printed.exitCode());
        assertEquals("--jobs: found 0; expected 1 or more%n".formatted(), printed.err());
    }
}
