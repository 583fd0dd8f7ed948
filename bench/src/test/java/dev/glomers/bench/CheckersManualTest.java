package dev.glomers.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.check.CheckOptions;
import dev.glomers.bench.check.Checkers;
import dev.glomers.checkers.Availability;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.HistoryFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Runs the manual's examples of checking a history, from Java and from the command line. */
class CheckersManualTest {
    private static final Path HOME = Path.of("..");
    private static final Path THIS = Path.of("src/test/java/dev/glomers/bench/CheckersManualTest.java");
    private static final Pattern JAVA = Pattern.compile("```java\n(.*?)```", Pattern.DOTALL);
    private static final Pattern COMMAND =
            Pattern.compile("```\n\\$ bench/bin/bench ([^\n]*)\n(.*?)```", Pattern.DOTALL);

    private static List<MatchResult> found(Pattern examples, String page) throws IOException {
        return examples.matcher(Files.readString(HOME.resolve(page))).results().toList();
    }

    /** The same code in spite of another position: no line breaks, no indentation. */
    private static String condensed(String code) {
        return code.replaceAll("\\s+", "");
    }

    private static Verdict judged(Path store) throws IOException {
        History history = HistoryFile.read(store.resolve("history.edn"));
        CheckOptions options = CheckOptions.DEFAULT.withAvailability(new Availability.AtLeast(0.9));
        Verdict verdict = Checkers.of("broadcast", options).check(history);
        if (verdict.validity() != Validity.VALID) {
            System.err.println(verdict.explain());
        }
        return verdict;
    }

    @Test
    void theJavaOfTheManualIsTheJavaThatIsRunHere() throws IOException {
        String code =
                condensed(Files.readString(THIS).replace("store.resolve(\"history", "Path.of(\"store/latest/history"));
        String example = found(JAVA, "docs/checks.md").get(0).group(1);
        assertTrue(code.contains(condensed(example)), example);
        assertTrue(judged(Path.of("../checkers/src/test/resources/reference/broadcast/ok"))
                .explain()
                .startsWith("{:valid? true,"));
    }

    @Test
    void theCommandsOfTheManualPrintWhatItShows() throws IOException {
        List<MatchResult> examples = found(COMMAND, "docs/checks.md");
        assertFalse(examples.isEmpty());
        for (MatchResult example : examples) {
            assertEquals(
                    example.group(2),
                    BenchRun.of(HOME, example.group(1)).console().replace("\r\n", "\n"));
        }
    }
}
