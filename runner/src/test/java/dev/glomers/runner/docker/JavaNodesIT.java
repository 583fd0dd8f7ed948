package dev.glomers.runner.docker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.support.ShellWords;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.programs.jvm.JavaSamples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A Java node runs on the image's JVM, and finds its classes wherever they are on this machine. */
@NeedsDocker
final class JavaNodesIT {
    private final Path folder;
    private final JavaSamples samples;

    JavaNodesIT(@TempDir Path temporary) {
        folder = temporary.resolve("my node");
        samples = new JavaSamples(folder);
    }

    private CellRecord run(String node, String... flags) throws IOException, InterruptedException {
        Path file = samples.write("echo.yaml", """
                question: Does it echo?
                workload: echo
                options: {node-count: 1, time-limit: 1}
                node: %s
                """.formatted(node));
        Path results = Files.createTempDirectory(folder, "results");
        List<String> line = new ArrayList<>(List.of("run", file.toString(), "--image", BenchImage.name()));
        line.addAll(List.of("--results", results.toString()));
        line.addAll(List.of(flags));
        Command.glomers(line.toArray(String[]::new)).run();
        return Archive.read(Archive.open(results).runs().get(0)).cells().get(0);
    }

    private static void assertValid(CellRecord cell) {
        assertEquals(CellStatus.VALID, cell.status(), cell.explanation());
    }

    @Test
    void aProjectRuns() throws Exception {
        samples.projectWithFakeWrapper();
        assertValid(run("."));
    }

    @Test
    void aClassPathMayLeadToSeveralPlaces() throws Exception {
        Path library = samples.jar("../repository/echo.jar", samples.compile("library", "Echo", JavaSamples.library()));
        Path classes = samples.compile("classes", "Node", JavaSamples.mainClass("Node", "Echo.serve(args);"));
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();

        assertValid(run("echo", "--node", ShellWords.join(List.of(java, "-cp", classes + ":" + library, "Node"))));
        assertValid(run("java -cp classes:../repository/* Node"));
    }

    @Test
    void aClassThatIsNewerThanTheImageIsRefusedWithBothVersions() throws Exception {
        Path classes = samples.compile("classes", "Echo", JavaSamples.echo());
        byte[] bytes = Files.readAllBytes(classes.resolve("Echo.class"));
        bytes[7] = 44 + 80; // the major version of Java 80
        Files.write(classes.resolve("Echo.class"), bytes);
        samples.jar("node.jar", classes);

        String said = run("node.jar").explanation();

        assertTrue(said.matches("(?s).*compiled for Java 80, but the image .* has Java \\d\\d;.*"), said);
    }
}
