package dev.glomers.bench.jepsen;

import dev.glomers.bench.check.EvidenceFiles;
import dev.glomers.bench.check.MemoryErrors;
import dev.glomers.bench.check.StoredHistory;
import dev.glomers.bench.check.StoredJournal;
import dev.glomers.bench.check.StoredOptions;
import dev.glomers.bench.check.StoredSpacetime;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.picture.LogLine;
import dev.glomers.bench.picture.MessageJournal;
import dev.glomers.bench.picture.Spacetime;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.History;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Adds the pictures that another harness has not drawn to its store. */
public final class StorePictures {
    /** The directory in the store with the pictures of anomalies. */
    static final String ANOMALIES = "found";

    /** Longer histories take too long. */
    private static final long MAX_HISTORY_BYTES = 32 << 20;

    private StorePictures() {}

    /**
     * Draws the anomalies of an invalid test, and the messages, if the store has no picture. Skips what can't be read.
     */
    public static void add(Path store, Optional<History> known) throws IOException {
        Optional<EdnMap> invalid = StoredRun.parsed(store.resolve("results.edn"))
                .filter(results -> !results.valid().orElse(true))
                .filter(results -> results.map("bench").entries().isEmpty());
        boolean lacksMessages = lacksMessages(store);
        if (invalid.isEmpty() && !lacksMessages) {
            return;
        }
        Optional<StoredHistory> read = Recheck.history(store, known);
        if (read.isPresent() && invalid.isPresent()) {
            drawAnomalies(invalid.get().get("workload"), read.get(), store);
        }
        if (read.isPresent() && lacksMessages) {
            History history = read.get().history();
            drawMessages(history, store, () -> StoredJournal.read(store, history));
        }
    }

    static boolean lacksMessages(Path store) {
        File history = store.resolve("history.edn").toFile();
        return Files.notExists(store.resolve("spacetime.html"))
                && history.isFile()
                && history.length() <= MAX_HISTORY_BYTES;
    }

    private static void drawAnomalies(@Nullable Object results, StoredHistory history, Path store) throws IOException {
        Map<Keyword, @Nullable Object> entries = new LinkedHashMap<>();
        entries.put(Keyword.of("workload"), results);
        String workload = history.asked().map(StoredOptions::workload).orElse("");
        // Without enough memory, there are no pictures.
        MemoryErrors.orElse(
                () -> EvidenceFiles.write(
                        history.forWorkload(workload).scene(workload, Fault.kinds()),
                        new Verdict(Validity.INVALID, entries),
                        store.resolve(ANOMALIES)),
                List.of());
    }

    /** Passes on the lines that the nodes wrote after the test had begun, if the store has their times. */
    private static void readLines(Path store, History history, Consumer<LogLine> reader) {
        try {
            if (!StoredTimeline.mayHaveTimesOfLogs(store)) {
                return;
            }
            new StoredTimeline(store, history).readTimedLines(entry -> {
                long micros = entry.micros().orElse(-1);
                if (entry.kind() == TimelineEntry.Kind.LOG && micros >= 0) {
                    reader.accept(LogLine.of(entry.node(), micros * 1_000, entry.text(), false));
                }
            });
        } catch (IOException e) {
            // The diagram has the lines that could be read.
        }
    }

    static void drawMessages(History history, Path store, Supplier<MessageJournal> journal) {
        try {
            Optional<Spacetime> run =
                    StoredSpacetime.of(store, history, journal, reader -> readLines(store, history, reader));
            if (run.isPresent()) {
                run.get().writeInto(store);
            }
        } catch (IOException | RuntimeException e) {
            // The warnings report problems with the store.
        }
    }
}
