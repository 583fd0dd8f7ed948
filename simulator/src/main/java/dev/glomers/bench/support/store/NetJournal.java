package dev.glomers.bench.support.store;

import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.edn.Tagged;
import dev.glomers.checkers.history.StoreFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the messages in {@code net-journal/} of a Maelstrom store. There is a file for each thread. The files can be
 * large, so this only reads the beginning of each. After a crash, the last messages may be missing.
 *
 * @see <a
 *     href="https://github.com/jepsen-io/maelstrom/blob/v0.2.4/src/maelstrom/net/journal.clj">maelstrom.net.journal</a>
 */
public final class NetJournal {
    private static final Pattern FILE = Pattern.compile(".*\\.fressian(" + Pattern.quote(StoreFile.PACKED) + ")?");

    private static final int MAX_WHOLE_BYTES = 32 << 20;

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

    /** The first messages that were sent, in order. Empty if there is no journal, or it is not readable. */
    public static List<Sent> firstSent(Path store) {
        return events(store, 1 << 20).stream()
                .filter(Event::isSend)
                .map(Event::what)
                .toList();
    }

    /** All events in order, up to a limit for the size of each file. */
    public static List<Event> events(Path store) {
        return events(store, 8 << 20);
    }

    private static List<Event> events(Path store, int max) {
        Path directory = store.resolve("net-journal");
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        List<Event> events = new ArrayList<>();
        long end = Long.MAX_VALUE;
        try {
            for (Path file : files(directory).stream().limit(200).toList()) {
                try (InputStream in = StoreFile.open(file)) {
                    List<Event> ofFile = new ArrayList<>();
                    Fressian.readAll(ByteBuffer.wrap(in.readNBytes(max))).forEach(event -> add(event, ofFile));
                    events.addAll(ofFile);
                    if (in.read() >= 0 && !ofFile.isEmpty()) {
                        end = Math.min(end, ofFile.get(ofFile.size() - 1).index());
                    }
                }
            }
        } catch (IOException e) {
            return List.of();
        }
        long last = end;
        events.removeIf(event -> event.index() > last);
        events.sort(Comparator.comparingLong(Event::index));
        return events;
    }

    /** All events of the messages from or to these parties, in order. Empty if any of them cannot be read. */
    public static List<Event> allOf(Path store, List<String> parties) {
        List<Event> events = new ArrayList<>();
        try {
            for (Path file : files(store.resolve("net-journal"))) {
                try (InputStream in = StoreFile.open(file)) {
                    byte[] bytes = in.readNBytes(MAX_WHOLE_BYTES);
                    if (in.read() >= 0) {
                        return List.of();
                    }
                    // A file spells out each name at least once, and searching takes much less time than parsing.
                    if (parties.stream().anyMatch(new String(bytes, StandardCharsets.ISO_8859_1)::contains)) {
                        Fressian.readAll(ByteBuffer.wrap(bytes)).forEach(event -> add(event, events));
                        events.removeIf(event -> !parties.contains(event.what().src())
                                && !parties.contains(event.what().dest()));
                    }
                }
            }
        } catch (IOException e) {
            return List.of();
        }
        events.sort(Comparator.comparingLong(Event::index));
        return events;
    }

    private static List<Path> files(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(each -> FILE.matcher(each.toString()).matches())
                    .sorted()
                    .toList();
        }
    }

    /** {@code #ev [id time :send #msg [id src dest body]]}. */
    private static void add(@Nullable Object event, List<Event> events) {
        List<?> fields = fields(event, "ev");
        if (fields.isEmpty() || !(fields.get(0) instanceof Long index) || !(fields.get(1) instanceof Long time)) {
            return;
        }
        List<?> message = fields(fields.get(3), "msg");
        if (!message.isEmpty()
                && message.get(0) instanceof Long id
                && message.get(1) instanceof String src
                && message.get(2) instanceof String dest
                && message.get(3) instanceof Map<?, ?> body) {
            boolean isSend = Keyword.of("send").equals(fields.get(2));
            events.add(new Event(index, time, isSend, id, new Sent(index, src, dest, body)));
        }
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
