package dev.glomers.bench.picture;

import dev.glomers.checkers.picture.Finding;
import dev.glomers.checkers.picture.MissingValue;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.text.Sentences;
import java.util.List;
import java.util.Optional;

/**
 * Finds the likely cause of a failed test in the messages of its nodes, for mistakes that the history does not show.
 */
public record MessageCauses(Scene scene, MessageJournal journal) {
    /**
     * Returns a list with the text of the most likely cause, or an empty list if the messages show none.
     *
     * @param findings what the checker found, the most important first
     */
    public List<String> first(List<Finding> findings) {
        Optional<Sentences> cause = new BlockedNodes(scene, journal).advice();
        if (cause.isEmpty()) {
            cause = keyValueMistake(findings);
        }
        if (cause.isEmpty()) {
            cause = abandonedValue(findings);
        }
        return cause.isPresent() ? List.of(cause.get().text()) : List.of();
    }

    /** Tries to explain only the first operation that a finding blames. */
    private Optional<Sentences> keyValueMistake(List<Finding> findings) {
        for (Finding finding : findings) {
            if (!finding.ops().isEmpty()) {
                return KeyValueMistakes.before(finding.ops().get(0), scene, journal);
            }
        }
        return Optional.empty();
    }

    private Optional<Sentences> abandonedValue(List<Finding> findings) {
        AbandonedValues abandoned = new AbandonedValues(scene, journal);
        for (Finding finding : findings) {
            MissingValue missing = finding.missing().orElse(null);
            if (missing != null && missing.key() == null) {
                Optional<Sentences> advice = abandoned.advice(missing);
                if (advice.isPresent()) {
                    return advice;
                }
            }
        }
        return Optional.empty();
    }
}
