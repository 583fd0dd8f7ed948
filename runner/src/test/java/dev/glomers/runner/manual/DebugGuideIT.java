package dev.glomers.runner.manual;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.glomers.bench.needs.Need;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows docs/hunt.md. What gdb prints depends on its version, so the guide shows excerpts: their lines must
 * appear in this order, and an ellipsis stands for any text.
 */
@Tag("long")
@Timeout(900)
final class DebugGuideIT {
    static final Path EXAMPLE = Path.of("../docs/examples/ids");

    @TempDir
    private Path directory = Path.of("");

    @Test
    void aHuntFindsAndShrinksTheBugOfAGoNode() throws Exception {
        follow("hunt.md#start-a-hunt");
    }

    @Test
    void aFailureOfAGoNodeIsShrunkDebuggedKeptAndFixed() throws Exception {
        needs(Need.program("gdb"));
        follow("hunt.md#debug-a-failure");
    }

    private void follow(String section) throws Exception {
        needs(Need.VIRTUAL_TIME, Need.program("go"));
        Shell shell = new Shell(directory);
        for (String file : List.of("ids.go", "ids.yaml")) {
            Files.copy(EXAMPLE.resolve(file), shell.directory().resolve(file));
        }

        for (Tutorial.Step step : Tutorial.read(section, "").steps()) {
            if (step instanceof Tutorial.Edit edit) {
                edit.applyIn(shell.directory());
            } else if (step instanceof Tutorial.Command command) {
                Walkthrough.Result result = shell.run(command.script());
                assumeTrue(!result.output().contains("no hardware watchpoints"), "this machine has no watchpoints");
                assertEquals(command.exitCode(), result.exitCode(), command.script() + result.output());
                Tutorial.Output shown = command.output();
                if (shown != null) {
                    assertExcerpt(shown.text(), result.output());
                }
            }
        }
    }

    private static void assertExcerpt(String excerpt, String output) {
        Iterator<String> lines = output.lines().iterator();
        for (String shown : excerpt.lines().filter(line -> !line.equals("…")).toList()) {
            String pattern = Stream.of(shown.split("…", -1)).map(Pattern::quote).collect(Collectors.joining(".*"));
            boolean isFound = false;
            while (!isFound && lines.hasNext()) {
                isFound = lines.next().matches(pattern);
            }
            assertTrue(isFound, "The line\n" + shown + "\nis not at its place in\n" + output);
        }
    }
}
