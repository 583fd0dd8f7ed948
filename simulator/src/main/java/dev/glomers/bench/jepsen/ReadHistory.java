package dev.glomers.bench.jepsen;

import dev.glomers.bench.check.MemoryErrors;
import dev.glomers.bench.check.StoredHistory;
import dev.glomers.checkers.edn.EdnException;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.HistoryFile;
import dev.glomers.checkers.history.StoreFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The history in a store, in which the faults that met nothing are marked.
 *
 * @param ops empty if the history is missing, damaged, incomplete or too large
 * @param problem a warning about a damaged or incomplete history, or else an empty text
 */
public record ReadHistory(Optional<History> ops, String problem) {
    static final ReadHistory NONE = new ReadHistory(Optional.empty(), "");

    public static ReadHistory in(Path store) {
        Optional<Path> file = StoreFile.history(store);
        try {
            return file.isPresent() ? MemoryErrors.orElse(() -> read(store, file.get()), NONE) : NONE;
        } catch (EdnException | IOException e) {
            // Only the metrics from the history are missing in this case.
            return unreadable("history.edn can't be read, so some metrics are missing: " + e.getMessage());
        }
    }

    private static ReadHistory read(Path store, Path file) throws IOException {
        History ops = HistoryFile.read(file, String.valueOf(file.getFileName()));
        // Rates and doses from a part of a history would be wrong, so such a history counts as unreadable.
        return StoredCutoff.missingOps(store, ops)
                .map(cutoff -> unreadable(cutoff.reason() + " The metrics that need it are missing."))
                .orElseGet(() -> new ReadHistory(Optional.of(StoredHistory.withFaultEffects(store, ops)), ""));
    }

    private static ReadHistory unreadable(String problem) {
        return new ReadHistory(Optional.empty(), problem);
    }
}
