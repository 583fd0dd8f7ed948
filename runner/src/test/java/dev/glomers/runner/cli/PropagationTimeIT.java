package dev.glomers.runner.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Outcome;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The metric {@code propagation-time}, from the messages of the example nodes to the limits of an experiment. */
@Tag("short")
final class PropagationTimeIT {
    private static final String EXPERIMENT = """
            question: How long does a value take?
            workload: broadcast
            node: {program: broadcast, args: {strategy: star}}
            options: {rate: 50, time-limit: 4, node-count: 5, latency: 250, overtaking: true}
            expectations: {propagation-time.max: "< 700 ms"}
            cases:
              - {name: short, node: {program: broadcast, args: {strategy: star, flush-interval: 50ms}}}
              - {name: long, node: {program: broadcast, args: {strategy: star, flush-interval: 500ms}}}
              - {name: alone, options: {node-count: 1}}
            """;

    @Test
    void aLongerBatchTakesLongerAndALimitWithoutAValueIsNotMet(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("star.yaml"), EXPERIMENT);
        Path results = folder.resolve("results");
        PrintWriter out = new PrintWriter(new StringWriter());
        Main.run(List.of("run", file.toString(), "--engine=simulator", "--seed=1", "--results=" + results), out, out);
        List<CellRecord> cells =
                Archive.read(Archive.open(results).runs().get(0)).cells();

        assertEquals(
                List.of(Outcome.PASSED, Outcome.FAILED, Outcome.UNDECIDED),
                cells.stream().map(CellRecord::outcome).toList(),
                cells::toString);
        // From one leaf to another, a value takes two hops, and waits for at most two batches.
        double median = Objects.requireNonNull(cells.get(0).metric(Metric.PROPAGATION_P50));
        assertTrue(498 < median && median < 600, cells::toString);
        assertTrue(cells.get(1).explanation().contains("took longest"), cells::toString);
        assertTrue(cells.get(2).explanation().contains("could not be followed"), cells::toString);
    }
}
