package dev.glomers.runner.cli.single;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds what web pages and joined lines do to a {@code maelstrom test} line, before anything else reads it. Maelstrom
 * passes a damaged flag to the node, so the test would run without it. Any other command line refuses such a word anyway.
 */
public final class PastedWords {
    /** Only a value can have an ordinary space, and then neither at its ends nor before a flag. */
    private static final Pattern DAMAGE = Pattern.compile(String.join(
            "|",
            "[\\p{Cf}\\p{Z}&&[^ ]]", // An invisible character or a no-break space.
            "^-?[\\p{Pd}\u2212&&[^-]]", // A dash that is not a hyphen.
            "^[\\s\\\\]|\\s$|\\s(--[a-z]|-w\\b)")); // What is left of a joined line.

    private static final Pattern OUR_COMMAND_FLAGS = Pattern.compile("--(node|build|label)(=.*)?", Pattern.DOTALL);

    private PastedWords() {}

    /** The message for a line that has Maelstrom's flag {@code --bin}, and a damaged word before {@code --}. */
    public static Optional<String> mistake(List<String> line) {
        List<String> words = line.stream().takeWhile(word -> !word.equals("--")).toList();
        // A command line in the value of --node or --build may have a flag --bin of its own, as that of Cargo does.
        if (words.stream().anyMatch(OUR_COMMAND_FLAGS.asMatchPredicate())) {
            return Optional.empty();
        }
        Optional<String> damaged = words.stream().filter(DAMAGE.asPredicate()).findFirst();
        if (damaged.isEmpty()) {
            return Optional.empty();
        }
        String corrected = corrected(line);
        if (Stream.of(corrected.split(" ", -1)).noneMatch(MaelstromLine::isBin)) {
            return Optional.empty();
        }
        return Optional.of(
                "\"" + damaged.get() + "\" has a stray character, such as a long dash, a no-break space or the \\"
                        + " of a joined line. Maelstrom would pass such a flag to your node, and test without it. Write:\n    glomers "
                        + corrected);
    }

    private static String corrected(List<String> line) {
        String visible = String.join(" ", line).replaceAll("\\p{Cf}", "");
        String spaced = visible.replaceAll("[\\s\\p{Z}\\\\]+", " ").strip();
        String withShortFlag = spaced.replaceAll(" [\\p{Pd}\u2212]w ", " -w ");
        return withShortFlag.replaceAll(" -?[\\p{Pd}\u2212&&[^-]][\\p{Pd}\u2212]?(?=[a-z])", " --");
    }
}
