package dev.glomers.runner.docker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.checkers.history.StoreFile;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.engine.MaelstromPatch;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.apache.commons.codec.digest.DigestUtils;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** What a run records is what ran, and the {@code docker run} line on a cell's page reproduces the cell. */
@NeedsDocker
final class ReproductionIT {
    private static final Pattern LINE = Pattern.compile("<pre class=\"command\">(docker run [^<]*)</pre>");
    private static final String ECHO = """
            question: Does it echo?
            workload: echo
            options: {node-count: 1, time-limit: 2}
            """;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder = Path.of("");

    private Path mine = Path.of("");

    @BeforeEach
    void createDirectoryForAllUsers() throws IOException {
        mine = Files.createDirectory(folder.resolve("my work"));
        Files.setPosixFilePermissions(mine, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    @Test
    void aBrokenNodeJarFailsWithAnImageFromDockerBuild() throws Exception {
        Path checkout = checkoutWithBrokenEcho();
        Files.writeString(mine.resolve("echo.yaml"), ECHO + "node: echo\n");
        String glomers = checkout.resolve("glomers").toString();

        Command.of(glomers, "run", "echo.yaml", "--engine", "docker", "--image", BenchImage.name())
                .in(mine)
                .run()
                .expect(1);

        Run run = run(mine);
        Map<String, String> facts = run.manifest().provenance();
        String image = String.valueOf(facts.get("image-with-node-jar"));
        try {
            assertEquals(CellStatus.INVALID, run.cells().get(0).status());
            byte[] jar = Files.readAllBytes(checkout.resolve("node/target/node.jar"));
            assertEquals(DigestUtils.sha256Hex(jar), facts.get("node-jar-sha256"));
            String java = Command.docker("run", "--rm", "--entrypoint", "java", image, "--version")
                    .run()
                    .expect(0)
                    .output();
            String version = String.valueOf(facts.get("jdk")).replaceFirst(".* ", "");
            assertTrue(java.contains("(build " + version), java + facts);
            assertEquals(CellStatus.INVALID, paste(run, 1).cells().get(0).status());
        } finally {
            Command.docker("rmi", image).run();
        }
    }

    /** The launcher and the jars of this project, as after an edit of our echo program and a build. */
    private Path checkoutWithBrokenEcho() throws IOException, InterruptedException {
        Path checkout = Files.createDirectory(folder.resolve("checkout"));
        String jars = "node/target/node.jar runner/target/glomers.jar";
        List<String> copy =
                new ArrayList<>(List.of("--archive", "--parents", "--target-directory", checkout.toString()));
        copy.addAll(List.of(("glomers node/bin " + jars).split(" ", -1)));
        Command.of("cp", copy.toArray(String[]::new))
                .in(Command.project())
                .run()
                .expect(0);

        String right = Files.readString(Command.project().resolve("node/src/main/java/dev/glomers/protocol/Echo.java"));
        String wrong =
                right.replace("reply.set(\"echo\", Fields.any(request, \"echo\"))", "reply.put(\"echo\", \"wrong\")");
        assertNotEquals(right, wrong, "Echo.java has changed, so this test must break it in another way");
        Path source = Files.writeString(folder.resolve("Echo.java"), wrong);
        Path jar = checkout.resolve("node/target/node.jar");
        String[] options = {"--release", "17", "-proc:none", "-cp", jar.toString(), source.toString()};
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, options));
        try (FileSystem zip = FileSystems.newFileSystem(jar)) {
            Files.copy(
                    folder.resolve("Echo.class"),
                    zip.getPath("dev/glomers/protocol/Echo.class"),
                    StandardCopyOption.REPLACE_EXISTING);
        }
        return checkout;
    }

    @Test
    void theLineReproducesACellOfTheBench() throws Exception {
        Files.writeString(mine.resolve("echo.yaml"), ECHO + "node: echo\nrepeats: 2\n");

        glomers("--engine", "simulator", "--image", BenchImage.name()).expect(0);

        Run run = run(mine);
        assertEquals(history(run), history(paste(run, 0)));
    }

    @Test
    void theLineReproducesACellOfMaelstromWithTheUsersNode() throws Exception {
        writeNode();

        glomers("--engine", "docker", "--image", MaelstromImage.underTest(), "--node", "./node/echo.sh")
                .expect(0);

        Run run = run(mine);
        Run again = paste(run, 0);
        assertEquals(history(run), history(again));
        assertEquals(nodeLog(run), nodeLog(again));
        assertTrue(nodeLog(run).contains("/opt/glomers/docker/maelstrom-patch"), nodeLog(run));
        String patch = MaelstromPatch.sha256(Command.project().resolve("docker/maelstrom-patch"));
        for (Run each : List.of(run, again)) {
            assertEquals(patch, each.manifest().provenance().get("maelstrom-patch-sha256"));
        }
    }

    @Test
    void withoutThePatchMaelstromsJarRunsAloneAndSoItDoesInTheLine() throws Exception {
        writeNode();

        glomers("--image", MaelstromImage.name(), "--node", "./node/echo.sh", "--no-maelstrom-patch")
                .expect(0);

        Run run = run(mine);
        for (Run each : List.of(run, paste(run, 0))) {
            assertEquals("off", each.manifest().provenance().get("maelstrom-patch"));
            assertTrue(nodeLog(each).contains("-jar /opt/maelstrom/lib/maelstrom.jar"), nodeLog(each));
            assertFalse(nodeLog(each).contains("maelstrom-patch"), nodeLog(each));
        }
    }

    @Test
    void aPatchThatDoesNotApplyIsLeftOutAndTheRunSaysWhy() throws Exception {
        writeNode();
        String image = "glomers-it:unpatched";
        Files.writeString(folder.resolve("Dockerfile"), """
                FROM %s
                RUN STAND_IN_PATCH_PROBLEMS='a has no b' /opt/glomers/docker/check-patch /opt/maelstrom true
                """.formatted(MaelstromImage.name()));
        Command.docker("build", "--tag", image, folder.toString()).run().expect(0);
        try {
            String output = glomers("--image", image, "--node", "./node/echo.sh")
                    .expect(0)
                    .output();

            assertTrue(output.contains("without the patch of Glomers, because a has no b"), output);
            Run run = run(mine);
            for (Run each : List.of(run, paste(run, 0))) {
                assertEquals("off", each.manifest().provenance().get("maelstrom-patch"));
                assertEquals("a has no b", each.manifest().provenance().get("maelstrom-patch-problem"));
                assertFalse(nodeLog(each).contains("maelstrom-patch"), nodeLog(each));
            }
        } finally {
            Command.docker("rmi", image).run();
        }
    }

    /**
     * A node that logs what could change a history: its path, the time, its environment, and the class path of the
     * harness.
     */
    private void writeNode() throws IOException {
        Files.writeString(mine.resolve("echo.yaml"), ECHO + "node: echo\n");
        Path nodes = Command.project().resolve("bench/src/test/resources/nodes");
        Path directory = Files.createDirectory(mine.resolve("node"));
        Files.copy(nodes.resolve("node.sh"), directory.resolve("node.sh"));
        String log = """
                {
                  echo "$0"
                  date +%N
                  env | grep -v GLOMERS_FAMILY | sort
                  tr '\\0' ' ' </proc/$PPID/cmdline | grep -o -- '-Djava.awt.*'
                } >&2\
                """;
        String script = Files.readString(nodes.resolve("echo.sh")).replace("# A right echo.", log);
        assertTrue(
                Files.writeString(directory.resolve("echo.sh"), script).toFile().setExecutable(true, false));
    }

    private Command.Ended glomers(String... options) throws IOException, InterruptedException {
        List<String> line = new ArrayList<>(List.of("run", "echo.yaml", "--seed", "7"));
        line.addAll(List.of(options));
        return Command.glomers(line.toArray(String[]::new)).in(mine).run();
    }

    /** Runs the line on the page of the run's last cell as it is printed, in another directory. */
    private Run paste(Run run, int exitCode) throws IOException, InterruptedException {
        String page = Files.readString(cellDirectory(run).resolve("cell.html"));
        List<String> lines =
                LINE.matcher(page).results().map(line -> line.group(1)).toList();
        assertEquals(1, lines.size(), page);
        String line = lines.get(0).replace("&#39;", "'").replace("&#34;", "\"").replace("&amp;", "&");
        Path elsewhere = Files.createDirectory(folder.resolve("elsewhere"));
        try (Stream<Path> project = Files.walk(mine)) {
            for (Path file : project.skip(1)
                    .filter(each -> !each.startsWith(mine.resolve("results")))
                    .toList()) {
                Files.copy(file, elsewhere.resolve(mine.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
        // With a file in it, the directory stays ours even if we are root.
        Files.writeString(Files.createDirectory(elsewhere.resolve("results")).resolve("README.md"), "");
        // shell: does what a reader of the page does in a copy of the project
        Command.of("bash", "-c", line).in(elsewhere).run().expect(exitCode);

        Run again = run(elsewhere);
        assertEquals(
                List.of(last(run).id()),
                again.cells().stream().map(CellRecord::id).toList());
        assertEquals(last(run).seed(), last(again).seed());
        assertEquals(last(run).harness(), last(again).harness());
        return again;
    }

    private static Run run(Path directory) {
        return Archive.read(Archive.open(directory.resolve("results")).runs().get(0));
    }

    private static CellRecord last(Run run) {
        return run.cells().get(run.cells().size() - 1);
    }

    private static Path cellDirectory(Run run) {
        return Archive.cellFolder(run.directory(), last(run).id());
    }

    private static String history(Run run) throws IOException {
        return read(StoreFile.history(cellDirectory(run).resolve("store")).orElseThrow());
    }

    private static String nodeLog(Run run) throws IOException {
        Path log = cellDirectory(run).resolve("store/node-logs/n0.log");
        return read(Files.exists(log) ? log : log.resolveSibling("n0.log.gz"));
    }

    private static String read(Path file) throws IOException {
        try (InputStream in = StoreFile.open(file)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
