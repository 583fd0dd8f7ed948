package dev.glomers.bench.workload;

import dev.glomers.checkers.Checker;
import dev.glomers.checkers.CheckerWrapper;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.history.History;
import java.util.List;
import java.util.function.UnaryOperator;

/** A checker that can say which checks it consists of, and which requests they look at. */
public record ScopedChecker(Checker checker, List<CheckScope> scopes) implements CheckerWrapper {
    public ScopedChecker {
        scopes = List.copyOf(scopes);
    }

    @Override
    public Verdict check(History history) {
        return checker.check(history);
    }

    @Override
    public Checker withInner(UnaryOperator<Checker> change) {
        return new ScopedChecker(change.apply(checker), scopes);
    }

    @Override
    public List<String> warnings() {
        return checker.warnings();
    }

    @Override
    public Checker withWarnings(List<String> warnings) {
        return new ScopedChecker(checker.withWarnings(warnings), scopes);
    }
}
