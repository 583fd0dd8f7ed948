package dev.glomers.checkers.picture;

import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.text.Secrets;
import java.util.List;
import java.util.Optional;

/**
 * An error that a checker found, and the ops that show it.
 *
 * @param words a sentence that says what is wrong
 * @param detail the checker's full text; empty if it says no more than {@code words}
 * @param ops the completions, or the invocations of ops without a completion; if {@code words} mentions T1 and T2,
 *     these are the first two ops
 * @param missing the value that the error is about, if it can be followed through the nodes
 */
public record Finding(String words, String detail, List<Op> ops, Optional<MissingValue> missing) {
    public Finding {
        words = Secrets.mask(words);
        detail = Secrets.mask(detail);
    }

    public Finding(String words, String detail, List<Op> ops) {
        this(words, detail, ops, Optional.empty());
    }

    /** Creates an error without ops, such as a crash. The first line of the text becomes {@link #words}. */
    public static Finding of(String text) {
        String words = text.lines().findFirst().orElse("");
        return new Finding(words, words.length() == text.length() ? "" : text, List.of());
    }
}
