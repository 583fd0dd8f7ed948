package dev.glomers.runner;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.glomers.bench.needs.Need;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The scripts that a build calls. */
final class BuildScriptsIT {
    @TempDir
    private Path folder = Path.of("");

    private String output(String... command) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("JAVA_HOME", folder.toString());
        Process process = builder.start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), output);
        return output.strip();
    }

    private Path write(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    @Test
    void theTracerIsBuiltInAPathWithASpaceAndNothingAppearsBesideTheClone() throws Exception {
        needs(Need.VIRTUAL_TIME, Need.program("make"), Need.program("cc"));
        Path makefile = write("My Projects/tracer/Makefile", "all:\n\ttouch built\n");
        Path script =
                Files.createDirectories(folder.resolve("My Projects/bench/bin")).resolve("make-tracer");
        Files.copy(Path.of("../bench/bin/make-tracer"), script, StandardCopyOption.COPY_ATTRIBUTES);

        assertEquals("Building the tracer, once.", output(script.toString()));

        assertTrue(Files.exists(makefile.resolveSibling("built")));
        assertEquals(List.of("My Projects"), List.of(folder.toFile().list()));
    }

    /** The nice value of the JVM that makes the archive. */
    private int nicenessOf(String... command) throws Exception {
        output(command);
        return Integer.parseInt(Files.readString(folder.resolve("a.jsa")).strip());
    }

    @Test
    void anArchiveIsOnlyMadeWithALowPriorityIfThatIsAskedFor() throws Exception {
        needs(Need.LINUX);
        int ours = Integer.parseInt(output("cut", "-d", " ", "-f19", "/proc/self/stat"));
        assumeTrue(ours < 10, "the tests have a low priority themselves");
        Path java = write("bin/java", "#!/bin/sh\ncut -d ' ' -f19 /proc/self/stat >made.jsa\n");
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwxr-xr-x"));
        String script = Path.of("..", "node", "bin", "make-archive").toString();
        String jar = write("a.jar", "").toString();

        assertEquals(ours, nicenessOf(script, jar));
        assertTrue(nicenessOf(script, "--nice", jar) > ours);
    }
}
