package dev.glomers.bench.check.evidence;

import dev.glomers.bench.workload.CheckScope;
import dev.glomers.checkers.Availability;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.text.UnitFormat;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;

/**
 * The checks that judged a test, and the properties that they stand for.
 *
 * @param consistencyModels the models that checks of transactions require
 */
public record TestChecks(List<CheckScope> scopes, List<String> consistencyModels, Availability availability) {
    /** The operations of the workload kafka that only prepare or replace a client. */
    public static final List<String> KAFKA_CLIENT_OPS = List.of("assign", "subscribe", "crash");

    private static final String KAFKA = "kafka";

    /** The check of one of Maelstrom's workloads. Empty for any other name. */
    public static Optional<CheckScope> ofMaelstrom(String workload) {
        List<String> requests = switch (workload) {
            case "echo" -> List.of("echo");
            case "unique-ids" -> List.of("generate");
            case "broadcast" -> List.of("broadcast", "read");
            case "g-set", "g-counter", "pn-counter" -> List.of("add", "read");
            case KAFKA -> List.of("send", "poll", "txn");
            case "lin-kv" -> List.of("read", "write", "cas");
            case "txn-list-append", "txn-rw-register" -> List.of("txn");
            default -> List.of();
        };
        return requests.isEmpty() ? Optional.empty() : Optional.of(new CheckScope(workload, requests));
    }

    /** Whether the check accepts any value from the reads that come before the final ones. */
    static boolean judgesOnlyFinalReads(CheckScope scope) {
        return List.of("g-counter", "pn-counter", "set", "set-with-removal", "convergence", "once")
                .contains(scope.check());
    }

    boolean isRequest(Op op) {
        return !KAFKA_CLIENT_OPS.contains(op.f())
                || scopes.stream().noneMatch(scope -> scope.check().equals(KAFKA));
    }

    /** What a check establishes. The name of a check in a user's workload says this best. */
    String property(CheckScope scope) {
        return switch (scope.check()) {
            case "echo" -> "echoed payloads";
            case "unique-ids" -> "unique ids";
            case "broadcast" -> "no lost broadcasts";
            case "g-set" -> "no lost elements";
            case "g-counter", "pn-counter" -> "final counter values";
            case KAFKA -> "no lost or reordered log entries";
            case "lin-kv", "linearizable" -> "linearizability";
            case "txn-list-append", "txn-rw-register", "list-append", "rw-register" ->
                (String.join(" and ", consistencyModels) + " transactions").strip();
            default -> scope.check();
        };
    }

    Optional<String> availabilityProperty() {
        if (availability instanceof Availability.AtLeast least) {
            BigDecimal percent = BigDecimal.valueOf(least.fraction()).movePointRight(2);
            return Optional.of(UnitFormat.exact(percent) + " % availability");
        }
        return availability instanceof Availability.Total ? Optional.of("total availability") : Optional.empty();
    }
}
