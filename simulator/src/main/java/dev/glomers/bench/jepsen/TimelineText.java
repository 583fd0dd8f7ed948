package dev.glomers.bench.jepsen;

import dev.glomers.bench.support.store.Store;
import dev.glomers.checkers.history.StoreFile;
import dev.glomers.checkers.text.ControlCharacters;
import dev.glomers.checkers.text.Cut;
import dev.glomers.checkers.text.Secrets;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The entries of a timeline as text in four columns: time, node, kind and text. */
public final class TimelineText {
    private static final int MAX_FILE_LENGTH = 16 << 20;
    private static final int MAX_LINE_LENGTH = 500;

    private final String columns;

    public TimelineText(List<String> nodes) {
        int width = Math.max(1, nodes.stream().mapToInt(String::length).max().orElse(1));
        this.columns = "%11s  %-" + width + "s  %-7s  ";
    }

    /** Each line has the columns, so that no text of a node can pass for another entry. */
    public List<String> lines(TimelineEntry entry) {
        String time = entry.micros().isPresent()
                ? BigDecimal.valueOf(entry.micros().getAsLong(), 6).toPlainString() + "s"
                : "?";
        String node = entry.node().isEmpty() ? "-" : ControlCharacters.escaped(entry.node());
        String beginning = String.format(
                Locale.ROOT,
                columns,
                time,
                node.replace('\n', ' '),
                entry.kind().label());
        String text = ControlCharacters.escaped(Secrets.maskOutput(entry.text()));
        return Stream.of(text.split("\n", -1)).map(line -> beginning + line).toList();
    }

    /** Writes the timeline of a store into it, without the messages, for those who read the test in a browser. */
    public static void writeInto(Path store) {
        try {
            write(store);
        } catch (IOException | RuntimeException e) {
            // A crash can leave any damage in a store, and its verdict matters more than this file.
        }
    }

    private static void write(Path store) throws IOException {
        StoredTimeline timeline = new StoredTimeline(store);
        TimelineText format = new TimelineText(timeline.participants());
        StringBuilder text = new StringBuilder();
        timeline.readWithoutMessages(entry -> {
            if (text.length() < MAX_FILE_LENGTH) {
                format.lines(entry).forEach(line -> text.append(shortened(line)).append('\n'));
            }
        });
        if (!timeline.hasTimesOfLogs()) {
            text.insert(
                    0,
                    "The nodes' lines come last, because Maelstrom stores their times only with the option log-stderr.\n");
        }
        if (text.length() >= MAX_FILE_LENGTH) {
            text.append("This file ends here. glomers logs prints the whole timeline.\n");
        }
        if (!text.isEmpty()) {
            StoreFile.write(store.resolve(Store.TIMELINE), text.toString());
        }
    }

    /** The ends of an entry matter most: the op with its time, and the anomaly that it proves. */
    private static String shortened(String line) {
        return line.length() <= MAX_LINE_LENGTH
                ? line
                : Cut.at(line, MAX_LINE_LENGTH - 100, " ... ")
                        + line.substring(line.offsetByCodePoints(line.length(), -90));
    }
}
