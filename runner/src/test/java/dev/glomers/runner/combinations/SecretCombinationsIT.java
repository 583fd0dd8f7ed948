package dev.glomers.runner.combinations;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.bench.support.ShellWords;
import dev.glomers.runner.combinations.Glomers.Answer;
import dev.glomers.runner.combinations.SecretTrial.Subject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * No published file has a secret or the user's name, on any clock. {@code DockerCombinationsIT} tries Maelstrom in Docker.
 * The property {@code glomers.maelstrom} names an installed Maelstrom, for which the command {@code bench} stands in otherwise.
 */
final class SecretCombinationsIT {
    private static final List<String> CLOCKS = List.of("virtual", "real");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory = Path.of("");

    @BeforeEach
    void needPython() {
        needs(Need.NAMESPACES, Need.PYTHON);
    }

    static List<Arguments> combinations() {
        List<Arguments> all = new ArrayList<>();
        for (String clock : CLOCKS) {
            for (Subject subject : Subject.values()) {
                // Services need virtual time.
                if (subject != Subject.SERVICE_WITH_LOGIN || clock.equals("virtual")) {
                    all.add(Arguments.of(subject, "simulator", clock));
                }
            }
            all.add(Arguments.of(Subject.NODE_OF_EXPERIMENT, "maelstrom", clock));
        }
        all.add(Arguments.of(Subject.NODE_OF_COMMAND_LINE, "maelstrom", "real"));
        return all;
    }

    @ParameterizedTest(name = "{0} on {1}, {2}")
    @MethodSource("combinations")
    void noPublishedFileHasASecret(Subject subject, String engine, String clock) throws Exception {
        List<String> flags = new ArrayList<>(List.of("--clock", clock));
        if (engine.equals("maelstrom")) {
            flags.addAll(List.of("--engine", engine, "--maelstrom", maelstrom()));
        }
        SecretTrial.check(subject, flags, directory);
    }

    private String maelstrom() throws IOException {
        Path standIn = Files.createDirectories(directory.resolve("maelstrom"));
        Path bench = Path.of("../bench/bin/bench").toRealPath();
        Workspace.writeScript(standIn.resolve("maelstrom"), "exec '" + bench + "' \"$@\"\n");
        return System.getProperty("glomers.maelstrom", standIn.toString());
    }

    @Test
    void aHomeDirectoryBesideTheProjectIsNotNamed() throws Exception {
        SecretTrial trial = new SecretTrial(directory, List.of("--no-shrink"));
        // Without a repository, the project reaches up to the directory that it shares with the new home.
        trial.workspace().shell("rmdir .git && mkdir -p ../users/" + Plant.USER_NAME.value() + "/library");
        trial.workspace()
                .export(
                        "HOME",
                        trial.workspace()
                                .outside("users/" + Plant.USER_NAME.value())
                                .toString());
        trial.write(
                "node.py",
                Files.readString(trial.project().resolve("node.py"))
                        .replace("for line", "os.listdir(sys.argv[3])\nfor line"));

        trial.start(Subject.NODE_OF_EXPERIMENT);

        assertEquals(List.of(), trial.leaks());
    }

    @Test
    void aReportThatIsWrittenFromElsewhereDoesNotShowTheWayToTheProject() throws Exception {
        SecretTrial trial = new SecretTrial(directory, List.of("--no-shrink"));
        trial.start(Subject.NODE_OF_EXPERIMENT);
        Path run = trial.project().resolve(onlyRunOf(trial, "echo"));
        Files.delete(run.resolve("cells/echo/cell.html"));

        trial.workspace()
                .shell("cd / && " + ShellWords.join(List.of(Glomers.LAUNCHER.toString(), "report", run.toString())));

        assertTrue(Files.readString(run.resolve("cells/echo/cell.html")).contains("glomers replay results/echo/"));
        assertEquals(List.of(), trial.leaks());
    }

    /** Whatever differs with a password could confirm a guess of it. */
    @Test
    void noPublishedRecordDependsOnAWeakPassword() throws Exception {
        SecretTrial trial = new SecretTrial(directory, List.of("--no-shrink"));
        trial.start(Subject.NODE_OF_EXPERIMENT);
        trial.start(Subject.SERVICE_WITH_LOGIN);
        List<String> before = records(trial.project());

        trial.workspace()
                .shell(
                        "rm -r results/*/ && sed -i 's/sunshine/starlight/; s/letmein/letmeout/; s/Login8/Login9/; s/B: /B: 1/' *.yaml");
        trial.workspace().export("DB_PASSWORD", "hunter3");
        trial.start(Subject.NODE_OF_EXPERIMENT);
        trial.start(Subject.SERVICE_WITH_LOGIN);

        assertEquals(8, before.size());
        assertEquals(before, records(trial.project()));
    }

    private static List<String> records(Path project) throws IOException {
        List<String> records = new ArrayList<>();
        for (Path file : Artifact.filesIn(project)) {
            if (Stream.of("run.json", "tests.json", "identity.json", "plan.json")
                    .anyMatch(file::endsWith)) {
                records.add(
                        Files.readString(project.resolve(file)).replaceAll("\\d{4}-?\\d\\d-?\\d\\dT[\\d:.]+Z", "TIME"));
            }
        }
        return records;
    }

    @Test
    void theRawFilesStillShowThatASecretHasChanged() throws Exception {
        SecretTrial trial = new SecretTrial(directory, List.of("--no-shrink"));
        trial.start(Subject.NODE_OF_EXPERIMENT);
        String run = onlyRunOf(trial, "echo");
        trial.workspace().export("DB_PASSWORD", "hunter3");

        Answer replay = trial.ask("replay", run + "/cells/echo");
        Answer resumed = trial.ask("run", "--resume", run, "--repeats", "2");

        assertTrue(
                replay.output().contains("DB_PASSWORD") || trial.transcript().contains("stored test: DB_PASSWORD"),
                replay::output);
        assertEquals(2, resumed.exitCode(), resumed::output);
        assertTrue(trial.transcript().contains("DB_PASSWORD has changed"), trial::transcript);
    }

    @Test
    void aColleagueReplaysThePublishedFilesWithTheTypedSecretsAsVariables() throws Exception {
        SecretTrial trial = new SecretTrial(directory, List.of("--no-shrink"));
        trial.start(Subject.NODE_OF_COMMAND_LINE);
        String test = onlyRunOf(trial, "gossip-glomers") + "/cells/1-echo";
        Set<Path> published = Artifact.filesIn(trial.project());
        try (Stream<Path> files = Files.walk(trial.project().resolve("results"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (!published.contains(trial.project().relativize(file))) {
                    Files.delete(file);
                }
            }
        }

        assertEquals(2, trial.ask("replay", test).exitCode());
        assertTrue(trial.transcript().contains("Export it as API_KEY"), trial::transcript);

        trial.workspace().export("API_KEY", Plant.COMMAND_LINE.value());
        trial.workspace().export("PASSWORD", Plant.COMMAND_LINE_WEAK.value());
        Answer replay = trial.ask("replay", test);
        assertEquals(1, replay.exitCode(), trial::transcript);
        assertTrue(replay.output().contains("--password [secret:PASSWORD]"), replay::output);
        assertFalse(trial.transcript().contains("has changed"), trial::transcript);
        assertEquals(0, trial.ask("report", "gossip-glomers").exitCode(), trial::transcript);
        assertEquals(List.of(), trial.leaks());
    }

    private static String onlyRunOf(SecretTrial trial, String experiment) throws IOException {
        try (Stream<Path> runs = Files.list(trial.project().resolve("results").resolve(experiment))) {
            return trial.project().relativize(runs.findFirst().orElseThrow()).toString();
        }
    }
}
