package dev.glomers.bench.process.nodelog;

import dev.glomers.checkers.text.ControlCharacters;
import dev.glomers.checkers.text.Cut;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds the last panic in a log, which it reads line by line with constant memory. Not thread-safe. */
public final class Panics {
    private static final int MAX_LINE = 500;

    /** Python's servers log these when a fault ends a connection, and go on. */
    private static final Pattern CONNECTION =
            Pattern.compile("(?:ConnectionReset|ConnectionAborted|BrokenPipe)Error\\b");

    /** In Rust, a thread that waits for a panicked one, or shares a lock with it, panics, too. */
    private static final Pattern CONSEQUENCE = Pattern.compile("PoisonError|value: Any \\{ \\.\\. \\}");

    /** How Java and Rust name the thread of an uncaught error in its first line. */
    private static final Pattern THREAD = Pattern.compile("Exception in thread \"(.*?)\" |thread '(.*?)' ");

    /** How Python and Ruby name it in the line before. */
    private static final Pattern THREAD_BEFORE = Pattern.compile(
            "Exception in thread ([^\"].*):$|#<Thread:\\w+[@ ](?:\\S*/)?(\\S+) .*terminated with exception");

    private static final Pattern TASK_BEFORE = Pattern.compile("future: <Task finished .*?coro=<([\\w.<>]+)\\(");

    /** Python prints an exception after the one that led to it, and names the thread only once. */
    private static final Pattern CHAINED = Pattern.compile("During handling of the above|The above exception was");

    private @Nullable PanicReader open;
    private @Nullable Panic last;
    private String before = "";
    private long linesAfterLast;
    private long linesAfterOpen;

    public void line(String raw) {
        String line = clean(raw);
        read(line, raw);
        before = line.isEmpty() ? before : line;
    }

    private void read(String line, String raw) {
        linesAfterLast++;
        linesAfterOpen++;
        if (open != null && open.takes(line, raw)) {
            linesAfterOpen = 0;
            return;
        }
        for (PanicForm form : PanicForm.thatMayBegin(line)) {
            if (form.begins(line, before)) {
                close();
                open = new PanicReader(form, line, raw, before, thread(line));
                linesAfterOpen = 0;
                return;
            }
        }
        if (open != null && !open.mayContinue(line, raw)) {
            close();
        }
    }

    /** See {@link Panic#thread}. */
    private String thread(String head) {
        if (last != null && CHAINED.matcher(before).lookingAt()) {
            return last.thread();
        }
        for (Matcher named : List.of(THREAD.matcher(head), THREAD_BEFORE.matcher(before))) {
            if (named.lookingAt()) {
                return "thread \"" + Objects.requireNonNullElse(named.group(1), named.group(2)) + "\"";
            }
        }
        Matcher task = TASK_BEFORE.matcher(before);
        return task.lookingAt() ? "task \"" + task.group(1) + "\"" : "";
    }

    /**
     * The last panic so far. Ignores panics that are only a consequence of another one. The stack may be incomplete.
     */
    public Optional<Panic> last() {
        return unfinished().or(() -> Optional.ofNullable(last));
    }

    /** How many lines have followed the {@link #last} panic, or the start of the log if there is none. */
    public long linesAfterLast() {
        return unfinished().isPresent() ? linesAfterOpen : linesAfterLast;
    }

    private Optional<Panic> unfinished() {
        return Optional.ofNullable(open).flatMap(PanicReader::panic).filter(this::counts);
    }

    private void close() {
        Panic found = open == null ? null : open.panic().orElse(null);
        if (found != null && counts(found)) {
            last = found;
            linesAfterLast = linesAfterOpen;
        }
        open = null;
    }

    private boolean counts(Panic found) {
        return !CONNECTION.matcher(found.message()).lookingAt()
                && (last == null || !CONSEQUENCE.matcher(found.message()).find());
    }

    /** Patterns see only the beginning of a long line. This continues what they have found there to the line's end. */
    static String whole(String found, String raw) {
        String line = ControlCharacters.withoutColours(Cut.at(raw, Panic.MAX_QUOTE, "..."));
        int start = raw.length() > MAX_LINE ? line.indexOf(found) : -1;
        return start < 0 ? found : line.substring(start).stripTrailing();
    }

    /** The beginning of a line of a log, without its colours. */
    public static String clean(String raw) {
        String line = raw.length() <= MAX_LINE ? raw : raw.substring(0, MAX_LINE);
        return ControlCharacters.withoutColours(line).stripTrailing();
    }
}
