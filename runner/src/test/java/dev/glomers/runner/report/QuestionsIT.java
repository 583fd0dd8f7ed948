package dev.glomers.runner.report;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.Golden;
import dev.glomers.runner.cli.Printed;
import dev.glomers.runner.cli.common.ProcessArguments;
import dev.glomers.runner.experiment.Git;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a reader sees on the screen after real runs that ask typical questions. */
final class QuestionsIT {
    private static final Path QUESTIONS =
            Path.of("src/test/resources/questions").toAbsolutePath();
    private static final int SCREEN = 25;

    @TempDir
    private Path folder = Path.of("");

    @AfterEach
    void forgetTheCommandLine() {
        ProcessArguments.set(List.of());
    }

    private Printed glomers(String... arguments) {
        List<String> line = new ArrayList<>(List.of(arguments));
        line.add("--results=" + folder.resolve("results"));
        return Printed.asTyped(line);
    }

    /** From the question to the verdict. */
    private String answer(String experiment) {
        Printed printed = glomers("run", experiment, "--seed=1", "--no-shrink");
        assertTrue(printed.exitCode() <= 1, printed::toString);
        String question = Archive.manifest(
                        Archive.open(folder.resolve("results")).runs().get(0))
                .question();
        String screen = printed.out()
                .substring(printed.out().indexOf(question), printed.out().indexOf("Report: "));
        assertTrue(screen.lines().count() <= SCREEN, screen);
        return screen;
    }

    private void assertGolden(String name, String screen) throws IOException {
        Golden.check("question-" + name + ".txt", Files.writeString(folder.resolve("screen"), screen));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "q01-growth",
                "q02-counter",
                "q03-largest",
                "q04-latency",
                "q05-kafka",
                "q06-retry",
                "q07-availability",
                "q08-interval",
                "q09-designs",
                "six-axes"
            })
    void theAnswerFitsOnOneScreen(String name) throws IOException {
        needs(Need.VIRTUAL_TIME, Need.PYTHON);
        assertGolden(name, answer(QUESTIONS.resolve(name + ".yaml").toString()));
    }

    @Test
    void theMatrixAnswersItsOwnQuestion() throws IOException {
        assertGolden("matrix", answer("../experiments/matrix.yaml"));
    }

    @Test
    void oneCauseIsToldOnceAndDoesNotCrowdOutAnother() {
        needs(Need.VIRTUAL_TIME, Need.PYTHON);
        Path node = QUESTIONS.resolve("silent.py");
        String screen = glomers(
                        "run",
                        "../experiments/gossip-glomers.yaml",
                        "--node=3=" + node + " broadcast",
                        "--node=4=" + node + " counter",
                        "--only=3b,3c,3e,4",
                        "--quick",
                        "--race-budget=0",
                        "--no-shrink")
                .out()
                .replaceAll("\\s+", " ");

        assertEquals(
                1,
                Pattern.compile("acknowledged and then lost")
                        .matcher(screen)
                        .results()
                        .count(),
                screen);
        assertTrue(screen.contains("3c-fault-tolerant and 3e-efficient-II fail in the same way."), screen);
        assertTrue(screen.contains("The final reads gave 0, 0, 0; acceptable is "), screen);
    }

    @Test
    void theHistoryFollowsTheAncestryOfCommitsAndNamesTheirSubjects() throws IOException {
        needs(Need.VIRTUAL_TIME, Need.PYTHON, Need.GIT);
        Path repository = Files.createDirectory(folder.resolve("node"));
        String experiment = Files.copy(QUESTIONS.resolve("q10-history.yaml"), repository.resolve("history.yaml"))
                .toString();
        Path node = Files.copy(
                QUESTIONS.resolve("gossip.py"), repository.resolve("gossip.py"), StandardCopyOption.COPY_ATTRIBUTES);
        git(repository, "init");
        commit(repository, "Add a node");
        Files.writeString(node, Files.readString(node) + "# a comment\n");
        commit(repository, "Add a comment");
        Files.writeString(node, Files.readString(node).replace("BATCH = 0.2", "BATCH = 0.05"));
        commit(repository, "Send batches more often");

        assertEquals(0, glomers("run", experiment, "--revision=HEAD").exitCode());
        Printed range = glomers("run", experiment, "--revision", "HEAD~2..HEAD~1");

        assertEquals(0, range.exitCode(), range::toString);
        assertGolden(
                "q10-history",
                range.out()
                        .substring(0, range.out().indexOf("Report: "))
                        .replaceAll("\\b[0-9a-f]{7}\\b", "COMMIT!")
                        .replaceAll("\\d{8}T\\d{6}Z(-\\d+)?", "RUN"));
        assertTrue(glomers("run", experiment, "--revision=HEAD..HEAD~1")
                .err()
                .contains("found no commit in HEAD..HEAD~1"));
        assertTrue(glomers("run", experiment, "--revision=HEAD~1..", "--resume")
                .err()
                .contains("a single revision"));
    }

    private static void commit(Path repository, String subject) {
        git(repository, "add", ".");
        git(repository, "-c", "user.name=test", "-c", "user.email=test@example.invalid", "commit", "-m", subject);
    }

    private static void git(Path repository, String... arguments) {
        assertTrue(Git.ask(repository, arguments).isPresent(), () -> "git failed: " + String.join(" ", arguments));
    }
}
