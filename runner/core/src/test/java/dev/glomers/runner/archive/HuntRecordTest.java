package dev.glomers.runner.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.HuntRecord.TestRow;
import dev.glomers.runner.archive.RunManifest.Resumption;
import dev.glomers.runner.support.statistics.PassRate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HuntRecordTest {
    @TempDir
    private Path folder = Path.of("");

    private Archive archive() {
        return Archive.open(folder);
    }

    private HuntWriter started() {
        return HuntWriter.start(archive(), SampleHunts.manifest(SampleCells.START, null, "a", "b=1,c=2"));
    }

    @Test
    void whatWasPlayedAndFoundIsThereAlthoughItsWriterWasCutOff() {
        HuntWriter writer = started();
        writer.write(SampleHunts.find("a", 2, "lost", "gone"));
        writer.add(SampleHunts.test("a", 1, ""));
        writer.add(SampleHunts.test("a", 2, "lost"));
        writer.add(SampleHunts.test("b=1,c=2", 1, ""));

        HuntRecord hunt = HuntRecord.read(writer.directory());

        assertEquals(new PassRate(1, 2), hunt.cells().get(0).rate());
        assertEquals(new PassRate(1, 1), hunt.cells().get(1).rate());
        assertEquals(1, hunt.count(hunt.finds().get(0)));
        assertEquals(null, hunt.manifest().outcome());
        writer.release();
    }

    @Test
    void theTimeAfterTheLastVerdictCountsAlsoInAResumedHunt() {
        HuntWriter writer = started();
        writer.add(SampleHunts.test("a", 1, ""));
        writer.writeSpent(new HuntManifest.TimeSpent(70_000, 60_000));
        writer.release();
        HuntWriter.resume(writer.directory(), new Resumption(SampleCells.START, List.of("hunt")), 200, 90_000)
                .release();

        HuntRecord hunt = HuntRecord.read(writer.directory());

        assertEquals(List.of(70_000L, 60_000L), List.of(hunt.spentMs(), hunt.spentCpuMs()));
    }

    @Test
    void aCrashOfAnEarlierReleaseIsTheSameAsOneWithItsOrigin() {
        List<HuntFailure> finds = Stream.of("", ", following: assertion at a.c:1", ", following: assertion at a.c:2")
                .map(origin -> SampleHunts.find("a", 1, "crashed", "")
                        .about("crashed", List.of("crashed: SIGABRT" + origin), "", Map.of()))
                .toList();

        assertEquals(
                finds.subList(0, 2),
                finds.stream().filter(finds.get(1)::isSameAs).toList());
    }

    @Test
    void conditionsComeBackAsTheyWere() {
        HuntWriter writer = started();
        TestRow test =
                SampleHunts.bare("a", 7, 3, "", new TreeMap<>(Map.of("nemesis", "kill, \"x\"=&;\n%", "ü", "=1")));
        writer.add(test);
        writer.release();
        List<TestRow> tests = new ArrayList<>();
        HuntRecord.read(writer.directory()).readTests(tests::add);
        assertEquals(List.of(test), tests);
    }

    @Test
    void aRowThatWasCutIsNoneAndTheNextOneStandsOnALineOfItsOwn() throws IOException {
        HuntWriter writer = started();
        writer.add(SampleHunts.test("a", 1, ""));
        writer.release();
        Path tests = writer.directory().resolve("plays.csv");
        Files.writeString(tests, "a,99", StandardOpenOption.APPEND);
        assertEquals(1, HuntRecord.read(writer.directory()).testCount());

        HuntWriter again = HuntWriter.resume(
                writer.directory(), new Resumption(SampleCells.START, List.of("explore")), 200, 90_000);
        again.add(SampleHunts.test("a", 2, ""));
        again.release();

        HuntRecord hunt = HuntRecord.read(writer.directory());
        assertEquals(2, hunt.testCount());
        assertEquals(200, hunt.manifest().seeds());
        assertEquals(1, hunt.manifest().run().resumptions().size());
    }

    @Test
    void aPlayThatStandsThereTwiceCountsOnce() {
        HuntWriter writer = started();
        writer.add(SampleHunts.test("a", 1, ""));
        writer.add(SampleHunts.test("a", 1, ""));
        writer.release();
        assertEquals(1, HuntRecord.read(writer.directory()).testCount());
    }

    @Test
    void aFindThatWasCutHidesNoOtherAndItsPlayDoesNotCount() throws IOException {
        HuntWriter writer = started();
        writer.write(SampleHunts.find("a", 2, "lost", "gone"));
        writer.write(SampleHunts.find("a", 3, "stale", "late"));
        writer.add(SampleHunts.test("a", 2, "lost"));
        writer.add(SampleHunts.test("a", 3, "stale"));
        writer.release();
        Path cut = writer.finds().resolve("a,seed=2.json");
        Files.writeString(cut, Files.readString(cut).substring(0, 60));
        HuntRecord hunt = HuntRecord.read(writer.directory());
        assertEquals(
                List.of("stale"),
                hunt.finds().stream().map(HuntFailure::failure).toList());
        assertEquals(new PassRate(0, 1), hunt.cells().get(0).rate(), "so that seed 2 is played again");
    }

    @Test
    void twoHuntsThatBeginInOneSecondHaveFoldersOfTheirOwnAndNobodyElseWritesInThem() {
        HuntWriter one = started();
        HuntWriter other = started();
        assertEquals(2, archive().hunts().size());
        ArchiveException refused = assertThrows(
                ArchiveException.class,
                () -> HuntWriter.resume(one.directory(), new Resumption(SampleCells.START, List.of()), 1, 1));
        assertTrue(String.valueOf(refused.getMessage()).contains("is being written by"), refused.getMessage());
        one.release();
        other.release();
    }

    @Test
    void allThatIsWrittenFitsTheSchemas() throws IOException {
        Path hunt = SampleHunts.swarm(archive(), SampleCells.START);
        assertEquals(List.of(), Schemas.complaints("hunt", hunt.resolve("hunt.json")));
        for (HuntFailure find : HuntRecord.read(hunt).finds()) {
            assertEquals(
                    List.of(), Schemas.complaints("find", hunt.resolve("finds").resolve(find.name() + ".json")));
        }
        assertEquals(2, HuntRecord.read(hunt).finds().size());
    }

    @Test
    void aHuntIsNoRun() {
        SampleHunts.swarm(archive(), SampleCells.START);
        assertEquals(List.of(), archive().runs());
        assertEquals(1, Archive.huntsBelow(folder).size());
    }
}
