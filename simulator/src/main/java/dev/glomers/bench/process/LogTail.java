package dev.glomers.bench.process;

import dev.glomers.bench.process.nodelog.LoggedAssertions;
import dev.glomers.bench.process.nodelog.Panic;
import dev.glomers.bench.process.nodelog.Panics;
import dev.glomers.bench.sim.QuotedOutput;
import dev.glomers.checkers.text.ControlCharacters;
import dev.glomers.checkers.text.Cut;
import dev.glomers.checkers.text.Secrets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** The last lines of a log, and its last panic and failed assertion, even if they are further back. Thread-safe. */
public final class LogTail {
    private static final int EXCERPT_LINES = 8;
    private static final int LINES_AFTER_STACK = 3;
    private static final int BATCH_LENGTH = 1 << 15;

    /** As many lines as Maelstrom keeps. */
    private final RecentLines recent = new RecentLines(32, 500);

    private final Panics panics = new Panics();
    private final LoggedAssertions assertions = new LoggedAssertions();

    /** The lines that have not been searched yet. A batch is faster than a line after each step of a node. */
    private final List<String> unsearched = new ArrayList<>();

    private long unsearchedLength;

    public synchronized void add(String written) {
        String line = Secrets.maskOutput(written);
        recent.add(line);
        unsearched.add(line);
        unsearchedLength += line.length() + 1;
        if (unsearchedLength > BATCH_LENGTH) {
            search();
        }
    }

    private void search() {
        for (String line : unsearched) {
            panics.line(line);
            assertions.line(line);
        }
        unsearched.clear();
        unsearchedLength = 0;
    }

    synchronized Optional<LoggedAssertions.Failure> assertionWithin(int lines) {
        search();
        return assertions.lastWithin(lines);
    }

    /** The last error that the runtime of a language reported, such as an exception with its stack. */
    public synchronized Optional<Panic> panic() {
        search();
        return panics.last();
    }

    /** The last lines, without those up to the end of the panic. */
    synchronized List<String> linesAfterPanic() {
        search();
        List<String> lines = recent.all();
        return lines.subList((int) Math.max(0, lines.size() - panics.linesAfterLast()), lines.size());
    }

    /** The message of the panic, or else the last line that is not blank; may be empty. */
    public String inShort() {
        return panic().map(Panic::describeBriefly)
                .or(() -> recent.all().stream()
                        .filter(line -> !line.isBlank())
                        .reduce((before, last) -> last)
                        .map(last -> QuotedOutput.of(last.strip(), 200)))
                .orElse("");
    }

    /** The last lines. If the panic is further back, its message and stack, and a few of the last lines. */
    public String text() {
        List<String> lines = recent.all();
        Optional<Panic> panic = panic().filter(found -> lines.stream().noneMatch(line -> isFirstLine(found, line)));
        if (panic.isEmpty()) {
            return joined(lines);
        }
        List<String> shown = new ArrayList<>();
        shown.add(panic.get().message());
        panic.get().frames().forEach(frame -> shown.add("    " + frame));
        List<String> behind = lines.subList(Math.max(0, lines.size() - 5), lines.size());
        if (!panic.get().frames().containsAll(behind.stream().map(String::strip).toList())) {
            shown.add("...");
            shown.addAll(behind);
        }
        return joined(shown);
    }

    /** A few indented lines for the text about a crash: the stack of the panic without its message, and the last lines. */
    String excerpt() {
        Optional<Panic> panic = panic();
        List<String> lines = new ArrayList<>(panic.map(Panic::frames).orElse(List.of()));
        if (lines.size() > EXCERPT_LINES + 1) {
            // The innermost frame comes first in some languages, and last in others.
            lines.subList(EXCERPT_LINES / 2, lines.size() - EXCERPT_LINES / 2).clear();
            lines.add(EXCERPT_LINES / 2, "...");
        }
        lines.addAll(
                panic.isPresent() ? last(linesAfterPanic(), LINES_AFTER_STACK) : last(recent.all(), EXCERPT_LINES));
        return joined(lines).indent(2).stripTrailing();
    }

    private static String joined(List<String> lines) {
        return ControlCharacters.withoutColours(String.join("\n", lines));
    }

    private static List<String> last(List<String> lines, int count) {
        List<String> filled = lines.stream().filter(line -> !line.isBlank()).toList();
        return filled.subList(Math.max(0, filled.size() - count), filled.size());
    }

    private static boolean isFirstLine(Panic panic, String line) {
        String beginning = panic.message().split("; caused by ", 2)[0];
        return !line.isBlank() && (line.contains(beginning) || beginning.startsWith(line.strip()));
    }

    /** The last lines of some output. Thread-safe. */
    static final class RecentLines {
        private final int capacity;
        private final int maxLength;
        private final Deque<String> lines = new ArrayDeque<>();

        RecentLines(int capacity, int maxLength) {
            this.capacity = capacity;
            this.maxLength = maxLength;
        }

        synchronized void add(String line) {
            if (lines.size() == capacity) {
                lines.removeFirst();
            }
            lines.addLast(Cut.at(line, maxLength, "..."));
        }

        synchronized List<String> all() {
            return List.copyOf(lines);
        }
    }
}
