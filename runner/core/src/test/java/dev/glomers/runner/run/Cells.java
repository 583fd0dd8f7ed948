package dev.glomers.runner.run;

import dev.glomers.runner.archive.ReportChoice;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Expectation;
import dev.glomers.runner.experiment.NodeSpec;
import dev.glomers.runner.experiment.UnjudgedLimits;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Cells as tests need them. */
public final class Cells {
    private Cells() {}

    /** A cell of one of our programs, which has these options and nothing else that tells it from others. */
    public static Cell of(String id, String workload, Map<String, String> options, Expectation... expectations) {
        return of(id, workload, new NodeSpec.Program(workload, List.of()), options, expectations);
    }

    public static Cell of(
            String id, String workload, NodeSpec node, Map<String, String> options, Expectation... expectations) {
        return new Cell(
                Path.of("/experiment.yaml"),
                id,
                "",
                workload,
                node,
                new TreeMap<>(options),
                new TreeMap<>(Map.of("workload", workload)),
                Optional.empty(),
                Optional.empty(),
                List.of(expectations),
                List.of(),
                new TreeMap<>(),
                List.of(),
                ReportChoice.NONE,
                List.of(),
                UnjudgedLimits.NONE,
                Optional.empty());
    }
}
