package dev.glomers.runner.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Takes the steps of a tutorial in a directory, and compares what happens with what the page shows. */
public final class Walkthrough {
    private static final String HINT = " If the change is intended, run this test with -Dgolden=write, and check that"
            + " the page's text still describes its outputs and pictures.";

    private static final Pattern TITLE_OR_OPERATION = Pattern.compile("<(?:title|text class=\"halo on-[^>]*)>([^<]*)<");

    /** Runs the commands of a page in the reader's directory. */
    interface Terminal {
        Result run(String script) throws Exception;
    }

    /** The exit code of a script, and everything that the script printed. */
    public record Result(int exitCode, String output) {}

    /** What to do with the outputs and pictures of a page. Exit codes are checked in every mode. */
    enum Mode {
        COMPARE,
        /** The page shows the outputs of a node in another language. */
        COMPARE_ACROSS_LANGUAGES,
        WRITE;

        static Mode requested() {
            return "write".equals(System.getProperty("golden")) ? WRITE : COMPARE;
        }

        String masked(String output) {
            return this == COMPARE_ACROSS_LANGUAGES
                    ? ShownOutput.maskedForAnyLanguage(output)
                    : ShownOutput.masked(output);
        }
    }

    private Walkthrough() {}

    static void follow(Tutorial tutorial, Path directory, Terminal terminal, Mode mode) throws Exception {
        assertTrue(
                tutorial.steps().stream().anyMatch(Tutorial.Command.class::isInstance),
                tutorial.page() + " has no commands");
        StringBuilder page = new StringBuilder(tutorial.text());
        for (Tutorial.Step step : tutorial.steps()) {
            if (step instanceof Tutorial.Edit edit) {
                edit.applyIn(directory);
            } else if (step instanceof Tutorial.Picture picture) {
                check(picture, directory, mode);
            } else if (step instanceof Tutorial.Command command) {
                Result result = terminal.run(command.script());
                assertEquals(command.exitCode(), result.exitCode(), command.script() + result.output());
                Tutorial.Output shown = command.output();
                if (shown != null && mode == Mode.WRITE) {
                    int start = shown.offset() + page.length() - tutorial.text().length();
                    page.replace(start, start + shown.text().length(), ShownOutput.wrapped(result.output()));
                } else if (shown != null) {
                    assertEquals(
                            mode.masked(shown.text()),
                            mode.masked(result.output()),
                            tutorial.page() + " shows another output for\n" + command.script() + HINT);
                }
            }
        }
        if (!tutorial.text().contentEquals(page)) {
            Files.writeString(tutorial.page(), page);
        }
    }

    private static void check(Tutorial.Picture picture, Path directory, Mode mode) throws IOException {
        String drawn = Files.readString(directory.resolve(picture.source()));
        if (mode == Mode.WRITE) {
            Files.writeString(picture.image(), drawn);
        } else {
            assertEquals(
                    story(Files.readString(picture.image())),
                    story(drawn),
                    picture.image() + " differs from " + picture.source() + "." + HINT);
        }
    }

    /**
     * The title and the operations of a diagram. Its geometry is left out, because the order of messages that are sent
     * in the same instant depends on the packages that the machine's Python loads at its start.
     */
    private static List<String> story(String svg) {
        List<String> labels = TITLE_OR_OPERATION
                .matcher(svg)
                .results()
                .map(label -> ShownOutput.masked(label.group(1)))
                .toList();
        assertTrue(labels.size() > 1, "The diagram has no title or no operations:\n" + svg);
        return labels;
    }
}
