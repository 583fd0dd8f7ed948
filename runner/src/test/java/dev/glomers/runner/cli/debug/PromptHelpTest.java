package dev.glomers.runner.cli.debug;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.debug.DebugException;
import dev.glomers.runner.cli.common.Terminal;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

final class PromptHelpTest {
    private static String answerTo(String line) {
        StringWriter output = new StringWriter();
        PromptHelp.print(PromptCommand.parse(line).orElseThrow().arguments(), Terminal.plain(new PrintWriter(output)));
        return output.toString();
    }

    @Test
    void helpListsEveryCommand() {
        String list = answerTo("help");

        for (PromptCommand command : PromptCommand.values()) {
            assertTrue(list.contains(command.usage()) && list.contains(command.description()), list);
        }
    }

    @Test
    void helpWithANameExplainsOnlyThatCommand() {
        String entry = answerTo("help goto");

        assertTrue(entry.contains("goto MOMENT") && entry.contains("log@n1:TEXT"), entry);
        assertFalse(entry.contains(PromptCommand.COPY.usage()), entry);
    }

    @Test
    void anUnknownNameIsRefusedWithTheNamesOfTheCommands() {
        String message = String.valueOf(
                assertThrows(DebugException.class, () -> answerTo("help jump")).getMessage());

        assertTrue(message.contains("\"jump\"; expected one of status, goto"), message);
    }
}
