package dev.glomers.bench.input;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.process.program.SearchPath;
import dev.glomers.wire.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

final class InstalledProgramsTest {
    @TempDir
    Path home;

    private SearchPath install(String directory) throws IOException {
        Path bin = Files.createDirectory(home.resolve(directory));
        assertTrue(Files.createFile(bin.resolve("kv-server")).toFile().setExecutable(true));
        return new SearchPath(bin + ":/bin");
    }

    private static JsonNode plan(String executable) {
        return Json.parse("{\"roles\": [{\"launch\": {\"executable\": \"" + executable + "\"}}]}");
    }

    @Test
    void aProgramFromThePathIsFoundInAnotherUsersPath() throws IOException {
        JsonNode plan = plan(home + "/mine/kv-server");

        InstalledPrograms.makePortable(plan, install("mine"));

        assertEquals(plan("${PATH}/kv-server"), plan);
        assertThrows(
                InvalidTestException.class, () -> InstalledPrograms.locate(plan, new SearchPath("/bin"), "lost.txt"));
        assertEquals(List.of(), InstalledPrograms.locate(plan, install("yours"), "lost.txt"));
        assertEquals(plan(home + "/yours/kv-server"), plan);
    }

    @Test
    void programsOfTheProjectTheSystemOrAnotherDirectoryKeepTheirPaths() throws IOException {
        SearchPath path = install("mine");
        for (String executable : List.of("./kv-server", "/bin/sh", "/opt/old/kv-server")) {
            JsonNode plan = plan(executable);

            InstalledPrograms.makePortable(plan, path);
            assertEquals(plan(executable), plan);
            InstalledPrograms.locate(plan, path, "lost.txt");
            assertEquals(plan(executable), plan);
        }
    }

    @Test
    void aProgramThatTheSystemLacksComesFromThePathWithANote() throws IOException {
        JsonNode plan = plan("/usr/bin/kv-server");

        assertEquals(
                1, InstalledPrograms.locate(plan, install("yours"), "lost.txt").size());
        assertEquals(plan(home + "/yours/kv-server"), plan);
    }
}
