package dev.glomers.bench.check;

import dev.glomers.bench.workload.WorkloadOptions;
import dev.glomers.checkers.Checker;
import dev.glomers.checkers.workload.Guarantee;
import dev.glomers.checkers.workload.Guarantee.Keys;
import java.util.Map;

/**
 * One check in a user's workload, from which its definition makes a {@link Guarantee}.
 *
 * @param isKeyed whether values have the form {@code [key value]}
 * @param seesAllWrites whether every request that can change the state has a role in this check
 * @param isOnlyCheck whether the workload has no other check
 */
public record CheckUse(
        CheckDefinition definition,
        Map<CheckerOption, String> values,
        WorkloadOptions test,
        boolean isKeyed,
        boolean seesAllWrites,
        boolean isOnlyCheck) {
    public Guarantee guarantee() {
        return definition.guarantee(this);
    }

    CheckSettings settings() {
        return new CheckSettings(
                values, new CheckOptions(CheckOptions.DEFAULT.availability(), test.consistencyModels(), test.strict()));
    }

    /** The checker that judges a history without a workload. */
    Checker checker() {
        return definition.judge(settings());
    }

    /** A guarantee whose checker gets the history of each key separately. */
    Guarantee separate(Checker checker) {
        return Guarantee.of(checker, isKeyed ? Keys.SEPARATE : Keys.NONE);
    }

    /** A guarantee whose checker handles the keys itself. */
    Guarantee together(Checker checker) {
        return Guarantee.of(checker, isKeyed ? Keys.TOGETHER : Keys.NONE);
    }
}
