package dev.glomers.bench.check.evidence;

import dev.glomers.bench.check.evidence.VerdictBasis.Checked;
import dev.glomers.bench.check.evidence.VerdictBasis.FaultCount;
import dev.glomers.bench.check.evidence.VerdictBasis.Operations;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultEffects;
import dev.glomers.bench.nemesis.FaultTraffic;
import dev.glomers.bench.nemesis.TestedFaults;
import dev.glomers.bench.support.store.Store;
import dev.glomers.bench.support.store.TestMap;
import dev.glomers.bench.workload.CheckScope;
import dev.glomers.checkers.Availability;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.EdnException;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.ClientAssignment;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.HistoryFile;
import dev.glomers.checkers.history.StoreFile;
import dev.glomers.checkers.picture.Scene;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The basis of a valid verdict in a store. The bench writes it to {@code basis.edn}. For Maelstrom, it follows from
 * other files.
 */
public final class StoredBasis {
    private static final String NAME = "basis.edn";

    private StoredBasis() {}

    public static void write(Store store, VerdictBasis basis) throws IOException {
        List<?> checks = basis.checks().stream()
                .map(check -> Edn.map("property", check.property(), "operations", toEdn(check.operations())))
                .toList();
        List<?> faults = basis.faults().stream()
                .map(fault -> Edn.map("fault", fault.fault(), "times", fault.times(), "messages", fault.messages()))
                .toList();
        Map<Keyword, @Nullable Object> content = Edn.map(
                "nodes", (long) basis.nodes(),
                "checks", checks,
                "faults", faults,
                "unchecked-requests", basis.uncheckedRequests(),
                "only-final-requests", basis.onlyFinalRequests(),
                "unsuccessful-requests", basis.unsuccessfulRequests(),
                "final-reads", toEdn(basis.finalReads()));
        if (basis.preemptions() != null) {
            content.put(Keyword.of("preemptions"), basis.preemptions());
        }
        store.write(NAME, Edn.pretty(content) + "\n");
    }

    private static Map<Keyword, @Nullable Object> toEdn(Operations operations) {
        return Edn.map(
                "ok", operations.ok(), "indeterminate", operations.indeterminate(), "failed", operations.failed());
    }

    /**
     * Reads the basis from the store of a valid test. Empty if the store does not show which checks ran, or can't be
     * read.
     *
     * @param known the store's history, if it has been read already
     */
    public static Optional<VerdictBasis> read(Path store, Optional<History> known) {
        try {
            Optional<Path> file = StoreFile.find(store.resolve(NAME));
            return file.isPresent() ? fromEdn(Edn.read(file.get())) : derive(store, known);
        } catch (IOException | EdnException e) {
            // The verdict stands without its basis.
            return Optional.empty();
        }
    }

    private static Optional<VerdictBasis> fromEdn(@Nullable Object content) {
        List<Checked> checks = items(at(content, "checks")).stream()
                .map(check -> new Checked(name(at(check, "property")), operations(at(check, "operations"))))
                .toList();
        List<FaultCount> faults = items(at(content, "faults")).stream()
                .map(fault -> new FaultCount(
                        name(at(fault, "fault")),
                        number(fault, "times"),
                        at(fault, "messages") instanceof Long messages ? messages : null))
                .toList();
        if (checks.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new VerdictBasis(
                (int) number(content, "nodes"),
                checks,
                faults,
                names(at(content, "unchecked-requests")),
                names(at(content, "only-final-requests")),
                names(at(content, "unsuccessful-requests")),
                operations(at(content, "final-reads")),
                at(content, "preemptions") instanceof Long count ? count : null));
    }

    private static Optional<VerdictBasis> derive(Path store, Optional<History> known) throws IOException {
        Map<Keyword, @Nullable Object> test =
                TestMap.read(store).map(TestMap::entries).orElse(Map.of());
        // The bench writes a text, not a keyword, for a workload that Maelstrom does not have.
        Optional<CheckScope> scope = at(test, "workload") instanceof Keyword workload
                ? TestChecks.ofMaelstrom(workload.name())
                : Optional.empty();
        Optional<Path> file = StoreFile.history(store);
        // The history does not show which messages a scenario lost.
        if (scope.isEmpty() || at(test, "scenario") != null || file.isEmpty()) {
            return Optional.empty();
        }
        Optional<History> history = known.isPresent() ? known : readHistory(file.get());
        TestChecks checks = new TestChecks(
                List.of(scope.get()), names(at(test, "consistency-models")), availability(at(test, "availability")));
        List<String> nodes =
                items(at(test, "nodes")).stream().map(String::valueOf).toList();
        int concurrency = (int) number(test, "concurrency");
        ClientAssignment clients = new ClientAssignment(concurrency > 0 ? nodes : List.of(), concurrency);
        Optional<Path> results = StoreFile.find(store.resolve("results.edn"));
        FaultTraffic traffic = results.isPresent() && Edn.read(results.get()) instanceof Map<?, ?> read
                ? FaultTraffic.in(read)
                : FaultTraffic.UNKNOWN;
        return history.map(ops -> {
            FaultEffects effects =
                    new FaultEffects(new Scene(scope.get().check(), "", nodes, clients, Fault.kinds(), ops), traffic);
            // Maelstrom never searches for races, and its store does not show whether a node had threads.
            return new BasisFacts(ops, new TestedFaults(effects).withoutIdleKills(clients), nodes.size())
                    .basis(checks)
                    .withPreemptions(0);
        });
    }

    private static Optional<History> readHistory(Path file) throws IOException {
        try {
            return Optional.of(HistoryFile.read(file, String.valueOf(file.getFileName())));
        } catch (OutOfMemoryError e) {
            // Another machine may have judged a history that is too large for this one.
            return Optional.empty();
        }
    }

    private static Availability availability(@Nullable Object value) {
        if (value instanceof Number share && share.doubleValue() >= 0 && share.doubleValue() <= 1) {
            return new Availability.AtLeast(share.doubleValue());
        }
        return Keyword.of("total").equals(value) ? new Availability.Total() : new Availability.Any();
    }

    private static Operations operations(@Nullable Object counts) {
        return new Operations(number(counts, "ok"), number(counts, "indeterminate"), number(counts, "failed"));
    }

    private static @Nullable Object at(@Nullable Object map, String key) {
        return map instanceof Map<?, ?> entries ? entries.get(Keyword.of(key)) : null;
    }

    private static long number(@Nullable Object map, String key) {
        return at(map, key) instanceof Long number ? number : 0;
    }

    private static Collection<?> items(@Nullable Object value) {
        return value instanceof Collection<?> items ? items : List.of();
    }

    private static List<String> names(@Nullable Object value) {
        return items(value).stream().map(StoredBasis::name).toList();
    }

    private static String name(@Nullable Object value) {
        return value instanceof Keyword keyword ? keyword.name() : String.valueOf(value);
    }
}
