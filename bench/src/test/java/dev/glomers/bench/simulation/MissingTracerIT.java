package dev.glomers.bench.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.process.program.Launchers;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses a copy of the library outside the checkout, with no {@code glomers} on the PATH, so that there is no tracer. */
@Tag("long")
class MissingTracerIT {
    /** Prints what happens to a test of an executable, first by default and then on the real clock. */
    static final class User {
        private User() {}

        public static void main(String[] args) {
            Simulation test =
                    Simulation.of("echo", Path.of(args[0])).nodes(1).rate(5).timeLimit(Duration.ofSeconds(1));
            try {
                System.out.println(test.run().plan().clock());
            } catch (IllegalStateException e) {
                System.out.println("refused");
            }
            System.out.println(test.realClock().run().plan().clock());
        }
    }

    @Test
    void anExecutableRunsOnTheRealClockOnlyIfTheUserChoosesIt(@TempDir Path directory) throws Exception {
        Path library = Path.of(Launchers.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        Path copy = directory.resolve("library");
        try (Stream<Path> files = Files.walk(library)) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(library.relativize(file)));
            }
        }
        String classPath = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
        Path output = directory.resolve("output");
        ProcessBuilder java = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        copy + File.pathSeparator + classPath,
                        User.class.getName(),
                        Path.of("src/test/resources/nodes/echo.sh")
                                .toAbsolutePath()
                                .toString())
                .directory(directory.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .redirectOutput(output.toFile());
        java.environment().put("PATH", "/usr/bin:/bin");
        java.start().waitFor();
        assertEquals(List.of("refused", "REAL"), Files.readAllLines(output));
    }
}
