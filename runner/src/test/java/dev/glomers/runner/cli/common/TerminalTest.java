package dev.glomers.runner.cli.common;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

final class TerminalTest {
    @Test
    void aFoldedCommandFitsAndGivesAShellTheSameWords() throws Exception {
        List<String> words = List.of("results/matrix/cells/latency=100,nemesis=partition,repeat=1", "it's my/node");
        Terminal narrow = new Terminal(new PrintWriter(new StringWriter()), true, false, OptionalInt.of(24));

        List<String> lines =
                narrow.linesOf(screen -> screen.pasteable("", "printf '%s\\n' " + Terminal.command(words)));

        assertTrue(lines.stream().allMatch(line -> line.length() <= 24), lines::toString);
        Process shell = new ProcessBuilder("sh", "-c", String.join("\n", lines)).start();
        assertEquals(words, shell.inputReader(StandardCharsets.UTF_8).lines().toList());
    }

    @Test
    void aCommandShowsEscapeCodesAsTextThatAShellUnderstands() throws Exception {
        String argument = "it's \u001b[31mred\u0007";
        String command = Terminal.command(List.of("printf", "%s", argument));
        assertEquals("printf %s 'it'\\''s '$'\\x1b''[31mred'$'\\x07'''", command);
        Process bash = new ProcessBuilder("bash", "-c", command).start();
        assertEquals(argument, new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
    }
}
