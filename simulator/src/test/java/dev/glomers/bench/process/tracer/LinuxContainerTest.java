package dev.glomers.bench.process.tracer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.process.program.SearchPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LinuxContainerTest {
    private static final Path SHELL = SearchPath.ours().find("sh").orElseThrow();

    @Test
    void aContainerGetsTheFoldersThatExist(@TempDir Path folder) throws IOException {
        Path node = Files.createFile(folder.resolve("node"));
        Path results = Files.createDirectories(folder.resolve("other")).resolve("results/of today");

        assertEquals(
                Set.of(folder, folder.resolve("other")),
                LinuxContainer.folders(List.of(node, folder, results, Path.of("/"), Path.of("/none"))));
    }

    @Test
    void aPathWithACommaIsOneFieldOfAMount() {
        assertEquals(
                "--mount=type=bind,\"source=/a,b \"\"c\"\"\",\"target=/d\"",
                LinuxContainer.mount(Path.of("/a,b \"c\""), "/d"));
    }

    @Test
    void anInterpreterIsFoundByItsNameAndAProgramByItsPath() {
        NodeInputs inputs = NodeInputs.ofProgram(SHELL).and(NodeInputs.ofProgram(Path.of("/my/node")));
        List<String> line = List.of("test", "--bin", SHELL.toString(), "--", "/my/node");

        assertEquals(
                List.of("java.lang.String", "test", "--bin", "sh", "--", "/my/node"),
                new Handover(String.class, line, "glomers").words(inputs));
    }

    @Test
    void aContainerGetsTheVariablesOfTheUserButNotThoseOfTheMachine() {
        Map<String, String> variables = Map.of("DB_PASSWORD", "secret", "PATH", "/opt/homebrew/bin", "JAVA_HOME", "/j");

        assertEquals(
                List.of("--env=GLOMERS_RESULTS=results", "--env=MAELSTROM_HOME=", "--env=DB_PASSWORD"),
                LinuxContainer.environment(variables));
    }

    @Test
    void aSearchPathIsPassedOnlyIfTheContainerHasItsDirectories() {
        String own = System.getProperty("user.home") + "/solution:lib";

        assertTrue(LinuxContainer.environment(Map.of("PYTHONPATH", own)).contains("--env=PYTHONPATH"));
        assertFalse(LinuxContainer.environment(Map.of("PYTHONPATH", own + ":/opt/homebrew/lib"))
                .contains("--env=PYTHONPATH"));
    }
}
