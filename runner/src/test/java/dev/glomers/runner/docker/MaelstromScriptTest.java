package dev.glomers.runner.docker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** docker/maelstrom, which starts Maelstrom in the image, on machines and in containers of several sizes. */
final class MaelstromScriptTest {
    private static final String TWO_PROCESSORS = " -XX:ActiveProcessorCount=2 ";

    @TempDir
    private Path folder = Path.of("");

    /** The arguments that the JVM gets where {@code nproc} and {@code cat}, on a file of the CPU limit, say this. */
    private String started(String nproc, String cat, Map<String, String> environment)
            throws IOException, InterruptedException {
        command("java", "echo \"$@\"");
        command("nproc", "echo " + nproc);
        command("cat", cat);
        ProcessBuilder builder = new ProcessBuilder(
                        Path.of("..", "docker", "maelstrom").toString(), "test", "-w", "kafka")
                .redirectErrorStream(true);
        builder.environment().merge("PATH", folder.toString(), (path, first) -> first + ":" + path);
        builder.environment().putAll(environment);
        Process process = builder.start();
        String started = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), started);
        assertTrue(started.endsWith("/lib/maelstrom.jar test -w kafka\n"), started);
        return started;
    }

    private void command(String name, String script) throws IOException {
        Path file = Files.writeString(folder.resolve(name), "#!/bin/sh\n" + script + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    /** The files of cgroup v2, which has one, and of v1, which has two. */
    private static String limit(String quota) {
        return "case $1 in */cpu.max) echo " + quota + " 100000 ;; *) exit 1 ;; esac";
    }

    private static String oldLimit(String quota) {
        return "case $1 in */cpu.max) exit 1 ;; *) echo " + quota + "; echo 100000 ;; esac";
    }

    @Test
    void aJvmThatWouldSeeOneProcessorIsToldOfTwo() throws Exception {
        assertTrue(started("1", limit("max"), Map.of()).contains(TWO_PROCESSORS));
        assertTrue(started("1", "exit 1", Map.of()).contains(TWO_PROCESSORS));
        for (String quota : new String[] {"100000", "50000"}) {
            assertTrue(started("8", limit(quota), Map.of()).contains(TWO_PROCESSORS), quota);
            assertTrue(started("8", oldLimit(quota), Map.of()).contains(TWO_PROCESSORS), quota);
        }
    }

    @Test
    void aJvmThatSeesMoreKeepsTheRealNumber() throws Exception {
        for (String limit :
                new String[] {limit("max"), limit("150000"), oldLimit("-1"), oldLimit("200000"), "exit 1"}) {
            assertFalse(started("8", limit, Map.of()).contains("ActiveProcessorCount"), limit);
        }
    }

    @Test
    void underTheTracerTheProcessorsOfTheNodesDoNotCount() throws Exception {
        Map<String, String> traced = Map.of("JAVA_TOOL_OPTIONS", "-Dglomers.traced=true");
        assertTrue(started("8", "exit 1", traced).contains(TWO_PROCESSORS));
    }

    @Test
    void theNumberThatTheUserSetStays() throws Exception {
        Map<String, String> set = Map.of("JAVA_TOOL_OPTIONS", "-Xss1m -XX:ActiveProcessorCount=3");
        assertFalse(started("1", limit("max"), set).contains("ActiveProcessorCount"));
    }
}
