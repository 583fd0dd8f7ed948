package dev.glomers.runner.manual;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The steps that a page of the manual tells its reader to take. The page marks them as follows:
 *
 * <ul>
 *   <li>A block after a paragraph that ends with a file name and a colon is the content of that file. If the block is a
 *       {@code diff}, it is a change to that file.
 *   <li>An {@code sh} block holds commands, and a {@code text} block directly after it holds their whole output.
 *   <li>An image after the comment {@code <!-- picture: FILE -->} is a copy of a file that a command has written.
 * </ul>
 *
 * <p>Comments above a block, which readers do not see, qualify it: {@code <!-- exit code: 1 -->}, {@code <!-- language:
 * go -->} on a page with several languages, and {@code <!-- not run: WHY -->}.
 */
public record Tutorial(Path page, String text, List<Step> steps) {
    private static final Path MANUAL = Path.of("../docs").toAbsolutePath().normalize();
    private static final Pattern STEP = Pattern.compile(
            "(?:`(?<file>[\\w./]+)`:\n\n)?(?<comments>(?:<!-- [^>\n]* -->\n)*)```(?<kind>\\w+)\n(?<content>.*?)^```$"
                    + "(?:\n\n```text\n(?<output>.*?)^```$)?"
                    + "|<!-- picture: (?<source>\\S+) -->\n!\\[[^]]*]\\((?<image>[^)]+)\\)",
            Pattern.DOTALL | Pattern.MULTILINE);
    /** A heading, or a fenced block, in which a line that starts with {@code #} is not a heading. */
    private static final Pattern HEADING_OR_BLOCK = Pattern.compile("(?m)^(#+) (.*)$|^```(?s:.*?)^```$");

    /** One thing that the reader does or sees. */
    public sealed interface Step {}

    /** A step that writes a file in the reader's directory. */
    public sealed interface Edit extends Step {
        void applyIn(Path directory) throws IOException;
    }

    record Save(String file, String content) implements Edit {
        @Override
        public void applyIn(Path directory) throws IOException {
            Path path = directory.resolve(file);
            Files.createDirectories(Objects.requireNonNull(path.getParent()));
            Files.writeString(path, content);
        }
    }

    /** A change to a file. A line {@code @@} separates the hunks of the diff, and each hunk must match exactly once. */
    record Patch(String file, String diff) implements Edit {
        @Override
        public void applyIn(Path directory) throws IOException {
            Path path = directory.resolve(file);
            String content = Files.readString(path);
            for (String hunk : diff.split("(?m)^@@\n", -1)) {
                String before = without('+', hunk);
                int position = content.indexOf(before);
                assertTrue(
                        position >= 0 && position == content.lastIndexOf(before),
                        file + " must contain these lines exactly once:\n" + before);
                content = content.replace(before, without('-', hunk));
            }
            Files.writeString(path, content);
        }

        private static String without(char sign, String hunk) {
            StringBuilder lines = new StringBuilder();
            for (String line : hunk.lines().toList()) {
                if (line.isEmpty()) {
                    lines.append('\n');
                } else if (line.charAt(0) != sign) {
                    lines.append(line.substring(1)).append('\n');
                }
            }
            return lines.toString();
        }
    }

    /** Commands to type. The output is null if the page does not show it. */
    public record Command(
            String script, int exitCode, @Nullable Output output) implements Step {}

    /** An output as the page shows it, and the offset in the page at which it starts. */
    public record Output(String text, int offset) {}

    /** An image of the manual, and the file in the reader's directory of which it is a copy. */
    record Picture(String source, Path image) implements Step {}

    /**
     * Reads the steps for a reader who has chosen one language.
     *
     * @param name the path of the page in the manual, such as {@code java.md}. With an anchor, as in {@code
     *     hunt.md#replay-the-test}, only that section and its subsections are read.
     */
    public static Tutorial read(String name, String language) throws IOException {
        String[] pageAndAnchor = name.split("#", 2);
        Path page = MANUAL.resolve(pageAndAnchor[0]);
        String text = Files.readString(page);
        Matcher found = STEP.matcher(text);
        if (pageAndAnchor.length == 2) {
            limitToSection(found, text, pageAndAnchor[1]);
        }
        List<Step> steps = new ArrayList<>();
        while (found.find()) {
            if (found.group("source") != null) {
                steps.add(new Picture(found.group("source"), page.resolveSibling(found.group("image"))));
                continue;
            }
            String comments = found.group("comments");
            if (comments.contains("<!-- not run: ")
                    || !value(comments, "language", language).equals(language)) {
                continue;
            }
            String file = found.group("file");
            String content = found.group("content");
            if (found.group("kind").equals("sh")) {
                Output output =
                        found.group("output") == null ? null : new Output(found.group("output"), found.start("output"));
                steps.add(new Command(content, Integer.parseInt(value(comments, "exit code", "0")), output));
            } else if (file != null) {
                steps.add(found.group("kind").equals("diff") ? new Patch(file, content) : new Save(file, content));
            }
        }
        return new Tutorial(page, text, steps);
    }

    private static void limitToSection(Matcher steps, String text, String anchor) {
        List<MatchResult> headings = HEADING_OR_BLOCK
                .matcher(text)
                .results()
                .filter(found -> found.group(1) != null)
                .toList();
        MatchResult first = headings.stream()
                .filter(heading -> anchorOf(heading.group(2)).equals(anchor))
                .findFirst()
                .orElseThrow(() -> new AssertionError("No heading of the page has the anchor #" + anchor));
        int end = headings.stream()
                .filter(heading -> heading.start() > first.start()
                        && heading.group(1).length() <= first.group(1).length())
                .mapToInt(MatchResult::start)
                .findFirst()
                .orElse(text.length());
        steps.region(first.start(), end);
    }

    /** The anchor that GitHub gives a heading. */
    private static String anchorOf(String title) {
        return title.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").replace(' ', '-');
    }

    private static String value(String comments, String key, String otherwise) {
        Matcher comment = Pattern.compile("<!-- " + key + ": (\\S+) -->").matcher(comments);
        return comment.find() ? comment.group(1) : otherwise;
    }
}
