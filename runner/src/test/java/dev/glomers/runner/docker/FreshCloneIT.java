package dev.glomers.runner.docker;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.checkers.history.StoreFile;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.Run;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.io.file.PathUtils;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Another user runs the {@code docker run} line of a test in a fresh clone of its project, and gets the same history. */
@NeedsDocker
@Tag("release")
final class FreshCloneIT {
    private static final String COLLEAGUE = "1234";
    private static final Path RESOURCES = Command.project().resolve("runner/src/test/resources");
    private static final String EXPERIMENT = "experiments/echo.yaml";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder = Path.of("");

    private Path project = Path.of("");

    @BeforeEach
    void createProject() throws IOException {
        project = Files.createDirectories(folder.resolve("the author/project"));
        Files.writeString(project.resolve(".gitignore"), "results\ntarget\n");
    }

    @Test
    void aMavenProjectIsBuiltInTheContainer() throws Exception {
        needs(Need.program("mvn"));
        PathUtils.copyDirectory(RESOURCES.resolve("projects/maven-echo"), project);

        assertRepeats("--engine", "simulator");
    }

    @Test
    void aGoProjectIsBuiltInTheContainer() throws Exception {
        needs(Need.program("go"));
        Files.copy(RESOURCES.resolve("nodes/short-echo.go"), project.resolve("main.go"));
        Files.writeString(project.resolve("go.mod"), "module example.org/echo\n\ngo 1.19\n");
        writeExperiment("../");

        assertRepeats("--engine", "simulator");
    }

    @Test
    void aScriptRepeatsOnMaelstrom() throws Exception {
        Files.copy(RESOURCES.resolve("nodes/echo.py"), project.resolve("echo.py"), StandardCopyOption.COPY_ATTRIBUTES);
        writeExperiment("../echo.py");

        assertRepeats("--engine", "docker");
    }

    private void writeExperiment(String node) throws IOException {
        Files.createDirectory(project.resolve("experiments"));
        Files.writeString(project.resolve(EXPERIMENT), """
                question: Does my node answer?
                workload: echo
                node: %s
                options: {node-count: 1, time-limit: 2}
                """.formatted(node));
    }

    private void assertRepeats(String... flags) throws IOException, InterruptedException {
        git("init");
        git("add", ".");
        git("-c", "user.name=Author", "-c", "user.email=author@example.org", "commit", "-m", "Add the node");
        String image = MaelstromImage.underTest();
        List<String> command = new ArrayList<>(List.of("run", EXPERIMENT, "--race-budget", "0", "--image", image));
        command.addAll(List.of(flags));
        Command.glomers(command.toArray(String[]::new)).in(project).run().expect(0);
        Path test = onlyTest(project);
        String line = Jsoup.parse(test.resolve("cell.html"))
                .select("pre.command:matches(^docker run )")
                .text();
        assertTrue(line.startsWith("docker run --rm -v \"$PWD:/work\" "), line);
        assertFalse(line.substring(line.indexOf("/work")).matches(".*(-v |\\$|the author).*"), line);

        Path clone = folder.resolve("clone");
        git("clone", ".", clone.toString());
        String owner = Files.getAttribute(clone, "unix:uid") + ":" + Files.getAttribute(clone, "unix:gid");
        giveTo(COLLEAGUE + ":" + COLLEAGUE, clone, image);
        try {
            // shell: does what a reader of the page does
            Command.of("sh", "-c", line).in(clone).run().expect(0);
            assertEquals(
                    COLLEAGUE,
                    Files.getAttribute(clone.resolve("results"), "unix:uid").toString());
        } finally {
            giveTo(owner, clone, image);
        }

        assertTrue(history(test).contains(":ok"), history(test));
        boolean isOfStandIn = List.of(flags).contains("docker") && image.equals(MaelstromImage.NAME);
        if (isOfStandIn) {
            // Unlike Maelstrom, our stand-in looks for the project around it, and each system call takes a microsecond.
            assertEquals(inMillis(history(test)), inMillis(history(onlyTest(clone))));
        } else {
            assertEquals(history(test), history(onlyTest(clone)));
        }
    }

    private static String inMillis(String history) {
        return history.replaceAll("(:time \\d*?)\\d{1,6},", "$1,");
    }

    private static void giveTo(String owner, Path directory, String image) throws IOException, InterruptedException {
        Command.docker("run", "--rm", "-v", directory + ":/work", "--entrypoint", "chown", image, "-R", owner, "/work")
                .run()
                .expect(0);
    }

    private void git(String... arguments) throws IOException, InterruptedException {
        Command.of("git", arguments).in(project).run().expect(0);
    }

    private static Path onlyTest(Path project) {
        Run run = Archive.read(Archive.open(project.resolve("results")).runs().get(0));
        assertEquals(1, run.cells().size());
        return Archive.cellFolder(run.directory(), run.cells().get(0).id());
    }

    private static String history(Path test) throws IOException {
        try (InputStream in =
                StoreFile.open(StoreFile.history(test.resolve("store")).orElseThrow())) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
