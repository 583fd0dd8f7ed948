package dev.glomers.bench.jepsen;

import dev.glomers.bench.support.CutLines;
import dev.glomers.bench.support.store.LogTimes;
import dev.glomers.checkers.history.StoreFile;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the logs of all nodes of a store in the order of its {@link LogTimes}, without holding them in memory. */
final class TimedNodeLogs implements Closeable {
    private static final Pattern FILE = Pattern.compile("(.+)\\.log(" + Pattern.quote(StoreFile.PACKED) + ")?");
    private static final int MAX_LINE_BYTES = 1 << 20;

    private final SortedMap<String, Path> files;
    private final Map<String, CutLines> open = new TreeMap<>();
    private final long originMicros;
    private final @Nullable CutLines times;
    private Optional<LogTimes.Burst> next = Optional.empty();

    /** @param originMicros the time in jepsen.log that is 0 in the history */
    TimedNodeLogs(Path store, long originMicros) throws IOException {
        this.files = files(store);
        this.originMicros = originMicros;
        Optional<Path> file = timesIn(store);
        this.times = file.isPresent() ? new CutLines(StoreFile.open(file.get()), MAX_LINE_BYTES) : null;
        advance();
    }

    static Optional<Path> timesIn(Path store) {
        return StoreFile.find(store.resolve(LogTimes.FILE));
    }

    /** The log of each node. */
    static SortedMap<String, Path> files(Path store) {
        SortedMap<String, Path> files = new TreeMap<>();
        Path directory = store.resolve("node-logs");
        for (File each : Objects.requireNonNullElse(directory.toFile().listFiles(), new File[0])) {
            Path file = each.toPath();
            Matcher name = FILE.matcher(String.valueOf(file.getFileName()));
            if (name.matches() && Files.isRegularFile(file)) {
                files.put(name.group(1), file);
            }
        }
        return files;
    }

    private void advance() throws IOException {
        next = times != null && times.next() ? LogTimes.Burst.parse(times.text()) : Optional.empty();
    }

    /** Passes on the lines that the nodes wrote while jepsen.log had at most this number of entries. */
    void takeUntil(long entries, Consumer<TimelineEntry> reader) throws IOException {
        takeWhile(burst -> burst.entriesBefore() <= entries, reader);
    }

    /** Passes on the lines that the nodes wrote before this time of the history. */
    void takeBefore(long micros, Consumer<TimelineEntry> reader) throws IOException {
        takeWhile(burst -> burst.micros() - originMicros < micros, reader);
    }

    private void takeWhile(Predicate<LogTimes.Burst> isDue, Consumer<TimelineEntry> reader) throws IOException {
        while (next.isPresent() && isDue.test(next.get())) {
            LogTimes.Burst burst = next.get();
            take(burst.node(), burst.lines(), OptionalLong.of(burst.micros() - originMicros), reader);
            advance();
        }
    }

    /** Passes on the lines that are left, node by node and without times. */
    void takeRest(Consumer<TimelineEntry> reader) throws IOException {
        for (String node : files.keySet()) {
            take(node, Long.MAX_VALUE, OptionalLong.empty(), reader);
        }
    }

    private void take(String node, long count, OptionalLong micros, Consumer<TimelineEntry> reader) throws IOException {
        Path file = files.get(node);
        if (file == null) {
            return;
        }
        CutLines lines = open.get(node);
        if (lines == null) {
            lines = new CutLines(StoreFile.open(file), MAX_LINE_BYTES);
            open.put(node, lines);
        }
        for (long i = 0; i < count && lines.next(); i++) {
            reader.accept(new TimelineEntry(micros, TimelineEntry.Kind.LOG, node, List.of(), lines.text()));
        }
    }

    @Override
    public void close() throws IOException {
        try (times) {
            for (CutLines lines : open.values()) {
                lines.close();
            }
        }
    }
}
