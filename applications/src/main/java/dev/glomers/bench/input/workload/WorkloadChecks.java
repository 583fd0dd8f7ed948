package dev.glomers.bench.input.workload;

import dev.glomers.bench.check.CheckDefinition;
import dev.glomers.bench.check.CheckTrait;
import dev.glomers.bench.check.LibraryChecker;
import dev.glomers.bench.check.standin.DataType;
import dev.glomers.bench.support.Enumeration;
import dev.glomers.bench.workload.CheckScope;
import dev.glomers.bench.workload.ScopedChecker;
import dev.glomers.bench.workload.WorkloadOptions;
import dev.glomers.checkers.text.Sentences;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The checks of a workload, all of which must hold.
 *
 * @param ignored the requests that no check looks at, and that deserve a warning
 */
record WorkloadChecks(List<Check> checks, List<String> ignored) {
    WorkloadChecks {
        checks = List.copyOf(checks);
        ignored = List.copyOf(ignored);
    }

    ScopedChecker checker(WorkloadOptions options) {
        List<CheckScope> scopes = checks.stream()
                .map(check -> new CheckScope(check.name(), List.copyOf(check.seen()), needsShortHistory(check)))
                .toList();
        return new ScopedChecker(CombinedChecker.of(checks, options).withWarnings(warnings()), scopes);
    }

    /** A search for a linearization copes with objects that have few states, and with sets. A queue has one for each order. */
    private static boolean needsShortHistory(Check check) {
        List<DataType> cheap = List.of(DataType.REGISTER, DataType.COUNTER, DataType.LOCK, DataType.SET);
        return LibraryChecker.of(check.name()).equals(Optional.of(LibraryChecker.LINEARIZABLE))
                && check.data().map(CheckedData::type).filter(cheap::contains).isEmpty();
    }

    private List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        if (!ignored.isEmpty()) {
            String names = Enumeration.and(checks.stream().map(Check::name).toList());
            String subject = checks.size() == 1 ? "The check " + names + " ignores" : "The checks " + names + " ignore";
            boolean isOne = ignored.size() == 1;
            String cause = subject + (isOne ? " the request " : " the requests ") + Enumeration.and(ignored)
                    + ", so any response to " + (isOne ? "it" : "them") + " is valid";
            String fix = isOne
                    ? "add a check for it, or name its role below check"
                    : "add checks for them, or name their roles below check";
            warnings.add(
                    checks.stream().allMatch(Check::ignoresOthers)
                            ? new Sentences(cause, fix).text()
                            : cause + ". The verdict holds only if " + (isOne ? "it changes" : "they change")
                                    + " no data.");
        }
        checks.forEach(check -> warnings.addAll(check.warnings()));
        return warnings;
    }

    /**
     * The requests that write the same data in the same role as this one, including this one, in the order of the
     * checks.
     */
    List<String> sameRole(String request) {
        for (Check check : checks) {
            Map<String, String> roles = check.data().map(CheckedData::roles).orElse(Map.of());
            if (roles.containsKey(request)) {
                return roles.keySet().stream()
                        .filter(other -> Objects.equals(roles.get(request), roles.get(other)))
                        .toList();
            }
        }
        return List.of(request);
    }

    /**
     * Whether the history shows this request with the value that was sent, in place of its response. That is so for a
     * write, unless another check needs the response, as {@code unique-ids} does.
     */
    boolean recordsSentValue(Request request) {
        List<Check> judges = checks.stream()
                .filter(check -> check.seen().contains(request.name()))
                .filter(check -> CheckDefinition.named(check.name())
                        .filter(known -> known.has(CheckTrait.IGNORES_VALUES))
                        .isEmpty())
                .toList();
        return request.result().isEmpty()
                && !judges.isEmpty()
                && judges.stream()
                        .allMatch(check -> check.data()
                                .filter(data -> data.isWrittenBy(request.name()))
                                .isPresent());
    }
}
