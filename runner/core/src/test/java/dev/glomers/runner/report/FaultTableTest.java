package dev.glomers.runner.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.SampleCells;
import dev.glomers.runner.archive.SampleDetails;
import dev.glomers.runner.archive.SampleRuns;
import dev.glomers.runner.report.analysis.FaultCases;
import dev.glomers.runner.report.analysis.Variation;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FaultTableTest {
    @Test
    void aCaseThatHasOnlyItsRowInTheGridStillShowsItsOutages(@TempDir Path folder) {
        List<String> cases = List.of("broadcast", "echo", "g-set", "kafka");
        List<SampleCells> cells = new ArrayList<>();
        for (String name : cases) {
            for (String nemesis : List.of("none", "partition")) {
                Map<String, String> parameters = Map.of("workload", name, "nemesis", nemesis);
                cells.add(SampleCells.cell(name + "-" + nemesis).named(name).with(parameters));
            }
        }
        Path directory = SampleRuns.write(Archive.open(folder), "faults", "", cells, cells.size());
        Archive.addDetail(directory, "g-set-partition", SampleDetails.valid());
        Variation variation = Variation.of(Archive.read(directory));

        List<FaultTable.Row> rows = Page.withoutCellPages(variation).faults().rows();

        assertEquals(cases, FaultCases.of(variation).withoutCharts());
        assertEquals(
                List.of("g-set: 1 of 1, for 7.3 s"),
                rows.stream()
                        .map(row -> row.system() + ": " + row.counts().get(0).words())
                        .toList());
    }
}
