package dev.glomers.runner.docker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.glomers.runner.manual.Shell;
import dev.glomers.runner.manual.Tutorial;
import dev.glomers.runner.manual.Walkthrough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows each half of the tutorial about the shop. Histories depend on the contents of the images, so ids,
 * times and the numbers of the second half are not compared.
 */
@NeedsDocker
@Timeout(1800)
@Tag("release")
final class ComposeTutorialIT {
    private static final Path SHOP = Command.project().resolve("experiments/hunts/systems/shop");
    private static final String TUTORIAL = "docs/application.md";
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```\\w+\n(.*?)^```$");

    /** The id of a card, the number of a connection or of an instance of the application, or a time. */
    private static final Pattern VARYING_NUMBER = Pattern.compile("(?<=/cards/|db #|app-|, from )[\\d.,]+");

    @BeforeAll
    static void assumeTheImages() throws Exception {
        assumeTrue(
                Command.docker("image", "inspect", "node:22-slim", "postgres:17", "redis:7")
                                .run()
                                .exitCode()
                        == 0,
                "the shop's images are missing; pull them, or run .ci/shop-images");
    }

    @Test
    void initAndAHuntFindTheRaceThatThePageQuotesAndTheFixEndsIt(@TempDir Path directory) throws Exception {
        Shell shell = new Shell(directory);

        List<String> outputs = follow("find-a-race", shell);

        assertEquals(3, outputs.size());
        assertExcerpt(block("Wrote experiment.yaml"), outputs.get(0));
        assertExcerpt(block("check: serial"), Files.readString(shell.directory().resolve("experiment.yaml")));
        assertExcerpt(block("A then B"), outputs.get(1));
        assertTrue(outputs.get(2).contains("✓ valid"), outputs.get(2));
    }

    @Test
    void theShopBreaksItsPromisesUntilItsBugsAreFixed(@TempDir Path directory) throws Exception {
        assertExcerpt(block("mocks:"), Files.readString(SHOP.resolve("shop.yaml")));

        List<String> outputs = follow("check-promises-under-faults", new Shell(directory));

        assertEquals(2, outputs.size());
        assertTrue(outputs.get(0).contains("Check counter (stock, restock): "), outputs.get(0));
        assertTrue(outputs.get(1).contains("✓ valid"), outputs.get(1));
    }

    /** Takes the steps of a section in a copy of the shop, and returns the outputs of its commands. */
    private static List<String> follow(String anchor, Shell shell) throws Exception {
        copyShop(shell.directory());
        List<String> outputs = new ArrayList<>();
        for (Tutorial.Step step :
                Tutorial.read("application.md#" + anchor, "javascript").steps()) {
            if (step instanceof Tutorial.Edit edit) {
                edit.applyIn(shell.directory());
            } else if (step instanceof Tutorial.Command command) {
                Walkthrough.Result result = shell.run(command.script());
                assertEquals(command.exitCode(), result.exitCode(), command.script() + result.output());
                outputs.add(result.output());
            }
        }
        return outputs;
    }

    /** The first fenced block of the page that contains this text. */
    private static String block(String text) throws IOException {
        return BLOCK.matcher(Files.readString(Command.project().resolve(TUTORIAL)))
                .results()
                .map(found -> found.group(1))
                .filter(content -> content.contains(text))
                .findFirst()
                .orElseThrow(() -> new AssertionError(TUTORIAL + " has no block with " + text));
    }

    /** Requires that the whole text has each line of the excerpt, in the same order. */
    private static void assertExcerpt(String excerpt, String whole) {
        List<String> rest = comparableLines(whole);
        for (String line : comparableLines(excerpt)) {
            int position = rest.indexOf(line);
            assertTrue(position >= 0, () -> "The page quotes \"" + line + "\", which is missing from:\n" + whole);
            rest = rest.subList(position + 1, rest.size());
        }
    }

    private static List<String> comparableLines(String text) {
        return VARYING_NUMBER
                .matcher(text)
                .replaceAll("<n>")
                .lines()
                .map(line -> line.replace("│", "").strip())
                .filter(line -> !line.equals("..."))
                .toList();
    }

    private static void copyShop(Path target) throws IOException {
        try (Stream<Path> files = Files.list(SHOP)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Files.copy(file, target.resolve(String.valueOf(file.getFileName())));
            }
        }
    }
}
