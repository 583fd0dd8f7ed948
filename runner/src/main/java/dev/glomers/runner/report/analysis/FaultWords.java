package dev.glomers.runner.report.analysis;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.plan.TestOption;
import java.util.List;

/** Names the faults of a nemesis in the plural, so that they can be the subject of a sentence. */
final class FaultWords {
    private FaultWords() {}

    /** {@code kills and pauses} for the nemesis {@code kill,pause}. */
    static String of(String nemesis) {
        List<String> labels = TestOption.names(nemesis);
        if (labels.isEmpty()
                || !labels.stream().allMatch(label -> Fault.of(label).isPresent())) {
            return "the faults of the nemesis " + nemesis;
        }
        return EffectWords.list(
                labels.stream().map(Fault::named).map(FaultWords::of).toList(), "and");
    }

    private static String of(Fault fault) {
        return switch (fault) {
            case PARTITION -> "partitions";
            case PARTITION_ONE_WAY -> "one-way partitions";
            case DUPLICATE -> "duplicated messages";
            case LOSS -> "lost messages";
            case SLOW -> "delayed messages";
            case RESET -> "connection resets";
            case PAUSE -> "pauses";
            case KILL -> "kills";
            case POWER_FAILURE -> "power failures";
            case DISK_FULL -> "full disks";
            case CLOCK_JUMP -> "clock jumps";
            case DISK_ERROR -> "disk errors";
            case DISK_SLOW -> "slow disks";
            case BIT_FLIP -> "bit flips";
            case TRUNCATION -> "truncated files";
            case MEMBERSHIP -> "membership changes";
        };
    }
}
