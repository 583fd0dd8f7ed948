package dev.glomers.checkers.workload;

import dev.glomers.checkers.history.History;
import dev.glomers.checkers.text.Sentences;
import java.util.Optional;
import java.util.function.Predicate;

/** Something that a history must have, or its verdict is unknown. */
@FunctionalInterface
public interface Requirement {
    /** Says what the history lacks; empty if it meets the requirement. */
    Optional<Sentences> unmetBy(History history);

    /** A requirement whose message does not depend on the history. The fix may be empty. */
    static Requirement of(Predicate<History> isMet, String cause, String fix) {
        return history -> isMet.test(history) ? Optional.empty() : Optional.of(new Sentences(cause, fix));
    }

    /** Also met by a history that satisfies this condition. */
    default Requirement unless(Predicate<History> condition) {
        return history -> condition.test(history) ? Optional.empty() : unmetBy(history);
    }
}
