package dev.glomers.checkers.linearizable;

import dev.glomers.checkers.Anomaly;
import dev.glomers.checkers.Lazy;
import dev.glomers.checkers.ResultMap;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.picture.Finding;
import dev.glomers.checkers.picture.MissingValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Describes registers that are not linearizable: the op that no order explains, and the ops that prove it. */
public record RegisterAnomalies(History history) {
    /** @param refused the position of the call that no order explains */
    Anomaly of(@Nullable Object key, RegisterCalls register, int refused) {
        return Anomaly.deferred(
                        Linearizability.NONLINEARIZABLE,
                        () -> describe(key, ErrorExplanation.ofRegister(history, register, refused)))
                .withKey(key);
    }

    /**
     * The anomalies in results of Knossos' format.
     *
     * @param resultsByKey what each invalid register has under {@code :linearizable}
     */
    public List<Anomaly> inResults(Map<?, ?> resultsByKey) {
        Supplier<LinearizabilityError.Finder> finder = new Lazy<>(() -> new LinearizabilityError.Finder(history));
        List<Anomaly> anomalies = new ArrayList<>();
        resultsByKey.forEach((key, results) -> {
            Supplier<Finding> finding = () -> finder.get()
                    .explain(key, results)
                    .map(error -> describe(key, error))
                    .orElseGet(() -> new Finding(title(key) + ".", "", ResultMap.ops(Edn.at(results, "op"), history)));
            anomalies.add(
                    Anomaly.deferred(Linearizability.NONLINEARIZABLE, finding).withKey(key));
        });
        return anomalies;
    }

    /** A clause that says that the register with this key is not linearizable. */
    public static String title(@Nullable Object key) {
        return (key == null ? "The register" : "Key " + Edn.display(key)) + " is not linearizable";
    }

    private Finding describe(@Nullable Object key, ErrorExplanation error) {
        List<Op> ops = error.ops().stream()
                .map(op -> history.ops().get(op.index()))
                .map(op -> op.type() == OpType.INVOKE ? history.completion(op).orElse(op) : op)
                .toList();
        return new Finding(
                title(key) + ". " + error.words(), "", ops, newerValue(key, ops.get(0), ops.subList(1, ops.size())));
    }

    /** The value that a witness had written before the refused op began, if that op found an older one. */
    private Optional<MissingValue> newerValue(@Nullable Object key, Op refused, List<Op> witnesses) {
        Object found = refused.f().equals("cas") ? Edn.at(valueOf(refused), 0) : valueOf(refused);
        Optional<MissingValue> newer = Optional.empty();
        for (Op witness : witnesses) {
            Object written = written(witness);
            boolean wasAcknowledged = witness.type() == OpType.OK && witness.index() < history.began(refused);
            if (wasAcknowledged && written != null && !written.equals(found)) {
                newer = Optional.of(new MissingValue(key, written, witness, Optional.of(refused)));
            }
        }
        return newer;
    }

    private static @Nullable Object written(Op op) {
        return switch (op.f()) {
            case "write" -> valueOf(op);
            case "cas" -> Edn.at(valueOf(op), 1);
            default -> null;
        };
    }

    private static @Nullable Object valueOf(Op op) {
        return Edn.at(op.value(), 1);
    }
}
