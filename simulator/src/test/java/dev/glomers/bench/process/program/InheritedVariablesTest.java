package dev.glomers.bench.process.program;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InheritedVariablesTest {
    private static final Path ELSEWHERE = Path.of("/nonexistent");

    @TempDir
    Path directory;

    private static Set<String> inherited(List<String> words, String... names) {
        Map<String, String> environment = new TreeMap<>();
        List.of(names).forEach(name -> environment.put(name, "1"));
        return InheritedVariables.of(words, ELSEWHERE, environment);
    }

    private String write(String name, String content) throws IOException {
        Files.createDirectories(directory.resolve(name).resolveSibling(""));
        return Files.writeString(directory.resolve(name), content, ISO_8859_1).toString();
    }

    @Test
    void theVariablesOfRuntimesAreInheritedAndOthersAreNot() {
        assertEquals(
                Set.of("PATH", "CLASSPATH", "GOGC", "NODE_PATH"),
                inherited(List.of("true"), "PATH", "CLASSPATH", "GOGC", "NODE_PATH", "GOOGLE_KEY", "GITHUB_RUN_ID"));
    }

    @Test
    void aScriptInheritsWhatItAndItsModulesMentionButNotWhatItsLogsMention() throws IOException {
        String script = write("node.py", "os.environ['BUG']; DEBUGGER = ASCII; os.getenv('TERM')");
        write("lib/settings.py", "Settings(env_prefix='APP_')");
        write("store/latest/n0.py", "LOGGED");
        write("n0.log", "LOGGED");
        assertEquals(
                Set.of("BUG", "APP_PORT"),
                inherited(List.of("python3", script), "BUG", "APP_PORT", "CI", "TERM", "LOGGED"));
    }

    @Test
    void aNameIsFoundAmongTheConstantsOfABinaryAndAcrossChunks() throws IOException {
        String code = "\u007fELF\0" + "\u0090".repeat(65_526);
        String binary = write("node", code + "nilFAN_OUTEOF\u0090CI\u0090 okBUGtrue");
        write("unrelated.py", "UNRELATED");
        assertEquals(Set.of("FAN_OUT", "BUG"), inherited(List.of(binary), "FAN_OUT", "BUG", "CI", "UNRELATED"));
    }

    @Test
    void aJarIsSearchedInTheDirectoryThatAShellEnters() throws IOException {
        try (ZipOutputStream jar = new ZipOutputStream(Files.newOutputStream(directory.resolve("node.jar")))) {
            jar.putNextEntry(new ZipEntry("Node.class"));
            jar.write("\u00ca\u00fe\0\1\0\3BUG\1".getBytes(ISO_8859_1));
        }
        List<String> words = DirectoryShell.arguments(directory, new TreeMap<>(), List.of("java", "-jar", "node.jar"));
        assertEquals(Set.of("BUG"), inherited(words, "BUG", "UNRELATED"));
    }

    @Test
    void theUserCanListMoreVariables() {
        Map<String, String> environment =
                Map.of("GLOMERS_INHERIT", "AWS_*, TERM", "AWS_REGION", "", "TERM", "", "UNRELATED", "");
        assertEquals(Set.of("AWS_REGION", "TERM"), InheritedVariables.of(List.of("true"), ELSEWHERE, environment));
    }

    @Test
    void theFilesOfADirectoryThatAllUsersShareAreNoPartOfAProgram() throws IOException {
        write("other.py", "UNRELATED");
        List<String> command = List.of("true", "-k", directory.toString());
        assertEquals(Set.of("UNRELATED"), inherited(command, "UNRELATED"));
        Files.setAttribute(directory, "unix:mode", Integer.parseInt("1777", 8));
        assertEquals(Set.of(), inherited(command, "UNRELATED"));
    }
}
