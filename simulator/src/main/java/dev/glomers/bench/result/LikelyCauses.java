package dev.glomers.bench.result;

import dev.glomers.bench.explain.Explanation;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.checkers.text.Warning;
import java.util.List;
import java.util.Optional;

/** Orders what may have caused a failure: the mistakes of a node, what its messages show, and the errors in its log. */
final class LikelyCauses {
    private LikelyCauses() {}

    /**
     * @param isSilent whether the nodes sent nothing to each other. An ended thread then explains more than any advice
     *     about messages
     */
    static List<Explanation> of(Optional<Explanation> traced, Optional<Warning> mainWarning, boolean isSilent) {
        if (mainWarning.isEmpty()) {
            return traced.stream().toList();
        }
        Warning warning = mainWarning.get();
        Explanation warned = new Explanation(Explanation.Kind.CAUSE, warning.node(), warning.text(), "", List.of());
        if (traced.isEmpty()) {
            return List.of(warned);
        }
        if (warning.kind() != Warning.Kind.ENDED_THREAD) {
            // After a violation of the protocol, the messages show only its effects.
            return warning.kind().compareTo(Warning.Kind.MISTAKE) <= 0
                    ? List.of(warned, traced.get())
                    : List.of(traced.get(), warned);
        }
        // The thread may be the one that was to send the value, so it is named before any advice.
        String fact = traced.get().text().lines().findFirst().orElseThrow();
        String advice = traced.get().text().substring(fact.length());
        return isSilent || advice.isEmpty()
                ? List.of(new Explanation(Explanation.Kind.TRACE, fact), warned)
                : List.of(new Explanation(
                        Explanation.Kind.TRACE,
                        fact + " " + Sentences.sentence(warning.advice().cause()) + advice));
    }

    /** Beside a traced cause, an error that a node has survived is a remark, whose fix need not cure the failure. */
    static Warning asRemark(Warning warning) {
        return warning.kind() == Warning.Kind.LOGGED_ERROR
                ? new Warning(
                        warning.kind(),
                        warning.node(),
                        new Sentences(
                                warning.advice().cause(), "", warning.advice().evidence()))
                : warning;
    }
}
