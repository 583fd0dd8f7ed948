package dev.glomers.runner.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.checkers.edn.Edn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The warnings of {@code glomers check} have the consequences that they have in a run. */
class CheckWarningsTest {
    private static final String ECHO = "echo; 1; {:echo 1}";
    private static final String MALFORMED = "echo; 1; 1; :info :exception {:data {:type :malformed-rpc-response}}";

    @TempDir
    private Path folder = Path.of("");

    /** Writes ops that follow each other. Each has a function, a request, a response, and perhaps another end than ok. */
    private Path history(List<String> ops) throws IOException {
        StringBuilder lines = new StringBuilder();
        for (int process = 0; process < ops.size(); process++) {
            String[] words = ops.get(process).split("; ", -1);
            String line = "{:process %d :time %d :f :%s :value %s :type %s}%n";
            String end = words.length > 3 ? words[3] : ":ok";
            lines.append(line.formatted(process, 2 * process + 1, words[0], words[1], ":invoke"));
            lines.append(line.formatted(process, 2 * process + 2, words[0], words[2], end));
        }
        return Files.writeString(folder.resolve("history.edn"), lines);
    }

    private static Printed check(int exitCode, Path history, String... flags) {
        List<String> line = new ArrayList<>(List.of("check", history.toString()));
        line.addAll(List.of(flags));
        Printed printed = Printed.asTyped(line);
        assertEquals(exitCode, printed.exitCode(), printed::toString);
        return printed;
    }

    private static void assertSays(String words, Printed printed) {
        assertTrue(printed.out().replaceAll("[\\s↪]+", " ").contains(words), printed::toString);
    }

    private void assertOnlyStrictly(int exitCode, String words, Path history, String flag) throws IOException {
        String verdict = exitCode == 1 ? "invalid" : "unknown";
        Object valid = Edn.read(exitCode == 1 ? "false" : ":unknown");
        Path out = folder.resolve("out");

        assertSays(words, check(exitCode, history, flag, "--out=" + out));
        assertEquals(valid, Edn.at(Edn.read(out.resolve("results.edn")), "valid?"));
        String edn = check(exitCode, history, flag, "--format=edn").out();
        assertEquals(valid, Edn.at(Edn.read(edn), "valid?"));
        assertSays("\"" + verdict + "\"", check(exitCode, history, flag, "--format=json"));
        assertSays(words, check(0, history, flag, "--no-strict"));
    }

    @Test
    void aMalformedResponseFails() throws IOException {
        Path history = history(List.of("generate; nil; 1", MALFORMED.replace("echo", "generate")));

        assertOnlyStrictly(1, "1 of 2 responses was malformed", history, "-w=unique-ids");
        assertSays("invalid: malformed-response", check(1, history));
    }

    @Test
    void aMalformedResponseFailsAHistoryThatWasCutShort() throws IOException {
        Path history = history(List.of(ECHO, MALFORMED));
        Files.writeString(history, Files.readString(history) + "{:process 9 :time 9 :f :echo :value 1 :type :invoke}");

        assertSays("was malformed", check(1, history));
        check(4, history, "--no-strict");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            :fail | 30 | Only 1 of 31 ops succeeded
            :info | 5  | The system gave no definite response after
            """)
    void tooFewResponsesDecideNothing(String end, int count, String words) throws IOException {
        List<String> ops = new ArrayList<>(List.of("generate; nil; 1"));
        ops.addAll(Collections.nCopies(count, "generate; nil; nil; " + end));

        assertOnlyStrictly(4, words, history(ops), "-w=unique-ids");
    }

    @Test
    void aHistoryWhoseFinalReadFailedIsUndecided() throws IOException {
        Path history = history(List.of("broadcast; 1; 1", "read; nil; [1]", "read :final? true; nil; nil; :fail"));

        assertOnlyStrictly(4, "No final read succeeded", history, "-w=broadcast");
    }

    @Test
    void aHistoryWithNothingToJudgeIsUndecided() throws IOException {
        assertOnlyStrictly(4, "There was nothing to judge", history(List.of(ECHO)), "-w=unique-ids");
    }

    @Test
    void aModelThatIsCheckedAsAWeakerOneIsUndecided() throws IOException {
        Path history = history(List.of("txn; [[:append 1 1]]; [[:append 1 1]]", "txn; [[:r 1 nil]]; [[:r 1 [1]]]"));

        assertOnlyStrictly(4, "is one on read-committed", history, "--consistency-models=monotonic-view");
        check(0, history, "--consistency-models=read-committed");
    }

    @Test
    void theStoreOfAnInvalidTestPassesOnlyAnotherCheck() throws IOException {
        history(List.of("txn; [[:append 1 1]]; [[:append 1 1]]", "txn; [[:r 1 nil]]; [[:r 1 [1]]]"));
        Files.writeString(folder.resolve("results.edn"), "{:valid? false}");

        assertOnlyStrictly(4, "The test itself was invalid", folder, "-w=txn-list-append");
        assertSays("The test itself was invalid", check(0, folder, "--consistency-models=read-committed"));
    }

    @Test
    void aStaleReadOfAGuessedCounterProvesNothing() throws IOException {
        Path history = history(List.of("add; 1; 1", "add; 2; 2", "read; nil; 1"));

        assertSays("If the guess is right, add --checker counter", check(4, history));
        check(4, history, "--no-strict");
        check(1, history, "--checker=counter");
    }

    @Test
    void aGuessedCounterFailsForTheReadThatNoCounterCouldReturn() throws IOException {
        Printed printed = check(1, history(List.of("add; 1; 1", "read; nil; 0", "read; nil; 7")));

        assertSays("read 7", printed);
        assertFalse(printed.out().contains("read 0"), printed::toString);
    }
}
