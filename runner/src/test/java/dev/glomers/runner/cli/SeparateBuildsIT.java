package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.cli.common.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.io.FileUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two builds of one project never share a program. With the build tag {@code wrong}, the project echoes something else. */
final class SeparateBuildsIT {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "nodes: {wrong: {command: ./node, env: {GOFLAGS: -tags=wrong}}, right: {command: ./node, env: {GOFLAGS: -tags=right}}}",
                "nodes: {wrong: {command: ./node/.glomers/echo, env: {GOFLAGS: -tags=wrong}}, right: ./node}",
                "node: ./node\nmatrix: {env.GOFLAGS: [-tags=wrong, -tags=right]}",
                "nodes: {wrong: {cwd: node, command: ./echo, build: go build -tags wrong}, right: {cwd: node, command: ./echo, build: go build}}",
                "node: {cwd: node, command: ./echo, build: go build -tags $TAG}\nmatrix: {env.TAG: [wrong, right]}"
            })
    void eachBuildIsTestedWithItsOwnProgram(String nodes, @TempDir Path folder) throws IOException {
        needs(Need.GO);
        FileUtils.copyDirectory(
                Path.of("src/test/resources/tagged-go").toFile(),
                folder.resolve("node").toFile());
        Path experiment = Files.writeString(
                folder.resolve("both.yaml"),
                "question: Does each echo?\nworkload: echo\noptions: {node-count: 1, time-limit: 1}\n" + nodes);
        Path results = folder.resolve("results");

        Printed run = Printed.by("run", experiment.toString(), "--no-shrink", "--results=" + results);

        assertEquals(ExitCode.MISSED.code(), run.exitCode(), run::toString);
        assertEquals(
                List.of(CellStatus.INVALID, CellStatus.VALID),
                Archive.read(Archive.open(results).runs().get(0)).cells().stream()
                        .map(CellRecord::status)
                        .toList(),
                run::toString);
    }

    private static Printed run(Path folder, String experiment, String... flags) throws IOException {
        needs(Need.GO);
        for (String name : List.of("first", "second")) {
            FileUtils.copyDirectory(
                    Path.of("src/test/resources/tagged-go").toFile(),
                    folder.resolve(name).toFile());
        }
        Path file = Files.writeString(
                folder.resolve("both.yaml"),
                "question: Does each echo?\nworkload: echo\noptions: {node-count: 1, time-limit: 1}\n" + experiment);
        List<String> line =
                new ArrayList<>(List.of("run", file.toString(), "--no-shrink", "--results=" + folder + "/results"));
        line.addAll(List.of(flags));
        return Printed.by(line);
    }

    @Test
    void aProjectOfTheCommandLineIsBuiltWithTheVariablesOfEachTest(@TempDir Path folder) throws IOException {
        String axis = "node: /bin/cat\nmatrix: {env.GOFLAGS: [-tags=right, -tags=wrong]}";

        Printed run = run(folder, axis, "--node=" + folder.resolve("first"));

        assertEquals(ExitCode.MISSED.code(), run.exitCode(), run::toString);
    }

    @Test
    void eachProjectIsBuiltUnderTheNameOfItsNode(@TempDir Path folder) throws IOException {
        Printed run = run(folder, "nodes: {alice: ./first, bob: ./second}");

        List<String> builds =
                run.out().lines().filter(line -> line.contains("go in ")).toList();
        assertEquals(2, builds.size(), run::toString);
        assertTrue(builds.get(1).contains("bob") && builds.get(1).contains("second"), run::toString);
    }
}
