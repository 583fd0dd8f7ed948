package dev.glomers.bench.jepsen;

import dev.glomers.bench.check.StoredJournal;
import dev.glomers.bench.check.StoredSpacetime;
import dev.glomers.bench.jepsen.TimelineEntry.Kind;
import dev.glomers.bench.support.store.TestLog;
import dev.glomers.bench.support.store.TestMap;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.EdnException;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.HistoryFile;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.StoreFile;
import dev.glomers.checkers.picture.Scene;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The logs, operations, faults and messages of a store in the order in which they happened, on the time axis of its
 * history. It reads the stores of the bench and of Maelstrom, packed or not, as far as they have the data.
 */
public final class StoredTimeline {
    private static final String OPTIONS = "Running test:";
    private static final String OF_STDERR = " stderr";

    private final Path store;
    private final History history;
    private final Optional<Scene> scene;
    private final Map<?, ?> options;
    private final Set<String> participants = new LinkedHashSet<>();
    private double firstSeconds = Double.NaN;
    private double originSeconds = Double.NaN;
    private boolean isOfBench;

    public StoredTimeline(Path store) throws IOException {
        this(store, historyIn(store));
    }

    /** For a caller who has read the store's history. */
    StoredTimeline(Path store, History history) throws IOException {
        this.store = store;
        this.history = history;
        this.scene = StoredSpacetime.scene(store, history);
        this.options = TestMap.read(store).<Map<?, ?>>map(TestMap::entries).orElse(Map.of());
        scene.ifPresent(known -> participants.addAll(known.nodes()));
        participants.addAll(TimedNodeLogs.files(store).keySet());
        LogEntry.read(log(), this::survey, line -> {});
    }

    private static History historyIn(Path store) throws IOException {
        Optional<Path> file = StoreFile.find(store.resolve("history.edn"));
        try {
            return file.isPresent() ? HistoryFile.read(file.get()) : new History(List.of());
        } catch (EdnException e) {
            // The test was killed while it wrote the file. Its log has the ops, too.
            return new History(List.of());
        }
    }

    private Path log() {
        return store.resolve("jepsen.log");
    }

    private void survey(LogEntry entry) {
        if (Double.isNaN(firstSeconds)) {
            firstSeconds = entry.seconds();
            isOfBench = entry.logger().isEmpty();
        }
        if (Double.isNaN(originSeconds) && entry.message().equals(TestLog.ORIGIN)) {
            originSeconds = entry.seconds();
        }
        TimelineMessages.of(entry, 0).ifPresent(message -> participants.addAll(message.peers()));
    }

    /** The nodes of the test, and whoever else received or sent one of the stored messages. */
    public List<String> participants() {
        return List.copyOf(participants);
    }

    /** False if the test ended before its nodes were ready. Its times then count from the start of the nodes. */
    public boolean hasOrigin() {
        return !Double.isNaN(originSeconds) || history.size() > 0;
    }

    /** False if the directory with the nodes' logs is missing. */
    public boolean hasLogs() {
        return Files.isDirectory(store.resolve("node-logs")) || isSet("log-stderr");
    }

    /** False if the nodes wrote lines whose times were not stored, as by Maelstrom without our patch, and by earlier releases. */
    public boolean hasTimesOfLogs() {
        return TimedNodeLogs.timesIn(store).isPresent()
                || isSet("log-stderr")
                || TimedNodeLogs.files(store).values().stream()
                        .allMatch(file -> file.toFile().length() == 0);
    }

    /** Tells without reading the history and the logs. Maelstrom has these times only with the option {@code log-stderr}. */
    static boolean mayHaveTimesOfLogs(Path store) throws IOException {
        return TimedNodeLogs.timesIn(store).isPresent()
                || TestMap.read(store)
                        .filter(test -> Boolean.TRUE.equals(Edn.at(test.entries(), "log-stderr")))
                        .isPresent();
    }

    public boolean hasMessages() {
        return isOfBench
                ? isSet("log-net-send") && isSet("log-net-recv")
                : scene.isPresent() && Files.isDirectory(store.resolve("net-journal"));
    }

    private boolean isSet(String option) {
        return Boolean.TRUE.equals(Edn.at(options, option));
    }

    /** Passes on all entries in order. The lines of logs that have no times come last. */
    public void read(Consumer<TimelineEntry> reader) throws IOException {
        read(reader, true);
    }

    /** The same without the messages, which take longest to read. */
    void readWithoutMessages(Consumer<TimelineEntry> reader) throws IOException {
        read(
                entry -> {
                    if (entry.kind() != Kind.MESSAGE) {
                        reader.accept(entry);
                    }
                },
                false);
    }

    /** Passes on the lines of the nodes' logs that have times, in order, and perhaps other entries between them. */
    void readTimedLines(Consumer<TimelineEntry> reader) throws IOException {
        if (TimedNodeLogs.timesIn(store).isEmpty()) {
            readWithoutMessages(reader);
            return;
        }
        try (TimedNodeLogs logs = nodeLogs()) {
            logs.takeBefore(Long.MAX_VALUE, reader);
        }
    }

    private TimedNodeLogs nodeLogs() throws IOException {
        return new TimedNodeLogs(store, Math.round(zeroSeconds() * 1e6));
    }

    private void read(Consumer<TimelineEntry> reader, boolean readsJournal) throws IOException {
        try (TimedNodeLogs logs = nodeLogs()) {
            Merge merge = new Merge(logs, reader, readsJournal);
            LogEntry.read(log(), merge::add, line -> {});
            merge.finish();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private double zeroSeconds() {
        return Double.isNaN(originSeconds) ? firstSeconds : originSeconds;
    }

    /** Follows jepsen.log, and inserts the entries of the other files at their positions. */
    private final class Merge {
        private final TimedNodeLogs logs;
        private final Consumer<TimelineEntry> reader;
        private final TimelineOps ops = new TimelineOps(store, history, scene);

        /** Whether the nodes' lines come from their copies in jepsen.log, since only those have times. */
        private final boolean usesCopies = TimedNodeLogs.timesIn(store).isEmpty() && isSet("log-stderr");

        /** The bench logs every event in its true order. Maelstrom's ops and messages have their own clocks. */
        private final Deque<TimelineEntry> placedByTime = new ArrayDeque<>();

        private long entries;
        private int opIndex;

        Merge(TimedNodeLogs logs, Consumer<TimelineEntry> reader, boolean readsJournal) {
            this.logs = logs;
            this.reader = reader;
            placedByTime.addAll(isOfBench ? List.of() : opsAndMessages(readsJournal));
        }

        private List<TimelineEntry> opsAndMessages(boolean readsJournal) {
            List<TimelineEntry> all = new ArrayList<>();
            history.forEach(op -> all.add(ops.of(op, Math.max(0, op.timeNanos()) / 1_000)));
            if (readsJournal && scene.isPresent()) {
                StoredJournal.read(store, history)
                        .events()
                        .forEach(event -> TimelineMessages.of(event).ifPresent(all::add));
            }
            all.sort(Comparator.comparingLong(entry -> entry.micros().orElseThrow()));
            return all;
        }

        void add(LogEntry entry) {
            long micros = Math.round((entry.seconds() - zeroSeconds()) * 1e6);
            try {
                if (isOfBench) {
                    logs.takeUntil(entries++, reader);
                } else {
                    takeBefore(micros);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            converted(entry, micros).ifPresent(reader);
        }

        /** Passes on what Maelstrom has in other files than its log. */
        private void takeBefore(long micros) throws IOException {
            while (!placedByTime.isEmpty() && placedByTime.element().micros().orElseThrow() < micros) {
                TimelineEntry next = placedByTime.remove();
                logs.takeBefore(next.micros().orElseThrow(), reader);
                reader.accept(next);
            }
            logs.takeBefore(micros, reader);
        }

        private Optional<TimelineEntry> converted(LogEntry entry, long micros) {
            if (TimelineOps.isOp(entry)) {
                return op(entry, opIndex++, micros);
            }
            String text = String.join(
                    "\n",
                    Stream.concat(Stream.of(entry.message()), entry.more().stream())
                            .toList());
            if (entry.thread().endsWith(OF_STDERR)) {
                String node = entry.thread().substring(0, entry.thread().length() - OF_STDERR.length());
                return Optional.of(new TimelineEntry(micros, Kind.LOG, node, List.of(), text))
                        .filter(copy -> usesCopies);
            }
            if (entry.message().startsWith(OPTIONS)) {
                return Optional.empty();
            }
            return TimelineMessages.of(entry, micros)
                    .or(() -> Optional.of(new TimelineEntry(micros, Kind.TEST, "", namedIn(text), text.strip())));
        }

        private Optional<TimelineEntry> op(LogEntry entry, int index, long micros) {
            if (history.size() == 0) {
                return Optional.of(ops.of(entry, index, micros));
            }
            List<Op> all = history.ops();
            return isOfBench && index < all.size() ? Optional.of(ops.of(all.get(index), micros)) : Optional.empty();
        }

        private List<String> namedIn(String text) {
            return Stream.of(text.split("[^\\w-]+", -1))
                    .filter(participants::contains)
                    .distinct()
                    .toList();
        }

        void finish() throws IOException {
            takeBefore(Long.MAX_VALUE);
            if (!usesCopies) {
                logs.takeRest(reader);
            }
        }
    }
}
