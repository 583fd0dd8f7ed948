package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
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

    private final Map<String, String> variables = new TreeMap<>();

    private String run(int expected, Path launcher, String... arguments) throws IOException, InterruptedException {
        List<String> line = new ArrayList<>(List.of(launcher.toString()));
        line.addAll(List.of(arguments));
        ProcessBuilder builder =
                new ProcessBuilder(line).directory(folder.toFile()).redirectErrorStream(true);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("JDK_JAVA_OPTIONS", "\"-Dos.name=Mac OS X\" -Duser.home=" + folder);
        builder.environment().put("DOCKER_HOST", "tcp://localhost:1");
        builder.environment().putAll(variables);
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
    void withoutProcNoProcessOfANodeOutlivesItsTest() throws Exception {
        needs(Need.LINUX, Need.program("cc"));
        String library = folder.resolve("no-proc.so").toString();
        String source =
                Path.of("src/test/resources/nodes/no-proc.c").toAbsolutePath().toString();
        run(0, Path.of("cc"), "-shared", "-fPIC", "-w", "-o", library, source, "-ldl");
        variables.put("LD_PRELOAD", library);
        Path script = Files.writeString(folder.resolve("start.sh"), """
                #!/bin/sh
                sleep 600 &
                echo $! >>'%s/pids'
                '%s'
                wait
                """.formatted(folder, NODE));
        assertTrue(script.toFile().setExecutable(true));

        run(0, Path.of(RunnerProcess.LAUNCHER), "test", "echo", "--node=" + script, "--node-count=2", "--time-limit=1");

        List<Long> pids = Files.readAllLines(folder.resolve("pids")).stream()
                .map(Long::valueOf)
                .toList();
        List<Long> living = pids.stream()
                // A zombie has no command any more.
                .filter(pid -> ProcessHandle.of(pid)
                        .flatMap(process -> process.info().command())
                        .isPresent())
                .toList();
        living.forEach(pid -> ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly));
        assertEquals(2, pids.size());
        assertEquals(List.of(), living);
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
