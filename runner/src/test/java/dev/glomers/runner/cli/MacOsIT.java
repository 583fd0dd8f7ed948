package dev.glomers.runner.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What somebody reads on macOS, if no Docker daemon answers. */
@Tag("long")
final class MacOsIT {
    private static final String NODE = Path.of("../bench/src/test/resources/nodes/echo.sh")
            .toAbsolutePath()
            .normalize()
            .toString();
    private static final String REASON =
            "the real clock, because virtual time needs Linux: start Docker, and build the image glomers once, with "
                    + Path.of(RunnerProcess.LAUNCHER) + " image build --languages";

    @TempDir
    private Path folder = Path.of("");

    private String run(int expected, Path launcher, String... arguments) throws IOException, InterruptedException {
        List<String> line = new ArrayList<>(List.of(launcher.toString()));
        line.addAll(List.of(arguments));
        ProcessBuilder builder =
                new ProcessBuilder(line).directory(folder.toFile()).redirectErrorStream(true);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("JDK_JAVA_OPTIONS", "\"-Dos.name=Mac OS X\"");
        builder.environment().put("DOCKER_HOST", "tcp://localhost:1");
        Process process = builder.start();
        process.getOutputStream().close();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(expected, process.waitFor(), said);
        return said;
    }

    @Test
    void aRunSaysHowToGetVirtualTime() throws Exception {
        String suite = Files.writeString(folder.resolve("echo.yaml"), """
                        question: Does it echo?
                        workload: echo
                        node: %s
                        options: {node-count: 1, time-limit: 1}
                        """.formatted(NODE))
                .toString();
        Path glomers = Path.of(RunnerProcess.LAUNCHER);

        String plan = run(0, glomers, "run", suite, "--dry-run");
        String real = run(0, glomers, "run", suite, "--dry-run", "--clock", "real");

        assertTrue(plan.contains(REASON), plan);
        assertTrue(real.contains(", on the real clock. "), real);
    }

    @Test
    void aTestOfTheBenchSaysItToo() throws Exception {
        Path bench = Path.of(RunnerProcess.LAUNCHER).resolveSibling("bench/bin/bench");

        String test = run(0, bench, "test", "-w", "echo", "--bin", NODE, "--node-count", "1", "--time-limit", "1");

        assertTrue(test.contains("This runs on " + REASON + "\n"), test);
        assertTrue(test.contains("real clock, seed"), test);
    }

    @Test
    void aSingleTestOfGlomersSaysItToo() throws Exception {
        Path glomers = Path.of(RunnerProcess.LAUNCHER);

        String test = run(0, glomers, "test", "echo", "--node", NODE, "--node-count", "1", "--time-limit", "1");

        assertTrue(test.contains("This runs on " + REASON + "\n"), test);
    }
}
