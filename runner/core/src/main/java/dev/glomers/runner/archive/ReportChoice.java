package dev.glomers.runner.archive;

import java.util.List;
import java.util.Objects;

/**
 * The comparison that an experiment asks of its report, with the key {@code report}.
 *
 * @param metrics the labels of the metrics to show, the most important first; empty for the default
 * @param by the axis to compare, which is a parameter of the cells, {@link #CASE} or {@link #DESIGN}; empty for the
 *     default. It need not vary in a run that has only some of the experiment's cells
 */
public record ReportChoice(List<String> metrics, String by) {
    public static final ReportChoice NONE = new ReportChoice(List.of(), "");

    /** The axis whose values are the experiment's cases. */
    public static final String CASE = "case";

    /** The axis whose values are the programs under test, whichever parameters distinguish them. */
    public static final String DESIGN = "design";

    public ReportChoice {
        metrics = List.copyOf(metrics);
        Objects.requireNonNull(by);
    }

    /** The axis that a user's word names. The keys {@code cases} and {@code nodes} stand for their axes. */
    public static String axisNamed(String word) {
        return switch (word) {
            case "cases" -> CASE;
            case "nodes" -> "node";
            case "designs" -> DESIGN;
            default -> word;
        };
    }

    /** The metrics, without those that only a later version knows. */
    public List<Metric> knownMetrics() {
        return metrics.stream().flatMap(label -> Metric.of(label).stream()).toList();
    }
}
