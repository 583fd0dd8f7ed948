package dev.glomers.runner.experiment;

import dev.glomers.bench.support.Nearest;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.runner.archive.Metric;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the name of a metric, and suggests names for a wrong one. */
public final class MetricNames {
    private static final List<String> LABELS =
            Stream.of(Metric.values()).map(Metric::label).toList();

    private MetricNames() {}

    static Optional<Metric> read(Yaml value) {
        return value.asText("a metric's name")
                .flatMap(name ->
                        Metric.of(name).or(() -> value.refuse("one of " + String.join(", ", LABELS), hint(name))));
    }

    /** Suggests the metrics that contain a word such as {@code latency}, or else a similar name. May be empty. */
    public static String hint(String word) {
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
