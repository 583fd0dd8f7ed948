package dev.glomers.runner.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.runner.archive.RunManifest.Shard;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class MergeTest {
    private static RunManifest shard(int index, String... argv) {
        RunManifest whole = SampleRuns.manifest("broadcast", "?", List.of());
        return new RunManifest(
                whole.experiment(),
                whole.runId(),
                whole.question(),
                whole.source(),
                whole.engine(),
                whole.engineReason(),
                whole.harness(),
                Collections.emptySortedMap(),
                whole.seed(),
                List.of(argv),
                List.of(),
                new Shard(index, 2, List.of()),
                whole.start(),
                null,
                List.of(),
                null,
                List.of());
    }

    @Test
    void aMergedRunHasTheCommandLineOfOneThatWasNotDivided() {
        assertEquals(
                List.of("run", "x.yaml", "--node", "./my-node", "--only", "5a"),
                Merge.manifest(Stream.of(1, 2)
                                .map(index -> shard(
                                        index,
                                        "run",
                                        "x.yaml",
                                        "--shard",
                                        index + "/2",
                                        "--node",
                                        "./my-node",
                                        "--judge-at-merge",
                                        "--only",
                                        "5a"))
                                .toList())
                        .argv());
        assertEquals(
                List.of("run", "x.yaml"),
                Merge.manifest(List.of(shard(1, "run", "--shard=1/2", "x.yaml")))
                        .argv());
    }
}
