package dev.glomers.bench.support.store;

import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.edn.Tagged;
import dev.glomers.checkers.history.StoreFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.io.IOUtils;
import org.jspecify.annotations.Nullable;

/**
 * Reads the messages in {@code net-journal/} of a Maelstrom store. There is a file for each thread. The files can be
 * large, so they are merged as streams, with one event of each in memory. After a crash, the last messages may be missing.
 *
 * @see <a
 *     href="https://github.com/jepsen-io/maelstrom/blob/v0.2.4/src/maelstrom/net/journal.clj">maelstrom.net.journal</a>
 */
public final class NetJournal {
    private static final Pattern FILE = Pattern.compile(".*\\.fressian(" + Pattern.quote(StoreFile.PACKED) + ")?");

    /** Limits the memory of {@link #firstSent}. The messages that set up a test are much shorter together. */
    private static final long MAX_FIRST_LENGTH = 8 << 20;

    /** What a message takes beside its texts and lists, in the unit of that limit. */
    private static final int LENGTH_OF_MESSAGE = 100;

    private NetJournal() {}

    /** @param body with keywords as keys */
    public record Sent(long index, String src, String dest, Map<?, ?> body) {
        public @Nullable Object get(String key) {
            return body.get(Keyword.of(key));
        }
    }

    /**
     * The index counts all events. The time is since an arbitrary moment. Both events of a message have the same
     * {@code message}.
     */
    public record Event(long index, long timeNanos, boolean isSend, long message, Sent what) {}

    /** The messages that set up the test, and some more, in order. */
    public static List<Sent> firstSent(Path store) {
        List<Sent> sent = new ArrayList<>();
        long[] length = {0};
        merge(store, file -> {
            if (file.event().isSend()) {
                sent.add(file.event().what());
                length[0] += LENGTH_OF_MESSAGE + file.reader.lengths();
            }
            return length[0] < MAX_FIRST_LENGTH;
        });
        return sent;
    }

    /** Passes on all events in order. A file counts up to its first damage, and a store may have no journal. */
    public static void read(Path store, Consumer<Event> events) {
        merge(store, file -> {
            events.accept(file.event());
            return true;
        });
    }

    /** Passes on each message when it is sent. */
    public static void readSent(Path store, Consumer<Sent> messages) {
        read(store, event -> {
            if (event.isSend()) {
                messages.accept(event.what());
            }
        });
    }

    /** @param take gets the file that has the next event, and returns whether it wants more */
    private static void merge(Path store, Predicate<ThreadFile> take) {
        List<InputStream> streams = new ArrayList<>();
        Queue<ThreadFile> files = new PriorityQueue<>(
                Comparator.comparingLong(file -> file.event().index()));
        try {
            for (Path path : files(store.resolve("net-journal"))) {
                InputStream in = StoreFile.open(path);
                streams.add(in);
                ThreadFile file = new ThreadFile(in);
                if (file.advance()) {
                    files.add(file);
                }
            }
            for (ThreadFile file = files.poll(); file != null && take.test(file); file = files.poll()) {
                if (file.advance()) {
                    files.add(file);
                }
            }
        } catch (IOException e) {
            // There is no journal, or a part of it is missing, without which the rest would mislead.
        } finally {
            IOUtils.closeQuietly(streams.toArray(InputStream[]::new));
        }
    }

    /** The events of one thread, which are in order. */
    private static final class ThreadFile {
        private final BoundedFressianReader reader;
        private Optional<Event> current = Optional.empty();

        ThreadFile(InputStream in) {
            reader = new BoundedFressianReader(in);
        }

        Event event() {
            return current.orElseThrow();
        }

        /** Returns false at the end of the file. */
        boolean advance() {
            try {
                do {
                    current = eventOf(reader.next());
                } while (current.isEmpty());
                return true;
            } catch (IllegalArgumentException e) {
                return false;
            }
        }
    }

    private static List<Path> files(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(each -> FILE.matcher(each.toString()).matches())
                    .sorted()
                    .toList();
        }
    }

    /** {@code #ev [id time :send #msg [id src dest body]]}. */
    private static Optional<Event> eventOf(@Nullable Object event) {
        List<?> fields = fields(event, "ev");
        if (fields.isEmpty() || !(fields.get(0) instanceof Long index) || !(fields.get(1) instanceof Long time)) {
            return Optional.empty();
        }
        List<?> message = fields(fields.get(3), "msg");
        if (!message.isEmpty()
                && message.get(0) instanceof Long id
                && message.get(1) instanceof String src
                && message.get(2) instanceof String dest
                && message.get(3) instanceof Map<?, ?> body) {
            boolean isSend = Keyword.of("send").equals(fields.get(2));
            return Optional.of(new Event(index, time, isSend, id, new Sent(index, src, dest, body)));
        }
        return Optional.empty();
    }

    private static List<?> fields(@Nullable Object value, String tag) {
        return value instanceof Tagged tagged
                        && tagged.tag().equals(tag)
                        && tagged.value() instanceof List<?> fields
                        && fields.size() == 4
                ? fields
                : List.of();
    }
}
