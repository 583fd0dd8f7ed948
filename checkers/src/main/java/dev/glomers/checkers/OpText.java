package dev.glomers.checkers;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.text.UnitFormat;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Phrases about operations, for the explanations of anomalies. */
public final class OpText {
    /** The entry of an op that keeps the name of its request, if a checker sees the op under the name of a role. */
    public static final Keyword REQUEST = Keyword.of("request");

    private static final int MAX_VALUE_LENGTH = 80;

    private OpText() {}

    /** When an op happened, to follow "at": {@code 4.87 s}, or {@code index 12} in a history without times. */
    public static String time(Op op) {
        if (op.timeNanos() == Op.NO_TIME) {
            return "index " + op.shownIndex();
        }
        return String.format(Locale.ROOT, "%.2f s", op.timeNanos() / 1e9);
    }

    /** The word "at" and the time as pictures show it, after a space. It is empty in a history without times. */
    static String at(Op op) {
        return op.timeNanos() == Op.NO_TIME ? "" : " at " + UnitFormat.seconds(op.timeNanos());
    }

    /** A value as EDN. A long value is cut. */
    public static String value(@Nullable Object value) {
        return Edn.excerpt(value, MAX_VALUE_LENGTH);
    }

    /** A clause such as {@code Process 3 read [1 2] at 4.87 s}. */
    public static String read(Op op) {
        return "Process " + op.shownProcess() + " read " + value(op.value()) + " at " + time(op);
    }

    /** The name that the user gave to the op's request. */
    public static String request(Op op) {
        return op.extra().get(REQUEST) instanceof String name ? name : op.f();
    }
}
