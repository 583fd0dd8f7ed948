package dev.glomers.runner.report.analysis;

import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.effects.Change;
import dev.glomers.runner.report.effects.Outages;
import java.util.Optional;

/**
 * Describes the outages under one nemesis.
 *
 * @param noun what is counted: {@code cell}, or {@code valid cell} if others are left out
 */
record OutageWords(Outages outages, String noun) {
    /** {@code With partitions, 3 of 5 cells had an outage, the longest of 7.1 s; without faults, none of 5 had one.} */
    String outages(Optional<Outages> withoutFaults) {
        String others = withoutFaults
                .map(quiet -> "; without faults, "
                        + (quiet.affected() == 0
                                ? "there was none"
                                : "%s had one%s".formatted(share(quiet), longest(quiet))))
                .orElse("");
        return begin("%s had an outage%s%s.".formatted(share(outages), longest(outages), others));
    }

    /** {@code With partitions, none of 5 cells had an outage, and throughput stayed at about 49 operations per second.} */
    String noOutage(Optional<Change> steadyThroughput) {
        String cells = outages.cellCount() == 1 ? share(outages) + " had no outage" : share(outages) + " had an outage";
        String throughput = steadyThroughput
                .map(change -> ", and throughput stayed at about %s operations per second"
                        .formatted(EffectWords.twoDigits(change.after())))
                .orElse("");
        return begin(cells + throughput + ".");
    }

    /** The time without service, and the time to recover if there was any. Empty if that says nothing new. */
    Optional<String> durations() {
        double recoveryMs = outages.worst(Metric.TIME_TO_RECOVER);
        if (isSingle(outages) && recoveryMs == 0) {
            return Optional.empty();
        }
        String worst = seconds(outages.worst(Metric.DOWNTIME));
        String downtime = outages.cellCount() == 1
                ? "the time without service was " + worst
                : "a %s was without service for %s on average and %s at worst"
                        .formatted(noun, seconds(outages.meanDowntimeMs()), worst);
        String recovery = recoveryMs == 0
                ? ""
                : ", and an outage went on for up to %s after a fault had ended".formatted(seconds(recoveryMs));
        return Optional.of(begin(downtime + recovery + "."));
    }

    /** A scenario can have faults without a nemesis, so such a sentence does not begin with "Without faults". */
    private String begin(String clause) {
        return EffectWords.capitalized(
                outages.hasFaults() ? EffectWords.underNemesis(outages.nemesis()) + ", " + clause : clause);
    }

    private String share(Outages some) {
        if (some.cellCount() == 1) {
            return "the only " + noun;
        }
        String affected = some.affected() == 0 ? "none" : UnitFormat.count(some.affected());
        return "%s of %s %ss".formatted(affected, UnitFormat.count(some.cellCount()), noun);
    }

    private static String longest(Outages some) {
        return (isSingle(some) ? " of " : ", the longest of ") + seconds(some.worst(Metric.LONGEST_OUTAGE));
    }

    private static boolean isSingle(Outages some) {
        return some.affected() == 1 && some.worst(Metric.DOWNTIME) <= some.worst(Metric.LONGEST_OUTAGE);
    }

    private static String seconds(double millis) {
        return EffectWords.measurement(Metric.DOWNTIME, millis);
    }
}
