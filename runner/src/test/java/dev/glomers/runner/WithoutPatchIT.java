package dev.glomers.runner;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.engine.MaelstromPatch;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code glomers run} and the script behind {@code ./mvnw verify} do if Maelstrom has only its own faults. */
final class WithoutPatchIT {
    private static final Path PROJECT = Path.of("..").toAbsolutePath().normalize();
    private static final String PROBLEM = "a has no b";
    private static final String KILL = "faults-ids,*nemesis=kill,*repeat=1*";

    /** Takes the place of {@code ./glomers} for the script, which then needs no Docker and no tracer. */
    private static final String LAUNCHER = """
            [[ $1 != image ]] || exit 0
            words=()
            for word; do
              case $word in
                docker) words+=(local) ;;
                --image) words+=(--maelstrom) ;;
                glomers:*) words+=("$MAELSTROM_HOME") ;;
                virtual) words+=(auto) ;;
                *) words+=("$word") ;;
              esac
            done
            "$PROJECT/glomers" "${words[@]}" || exit
            # The script looks for the run by its engine.
            sed -i 's/^  "engine" : "local"/  "engine" : "docker"/' results/matrix/*/run.json || :
            """;

    /** Has only partitions, like the release, and lets the simulator run its tests. */
    private static final String MAELSTROM = """
            if [[ $* == 'test --nemesis ?' ]]; then
              echo 'Failed to validate "--nemesis ?": Must be one of partition'
              exit 254
            fi
            words=()
            while [[ $1 != -- ]]; do
              if [[ $1 == --bin ]]; then shift; else words+=("$1"); fi
              shift
            done
            program=(unique-ids)
            [[ ${words[*]} != *broadcast* ]] || program=(broadcast -- --strategy gossip)
            exec "$PROJECT/bench/bin/bench" "${words[@]}" --program "${program[@]}"
            """;

    @TempDir
    private Path folder = Path.of("");

    @BeforeEach
    void writeMaelstrom() throws IOException {
        needs(Need.LINUX, Need.GIT);
        script("maelstrom/maelstrom", MAELSTROM);
        Files.writeString(folder.resolve("maelstrom/HARNESS"), MaelstromPatch.RELEASE);
        // Glomers wants it beside a Maelstrom.
        script("tools/gnuplot", "");
    }

    private void script(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        Files.writeString(file, "#!/usr/bin/env bash\n" + text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    /** Returns the output, with single spaces in place of all white space. */
    private String run(int exitCode, Map<String, String> variables, List<String> command) throws Exception {
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
        builder.environment().putAll(variables);
        builder.environment().put("PROJECT", PROJECT.toString());
        builder.environment().put("MAELSTROM_HOME", folder.resolve("maelstrom").toString());
        builder.environment().merge("PATH", ":" + folder.resolve("tools"), String::concat);
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(exitCode, process.waitFor(), output);
        return output.replaceAll("\\s+", " ");
    }

    private String refusal(Map<String, String> variables, String... flags) throws Exception {
        List<String> command =
                new ArrayList<>(List.of(PROJECT + "/glomers", "run", "matrix", "--engine=local", "--only=" + KILL));
        command.addAll(List.of(flags));
        return run(2, variables, command);
    }

    private void failCheckOfPatch() throws IOException {
        Files.writeString(folder.resolve("maelstrom/PATCH_PROBLEM"), PROBLEM + "\n");
    }

    private String verify(String pattern) throws Exception {
        failCheckOfPatch();
        script("glomers", LAUNCHER);
        script("runner/bin/verify-matrix", Files.readString(Path.of("bin/verify-matrix")));
        for (String name : List.of("runner/bin/pack-run", "node", "experiments")) {
            Files.createSymbolicLink(folder.resolve(name), PROJECT.resolve(name));
        }
        return run(
                0, Map.of(), List.of(folder + "/runner/bin/verify-matrix", "--only=" + pattern, "--summary=summary"));
    }

    /** The engine and the fault of each test in the archive. */
    private List<String> tests() {
        return Archive.open(folder.resolve("results")).runs().stream()
                .flatMap(run -> Archive.read(run).cells().stream())
                .map(cell -> cell.engine() + " " + cell.parameters().get("nemesis"))
                .distinct()
                .sorted()
                .toList();
    }

    @Test
    void verifyRunsOnMaelstromWhatItCanAndTheRestOnlyOnTheSimulator() throws Exception {
        verify("faults-ids,*nemesis=*one*repeat=1*");

        assertEquals(List.of("embedded none", "embedded partition-one-way", "local none"), tests());
        String summary = Files.readString(folder.resolve("summary"));
        assertTrue(summary.contains(PROBLEM), summary);
        assertTrue(
                summary.contains(
                        "Skipped 1 of 2 tests, because maelstrom 0.2.4 does not support nemesis=partition-one-way, nemesis-timing=regular."),
                summary);
        assertTrue(summary.contains("/comparison-engines.html"), summary);
    }

    @Test
    void theMatrixHasPartitionsThatNeedNoPatchAndNoSimulator() throws Exception {
        verify("random-partitions,*repeat=1*");

        assertEquals(List.of("local partition"), tests());
        String summary = Files.readString(folder.resolve("summary"));
        assertTrue(summary.contains("The report from Maelstrom") && summary.endsWith("/report.html\n"), summary);
    }

    @Test
    void verifyRunsTheSimulatorIfMaelstromCanRunNothing() throws Exception {
        String output = verify(KILL);

        assertEquals(List.of("embedded kill"), tests());
        assertTrue(output.contains(PROBLEM) && output.contains("nemesis=kill"), output);
        assertFalse(output.contains(MaelstromPatch.FLAG), output);
    }

    @Test
    void aRefusalNamesOnlyWhatHasTurnedThePatchOff() throws Exception {
        List<String> causes = List.of(MaelstromPatch.FLAG, "MAELSTROM_PATCH=off", "start script", PROBLEM, "only to");
        List<String> outputs = new ArrayList<>();
        outputs.add(refusal(Map.of(), MaelstromPatch.FLAG));
        outputs.add(refusal(Map.of("MAELSTROM_PATCH", "off")));
        outputs.add(refusal(Map.of()));
        failCheckOfPatch();
        outputs.add(refusal(Map.of()));
        Files.delete(folder.resolve("maelstrom/PATCH_PROBLEM"));
        Files.delete(folder.resolve("maelstrom/HARNESS"));
        outputs.add(refusal(Map.of()));

        for (int i = 0; i < causes.size(); i++) {
            String output = outputs.get(i);
            assertEquals(
                    List.of(causes.get(i)),
                    causes.stream().filter(output::contains).toList(),
                    output);
        }
    }
}
