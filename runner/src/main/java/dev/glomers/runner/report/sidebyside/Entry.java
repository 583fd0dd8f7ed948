package dev.glomers.runner.report.sidebyside;

import static java.util.stream.Collectors.joining;

import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.report.effects.MetricChange;
import dev.glomers.runner.report.format.Numbers;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a table says about one metric of one alternative.
 *
 * @param value the mean with its unit, or why there is none
 * @param change the difference from the reference; empty for the reference itself
 * @param judgement the words for the change's outcome; may be empty
 * @param style the CSS class of those words
 */
public record Entry(String value, Optional<MetricChange> change, String judgement, String style) {
    /** An entry without a comparison. */
    public static Entry of(String value) {
        return new Entry(value, Optional.empty(), "", "");
    }

    /** An entry with the caller's own words for the outcome. */
    public static Entry of(MetricChange change, String judgement, String style) {
        return new Entry(Numbers.withUnit(change.metric(), change.after()), Optional.of(change), judgement, style);
    }

    static Entry of(MetricChange change) {
        String word = switch (change.outcome()) {
            case BETTER -> "better";
            case WORSE -> "worse";
            case NEGLIGIBLE -> "similar";
            case SAME -> "same";
            // The table's note says once that there are too few repeats.
            case UNDECIDED -> change.interval().isPresent() ? "undecided" : "";
        };
        return of(change, word, word);
    }

    static Entry of(Alternative alternative, Metric metric) {
        if (alternative.failures() > 0) {
            return of(alternative.failures() + " of " + alternative.cells().size() + " not valid");
        }
        return of(Numbers.withUnit(metric, alternative.mean(metric).orElse(null)));
    }

    /** {@code 0.68 ×}; empty without a comparison, and if the reference is 0. */
    private String ratio() {
        return change.map(MetricChange::ratio)
                .filter(Double::isFinite)
                .map(Numbers::factor)
                .orElse("");
    }

    /** The interval from which the judgement follows; empty if there is none. */
    public String interval() {
        return change.map(MetricChange::intervalText).orElse("");
    }

    /** The ratio and the judgement: {@code 0.68 ×, better}. */
    public String comparison() {
        return Stream.of(ratio(), judgement).filter(words -> !words.isEmpty()).collect(joining(", "));
    }
}
