package dev.glomers.runner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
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

    private void writeReport(String module, int tests, int failures, String written) throws IOException {
        String suite =
                "<testsuite version=\"3\" name=\"a.%sTest\" time=\"%s.5\" tests=\"%s\" errors=\"0\" skipped=\"1\""
                        + " failures=\"%s\">\n";
        Path report =
                write(module + "/target/surefire-reports/TEST-a.xml", suite.formatted(module, tests, tests, failures));
        Files.setLastModifiedTime(report, FileTime.from(Instant.parse(written)));
    }

    @Test
    void theSummaryLeavesOutTheReportsOfEarlierBuilds() throws Exception {
        writeReport("checkers", 100, 7, "2026-11-23T08:14:59Z");
        writeReport("node", 3, 0, "2026-11-23T08:15:01Z");
        writeReport("bench", 20, 2, "2026-11-23T08:20:00Z");
        Path summary = Files.createDirectories(folder.resolve("runner/bin")).resolve("summary");
        Files.copy(Path.of("bin", "summary"), summary, StandardCopyOption.COPY_ATTRIBUTES);

        assertEquals(
                List.of("Tests: 23, of which 2 failed and 2 were skipped", "Slowest: benchTest 20 s, nodeTest 3 s"),
                output("bash", summary.toString(), "202611230815.00").lines().toList());
        assertTrue(output("bash", summary.toString()).startsWith("Tests: 123, of which 9 failed"));
    }

    /** The nice value of the JVM that makes the archive. */
    private int nicenessOf(String... command) throws Exception {
        output(command);
        return Integer.parseInt(Files.readString(folder.resolve("a.jsa")).strip());
    }

    @Test
    void anArchiveIsOnlyMadeWithALowPriorityIfThatIsAskedFor() throws Exception {
        assumeTrue(Files.exists(Path.of("/proc/self/stat")), "needs Linux");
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
