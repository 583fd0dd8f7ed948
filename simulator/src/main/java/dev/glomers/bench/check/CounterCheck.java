package dev.glomers.bench.check;

import static dev.glomers.checkers.workload.Requirements.acknowledged;
import static dev.glomers.checkers.workload.Requirements.changedFrom;
import static dev.glomers.checkers.workload.Requirements.finalOpIfSent;
import static dev.glomers.checkers.workload.Requirements.readAfter;

import dev.glomers.bench.check.CheckerOption.Values;
import dev.glomers.bench.check.standin.DataType;
import dev.glomers.bench.support.TimeWithUnit;
import dev.glomers.checkers.Checker;
import dev.glomers.checkers.CheckerWrapper;
import dev.glomers.checkers.CounterReadsChecker;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.workload.AdaptedCheckers;
import dev.glomers.checkers.workload.CounterBoundsChecker;
import dev.glomers.checkers.workload.CounterLimitsChecker;
import dev.glomers.checkers.workload.FailureSentences;
import dev.glomers.checkers.workload.Guarantee;
import dev.glomers.checkers.workload.RateLimitChecker;
import dev.glomers.checkers.workload.Requirement;
import dev.glomers.checkers.workload.Requirements;
import dev.glomers.checkers.workload.ValueTypes;
import dev.glomers.checkers.workload.Views;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** The check of a counter, which may have limits. */
final class CounterCheck {
    private static final CheckerOption AT_LEAST =
            new CheckerOption("at-least", "NUM", Values.WHOLE, "Reject a counter that goes below this number.");
    private static final CheckerOption AT_MOST =
            new CheckerOption("at-most", "NUM", Values.WHOLE, "Reject a counter that goes above this number.");

    private static final CheckerOption PER = new CheckerOption(
            "per",
            "TIME",
            Values.TIME,
            "Apply at-most to the adds in each window of this length, as a rate limiter does.");
    private static final CheckerOption SLIDING = new CheckerOption(
            "sliding",
            "",
            Values.SWITCH,
            "Apply the limit to every period of the window's length, wherever it begins.");

    static final CheckDefinition COUNTER = CheckDefinition.claiming(
                    "each read of a counter fits the adds before and during it")
            .judging(CounterCheck::judgedRoles)
            .using("add")
            .withOptions(AT_LEAST, AT_MOST, PER, SLIDING, CheckerOption.INITIAL_VALUE)
            .refusing(
                    CounterCheck::contradiction,
                    "a whole number as initial-value, from at-least to at-most; or only at-most with per")
            .checkedBy(CounterCheck::checker)
            .inWorkloads(CounterCheck::upToDate)
            .about(DataType.COUNTER);

    private CounterCheck() {}

    /** Acknowledged adds alone can exceed a limit. */
    private static List<String> judgedRoles(Map<CheckerOption, String> values) {
        if (values.containsKey(PER)) {
            return List.of("add");
        }
        return values.containsKey(AT_LEAST) || values.containsKey(AT_MOST) ? List.of("read", "add") : List.of("read");
    }

    /** Describes the options if no counter can satisfy them. */
    private static Optional<String> contradiction(CheckSettings settings) {
        if (settings.has(SLIDING) && !settings.has(PER)) {
            return Optional.of("sliding without per");
        }
        if (settings.has(PER) && (!settings.has(AT_MOST) || window(settings).isZero())) {
            return Optional.of("per without at-most, or without a time above 0");
        }
        if (settings.has(PER) && (settings.has(AT_LEAST) || settings.has(CheckerOption.INITIAL_VALUE))) {
            return Optional.of("per with at-least or initial-value");
        }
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
        if (settings.has(PER)) {
            return rateLimit(settings);
        }
        Checker sums = new CounterBoundsChecker(false, initial(settings));
        if (!hasLimits(settings)) {
            return sums;
        }
        CounterLimitsChecker limits = limits(settings);
        return CheckerWrapper.choosing(
                history -> Requirements.hasOk(history, "read") ? AdaptedCheckers.both(sums, limits) : limits);
    }

    private static boolean hasLimits(CheckSettings settings) {
        return settings.has(AT_LEAST) || settings.has(AT_MOST);
    }

    private static CounterLimitsChecker limits(CheckSettings settings) {
        return new CounterLimitsChecker(
                initial(settings), settings.number(AT_LEAST, Long.MIN_VALUE), settings.number(AT_MOST, Long.MAX_VALUE));
    }

    private static Duration window(CheckSettings settings) {
        return TimeWithUnit.parse(settings.get(PER, "")).orElse(Duration.ZERO);
    }

    private static RateLimitChecker rateLimit(CheckSettings settings) {
        return new RateLimitChecker(settings.number(AT_MOST, Long.MAX_VALUE), window(settings), settings.has(SLIDING));
    }

    private static Guarantee upToDate(CheckUse use) {
        CheckSettings settings = use.settings();
        long initial = initial(settings);
        Guarantee counter = integers(use.separate(bounds(settings)), initial);
        if (settings.has(PER)) {
            return counter.needing(challenged(rateLimit(settings)::isChallenged));
        }
        Predicate<History> hasOnlyAdds = history -> hasLimits(settings) && !history.has("read");
        return counter.needingForEachKey(finalOpIfSent("read"))
                .needing(readAfter("read", "add").unless(hasOnlyAdds))
                .needing(changedFrom("read", initial).unless(hasOnlyAdds))
                .needing(challenged(limits(settings)::isChallenged).unless(hasOnlyAdds.negate()));
    }

    /** Without reads, a test only shows something if a server that accepts every add would have failed it. */
    private static Requirement challenged(Predicate<History> isChallenged) {
        return Requirement.of(
                isChallenged,
                "The clients never asked for more than the limit allows, so nothing shows that the limit holds",
                "raise rate or time-limit, or lower the limit");
    }

    /** What each check of a counter needs. */
    static Guarantee integers(Guarantee counter, long initial) {
        return counter.viewing(Views.absentAs("read", initial))
                .withTypes(ValueTypes.sendsIntegers("add"))
                .withTypes(ValueTypes.returnsIntegers("read"))
                .needing(acknowledged("add"));
    }
}
