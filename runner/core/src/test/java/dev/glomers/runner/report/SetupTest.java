package dev.glomers.runner.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.SampleCells;
import dev.glomers.runner.archive.SampleRuns;
import dev.glomers.runner.report.analysis.Variation;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SetupTest {
    @ParameterizedTest
    @CsvSource({"none, false", "partition, true"})
    void theScheduleOfFaultsIsShownOnlyIfThereAreFaults(String nemesis, boolean isShown, @TempDir Path folder) {
        SampleCells cell = SampleCells.cell("only").with(Map.of("nemesis", nemesis, "nemesis-interval", "2"));
        Path directory = SampleRuns.write(Archive.open(folder), "trial", "", List.of(cell), 1);

        String line = new Setup(Variation.of(Archive.read(directory))).ofRun();

        assertEquals(isShown, line.contains("faults change about every 2 s"), line);
    }
}
