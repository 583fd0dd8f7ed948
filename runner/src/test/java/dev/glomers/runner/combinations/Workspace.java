package dev.glomers.runner.combinations;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A user's directory with an experiment and a node, and the test's own files outside it. */
final class Workspace {
    /** Each build of a {@link Program} calls one of these. */
    private static final List<String> COMPILERS = List.of("cc", "go");

    private final Path root;
    private final Map<String, String> exported = new TreeMap<>();

    Workspace(Path root) throws IOException {
        this.root = root.toRealPath();
        // In a container, another user reads the node.
        Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwxr-xr-x"));
        for (String compiler : COMPILERS) {
            writeScript(Files.createDirectories(outside("bin")).resolve(compiler), """
                    while [ -e '%s' ]; do : >'%s'; sleep 0.1; done
                    PATH=${PATH#*'%s':} exec %s "$@"
                    """.formatted(
                            outside("gate"), outside("waiting"), outside("bin"), compiler));
        }
    }

    Path home() {
        return root.resolve("home");
    }

    Path outside(String name) {
        return root.resolve(name);
    }

    /** Begins again with the sources of the sound node. The path stays the same, since it may reach the results. */
    void reset(Form form) throws IOException, InterruptedException {
        if (Files.exists(home())) {
            shell("cd .. && rm -rf home");
        }
        form.program().copyTo(Files.createDirectories(home().resolve(form.sources())));
        Files.writeString(home().resolve(Input.FILE), Program.SOUND);
        form.publish(this);
    }

    /** Leaves files beside the node that have nothing to do with it. */
    void addUnrelatedFiles(Form form) throws IOException {
        Files.writeString(home().resolve("notes.txt"), "Resume the run.\n");
        Files.writeString(home().resolve(form.sources()).resolve("debug.log"), "Nothing happened.\n");
    }

    /** While the gate is closed, a build waits before it compiles. */
    void closeGate() throws IOException {
        Files.writeString(outside("gate"), "");
    }

    void openGate() throws IOException {
        Files.deleteIfExists(outside("gate"));
    }

    boolean isBuildWaiting() {
        return Files.exists(outside("waiting"));
    }

    /** Gives all later processes this variable. */
    void export(String name, String value) {
        exported.put(name, value);
    }

    /** A process with the same environment in each part of a trial. */
    ProcessBuilder process(List<String> command) {
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(home().toFile()).redirectInput(new File("/dev/null"));
        Map<String, String> variables = builder.environment();
        variables.put("PATH", outside("bin") + ":" + variables.get("PATH"));
        variables.put("JAVA_HOME", System.getProperty("java.home"));
        // These commands end before the optimizing compiler pays off.
        variables.put("JDK_JAVA_OPTIONS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
        // The same sources then make the same commit.
        variables.put("GIT_AUTHOR_DATE", "2025-01-01T00:00:00Z");
        variables.put("GIT_COMMITTER_DATE", "2025-01-01T00:00:00Z");
        variables.putAll(exported);
        return builder;
    }

    void shell(String script) throws IOException, InterruptedException {
        Path output = outside("shell.txt");
        int exitCode = process(List.of("sh", "-c", script))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start()
                .waitFor();
        assertEquals(0, exitCode, script + "\n" + Files.readString(output));
    }

    static void writeScript(Path file, String text) throws IOException {
        Files.writeString(file, "#!/bin/sh\n" + text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
}
