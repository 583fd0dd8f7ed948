package dev.glomers.runner.programs.choice;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ProgramNameTest {
    private static final List<Challenge> ALL = Challenge.OF_GOSSIP_GLOMERS;

    @ParameterizedTest
    @CsvSource({
        "challenge-3d-broadcast/bin, 3d, ID",
        "challenge-3d-broadcast/bin, 3e, OTHER_CHALLENGE",
        "challenge-3d-broadcast/bin, 5b, NONE",
        "src/3e_efficient_broadcast_p2.clj, 3d, OTHER_CHALLENGE",
        "03/d/main, 3d, ID",
        "ch3de, 3e, ID",
        "bin/broadcast-c, 3c, ID",
        "bin/BroadcastC, 3c, ID",
        "bin/broadcast-c, 5c, NONE",
        "kafka/part_b, 5b, ID",
        "broadcast.c, 3c, WORKLOAD",
        "3-broadcast/a.out, 3b, WORKLOAD",
        "3-broadcast, 3b, WORKLOAD",
        "13b, 3b, NONE",
        "kafka_single_node.clj, 5a, TITLE",
        "kafka_single_node.clj, 5b, OTHER_CHALLENGE",
        "broadcast-efficient, 3d, TITLE",
        "broadcast-efficient-ii, 3d, OTHER_CHALLENGE",
        "efficient-broadcast-part-1.py, 3d, TITLE",
        "efficient-broadcast-part-1.py, 3e, OTHER_CHALLENGE",
        "efficient-broadcast-part-2.py, 3e, TITLE",
        "efficient-broadcast-part-2.py, 3d, OTHER_CHALLENGE",
        "EfficientBroadcastPartTwo, 3d, OTHER_CHALLENGE",
        "broadcast_efficient2/main, 3d, OTHER_CHALLENGE",
        "broadcast/efficent-broadcast-1, 3d, TITLE",
        "broadcast/efficent-broadcast-1, 3e, OTHER_CHALLENGE",
        "BroadcastEfficiency2, 3e, TITLE",
        "single_key_txn.js, 3a, NONE",
        "kafka_single_node.clj, 3a, NONE",
        "4_grow_only_counter.py, 4, WORKLOAD",
        "Challenge3bBroadcast, 3b, ID",
        "Challenge3Broadcast, 3b, WORKLOAD",
        "cmd/broadcastb, 3b, ID",
        "5C2-kafka, 5c, ID",
        "broadcast/.glomers/b, 3b, ID",
        "broadcast/.glomers/b, 3c, OTHER_CHALLENGE",
        "5/.glomers/c, 5c, ID",
        ".glomers/build-00000000003b/main, 3b, NONE",
        "multibroadcast, 3b, TITLE",
        "fault-tolerant-multibroadcast, 3c, TITLE",
        "fault-tolerant-multibroadcast, 3b, OTHER_CHALLENGE",
        "faulttolerantbroadcast, 3c, TITLE",
        "broadcast/fault-tolerant-efficient/broadcast.py, 3b, OTHER_CHALLENGE",
        "broadcast/fault-tolerant-efficient/broadcast.py, 3c, TITLE",
        "broadcast/fault-tolerant-efficient/broadcast.py, 3d, TITLE",
        "broadcast/fault-tolerant-efficient/broadcast.py, 3e, TITLE",
        "singlenodekafka, 5a, TITLE",
        "defaultbroadcast, 3c, WORKLOAD",
        "txn-uncommitted, 6c, OTHER_CHALLENGE",
        "count, 4, WORKLOAD",
        "counter-b, 4, WORKLOAD",
        "account, 4, NONE",
        "topology, 5a, NONE",
        "main, 1, NONE"
    })
    void aPathSaysWhichChallengeItsProgramIsFor(String path, String id, ProgramName.Fit expected) {
        Challenge challenge =
                ALL.stream().filter(each -> each.id().equals(id)).findFirst().orElseThrow();
        List<Challenge> siblings = ALL.stream()
                .filter(each -> each.workload().equals(challenge.workload()))
                .toList();
        Path directory = Path.of("/3a/solutions");
        assertEquals(
                expected, ProgramName.of(directory, directory.resolve(path)).fit(challenge, siblings));
    }

    @ParameterizedTest
    @CsvSource({
        "broadcast/sol-a.py, broadcast/sol-b.py, a",
        "cmd/step_e/step_e.go, cmd/step_c/step_c.go, e",
        "SolutionD.jar, SolutionE.jar, d",
        "solb, solc, b",
        "b/main, a/main, b",
        "broadcast/efficient-e, broadcast/efficient-d, e",
        "sol-a, try-b, ''",
        "sol-a, sol-x, ''",
        "bad, dad, ''",
        "3d-a, 3d-b, ''",
        "efficient-broadcast-a, efficient-broadcast-b, ''"
    })
    void aLetterNamesAChallengeIfOnlyItTellsTwoProgramsApart(String path, String sibling, String letter) {
        List<Challenge> challenges =
                ALL.stream().filter(each -> each.workload().equals("broadcast")).toList();
        Path directory = Path.of("/solutions");
        ProgramName name = ProgramName.of(directory, directory.resolve(path));
        List<ProgramName> both = List.of(name, ProgramName.of(directory, directory.resolve(sibling)));

        assertEquals(letter, name.among(both, challenges).letter());
    }
}
