package dev.glomers.runner.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.runner.archive.RunManifest.PlannedCell;
import dev.glomers.runner.archive.RunManifest.PublishedRecord;
import dev.glomers.runner.archive.RunManifest.Shard;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RunClockTest {
    @TempDir
    private Path directory = Path.of("");

    private static RunManifest runOfMaelstrom(String engineReason, int shard) {
        return new RunManifest(
                "echo",
                "20260101T000000Z",
                "?",
                "",
                "docker",
                engineReason,
                "maelstrom 0.2.4",
                new TreeMap<>(),
                0,
                List.of(),
                List.of(),
                new Shard(shard, 2, List.of()),
                Instant.EPOCH,
                null,
                List.of(),
                null,
                List.of());
    }

    @Test
    void onlyARunOnTheRealClockIsComparedWithTheSpeedOfOtherMachines() {
        PublishedRecord speed = new PublishedRecord("ops", 1000, "a", "", "");
        PublishedRecord cost = new PublishedRecord("msgs-per-op", 2, "a", "", "");
        PlannedCell cell = new PlannedCell("a", "", new TreeMap<>(), List.of(speed, cost));
        RunManifest run = SampleRuns.manifest("records", "Q", List.of(cell));

        assertEquals(List.of(cost), run.withClock(RunClock.VIRTUAL).comparableRecords(cell));
        assertEquals(List.of(speed, cost), run.withClock(RunClock.REAL).comparableRecords(cell));
    }

    @Test
    void aRecordedClockCountsWhateverTheReasonSays() throws IOException {
        Path file = directory.resolve("run.json");
        ArchiveJson.write(
                file, runOfMaelstrom("asked for, on the real clock", 1).withClock(RunClock.VIRTUAL));
        Files.writeString(file, Schemas.asSchema1(Files.readString(file)));

        assertEquals(RunClock.VIRTUAL, RunClock.of(ArchiveJson.read(file, RunManifest.class, "")));
    }

    @Test
    void anEarlierHuntHasItsClockInItsReason() throws IOException {
        Path file = directory.resolve("hunt.json");
        ArchiveJson.write(
                file, HuntManifest.begun(runOfMaelstrom("asked for, in virtual time", 1), HuntManifest.SEEDS, 1, 1));
        assertEquals(
                RunClock.UNKNOWN,
                RunClock.of(ArchiveJson.read(file, HuntManifest.class, "").run()));

        Files.writeString(file, Schemas.asSchema1(Files.readString(file)));

        assertEquals(
                RunClock.VIRTUAL,
                RunClock.of(ArchiveJson.read(file, HuntManifest.class, "").run()));
    }

    @Test
    void aMergedRunKeepsTheClockOfItsShards() {
        List<RunManifest> shards = List.of(
                runOfMaelstrom("", 1).withClock(RunClock.VIRTUAL),
                runOfMaelstrom("", 2).withClock(RunClock.VIRTUAL));

        assertEquals(RunClock.VIRTUAL, RunClock.of(Merge.manifest(shards)));
    }
}
