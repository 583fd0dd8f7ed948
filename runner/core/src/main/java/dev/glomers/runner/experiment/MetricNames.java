package dev.glomers.runner.experiment;

import dev.glomers.bench.support.Nearest;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.runner.archive.Metric;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the name of a metric, and suggests names for a wrong one. */
public final class MetricNames {
    private static final List<String> LABELS =
            Stream.of(Metric.values()).map(Metric::label).toList();

    /** The headings in the terminal's table of tests, where a metric's name would be too wide. */
    private static final Map<Metric, String> HEADINGS = Map.of(
            Metric.OK_FRACTION, "ok",
            Metric.MSGS_PER_OP, "msgs/op",
            Metric.STABLE_P50, "stable p50",
            Metric.STABLE_MAX, "max",
            Metric.OP_P95, "op p95",
            Metric.LOST_COUNT, "lost");

    private MetricNames() {}

    public static String heading(Metric metric) {
        return HEADINGS.getOrDefault(metric, metric.label());
    }

    /** Suggests the metric that has this heading. */
    static Optional<String> hintForHeading(String word) {
        return Stream.of(Metric.values())
                .filter(metric -> heading(metric).equals(word))
                .map(metric -> "did you mean " + metric.label() + "?")
                .findFirst();
    }

    static Optional<Metric> read(Yaml value) {
        return value.asText("a metric's name")
                .flatMap(name ->
                        Metric.of(name).or(() -> value.refuse("one of " + String.join(", ", LABELS), hint(name))));
    }

    /** Suggests a metric by its heading, by a word such as {@code latency}, or by a similar name. May be empty. */
    public static String hint(String word) {
        return hintForHeading(word).orElseGet(() -> hintForWord(word));
    }

    private static String hintForWord(String word) {
        List<String> containing = Metric.key().stream()
                .filter(metric -> metric.label().contains(word)
                        || metric.words().contains(word)
                        || metric.path().contains(word))
                .map(Metric::label)
                .toList();
        return containing.isEmpty()
                ? Nearest.hint(word, LABELS)
                : "did you mean " + String.join(" or ", containing) + "?";
    }
}
