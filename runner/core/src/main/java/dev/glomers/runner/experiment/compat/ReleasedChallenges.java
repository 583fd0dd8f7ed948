package dev.glomers.runner.experiment.compat;

import dev.glomers.runner.experiment.Cell;
import java.util.List;
import java.util.Map;

/**
 * Recognizes the Gossip Glomers challenges in an experiment without the key {@code race-tests}. Users have copies of the
 * built-in experiments of releases that tested these for races without a key.
 */
public final class ReleasedChallenges {
    private static final Map<String, List<String>> IDS_BY_WORKLOAD = Map.of(
            "echo", List.of("1"),
            "unique-ids", List.of("2"),
            "broadcast", List.of("3a", "3b", "3c", "3d", "3e", "3de"),
            "g-counter", List.of("4"),
            "kafka", List.of("5a", "5b", "5c"),
            "txn-rw-register", List.of("6a", "6b", "6c"));

    private ReleasedChallenges() {}

    public static boolean contains(Cell cell) {
        return IDS_BY_WORKLOAD.getOrDefault(cell.workload(), List.of()).contains(Cell.challengeOf(cell.name()));
    }
}
