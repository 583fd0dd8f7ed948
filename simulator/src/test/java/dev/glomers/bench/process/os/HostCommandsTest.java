package dev.glomers.bench.process.os;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HostCommandsTest {
    @Test
    void aStandInHasTheOutputAndTheExitCodeOfItsCommand(@TempDir Path shared) throws Exception {
        Path directory = Files.createDirectory(shared.resolve("it's mine")).toRealPath();
        ProcessBuilder build =
                new ProcessBuilder("sh", "-c", "pwd; echo \"$GOOS\" >&2; exit 7").directory(directory.toFile());
        build.environment().put("GOOS", "$(linux)");

        HostCommands host = new HostCommands(shared);
        try (host) {
            Process standIn = HostCommands.forward(build, shared).start();

            assertEquals(directory + "\n", new String(standIn.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
            assertEquals("$(linux)\n", new String(standIn.getErrorStream().readAllBytes(), StandardCharsets.UTF_8));
            assertEquals(7, standIn.waitFor());
        }
    }
}
