package dev.glomers.bench.jepsen;

import dev.glomers.bench.check.Cutoff;
import dev.glomers.bench.support.store.WarningsFile;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.history.StoreFile;
import dev.glomers.checkers.text.Warning;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/** Decides whether a history in a file is complete, by all that the files around it say. */
public final class StoredCutoff {
    private static final String LOG = "jepsen.log";
    private static final Cutoff STOPPED = new Cutoff("The test was stopped before its end.");
    private static final Cutoff CRASHED = new Cutoff("The test crashed, and its store has the cause.");
    private static final Cutoff UNENDED = new Cutoff("The test was stopped before its end, or its log was cut short.");

    private StoredCutoff() {}

    /**
     * Empty if the history is complete, or if nothing shows that it is not.
     *
     * @param file what the history was read from
     * @param workload the name of the workload or the check that judges the history
     */
    public static Optional<Cutoff> of(Path file, History history, String workload) {
        Path store = file.toAbsolutePath().resolveSibling("");
        boolean isOfStore = Stream.of("history.edn", "history.txt", LOG)
                .anyMatch(name -> file.endsWith(name) || file.endsWith(name + StoreFile.PACKED));
        // Only ops without times can come from a log.
        boolean mayBeLogged = !history.hasTimes();
        if (!isOfStore) {
            Optional<Cutoff> logged = mayBeLogged ? inLog(new HarnessLog(List.of(file))) : Optional.empty();
            return logged.or(() -> Cutoff.shownBy(history, workload));
        }
        OptionalLong counted = countedOps(store);
        if (counted.isPresent()) {
            // Earlier imports added results to the log of a stopped test.
            return missingOps(store, history)
                    .or(() -> mayBeLogged ? inLog(log(store)).filter(STOPPED::equals) : Optional.empty());
        }
        HarnessLog log = log(store);
        if (hasCrashed(store, log)) {
            return Optional.of(CRASHED);
        }
        // A harness writes its history only after the last op.
        return (mayBeLogged ? inLog(log) : Optional.<Cutoff>empty()).or(() -> Cutoff.shownBy(history, workload));
    }

    /** Present for the store of a test that the simulator began, and did not bring to its last op. */
    public static Optional<Cutoff> ofUnwritten(Path store) {
        if (!Files.isDirectory(store) || StoreFile.history(store).isPresent()) {
            return Optional.empty();
        }
        HarnessLog log = log(store);
        if (!log.has(HarnessLog.Fact.OF_BENCH)) {
            return Optional.empty();
        }
        return hasCrashed(store, log) ? Optional.of(CRASHED) : inLog(log);
    }

    /** Present if the store's results count more ops than this history has. */
    static Optional<Cutoff> missingOps(Path store, History history) {
        long completed =
                history.clientOps().filter(op -> op.type() != OpType.INVOKE).count();
        long counted = countedOps(store).orElse(0);
        return completed >= counted
                ? Optional.empty()
                : Optional.of(new Cutoff("The history was cut short: it has only " + completed + " of the " + counted
                        + " operations that results.edn counts."));
    }

    private static OptionalLong countedOps(Path store) {
        return StoredRun.parsed(store.resolve("results.edn")).stream()
                .flatMapToDouble(results -> results.map("stats").number("count").stream())
                .mapToLong(count -> (long) count)
                .findFirst();
    }

    private static HarnessLog log(Path store) {
        return new HarnessLog(List.of(store.resolve(LOG)));
    }

    /** Present if the log shows that clients had begun, and not that they had finished. */
    static Optional<Cutoff> inLog(HarnessLog log) {
        if (!log.has(HarnessLog.Fact.BEGUN) || log.has(HarnessLog.Fact.COMPLETE)) {
            return Optional.empty();
        }
        if (log.has(HarnessLog.Fact.STOPPED)) {
            return Optional.of(STOPPED);
        }
        return log.has(HarnessLog.Fact.HAS_HEAD) ? Optional.of(UNENDED) : Optional.empty();
    }

    /** A crash in the analysis leaves the history whole. */
    static boolean hasCrashed(Path store, HarnessLog log) {
        Set<Warning.Kind> earlyEnds = EnumSet.of(Warning.Kind.CRASH, Warning.Kind.LATE_START, Warning.Kind.HANG);
        List<Warning> ofSimulator = WarningsFile.read(store).orElseGet(log::warningsOfEarlierBench);
        return (!log.crashes().isEmpty() && !log.has(HarnessLog.Fact.ANALYSING))
                || ofSimulator.stream().anyMatch(warning -> earlyEnds.contains(warning.kind()));
    }
}
