package dev.glomers.bench.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.glomers.bench.BenchRun;
import dev.glomers.bench.process.image.ArchiveBuilder;
import dev.glomers.bench.process.volume.StepsImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Python in an image compiles a module only once, although its service has PYTHONDONTWRITEBYTECODE. */
@Tag("long")
class PythonBytecodeIT {
    private static final Path PYTHON = Path.of("/usr/bin/python3");

    /** Says whether Python has compiled the module, and then starts once more. */
    private static final String SERVER = """
            import os, signal, sys
            compiled = []
            sys.addaudithook(lambda event, _: event == "compile" and compiled.append(event))
            import module
            print("compiled" if compiled else "loaded", file=sys.stderr, flush=True)
            if len(sys.argv) == 1:
                os.execv(sys.executable, [sys.executable, "-S", sys.argv[0], "again"])
            signal.pause()
            """;

    @TempDir
    Path directory;

    @BeforeEach
    void writeSystem() throws IOException, InterruptedException {
        StepsImage.write(directory);
        new ArchiveBuilder()
                .programs(PYTHON.toString())
                .writeImage(directory.resolve("python.tar"), ArchiveBuilder.ARCHITECTURE, "{}");
        Path library = Path.of("/usr/lib").resolve(PYTHON.toRealPath().getFileName());
        Path app = Files.createDirectory(directory.resolve("app"));
        Files.writeString(app.resolve("server.py"), SERVER);
        Files.writeString(app.resolve("module.py"), "");
        Files.writeString(directory.resolve("system.yaml"), """
                workload: {client: client}
                services:
                  app:
                    image: python.tar
                    command: [/usr/bin/python3, -S, /app/server.py]
                    env: {PYTHONDONTWRITEBYTECODE: 1}
                    volumes: ["./app:/app", "%1$s:%1$s:ro"]
                  client: {image: steps.tar, command: ["sleep:1"]}
                """.formatted(library));
    }

    @Test
    void aSecondStartFindsTheCompiledModulesAndTheUsersDirectoryGetsNone() {
        assertEquals(List.of("compiled", "loaded"), starts());
        assertFalse(Files.exists(directory.resolve("app/__pycache__")));
    }

    @Test
    void theVariableHoldsWithPlainRuntimes() {
        assertEquals(List.of("compiled", "compiled"), starts("--plain-runtimes"));
    }

    @Test
    void theVariableHoldsInATestWithFaultsOfTheDisk() throws IOException {
        Files.writeString(directory.resolve("app/module.py"), "import sys; assert sys.dont_write_bytecode");

        assertEquals(List.of("compiled", "compiled"), starts("--nemesis", "disk-slow"));
    }

    /** What the server has said in each of its starts. */
    private List<String> starts(String... flags) {
        Stream<String> test = Stream.of("test", "-w", "system.yaml", "--system", "system.yaml", "--seed", "1");
        return BenchRun.of(directory, Stream.concat(test, Stream.of(flags)).toList())
                .text("node-logs/app.log")
                .lines()
                .filter(line -> !line.startsWith("Glomers"))
                .toList();
    }
}
