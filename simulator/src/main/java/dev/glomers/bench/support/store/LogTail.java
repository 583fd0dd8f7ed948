package dev.glomers.bench.support.store;

import dev.glomers.checkers.history.StoreFile;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** Finds out from a store's {@link LogTimes} when a node wrote its last lines, for texts that quote them. */
public final class LogTail {
    private LogTail() {}

    /**
     * The times of at most this many lines, in microseconds from the first op, the oldest first. Empty if the store has
     * no times, or if the test never reached its first op.
     */
    public static List<Long> micros(Path store, String node, int count) throws IOException {
        Optional<Path> times = StoreFile.find(store.resolve(LogTimes.FILE));
        Optional<Long> origin = times.isPresent() ? originMicros(store) : Optional.empty();
        if (times.isEmpty() || origin.isEmpty()) {
            return List.of();
        }
        Deque<Long> last = new ArrayDeque<>();
        try (BufferedReader reader = reader(times.get())) {
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                LogTimes.Burst.parse(line)
                        .filter(burst -> burst.node().equals(node))
                        .ifPresent(burst -> {
                            for (int i = 0; i < Math.min(count, burst.lines()); i++) {
                                last.add(burst.micros() - origin.get());
                            }
                        });
                while (last.size() > count) {
                    last.remove();
                }
            }
        }
        return List.copyOf(last);
    }

    private static Optional<Long> originMicros(Path store) throws IOException {
        Optional<Path> log = StoreFile.find(store.resolve("jepsen.log"));
        if (log.isEmpty()) {
            return Optional.empty();
        }
        try (BufferedReader reader = reader(log.get())) {
            return reader.lines()
                    .filter(line -> line.endsWith("] " + TestLog.ORIGIN) && line.matches("T\\+\\d{1,9}\\.\\d{6}\\t.*"))
                    .findFirst()
                    .map(line -> new BigDecimal(line.substring(2, line.indexOf('\t')))
                            .movePointRight(6)
                            .longValue());
        }
    }

    private static BufferedReader reader(Path file) throws IOException {
        return new BufferedReader(new InputStreamReader(StoreFile.open(file), StandardCharsets.UTF_8));
    }
}
