package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.bench.process.os.ProcessOwner;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What dry runs and killed runs leave on a machine, whose docker is a script that records its commands. */
@Timeout(600)
final class SideEffectsIT {
    private static final String DEAD_OWNER = ProcessOwner.self().replaceFirst("\\+\\d+", "+1");

    /** The commands and their output go here. */
    @TempDir
    private Path logs;

    /** The project, the temporary directory and the cache are in this directory. */
    @TempDir
    private Path machine;

    @BeforeEach
    void createMachine() throws IOException {
        Files.createDirectories(machine.resolve("tmp"));
        Files.createDirectories(machine.resolve("project"));
        Path docker = Files.writeString(logs.resolve("docker"), """
                #!/bin/sh
                echo "$1 $2" >>"${0%/*}/docker.log"
                printf 'sha256:%064d\\n' 7
                """);
        assertTrue(docker.toFile().setExecutable(true));
        Files.createFile(logs.resolve("docker.log"));
    }

    private Path write(String name, String text) throws IOException {
        Path file = machine.resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        return Files.writeString(file, text);
    }

    private RunnerProcess start(String... arguments) throws IOException {
        List<String> line = new ArrayList<>(List.of(RunnerProcess.LAUNCHER));
        line.addAll(List.of(arguments));
        Path output = Files.createTempFile(logs, "output", "");
        ProcessBuilder builder = new ProcessBuilder(line)
                .directory(machine.resolve("project").toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment()
                .putAll(Map.of(
                        "JAVA_HOME", System.getProperty("java.home"),
                        "PATH", logs + ":" + System.getenv("PATH"),
                        "TMPDIR", machine.resolve("tmp").toString(),
                        "XDG_CACHE_HOME", machine.resolve("cache").toString(),
                        "DOCKER_HOST", "unix://" + logs.resolve("no-daemon")));
        builder.environment().remove("GLOMERS_RESULTS");
        return new RunnerProcess(builder.start(), output);
    }

    private List<String> files() throws IOException {
        try (Stream<Path> files = Files.walk(machine)) {
            return files.map(file -> machine.relativize(file).toString())
                    .sorted()
                    .toList();
        }
    }

    private void writeComposeProject() throws IOException {
        write("project/Dockerfile", "FROM scratch\n");
        write("project/compose.yaml", """
                services:
                  app: {build: ., ports: ["8080:80"], user: app, depends_on: [db]}
                  db: {image: "store:1"}
                """);
    }

    private List<String> dockerCommands() throws IOException {
        return Files.readAllLines(logs.resolve("docker.log"));
    }

    @Test
    void aDryRunBuildsSavesAndRemovesNothing() throws Exception {
        writeComposeProject();
        write("project/test.yaml", "question: Is it dry?\ncompose: compose.yaml\nworkload: {client: app}\n");
        write("tmp/bench-nodes-0/.owner", DEAD_OWNER);
        List<String> before = files();

        String said = start("run", "test.yaml", "--dry-run").expect(0);

        assertEquals(List.of("image inspect"), dockerCommands(), said);
        assertEquals(before, files());
        assertTrue(
                said.contains("A run will build the image of "
                        + machine.resolve("project").toRealPath().resolve("Dockerfile")),
                said);
    }

    @Test
    void noPullKeepsARunFromPullingAMissingImage() throws Exception {
        Files.writeString(logs.resolve("docker"), "#!/bin/sh\necho \"$1\" >>\"${0%/*}/docker.log\"\n");
        write("project/test.yaml", "question: Is it pulled?\nservices: {db: {image: db}}\nworkload: {client: db}\n");

        String said = start("run", "test.yaml", "--no-pull").expect(2);

        assertTrue(said.contains("--no-pull forbids"), said);
        assertEquals(List.of("image", "version"), dockerCommands(), said);
    }

    @Test
    void aDryRunLeavesAZipOfNodesPackedAndBuildsNoNode() throws Exception {
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(machine.resolve("project/class.zip")))) {
            for (String student : List.of("ada", "bo")) {
                zip.putNextEntry(new ZipEntry(student + "/node.sh"));
                zip.write("#!/bin/sh\n".getBytes(StandardCharsets.UTF_8));
            }
        }
        write("project/test.yaml", """
                question: Is it dry?
                workload: echo
                nodes: {from: class.zip, command: ./node.sh, build: touch built}
                """);
        List<String> before = files();

        String said = start("run", "test.yaml", "--dry-run").expect(0);

        assertEquals(before, files());
        assertTrue(said.contains("ada is built: touch built"), said);
    }

    @Test
    void cleanRemovesTheFilesOfAKilledRunFromTmpdirAndSparesThemWhileItLives() throws Exception {
        needs(Need.NAMESPACES);
        write("project/test.yaml", """
                question: What does a killed run leave behind?
                services:
                  test: {command: [sh, -c, "mkdir -m 0 /tmp/closed; touch /tmp/big started; while :; do sleep 0.01; done"]}
                workload: {client: test, within: 10 h}
                """);
        RunnerProcess run = start("run", "test.yaml");
        try {
            while (Files.notExists(machine.resolve("project/started"))
                    && run.process().isAlive()) {
                Thread.sleep(50);
            }
            String said = start("clean").expect(0);
            assertFalse(said.contains(machine.resolve("tmp").toString()), said);
        } finally {
            run.process().destroyForcibly().waitFor();
        }
        assertEquals(
                1,
                List.of(machine.resolve("tmp").toFile().list()).stream()
                        .filter(name -> name.startsWith("bench-nodes-"))
                        .count());

        String said = start("clean").expect(0);

        assertEquals(List.of(), List.of(machine.resolve("tmp").toFile().list()), said);
    }

    @Test
    void cleanRemovesHalfUnpackedImagesUnlessARunIsAtWork() throws Exception {
        Path abandoned = write("cache/glomers/images/sha256-1.partial/image.tar", "half");
        write("cache/glomers/images/sha256-1.lock", "");
        Path inUse = write("cache/glomers/images/sha256-2.partial/image.tar", "half");
        Path lock = write("cache/glomers/images/sha256-2.lock", "");

        try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.WRITE)) {
            channel.lock();
            start("clean").expect(0);
        }

        assertFalse(Files.exists(abandoned.resolveSibling("")));
        assertTrue(Files.exists(inUse));
    }
}
