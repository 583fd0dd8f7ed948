package dev.glomers.runner.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.cli.common.ExitCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code glomers} alone shows, and what a shell completes. */
class OverviewTest {
    @Test
    void withoutACommandItNamesEveryCommandOnOneScreen() {
        Printed printed = Printed.by();
        assertEquals(0, printed.exitCode(), printed::toString);
        assertEquals(printed, Printed.by("--help"));
        assertEquals(printed, Printed.by("help"));
        assertTrue(printed.out().lines().count() < 24, printed::out);
        assertTrue(printed.out().lines().allMatch(line -> line.length() <= 80), printed::out);
        assertTrue(List.of(printed.out().split("\\W+")).containsAll(Overview.names()), printed::out);
    }

    @Test
    void theFullListShowsWhereToBeginAndEveryCommandInEightyColumns() {
        Printed printed = Printed.by("help", "all");
        assertEquals(0, printed.exitCode(), printed::toString);
        List<String> lines = printed.out().lines().toList();
        assertTrue(lines.contains("  glomers run gossip-glomers"), printed::toString);
        assertEquals(
                List.of(), lines.stream().filter(line -> line.length() > 80).toList());
        for (Class<?> command : Overview.commands()) {
            String name = "  " + Overview.nameOf(command) + " ";
            assertEquals(1, lines.stream().filter(line -> line.startsWith(name)).count(), name);
        }
    }

    @Test
    void theHelpListsEveryExitCode() {
        String help = Printed.by("help", "all").out().replaceAll("\\s+", " ");
        for (ExitCode each : ExitCode.values()) {
            String meaning = ExitCode.meanings().get(Integer.toString(each.code()));
            assertTrue(help.contains(each.code() + " " + meaning), help);
        }
    }

    @Test
    void theScriptOfTheShellLeavesTheOptionsOfTheUserAlone() {
        String script = Printed.by("completion", "zsh").out();
        assertTrue(script.contains("bashcompinit"), script);
        assertFalse(script.contains("setopt"), script);
    }

    @ParameterizedTest
    @CsvSource({
        "glomers hu, hunt",
        "glomers shr, shrink",
        "glomers test unique, unique-ids",
        "glomers test --nemesis-i, --nemesis-interval",
        "glomers check --check, --checker",
        "glomers replay --all, --all-orders",
        "glomers run --ret, --retries",
        "glomers run goss, gossip-glomers",
        "glomers compare --thr, --threshold",
        "glomers query --format j, json"
    })
    void aShellCompletesWhatIsBegun(String line, String whole, @TempDir Path folder)
            throws IOException, InterruptedException {
        Path script = Files.writeString(
                folder.resolve("completion"), Printed.by("completion", "bash").out());
        String[] words = line.split(" ", -1);
        Process bash = new ProcessBuilder(
                        "bash",
                        "-c",
                        // compopt works only while bash itself completes.
                        "compopt() { :; }; source \"$0\"; COMP_WORDS=(" + line + "); COMP_CWORD=" + (words.length - 1)
                                + "; _complete_glomers; echo \"${COMPREPLY[*]}\"",
                        script.toString())
                .redirectErrorStream(true)
                .start();
        String completed = new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        assertEquals(0, bash.waitFor(), completed);
        assertEquals(whole, completed);
    }
}
