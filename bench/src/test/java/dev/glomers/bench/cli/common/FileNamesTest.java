package dev.glomers.bench.cli.common;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileNamesTest {
    private static final String ASCII = "ANSI_X3.4-1968";

    @TempDir
    private Path folder = Path.of("");

    private boolean warns(String encoding, String... arguments) {
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        FileNames.warnIfMisread(
                encoding, List.of(arguments), folder, new PrintStream(err, true, StandardCharsets.UTF_8));
        return err.toString(StandardCharsets.UTF_8).startsWith("warning: ");
    }

    @Test
    void namesThatJavaMisreadsCauseAWarning() throws IOException {
        assertEquals(false, warns(ASCII, "run", "class.yaml"));
        // Each byte that is not ASCII becomes this character.
        assertEquals(true, warns(ASCII, "run", "Zo\uFFFD\uFFFD.yaml"));
        Files.createDirectories(folder.resolve("students/Zoë"));
        assertEquals(true, warns(ASCII, "run", "class.yaml"));
        assertEquals(false, warns("UTF-8", "run", "class.yaml"));
    }
}
