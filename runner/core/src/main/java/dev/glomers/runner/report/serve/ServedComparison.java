package dev.glomers.runner.report.serve;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.report.compare.ComparisonReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/** Answers {@code /?base=RUN&run=RUN}, to which the index links when two runs are selected. */
final class ServedComparison {
    private static final List<String> PARAMETERS = List.of("base", "run");

    private ServedComparison() {}

    static boolean isAskedFor(Request request) {
        return PARAMETERS.stream().anyMatch(request.query()::containsKey);
    }

    static Response answer(ServedFiles servedFiles, Request request) throws IOException {
        List<Run> runs = new ArrayList<>();
        for (String parameter : PARAMETERS) {
            String name = request.parameter(parameter);
            Optional<Path> directory = servedFiles.find(name).filter(it -> Files.exists(it.resolve("run.json")));
            if (directory.isEmpty()) {
                return Response.words(
                        404,
                        "%s: found \"%s\"; expected a run of this archive, as <experiment>/<run-id>."
                                .formatted(parameter, name));
            }
            runs.add(Archive.read(directory.get()));
        }
        ComparisonReport report = ComparisonReport.of(
                runs.get(0), "base", List.of(runs.get(1)), ComparisonReport.metricsOf(runs), OptionalDouble.empty());
        if (report.cellsInCommon() == 0) {
            return Response.words(400, "These runs have no test in common. Select two runs of the same experiment.");
        }
        Path root = servedFiles.folder().toRealPath();
        return Response.page(report.as(ComparisonReport.Format.HTML, root), Response.REPORT_POLICY);
    }
}
