package dev.glomers.checkers;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.EdnOrder;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.edn.Symbol;
import dev.glomers.checkers.history.History;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Turns an exception of a checker into an unknown verdict with an {@code :error}.
 *
 * <p>If the history is not what the checker expects, the error has only {@code :cause}, which says why. Any other
 * exception is a bug in the checker, and its error has the form of Clojure's {@code Throwable->map}: {@code :via} (the
 * exception and its causes, each with {@code :type}, {@code :message} and {@code :at}), {@code :trace} and
 * {@code :cause}. The trace has only our own code, because the frames of the Java runtime differ between JVMs.
 */
public record CrashSafeChecker(Checker checker) implements CheckerWrapper {
    @Override
    public Verdict check(History history) {
        try {
            return checker.check(history);
        } catch (EdnOrder.IncomparableException | IllegalArgumentException | IllegalStateException e) {
            return unknown(e.getMessage() == null ? describe(e) : Edn.map("cause", e.getMessage()));
        } catch (ClassCastException e) {
            return unknown(Edn.map("cause", "expected values of the types that the checker judges, found others"));
        } catch (ArithmeticException e) {
            return unknown(Edn.map("cause", "expected numbers and sums that fit into 64 bits, found larger ones"));
        } catch (RuntimeException | StackOverflowError e) {
            return unknown(describe(e));
        }
    }

    @Override
    public Checker withInner(UnaryOperator<Checker> change) {
        return new CrashSafeChecker(change.apply(checker));
    }

    private static Verdict unknown(Map<Keyword, @Nullable Object> error) {
        return new Verdict(Validity.UNKNOWN, Map.of(Keyword.of("error"), error));
    }

    private static Map<Keyword, @Nullable Object> describe(Throwable thrown) {
        List<Map<Keyword, @Nullable Object>> via = new ArrayList<>();
        Throwable root = thrown;
        for (Throwable next = thrown; next != null; next = next.getCause()) {
            Symbol type = Symbol.of(next.getClass().getName());
            Map<Keyword, @Nullable Object> summary = Edn.map("type", type, "message", next.getMessage());
            ourFrames(next).stream().limit(1).forEach(frame -> summary.put(Keyword.of("at"), frame));
            via.add(summary);
            root = next;
        }
        return Edn.map("via", via, "trace", ourFrames(root), "cause", root.getMessage());
    }

    private static List<List<Object>> ourFrames(Throwable thrown) {
        return Arrays.stream(thrown.getStackTrace())
                .filter(frame -> frame.getClassName().startsWith("dev.glomers."))
                .map(frame -> List.<Object>of(
                        Symbol.of(frame.getClassName()),
                        Symbol.of(frame.getMethodName()),
                        String.valueOf(frame.getFileName()),
                        (long) frame.getLineNumber()))
                .toList();
    }
}
