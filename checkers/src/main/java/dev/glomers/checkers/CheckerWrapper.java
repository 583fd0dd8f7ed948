package dev.glomers.checkers;

import dev.glomers.checkers.history.History;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * A checker that lets other checkers judge. It passes every option on to them, through {@link #withInner}. A lambda
 * that calls a checker would ignore the options, so {@code CheckerWrappersIT} forbids that.
 */
public interface CheckerWrapper extends Checker {
    /** Returns the same wrapper, with this change applied to each checker inside it. */
    Checker withInner(UnaryOperator<Checker> change);

    @Override
    default Checker strict() {
        return withInner(Checker::strict);
    }

    @Override
    default Checker ofScenario() {
        return withInner(Checker::ofScenario);
    }

    /** @param judge must use the checker that it gets, which is {@code inner} with all options */
    static Checker around(Checker inner, BiFunction<Checker, History, Verdict> judge) {
        return new AdaptedChecker(inner, judge, inner.warnings());
    }

    /** Returns a checker that chooses another one for each history. */
    static Checker choosing(Function<History, Checker> choice) {
        return new CheckerWrapper() {
            @Override
            public Verdict check(History history) {
                return choice.apply(history).check(history);
            }

            @Override
            public Checker withInner(UnaryOperator<Checker> change) {
                return choosing(choice.andThen(change));
            }
        };
    }
}
