package dev.glomers.bench.support.store;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.EdnException;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.StoreFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The options of a test from its store: the map that Jepsen calls a test. Jepsen prints it to jepsen.log at the start,
 * and saves it in test.jepsen.
 */
public record TestMap(Path file, Map<Keyword, @Nullable Object> entries) {
    private static final String HEADING = "Running test:\n";
    /** The beginning of a log line: a date in Jepsen's logs, or a time in those of our bench. */
    private static final Pattern LOG_LINE = Pattern.compile("^(?:\\d{4}-\\d\\d-\\d\\d |T\\+\\d)", Pattern.MULTILINE);

    /**
     * A key of the map, on a line of its own. The whole map is not valid EDN, since it contains functions and other
     * objects.
     */
    private static final Pattern KEY = Pattern.compile("(?:^ |\\A ?\\{):([a-z?-]+)(?=\\s)", Pattern.MULTILINE);

    /**
     * Reads jepsen.log or, if there is none, as in many published stores, test.jepsen. Empty if neither file has a map.
     */
    public static Optional<TestMap> read(Path store) throws IOException {
        Optional<Path> log = StoreFile.find(store.resolve("jepsen.log"));
        if (log.isPresent()) {
            TestMap logged = new TestMap(log.get(), parse(beginning(log.get())));
            if (!logged.entries().isEmpty()) {
                return Optional.of(logged);
            }
        }
        Optional<Path> file = StoreFile.find(store.resolve("test.jepsen"));
        return file.isPresent()
                ? Optional.of(new TestMap(file.get(), JepsenFile.test(file.get())))
                        .filter(test -> !test.entries().isEmpty())
                : Optional.empty();
    }

    private static String beginning(Path log) throws IOException {
        try (InputStream in = StoreFile.open(log)) {
            // It contains the map.
            return new String(in.readNBytes(1 << 20), StandardCharsets.UTF_8);
        }
    }

    private static Map<Keyword, @Nullable Object> parse(String log) {
        Map<Keyword, @Nullable Object> entries = new LinkedHashMap<>();
        int heading = log.indexOf(HEADING);
        if (heading < 0) {
            return entries;
        }
        String test = log.substring(heading + HEADING.length());
        Matcher next = LOG_LINE.matcher(test);
        if (next.find()) {
            test = test.substring(0, next.start());
        }
        Matcher key = KEY.matcher(test);
        while (key.find()) {
            try {
                Iterator<@Nullable Object> value =
                        Edn.readAll(new StringReader(test.substring(key.end())), "jepsen.log");
                if (value.hasNext()) {
                    entries.putIfAbsent(Keyword.of(key.group(1)), value.next());
                }
            } catch (EdnException e) {
                // This value is an object, which no caller needs.
            }
        }
        return entries;
    }
}
