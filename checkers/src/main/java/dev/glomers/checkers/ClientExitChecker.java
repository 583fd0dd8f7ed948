package dev.glomers.checkers;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.history.ProgramOps;
import dev.glomers.checkers.text.Sentences;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Checks that each client program that was started has exited with 0. {@link ProgramOps} describes the history.
 *
 * @param ofOperations judges the operations that the programs have reported. An anomaly among these says more than an
 *     exit status, so it comes first
 */
public record ClientExitChecker(Optional<Checker> ofOperations) implements CheckerWrapper {
    public static final AnomalyKind CLIENT_FAILED =
            new AnomalyKind("client-failed", "Your client program exited with a status other than 0.");

    public static final AnomalyKind CLIENT_TIMEOUT = new AnomalyKind(
                    "client-timeout", "Your client program did not exit in time, although all faults had ended.")
            .in(AnomalyKind.Category.PROGRESS);

    @Override
    public Verdict check(History history) {
        Verdict exits = checkExits(history);
        if (ofOperations.isEmpty()) {
            return exits;
        }
        History reported = History.part(history.ops().stream()
                .filter(op -> !op.isClient() || !ProgramOps.RESERVED.contains(op.f()))
                .toList());
        if (reported.clientOps().findAny().isEmpty()) {
            Sentences silent = new Sentences(
                    "The client reported no operation, so there is nothing to judge",
                    "print each invocation and each completion to stdout, as one line of JSON");
            return exits.validity() == Validity.VALID ? Verdict.unknown(silent.text()) : exits;
        }
        Verdict operations = ofOperations.get().check(reported).withOpsOf(history);
        if (exits.validity() == Validity.VALID) {
            return operations;
        }
        if (operations.validity() != Validity.INVALID) {
            return exits;
        }
        Map<Keyword, @Nullable Object> results = new LinkedHashMap<>(operations.results());
        results.put(Keyword.of("client-exit"), Edn.at(exits.results(), Explained.KEY));
        return operations.with(Validity.INVALID, results);
    }

    private static Verdict checkExits(History history) {
        List<Op> exits =
                history.clientOps().filter(op -> op.isOk(ProgramOps.EXIT)).toList();
        // A failed client can keep the others from ending, so it is the better explanation.
        for (Op exit : exits) {
            if (exit.value() instanceof Number status && status.longValue() != 0) {
                return failure(CLIENT_FAILED, exit, "exited with status " + status, "");
            }
        }
        for (Op exit : exits) {
            if (!(exit.value() instanceof Number)) {
                String fix = "find out what it waits for, or raise within below workload if it only needs more time";
                return failure(CLIENT_TIMEOUT, exit, "did not exit in time, although all faults had ended", fix);
            }
        }
        long runs = history.clientOps()
                .filter(op -> op.type() == OpType.OK && op.f().equals(ProgramOps.RUN))
                .count();
        if (runs == 0 || exits.size() < runs) {
            return Verdict.unknown(
                    runs == 0
                            ? "The client was never started, so there is nothing to judge."
                            : "A client was killed and never started again, so it has no exit status.");
        }
        return Verdict.of(true, Edn.map("exited", runs));
    }

    private static Verdict failure(AnomalyKind kind, Op exit, String what, String fix) {
        List<String> lines = new ArrayList<>();
        if (exit.extra().get(ProgramOps.OUTPUT) instanceof List<?> output) {
            output.forEach(line -> lines.add(String.valueOf(line)));
        }
        String cause = "The client " + exit.extra().get(ProgramOps.NODE) + " " + what;
        String evidence =
                lines.isEmpty() ? "It printed nothing." : "Its output ends with: " + String.join(" | ", lines);
        return Verdict.invalid(kind, Sentences.withHint(cause, fix, evidence).text(), exit);
    }

    @Override
    public Checker withInner(UnaryOperator<Checker> change) {
        return new ClientExitChecker(ofOperations.map(change));
    }

    /** A scenario does not choose the program's operations, so they need their usual evidence. */
    @Override
    public Checker ofScenario() {
        return this;
    }

    @Override
    public List<String> warnings() {
        return ofOperations.map(Checker::warnings).orElse(List.of());
    }
}
