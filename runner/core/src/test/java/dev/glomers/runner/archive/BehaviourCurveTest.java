package dev.glomers.runner.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.BehaviourCurve.Step;
import dev.glomers.runner.report.hunt.HuntReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BehaviourCurveTest {
    @TempDir
    private Path folder = Path.of("");

    /** Twenty seeds of two cells. */
    private Path hunt(BehaviourFile.Row... rows) {
        HuntWriter writer =
                HuntWriter.start(Archive.open(folder), SampleHunts.manifest(SampleCells.START, null, "a", "b"));
        for (long seed = 1; seed <= 20; seed++) {
            writer.add(SampleHunts.test("a", seed, ""));
            writer.add(SampleHunts.test("b", seed, ""));
        }
        List.of(rows).forEach(writer::add);
        writer.release();
        return writer.directory();
    }

    private static BehaviourFile.Row row(String cell, long seed, Long... behaviours) {
        return new BehaviourFile.Row(cell, seed, List.of(behaviours));
    }

    private static BehaviourCurve curve(Path hunt) {
        return BehaviourCurve.of(HuntRecord.read(hunt)).orElseThrow();
    }

    @Test
    void aBehaviourCountsOnceForEachCellAtItsLowestSeed() {
        BehaviourCurve curve = curve(hunt(row("a", 15, -1L, 3L), row("a", 2, -1L, 2L), row("b", 2, 2L)));

        assertEquals(List.of(new Step(4, 3), new Step(30, 4)), curve.steps());
        assertEquals(
                "4 seen, 1 of them only in the second half of the tests. The last new one came in test 30 of 40.",
                curve.describe());
    }

    @Test
    void damagedRowsAndUnfinishedTestsDoNotCount() throws IOException {
        Path hunt = hunt(row("a", 1, 1L), row("a", 21, 2L), row("c", 19, 3L));
        Files.writeString(hunt.resolve("behaviours.csv"), "a,x,1\r\na,20,00000", StandardOpenOption.APPEND);

        assertEquals("1 seen, and no new one in the last 38 tests.", curve(hunt).describe());
    }

    @Test
    void theReportCountsTheBehaviours() throws IOException {
        Path hunt = hunt(row("a", 1, 1L));
        String page = Files.readString(HuntReport.write(HuntRecord.read(hunt), Archive.open(folder)));

        assertTrue(page.contains("Behaviours: 1 seen"), page);
    }

    @Test
    void aHuntOfAnEarlierReleaseHasNoCurve() {
        assertEquals(Optional.empty(), BehaviourCurve.of(HuntRecord.read(hunt())));
    }
}
