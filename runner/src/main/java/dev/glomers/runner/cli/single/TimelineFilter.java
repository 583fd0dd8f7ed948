package dev.glomers.runner.cli.single;

import dev.glomers.bench.jepsen.TimelineEntry;
import dev.glomers.bench.jepsen.TimelineEntry.Kind;
import dev.glomers.bench.support.Nearest;
import dev.glomers.runner.support.UserError;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags of {@code glomers logs} that select entries of the timeline. */
final class TimelineFilter {
    private static final Pattern TIME = Pattern.compile("([-+]?\\d{1,9}(?:\\.\\d{1,9})?) *(s|ms)?");

    @Option(
            names = "--node",
            paramLabel = "NAME",
            split = ",",
            description = "Show only what concerns these nodes or services, such as `n0,n2` or `db`. Faults are"
                    + " still shown.")
    private List<String> nodes = new ArrayList<>();

    @Option(
            names = "--from",
            paramLabel = "TIME",
            description = "Begin at this time, in seconds from the first operation, such as `1.5`, `1500ms` or `-2`.")
    private @Nullable String from;

    @Option(names = "--until", paramLabel = "TIME", description = "End at this time, which is included.")
    private @Nullable String until;

    @Option(
            names = "--grep",
            paramLabel = "REGEX",
            description = "Show only the entries whose text contains this regular expression. Begin it with `(?i)`"
                    + " to ignore case.")
    private @Nullable String grep;

    @Option(
            names = "--kind",
            paramLabel = "KIND",
            split = ",",
            description = "Show only these kinds of entries: `log`, `op`, `fault`, `test` or `message`. Default: all"
                    + " but `message`.")
    private List<String> kinds = new ArrayList<>();

    @Option(names = "--messages", description = "Also show each message when it is sent, and when it arrives.")
    private boolean showsMessages;

    Set<Kind> kinds() {
        Set<Kind> chosen =
                kinds.isEmpty() ? EnumSet.complementOf(EnumSet.of(Kind.MESSAGE)) : EnumSet.noneOf(Kind.class);
        List<String> labels = Stream.of(Kind.values()).map(Kind::label).toList();
        for (String label : kinds) {
            UserError.require(
                    labels.contains(label), "--kind", "\"" + label + "\"", "one of " + String.join(", ", labels));
            chosen.add(Kind.values()[labels.indexOf(label)]);
        }
        if (showsMessages) {
            chosen.add(Kind.MESSAGE);
        }
        return chosen;
    }

    /** Whether entries without a time are left out. */
    boolean limitsTime() {
        return from != null || until != null;
    }

    /** @throws UserError if the value of a flag is wrong */
    Predicate<TimelineEntry> predicate() {
        Set<Kind> shown = kinds();
        long first = from == null ? Long.MIN_VALUE : micros("--from", from);
        long last = until == null ? Long.MAX_VALUE : micros("--until", until);
        UserError.require(first <= last, "--until", until + ", which is before --from " + from, "a later time");
        Pattern text = pattern(grep == null ? "" : grep);
        return entry -> shown.contains(entry.kind())
                && (!limitsTime() || entry.micros().stream().anyMatch(time -> time >= first && time <= last))
                && (nodes.isEmpty() || entry.kind() == Kind.FAULT || concernsNodes(entry))
                && text.matcher(entry.text()).find();
    }

    private boolean concernsNodes(TimelineEntry entry) {
        return nodes.stream()
                .anyMatch(name ->
                        names(name, entry.node()) || entry.peers().stream().anyMatch(peer -> names(name, peer)));
    }

    /** The nodes of the service {@code app} are {@code app-1}, {@code app-2} and so on. */
    private static boolean names(String name, String node) {
        return node.equals(name)
                || node.startsWith(name + "-")
                        && node.substring(name.length() + 1).matches("\\d+");
    }

    /** @throws UserError if {@code --node} names none of these */
    void requireKnown(List<String> known) {
        for (String name : nodes) {
            if (known.stream().noneMatch(node -> names(name, node))) {
                String hint = Nearest.hint(name, known);
                throw new UserError("--node: found \"" + name + "\", which is no node or service of this test"
                        + (hint.isEmpty() ? "" : "; " + hint)
                        + (known.isEmpty() ? "" : "\n    expected one of " + String.join(", ", known)));
            }
        }
    }

    private static long micros(String flag, String text) {
        Matcher time = TIME.matcher(text.strip());
        UserError.require(
                time.matches(),
                flag,
                "\"" + text + "\"",
                "seconds from the first operation, such as 1.5, 1500ms or -2");
        return new BigDecimal(time.group(1))
                .movePointRight("ms".equals(time.group(2)) ? 3 : 6)
                .longValue();
    }

    private static Pattern pattern(String regex) {
        try {
            return Pattern.compile(regex);
        } catch (PatternSyntaxException e) {
            throw new UserError("--grep: found \"" + regex + "\", which is not a regular expression: "
                    + e.getDescription() + "\n    write a backslash before a character such as [ or ( to match it");
        }
    }
}
