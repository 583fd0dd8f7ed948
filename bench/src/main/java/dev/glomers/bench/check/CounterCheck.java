package dev.glomers.bench.check;

import static dev.glomers.checkers.workload.Requirements.acknowledged;
import static dev.glomers.checkers.workload.Requirements.changedFrom;
import static dev.glomers.checkers.workload.Requirements.finalOpIfSent;
import static dev.glomers.checkers.workload.Requirements.readAfter;

import dev.glomers.bench.check.CheckerOption.Values;
import dev.glomers.bench.check.standin.DataType;
import dev.glomers.checkers.Checker;
import dev.glomers.checkers.CounterReadsChecker;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.workload.AdaptedCheckers;
import dev.glomers.checkers.workload.CounterBoundsChecker;
import dev.glomers.checkers.workload.CounterLimitsChecker;
import dev.glomers.checkers.workload.FailureSentences;
import dev.glomers.checkers.workload.Guarantee;
import dev.glomers.checkers.workload.ValueTypes;
import dev.glomers.checkers.workload.Views;
import java.util.Optional;

/** The check of a counter, which may have limits. */
final class CounterCheck {
    private static final CheckerOption AT_LEAST =
            new CheckerOption("at-least", "NUM", Values.WHOLE, "Reject a counter that goes below this number.");
    private static final CheckerOption AT_MOST =
            new CheckerOption("at-most", "NUM", Values.WHOLE, "Reject a counter that goes above this number.");

    static final CheckDefinition COUNTER = CheckDefinition.claiming(
                    "each read of a counter fits the adds before and during it")
            .judging("read")
            .using("add")
            .withOptions(AT_LEAST, AT_MOST, CheckerOption.INITIAL_VALUE)
            .refusing(CounterCheck::contradiction, "a whole number as initial-value, from at-least to at-most")
            .checkedBy(CounterCheck::checker)
            .inWorkloads(CounterCheck::upToDate)
            .about(DataType.COUNTER);

    private CounterCheck() {}

    /** Describes the options if no counter can satisfy them. */
    private static Optional<String> contradiction(CheckSettings settings) {
        if (!AT_LEAST.takes(settings.get(CheckerOption.INITIAL_VALUE, "0"))) {
            return Optional.of("a counter whose initial-value is not a whole number");
        }
        long initial = initial(settings);
        return initial < settings.number(AT_LEAST, Long.MIN_VALUE) || initial > settings.number(AT_MOST, Long.MAX_VALUE)
                ? Optional.of("a counter that starts at " + initial + ", outside its limits")
                : Optional.empty();
    }

    private static long initial(CheckSettings settings) {
        return settings.number(CheckerOption.INITIAL_VALUE, 0);
    }

    /** Without options, this is Jepsen's checker. */
    private static Checker checker(CheckSettings settings) {
        return COUNTER.options().stream().anyMatch(settings::has)
                ? bounds(settings)
                : FailureSentences.counterReads(new CounterReadsChecker());
    }

    private static Checker bounds(CheckSettings settings) {
        Optional<String> contradiction = contradiction(settings);
        if (contradiction.isPresent()) {
            return history -> Verdict.unknown("The options describe " + contradiction.get() + ".");
        }
        Checker sums = new CounterBoundsChecker(false, initial(settings));
        if (!settings.has(AT_LEAST) && !settings.has(AT_MOST)) {
            return sums;
        }
        return AdaptedCheckers.both(
                sums,
                new CounterLimitsChecker(
                        initial(settings),
                        settings.number(AT_LEAST, Long.MIN_VALUE),
                        settings.number(AT_MOST, Long.MAX_VALUE)));
    }

    private static Guarantee upToDate(CheckUse use) {
        long initial = initial(use.settings());
        return integers(use.separate(bounds(use.settings())), initial)
                .needingForEachKey(finalOpIfSent("read"))
                .needing(readAfter("read", "add"))
                .needing(changedFrom("read", initial));
    }

    /** What each check of a counter needs. */
    static Guarantee integers(Guarantee counter, long initial) {
        return counter.viewing(Views.absentAs("read", initial))
                .withTypes(ValueTypes.sendsIntegers("add"))
                .withTypes(ValueTypes.returnsIntegers("read"))
                .needing(acknowledged("add"));
    }
}
