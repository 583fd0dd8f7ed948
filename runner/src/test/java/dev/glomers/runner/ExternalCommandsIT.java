package dev.glomers.runner;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.Location;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** In all modules, every program that we start gets a list of arguments, and no shell parses them. */
final class ExternalCommandsIT {
    /** A shell by name, or what tells one to run a text. */
    private static final Pattern SHELL =
            Pattern.compile("\"-l?c\"|\"(?:/\\S*/)?(?:ba|da|z|k)?sh(?: [^\"]*)?\"|\"cmd(?:\\.exe)?\"|powershell");

    /** A comment that begins with this, and goes on with a reason, excuses the next line. */
    private static final String MARKER = "// shell: ";

    private static List<String> findings(String source) {
        List<String> lines = source.lines().toList();
        List<String> findings = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            boolean isExcused = i > 0 && lines.get(i - 1).contains(MARKER);
            if (!isExcused && SHELL.matcher(lines.get(i)).find()) {
                findings.add("line " + (i + 1) + ": " + lines.get(i).strip());
            }
        }
        return findings;
    }

    @Test
    void noShellIsStarted() throws IOException {
        assertEquals(
                "", MainSources.findings(ExternalCommandsIT::findings), "give the program a list of arguments instead");
    }

    @Test
    void aShellWouldBeFound() {
        for (String code : List.of(
                "new ProcessBuilder(\"sh\", \"-c\", text)",
                "List.of(\"/bin/bash\", script)",
                "start(\"bash -c \" + text)",
                "x(\"-lc\")")) {
            assertEquals(1, findings(code).size(), code);
            assertEquals(0, findings("// shell: a reason\n" + code).size(), code);
        }
        assertEquals(List.of(), findings("run(\"push\", \"-C\", \"echo.sh\", \"nodes/x.sh\")"));
    }

    /** A class file names each class whose methods it calls. Importing all others is slow. */
    private static boolean usesRuntime(Location classFile) {
        if (!classFile.contains(".class")) {
            return true;
        }
        try (InputStream bytes = classFile.asURI().toURL().openStream()) {
            return new String(bytes.readAllBytes(), StandardCharsets.ISO_8859_1).contains("java/lang/Runtime");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void noProgramIsStartedFromALineOfText() {
        noClasses()
                .should()
                .callMethod(Runtime.class, "exec", String.class)
                .orShould()
                .callMethod(Runtime.class, "exec", String.class, String[].class)
                .orShould()
                .callMethod(Runtime.class, "exec", String[].class)
                .check(new ClassFileImporter()
                        .withImportOption(ExternalCommandsIT::usesRuntime)
                        .importPaths(MainSources.MODULES.stream()
                                .map(module -> Path.of("..", module, "target", "classes"))
                                .toList()));
    }
}
