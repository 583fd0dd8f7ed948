package dev.glomers.runner;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** {@code %d} writes the digits of the user's locale, such as Arabic ones, which break file names, style sheets and archives. */
final class DigitsIT {
    private static final Pattern LOCAL_DIGITS = Pattern.compile("%[-+,0-9]*d");

    private static boolean writesLocalDigits(String line) {
        return LOCAL_DIGITS.matcher(line).find() && !line.contains("Locale.ROOT");
    }

    @Test
    void noNumberIsWrittenInTheDigitsOfALocale() throws IOException {
        List<String> findings = new ArrayList<>();
        for (String module : List.of("checkers", "node", "bench", "runner")) {
            try (Stream<Path> files = Files.walk(Path.of("..", module, "src", "main", "java"))) {
                for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                    Files.readAllLines(file).stream()
                            .filter(DigitsIT::writesLocalDigits)
                            .forEach(line -> findings.add(file + ": " + line.strip()));
                }
            }
        }
        assertEquals("", String.join("\n", findings), "use %s, or Locale.ROOT on the same line");
    }

    @Test
    void suchAFormatWouldBeFound() {
        List<String> wrong = List.of("\"%d ops\".formatted(n)", "String.format(\"%03d\", n)", "\"%,d\".formatted(n)");
        List<String> right = List.of("\"%s ops\".formatted(n)", "String.format(Locale.ROOT, \"%03d\", n)", "n % d");

        assertEquals(
                wrong,
                Stream.concat(wrong.stream(), right.stream())
                        .filter(DigitsIT::writesLocalDigits)
                        .toList());
    }
}
