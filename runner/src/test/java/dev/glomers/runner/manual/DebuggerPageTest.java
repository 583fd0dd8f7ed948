package dev.glomers.runner.manual;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.cli.debug.PromptCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class DebuggerPageTest {
    @Test
    void thePageListsTheCommandsOfThePromptAsItsHelpDoes() throws IOException {
        String rows = Stream.of(PromptCommand.values())
                .map(command -> "| `" + command.usage() + "` | " + command.description() + " |\n")
                .collect(Collectors.joining());

        assertTrue(
                Files.readString(Path.of("../docs/hunt.md")).contains("|---|---|\n" + rows + "\n"), rows);
    }
}
