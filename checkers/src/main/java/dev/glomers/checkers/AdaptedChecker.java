package dev.glomers.checkers;

import dev.glomers.checkers.history.History;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/** Another checker with changed histories or verdicts, or with warnings of its own. */
record AdaptedChecker(Checker checker, BiFunction<Checker, History, Verdict> judge, List<String> warnings)
        implements CheckerWrapper {
    @Override
    public Verdict check(History history) {
        return judge.apply(checker, history);
    }

    @Override
    public Checker withInner(UnaryOperator<Checker> change) {
        return new AdaptedChecker(change.apply(checker), judge, warnings);
    }
}
