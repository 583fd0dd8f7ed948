package dev.glomers.runner.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.HuntManifest.HuntOutcome;
import dev.glomers.runner.archive.HuntManifest.HuntStop;
import dev.glomers.runner.archive.HuntRecord.TestRow;
import dev.glomers.runner.archive.RunManifest.Resumption;
import dev.glomers.runner.archive.RunManifest.Shard;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HuntMergeTest {
    @TempDir
    private Path folder = Path.of("");

    private Path shard(int index, int count, TestRow... tests) {
        Shard shard = new Shard(index, count, List.of("a"));
        return SampleHunts.write(
                Archive.open(folder.resolve("shard-" + index)),
                SampleHunts.manifest(SampleCells.START.plusSeconds(index), shard, "a"),
                List.of(tests));
    }

    private HuntRecord merged(Path... shards) {
        Merge merge = Merge.of(List.of(shards));
        assertEquals(List.of(), merge.problems());
        return HuntRecord.read(merge.into(Archive.open(folder.resolve("merged"))));
    }

    @Test
    void whatSeveralShardsMetIsOneFindWithAllItsPlays() {
        Path first = shard(1, 2, SampleHunts.test("a", 5, "lost"), SampleHunts.test("a", 7, "stale"));
        Path second = shard(
                2, 2, SampleHunts.test("a", 2, "lost"), SampleHunts.test("a", 4, "lost"), SampleHunts.test("a", 6, ""));

        HuntRecord hunt = merged(first, second);

        assertEquals(5, hunt.testCount());
        assertEquals(
                List.of("lost", "stale"),
                hunt.finds().stream().map(HuntFailure::failure).toList());
        assertEquals(2, hunt.finds().get(0).seed());
        assertEquals(3, hunt.count(hunt.finds().get(0)));
        assertEquals(
                new HuntOutcome(HuntStop.ALL_TRIED, 5, 2, 0, HuntEvidence.NONE, false, List.of()),
                hunt.manifest().outcome());
        assertEquals(null, hunt.manifest().run().shard());
    }

    @Test
    void theFindThatWasMadeSmallIsTheOneThatStays() throws IOException {
        Path first = shard(1, 2, SampleHunts.test("a", 5, "lost"));
        Path second = shard(2, 2, SampleHunts.test("a", 2, "lost"));
        HuntWriter writer =
                HuntWriter.resume(first, new Resumption(SampleCells.START.plusSeconds(9), List.of()), 100, 60_000);
        HuntFailure.Small small = new HuntFailure.Small("1 op", true, "", null, List.of());
        writer.write(SampleHunts.find("a", 5, "lost", "gone").with(small, null));
        Files.writeString(writer.finds().resolve("a,seed=5.txt"), "seed 5");
        writer.writeEnd(
                SampleCells.START.plusSeconds(99), HuntRecord.read(first).outcome(HuntStop.OUT_OF_TIME), List.of());
        writer.release();

        HuntRecord hunt = merged(first, second);

        assertEquals(5, hunt.finds().get(0).seed());
        assertEquals("seed 5", Files.readString(hunt.findsFolder().resolve("a,seed=5.txt")));
        assertEquals(HuntStop.OUT_OF_TIME, hunt.manifest().stop());
    }

    @Test
    void aKnownFindDoesNotHideANewOneWithTheSameSignature() {
        Path first = shard(1, 2, SampleHunts.test("a", 1, "lost"));
        Path second = shard(2, 2, SampleHunts.test("a", 2, "lost"));
        HuntWriter writer =
                HuntWriter.resume(first, new Resumption(SampleCells.START.plusSeconds(9), List.of()), 100, 60_000);
        writer.write(SampleHunts.find("a", 1, "lost", "gone").asKnown("accepted beside another anomaly"));
        writer.writeEnd(
                SampleCells.START.plusSeconds(99), HuntRecord.read(first).outcome(HuntStop.ALL_TRIED), List.of());
        writer.release();

        assertEquals(
                List.of(2L),
                merged(first, second).news().stream().map(HuntFailure::seed).toList());
    }

    private static void assertRefused(String problem, Path... shards) {
        List<String> problems = Merge.of(List.of(shards)).problems();
        assertEquals(1, problems.size(), problems::toString);
        assertTrue(problems.get(0).contains(problem), problems.get(0));
    }

    @Test
    void aMissingShardIsNamed() {
        assertRefused("found no hunt of shard 1/3, 3/3, so 2 of 3 parts of the seeds are missing", shard(2, 3));
    }

    @Test
    void aShardThatIsBeingWrittenOrWasCutOffIsRefused() {
        Path first = shard(1, 2);
        Path second = shard(2, 2);
        HuntWriter writer = HuntWriter.resume(second, new Resumption(SampleCells.START, List.of()), 100, 60_000);
        assertRefused("found shard 2/2 still being written", first, second);
        writer.release();
        assertRefused("found shard 2/2 that was cut off", first, second);
    }

    @Test
    void shardsOfAnotherHuntAreRefused() throws IOException {
        Path first = shard(1, 2);
        Path second = shard(2, 2);
        Path file = second.resolve("hunt.json");
        String text = Files.readString(file);
        Files.writeString(file, text.replace("\"method\" : \"seeds\"", "\"method\" : \"swarm\""));
        assertRefused("the hunt's method (--hunt): there seeds, here swarm", first, second);
        Files.writeString(file, text.replace("\"seeds\" : 100", "\"seeds\" : 101"));
        assertRefused("seeds: there 100, here 101", first, second);
    }

    @Test
    void ofAShardThatWasBegunTwiceTheNewerCounts() {
        Path first = shard(1, 2, SampleHunts.test("a", 1, ""));
        Path again = shard(1, 2, SampleHunts.test("a", 1, ""), SampleHunts.test("a", 3, ""));
        Path second = shard(2, 2);
        Merge merge = Merge.of(List.of(first, again, second));
        assertEquals(1, merge.passedOver().size());
        assertEquals(2, merged(first, again, second).testCount());
    }

    @Test
    void shardsPassTogetherUnlessOneWasInterrupted() {
        Path first = shard(1, 2, SampleHunts.test("a", 1, ""));
        Path second = shard(
                2,
                2,
                new TestRow(
                        "a",
                        2,
                        5,
                        "",
                        new TreeMap<>(),
                        "",
                        HuntEvidence.NONE,
                        9,
                        List.of("kill"),
                        false,
                        HuntRecord.Ending.PLANNED,
                        List.of()));
        assertEquals(Outcome.UNDECIDED, HuntRecord.read(second).verdict().outcome());
        assertEquals(Outcome.PASSED, merged(first, second).verdict().outcome());

        HuntWriter writer = HuntWriter.resume(second, new Resumption(SampleCells.START, List.of()), 100, 60_000);
        writer.writeEnd(
                SampleCells.START.plusSeconds(99), HuntRecord.read(second).outcome(HuntStop.INTERRUPTED), List.of());
        writer.release();
        assertEquals(Outcome.UNFINISHED, merged(first, second).verdict().outcome());
    }
}
