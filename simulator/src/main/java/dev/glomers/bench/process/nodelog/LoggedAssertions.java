package dev.glomers.bench.process.nodelog;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the last failed assertion in a log, which it reads line by line. Servers have their own macros for assertions, and
 * may print hundreds of lines after one. All of them say that it failed, and name its source line in the same line of
 * the log or in the next. Not thread-safe.
 */
public final class LoggedAssertions {
    /** The last alternatives are glog's CHECK, glog's level FATAL, and a panic of Redis. */
    private static final Pattern FAILURE = Pattern.compile("(?i:(?:assert(?:ion)?|invariant)\\b.*?\\b(?:fail|violat)"
            + "|(?:failed|failing|fatal) ?\\w{0,8}assert)"
            + "|\\] Check failed: |^F\\d{4,8} |Guru Meditation: ");

    /** Nodes log a lot, so the pattern only sees lines that have one of these, or begin with F. */
    private static final List<String> NEEDED = List.of("ssert", "SSERT", "nvariant", "Check failed", "Guru");

    /** Such as {@code log.c:12}, {@code log.cc line 12} or {@code "log.c", Line: 12}, but not a host with its port. */
    private static final Pattern SOURCE_LINE =
            Pattern.compile("(?<![\\w-])([\\w-]++\\.(?:[ch](?:pp|xx)?|cc|hh|ic|inl|go|rs|zig|java|py|js))"
                    + "(?:: ?|\\W{1,3}[Ll]ine\\W{1,3})(\\d+)");

    /**
     * @param site such as {@code kvstore.c:958}
     * @param text the one or two lines of the log, joined
     */
    public record Failure(String site, String text) {}

    private Optional<Failure> last = Optional.empty();
    private long linesAfterLast;
    /** The previous line, if it reported a failure without a source line. */
    private Optional<String> heading = Optional.empty();

    public void line(String raw) {
        linesAfterLast++;
        if (heading.isPresent() || raw.startsWith("F") || hasNeededWord(raw)) {
            read(Panics.clean(raw).strip());
        }
    }

    private static boolean hasNeededWord(String line) {
        for (String word : NEEDED) {
            if (line.contains(word)) {
                return true;
            }
        }
        return false;
    }

    private void read(String line) {
        Optional<String> before = heading;
        heading = Optional.empty();
        Matcher failure = FAILURE.matcher(line);
        if (!failure.find()) {
            before.ifPresent(first -> siteIn(line).ifPresent(site -> remember(site, first + " " + line)));
            return;
        }
        // A source line further left may be only that of the logger's caller.
        Optional<String> site = siteIn(line.substring(failure.start())).or(() -> siteIn(line));
        if (site.isPresent()) {
            remember(site.get(), line);
        } else if (last.isPresent() && linesAfterLast == 1) {
            // InnoDB prints the condition after the source line.
            last = Optional.of(new Failure(last.get().site(), last.get().text() + " " + line));
        } else {
            heading = Optional.of(line);
        }
    }

    private void remember(String site, String text) {
        last = Optional.of(new Failure(site, text));
        linesAfterLast = 0;
    }

    private static Optional<String> siteIn(String text) {
        return SOURCE_LINE.matcher(text).results().findFirst().map(found -> found.group(1) + ":" + found.group(2));
    }

    /** The last failure, unless more than this many lines have followed it. */
    public Optional<Failure> lastWithin(int lines) {
        return linesAfterLast <= lines ? last : Optional.empty();
    }
}
