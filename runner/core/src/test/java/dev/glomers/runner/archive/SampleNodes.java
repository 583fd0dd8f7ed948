package dev.glomers.runner.archive;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Runs that compare nodes of several people, with all that can come of one. */
public final class SampleNodes {
    /** The fly.io suite. */
    public static final List<String> CHALLENGES = List.of(
            "1-echo",
            "2-unique-ids",
            "3a-single-node",
            "3b-multi-node",
            "3c-fault-tolerant",
            "3d-efficient-I",
            "3e-efficient-II",
            "3de-partitioned",
            "4-g-counter",
            "4-g-counter-seq-kv",
            "5a-single-node",
            "5b-multi-node",
            "5c-efficient",
            "6a-single-node",
            "6b-uncommitted",
            "6b-uncommitted-partitioned",
            "6c-committed");

    private static final String BUILD =
            "go build -o bin ./... ended with exit status 1:\n./main.go:17:2: undefined: maelstorm";

    private SampleNodes() {}

    /** Thirty names, of which some are made to break a page. */
    public static List<String> names() {
        Stream<String> hostile = Stream.of(
                "Zoë van den Berg-O'Neill, group 7 (Tuesday, in the afternoon)",
                "../../etc/passwd",
                "students/ada/",
                "<script>alert('x')</script><img src=x onerror=alert(1)>",
                "=HYPERLINK(\"http://evil.example\")",
                "李雷",
                "a|b `c` [d](http://evil.example)",
                "🦀 crab",
                "Ada",
                "ada");
        return Stream.concat(hostile, IntStream.rangeClosed(11, 30).mapToObj(number -> "student-" + number))
                .toList();
    }

    /** Each of these nodes against the suite; the same names give the same figures. */
    public static Path course(Archive archive, List<String> names) {
        List<SampleCells> cells = new ArrayList<>();
        for (String challenge : CHALLENGES) {
            for (int index = 0; index < names.size(); index++) {
                cells.add(cell(challenge, names.get(index), index));
            }
        }
        return SampleRuns.write(archive, "course", "Whose nodes pass the fly.io challenges?", cells, cells.size());
    }

    /** A cell as an experiment with nodes has it: its node's name is a parameter, its case the challenge. */
    public static SampleCells cell(String challenge, String node, int index) {
        SampleCells cell = SampleCells.cell(challenge + ",node=" + index)
                .named(challenge)
                .with(Map.of("node", node, "command", "run-" + index, "workload", "broadcast", "node-count", "5"));
        Random random = new Random(31L * challenge.hashCode() + index);
        if (index == 4) {
            return cell.expectValid().ended(CellStatus.NOT_BUILT, null, BUILD);
        }
        if (CHALLENGES.indexOf(challenge) > 16 - index % 7) {
            return cell.ended(CellStatus.NOT_HANDED_IN, null, "");
        }
        double messages = 1 + random.nextInt(200) / 7.0;
        double latency = 150 + random.nextInt(400);
        cell.with(Metric.MSGS_PER_OP, messages)
                .with(Metric.STABLE_P50, latency)
                .with(Metric.STABLE_MAX, latency * 2)
                .expectValid();
        if (challenge.startsWith("3d-") || challenge.startsWith("3e")) {
            cell.expectBelow(Metric.MSGS_PER_OP, 20, "< 20").expectBelow(Metric.STABLE_P50, 400, "< 400 ms");
        }
        if (index == 0) {
            return cell;
        }
        return switch (random.nextInt(12)) {
            case 0 ->
                cell.ended(CellStatus.INVALID, 1, "Of what was acknowledged, 17 elements were lost: 1, 2, 3, ...");
            case 1 ->
                cell.withoutFigures()
                        .ended(
                                CellStatus.CRASHED,
                                255,
                                "node n3 died with exit status 1: panic: " + SampleRuns.HOSTILE);
            case 2 -> cell.withoutFigures().ended(CellStatus.TIMED_OUT, null, "stopped at its hard limit of 60 s");
            default -> cell;
        };
    }
}
