package dev.glomers.bench.jepsen;

import dev.glomers.bench.support.CutLines;
import dev.glomers.checkers.history.StoreFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An entry of a harness's log, with the lines up to the next entry.
 *
 * @param time a date with the time of day, or in the logs of our bench a number of seconds
 * @param thread such as {@code n0 stdout}
 * @param logger such as {@code maelstrom.process}; empty in the logs of our bench
 * @param message the rest of the first line
 * @param more the lines that follow, some hundreds at most
 */
record LogEntry(String time, String thread, String logger, String message, List<String> more) {
    /** A node can make the harness write an endless log. */
    private static final int MAX_LINES = 2_000_000;

    private static final int MAX_LINE_BYTES = 2_000;
    /** Enough for the last 32 lines of stdout and of stderr. */
    private static final int MAX_LINES_OF_ENTRY = 200;

    /** {@code 2026-11-30 21:08:33,099{GMT}<tab>INFO<tab>[jepsen node n0] maelstrom.net: Starting}: jepsen.log. */
    private static final Pattern JEPSEN = Pattern.compile(
            "(\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d,\\d{3})\\{\\w+}\\t[A-Z]+\\t\\[([^]]*)] (\\S+): (.*)");
    /** {@code INFO [2026-11-23 08:41:22,331] jepsen node n0 - maelstrom.net Starting}: Maelstrom's console. */
    private static final Pattern CONSOLE =
            Pattern.compile("[A-Z]+ \\[(\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d,\\d{3})] (.+?) - (\\S+) (.*)");
    /** {@code T+1.250000<tab>WARN<tab>[test runner] Node n0 was}: jepsen.log of our bench, which names no logger. */
    private static final Pattern BENCH = Pattern.compile("T\\+(\\d+\\.\\d+)\\t[A-Z]+\\t\\[([^]]*)] ()(.*)");

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss,SSS", Locale.ROOT);

    /** The entry that begins with this line; empty if the line belongs to the entry before it. */
    static Optional<LogEntry> begunBy(String line) {
        for (Pattern form : List.of(BENCH, JEPSEN, CONSOLE)) {
            Matcher entry = form.matcher(line);
            if (entry.matches()) {
                return Optional.of(new LogEntry(
                        entry.group(1), entry.group(2), entry.group(3), entry.group(4), new ArrayList<>()));
            }
        }
        return Optional.empty();
    }

    /** The message with the lines behind it, up to a blank one. */
    String paragraph() {
        Stream<String> behind = more.stream().takeWhile(line -> !line.isBlank());
        return Stream.concat(Stream.of(message), behind).collect(Collectors.joining("\n"));
    }

    /** Its time, counted from the same moment for all entries, or NaN if it is no date. Parsing is slow, and few entries need it. */
    double seconds() {
        if (logger.isEmpty()) {
            return Double.parseDouble(time);
        }
        try {
            LocalDateTime date = LocalDateTime.parse(time, TIME);
            return date.toEpochSecond(ZoneOffset.UTC) + date.getNano() / 1e9;
        } catch (DateTimeParseException e) {
            return Double.NaN;
        }
    }

    /** Reads all entries of a file. If reading fails, it stops there. */
    static void read(Path file, Consumer<LogEntry> entries, Consumer<String> lines) {
        // The entry that is being read, if there is one.
        Deque<LogEntry> open = new ArrayDeque<>();
        eachLine(file, line -> {
            lines.accept(line);
            Optional<LogEntry> begun = begunBy(line);
            if (begun.isPresent()) {
                open.forEach(entries);
                open.clear();
                open.add(begun.get());
            } else if (!open.isEmpty() && open.element().more().size() < MAX_LINES_OF_ENTRY) {
                open.element().more().add(line);
            }
        });
        open.forEach(entries);
    }

    /** The first line that is not blank. */
    static Optional<String> firstLine(Path file) {
        List<String> lines = new ArrayList<>();
        eachLine(file, line -> {
            if (lines.isEmpty() && !line.isBlank()) {
                lines.add(line);
            }
        });
        return lines.stream().findFirst();
    }

    /** The last line behind the log's last entry that says something, which the frame of a stack does not. */
    static Optional<String> lastLine(Path file) {
        List<String> last = new ArrayList<>();
        eachLine(file, line -> {
            boolean isFrame = line.startsWith("\tat ") || line.startsWith("\t... ");
            if (begunBy(line).isPresent()) {
                last.clear();
            } else if (!line.isBlank() && !isFrame && !line.startsWith("Store: ")) {
                last.clear();
                last.add(line.strip());
            }
        });
        return last.stream().findFirst();
    }

    private static void eachLine(Path file, Consumer<String> take) {
        Optional<Path> found = StoreFile.find(file);
        if (found.isEmpty()) {
            return;
        }
        try (CutLines lines = new CutLines(StoreFile.open(found.get()), MAX_LINE_BYTES)) {
            while (lines.number() < MAX_LINES && lines.next()) {
                take.accept(lines.text());
            }
        } catch (IOException e) {
            // Use the part that was read.
        }
    }
}
