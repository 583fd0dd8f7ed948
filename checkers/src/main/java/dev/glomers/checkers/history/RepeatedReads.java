package dev.glomers.checkers.history;

import dev.glomers.checkers.edn.Keyword;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The entries of final reads that a test has repeated, because the system had not settled. Each repetition has {@code
 * :repetition} with its number. Only the last reads stay final, and the earlier ones have {@code :final? false}.
 */
public final class RepeatedReads {
    public static final Keyword REPETITION = Keyword.of("repetition");
    private static final Keyword FINAL = Keyword.of("final?");

    private RepeatedReads() {}

    public static boolean isRepetition(Op op) {
        return op.extra().containsKey(REPETITION);
    }

    /** Whether the op was sent as a final read, and was repeated later. */
    public static boolean isSuperseded(Op op) {
        return Boolean.FALSE.equals(op.extra().get(FINAL));
    }

    /** Whether these entries of a scenario's op mark a final read. */
    public static boolean isFinal(Map<Keyword, @Nullable Object> extra) {
        return Boolean.TRUE.equals(extra.get(FINAL));
    }

    public static Op superseded(Op op) {
        return withFinal(op, false);
    }

    /** The op as its client sent it, before it was superseded. */
    public static Op asSent(Op op) {
        return isSuperseded(op) ? withFinal(op, true) : op;
    }

    private static Op withFinal(Op op, boolean isFinal) {
        Map<Keyword, @Nullable Object> extra = new LinkedHashMap<>(op.extra());
        extra.put(FINAL, isFinal);
        return new Op(op.index(), op.timeNanos(), op.type(), op.process(), op.f(), op.value(), extra);
    }
}
