package dev.glomers.runner.manual;

import static dev.glomers.runner.manual.GeneratedSection.code;
import static dev.glomers.runner.manual.GeneratedSection.described;

import dev.glomers.runner.archive.Metric;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Generates the table of docs/results.md from {@link Metric} and its metrics.txt. */
final class MetricsPageTest {
    @Test
    void thePageDescribesEveryMetric() throws IOException {
        List<List<String>> rows = Stream.of(Metric.values())
                .map(metric -> List.of(
                        code(metric.label()),
                        unit(metric),
                        metric.lessIsBetter() ? "less" : "more",
                        described(metric.label(), metric.help())))
                .toList();
        String table = GeneratedSection.table(List.of("metric", "unit", "better", "description"), rows);
        GeneratedSection.check("results.md", "metrics", table);
    }

    private static String unit(Metric metric) {
        return switch (metric.unit()) {
            case COUNT -> "count";
            case FRACTION -> "fraction";
            case RATIO -> "ratio";
            case MILLIS -> "ms";
        };
    }
}
