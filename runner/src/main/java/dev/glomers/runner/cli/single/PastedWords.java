package dev.glomers.runner.cli.single;

import dev.glomers.bench.support.OptionWords;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Repairs what web pages and joined lines do to a {@code maelstrom test} line, before anything else reads it. Maelstrom
 * passes a damaged flag to the node, so the test would run without it. Any other command line refuses such a word.
 */
public final class PastedWords {
    /** Such as a zero-width space, a soft hyphen or a byte order mark. */
    private static final Pattern INVISIBLE = Pattern.compile("\\p{Cf}");

    /** The shell splits at no no-break space, and turns the {@code \} of a joined line into a space within a word. */
    private static final String GAP = "[\\s\\p{Z}\\\\]+";

    private static final Pattern AT_ENDS = Pattern.compile("^" + GAP + "|" + GAP + "$");
    private static final String DASH = "[\\p{Pd}\u2212]";
    private static final Pattern FLAG =
            Pattern.compile(DASH + "+([A-Za-z](?:[A-Za-z0-9]|" + DASH + ")*)(=.*)?", Pattern.DOTALL);

    /** A value can have ordinary spaces, but neither no-break spaces nor another flag. */
    private static final Pattern BETWEEN_WORDS = Pattern.compile(
            "\\s*[\\p{Z}&&[^ ]][\\s\\p{Z}]*|" + GAP + "(?=(?:" + DASH + "{2}|[" + DASH + "&&[^-]])[A-Za-z]|-w\\b)");

    private static final Pattern OUR_COMMAND_FLAGS = Pattern.compile("--(node|build|label)(=.*)?", Pattern.DOTALL);

    private PastedWords() {}

    /** Returns the line with its words repaired up to {@code --}, if it has Maelstrom's flag {@code --bin}. */
    public static List<String> repair(List<String> line, Consumer<String> warnings) {
        List<String> repaired = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        int next = 0;
        while (next < line.size() && !repaired.contains("--")) {
            String written = line.get(next++);
            if (written.isEmpty()) {
                repaired.add(written);
            }
            split(written).forEach(word -> repaired.add(withHyphens(word, written, notes)));
        }
        // A command line in the value of --node or --build may have a flag --bin of its own, as that of Cargo does.
        boolean isOurs = line.subList(0, next).stream().anyMatch(OUR_COMMAND_FLAGS.asMatchPredicate());
        if (isOurs || repaired.stream().noneMatch(MaelstromLine::isBin)) {
            return line;
        }
        notes.forEach(warnings);
        repaired.addAll(line.subList(next, line.size()));
        return repaired;
    }

    private static Stream<String> split(String written) {
        return BETWEEN_WORDS
                .splitAsStream(INVISIBLE.matcher(written).replaceAll(""))
                .map(word -> AT_ENDS.matcher(word).replaceAll(""))
                .filter(word -> !word.isEmpty());
    }

    /** Many published lines for challenge 6c have an en dash in {@code --nemesis}, and so test no partition. */
    private static String withHyphens(String word, String written, List<String> notes) {
        Matcher parts = FLAG.matcher(word);
        if (!parts.matches()) {
            return word;
        }
        OptionalInt dash = OptionWords.foreignDash(word);
        String name = parts.group(1).replaceAll(DASH, "-");
        String hyphens = dash.isEmpty() ? word.substring(0, parts.start(1)) : name.length() == 1 ? "-" : "--";
        String flag = hyphens + name + word.substring(parts.end(1));
        if (!flag.equals(written)) {
            String damage = dash.isPresent()
                    ? " begins with " + OptionWords.nameOfDash(dash.getAsInt())
                    : " has a stray character, such as a no-break space or the \\ of a joined line";
            notes.add(word + damage + ". Glomers reads it as " + flag
                    + ", but Maelstrom passes it to your node, and tests without this option.");
        }
        return flag;
    }
}
