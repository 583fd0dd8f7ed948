package dev.glomers.runner.report.effects;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.runner.archive.Labeled;
import dev.glomers.runner.archive.Metric;
import java.util.Optional;
import java.util.stream.Stream;

/** What changing one condition from its first value to another value does to one metric. */
public record Effect(
        Metric metric,
        Condition condition,
        String from,
        String to,
        Change change,
        Evidence evidence,
        Optional<Interaction> interaction) {
    /** A steady metric changes by at most this share, with 95 % confidence. */
    private static final double MAX_STEADY_SHARE = 0.15;

    private static final double MAX_STEADY_SHARE_OF_FRACTION = 0.03;

    public enum Evidence implements Labeled {
        /** The change is beyond the noise of the seeds, and large enough to matter. */
        CLEAR,
        /** The noise is unknown, but the change is large and has the same direction in every setting. */
        CONSISTENT,
        /** The change is too small to matter, within the noise, or not consistent. */
        NONE
    }

    /**
     * An effect depends on the value of another condition.
     *
     * @param stronger the effect at the value where it was found, or where it is larger if it was found at both
     */
    public record Interaction(Condition with, Part stronger, Part weaker) {}

    /** An effect in those settings where the other condition of an interaction has this value. */
    public record Part(String value, Change change, Evidence evidence) {
        public boolean isFound() {
            return evidence != Evidence.NONE;
        }
    }

    /** Whether the run shows a change, in all settings together or in some of them. */
    public boolean isFound() {
        return evidence != Evidence.NONE || interaction.isPresent();
    }

    public boolean hasKnownNoise() {
        return change.estimate().isPresent();
    }

    /** Whether the run shows that the metric changes little or not at all, which is more than not finding a change. */
    public boolean isSteady() {
        double share = metric.unit() == Metric.Unit.FRACTION ? MAX_STEADY_SHARE_OF_FRACTION : MAX_STEADY_SHARE;
        double before = change.before();
        return !isFound()
                && change.afterInterval()
                        .filter(interval -> Stream.of(interval.low(), interval.high())
                                .allMatch(end -> Math.abs(end - before) <= share * before
                                        || !MeaningfulChange.between(metric, before, end)))
                        .isPresent();
    }

    /** Whether the effect compares a nemesis with no faults. */
    public boolean isOfFault() {
        return condition.option() == TestOption.NEMESIS && from.equals(Condition.NONE);
    }

    /** The change that a summary names first. */
    public Change largest() {
        return interaction.isPresent() ? interaction.get().stronger().change() : change;
    }
}
