package dev.glomers.runner.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.cli.common.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What schedulers are told of a shard, and of the whole. */
final class ShardOptionIT {
    private static final String WRONG = "{verdict: invalid}";

    @TempDir
    private Path folder = Path.of("");

    private Printed shard(String command, String expectations, String shard, String... flags) throws IOException {
        Path file = Files.writeString(folder.resolve("parts.yaml"), """
            question: Who judges a part?
            workload: echo
            node: {program: echo}
            options: {node-count: 1, time-limit: 1, rate: 10}
            matrix: {latency: [0, 10]}
            expectations: %s
            """.formatted(expectations));
        List<String> line = new ArrayList<>(List.of(command, file.toString(), "--shard=" + shard));
        line.add("--results=" + folder.resolve("shards").resolve(shard.substring(0, 1)));
        Stream.of(flags).forEach(line::add);
        return Printed.by(line);
    }

    private Printed merge() {
        return Printed.by("merge", folder.resolve("shards").toString(), "--results=" + folder.resolve("merged"));
    }

    @Test
    void aShardThatIsJudgedAtTheMergeSucceedsWhateverItFound() throws IOException {
        assertEquals(
                ExitCode.MISSED.code(),
                shard("run", WRONG, "1/2", "--engine=simulator").exitCode());
        for (String shard : List.of("1/2", "2/2")) {
            Printed printed = shard("run", WRONG, shard, "--engine=simulator", "--judge-at-merge");
            assertEquals(ExitCode.MET.code(), printed.exitCode(), printed.err());
        }

        assertEquals(ExitCode.MISSED.code(), merge().exitCode());
    }

    @Test
    void aHuntIsJudgedAtTheMergeToo() throws IOException {
        assertEquals(
                ExitCode.MISSED.code(),
                shard("hunt", WRONG, "1/1", "--seeds=1", "--no-shrink").exitCode());
        assertEquals(
                ExitCode.MET.code(),
                shard("hunt", WRONG, "1/1", "--seeds=1", "--no-shrink", "--judge-at-merge")
                        .exitCode());
    }

    @Test
    void aMistakeIsAMistakeThoughTheShardIsJudgedAtTheMerge() throws IOException {
        Printed printed = shard("run", WRONG, "1/2", "--judge-at-merge", "--only=none");
        assertEquals(ExitCode.BAD_INPUT.code(), printed.exitCode(), printed.err());
    }

    @Test
    void aRunThatIsNotDividedIsJudgedAtOnce() throws IOException {
        shard("run", WRONG, "1/2", "--engine=simulator");
        Printed printed = Printed.by("run", folder.resolve("parts.yaml").toString(), "--judge-at-merge");
        assertEquals(ExitCode.BAD_INPUT.code(), printed.exitCode());
        assertTrue(printed.err().contains("--judge-at-merge: found no --shard beside it"), printed.err());
    }

    /** As the indices of a Kubernetes job do. */
    @Test
    void shardsMayCountFromZero() throws IOException {
        shard("run", "{verdict: valid}", "0/2", "--engine=simulator");
        shard("run", "{verdict: valid}", "1/2", "--engine=simulator");

        Printed merged = merge();

        assertEquals(ExitCode.MET.code(), merged.exitCode(), merged.err());
        assertTrue(merged.out().contains("Both tests meet their expectations"), merged.out());
    }

    @Test
    void aMergeFailsAsTheRunWouldIfAnEngineFailed() throws IOException {
        shard("run", "{verdict: valid}", "1/1", "--engine=simulator");
        Path run = Archive.runsBelow(folder.resolve("shards")).get(0);
        String id = Archive.read(run).cells().get(0).id();
        Path cell = run.resolve("cells").resolve(id).resolve("cell.json");
        Files.writeString(
                cell,
                Files.readString(cell)
                        .replace("\"status\" : \"valid\"", "\"status\" : \"crashed\"")
                        .replaceFirst("\"exitCode\" : 0", "\"exitCode\" : null"));

        assertEquals(ExitCode.ENGINE_FAILED.code(), merge().exitCode());
    }
}
