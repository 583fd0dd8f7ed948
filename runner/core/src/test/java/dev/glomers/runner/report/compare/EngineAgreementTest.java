package dev.glomers.runner.report.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.PlayedFaults;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.SampleCells;
import dev.glomers.runner.archive.SampleRuns;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class EngineAgreementTest {
    @TempDir
    private Path folder = Path.of("");

    private static SampleCells cell(int nodes, String nemesis, int repeat) {
        return SampleCells.at(Map.of("node-count", "" + nodes, "nemesis", nemesis, "repeat", "" + repeat));
    }

    private ComparisonReport compare(List<SampleCells> ofMaelstrom, List<SampleCells> ofSimulator) throws IOException {
        Path first = SampleRuns.write(Archive.open(folder), "trial", "?", ofMaelstrom, ofMaelstrom.size());
        Path manifest = first.resolve("run.json");
        Files.writeString(manifest, Files.readString(manifest).replace("bench 1.0.0", "maelstrom 0.2.4"));
        Files.writeString(first.resolve("comparison.html"), "");
        Run second =
                Archive.read(SampleRuns.write(Archive.open(folder), "trial", "?", ofSimulator, ofSimulator.size()));
        return ComparisonReport.of(Archive.read(first), "base", List.of(second), Metric.key(), OptionalDouble.empty());
    }

    @Test
    void onlyTestsThatRanOnBothCountAndTwoFailuresOfOneKindAgree() throws IOException {
        ComparisonReport report = compare(
                List.of(cell(3, "kill", 1).ended(CellStatus.INVALID, 1, "lost"), cell(5, "kill", 1)),
                List.of(cell(3, "kill", 1).ended(CellStatus.INVALID, 1, "lost"), cell(3, "kill", 2)));

        assertEquals(
                List.of(
                        "The simulator and Maelstrom agree on the verdicts.",
                        "  They give the same verdict in 1 of 1 test that ran on both."),
                report.agreement());
    }

    @Test
    void failuresOfTwoKindsDifferAndTheFirstIsNamed() throws IOException {
        ComparisonReport report = compare(
                IntStream.rangeClosed(1, 5)
                        .mapToObj(nodes -> cell(nodes, "kill", 1).ended(CellStatus.INVALID, 1, "lost"))
                        .toList(),
                IntStream.rangeClosed(1, 5)
                        .mapToObj(nodes -> cell(nodes, "kill", 1).ended(CellStatus.UNKNOWN, 2, "untested"))
                        .toList());

        List<String> lines = report.agreement();

        assertEquals("The simulator and Maelstrom do not agree.", lines.get(0));
        assertEquals(
                "  ≠ different: verdict in nemesis=kill,node-count=1,repeat=1: Maelstrom invalid, simulator unknown.",
                lines.get(2));
        assertTrue(report.as(ComparisonReport.Format.HTML).contains("nemesis=kill,node-count=5,repeat=1"));
    }

    @Test
    void meansCountWithoutFaultsAndAboveTenMillisecondsAndThePageListsTheOutliers() throws IOException {
        ComparisonReport report = compare(
                List.of(
                        cell(3, "none", 1)
                                .with(Metric.MSGS_PER_OP, 4)
                                .with(Metric.OP_P50, 1)
                                .with(Metric.STABLE_P50, 9),
                        cell(1, "none", 1).with(Metric.MSGS_PER_OP, 0),
                        cell(3, "kill", 1).with(Metric.MSGS_PER_OP, 4)),
                List.of(
                        cell(3, "none", 1)
                                .with(Metric.MSGS_PER_OP, 5)
                                .with(Metric.OP_P50, 10)
                                .with(Metric.STABLE_P50, 180),
                        cell(1, "none", 1).with(Metric.MSGS_PER_OP, 0),
                        cell(3, "kill", 1).with(Metric.MSGS_PER_OP, 40)));

        assertEquals(
                List.of(
                        "The simulator and Maelstrom agree on the verdicts, but may differ in some measurements.",
                        "  They give the same verdict in 3 of 3 tests that ran on both.",
                        "  Without faults, they are at most 25 % apart in 1 of 2 means of messages and latency.",
                        "  ? may be chance: median stable latency in 2 configurations with no faults: Maelstrom 9 ms, simulator 180 ms."),
                report.agreement());
        String page = report.as(
                ComparisonReport.Format.HTML, report.runs().get(0).run().directory());
        assertTrue(page.contains("nemesis=none,node-count=3: 9 ms → 180 ms"), page);
        String base = "href=\"../" + report.baseRun().directory().getFileName();
        for (String link : List.of("href=\"cells.csv", base + "/cells.csv", base + "/comparison.html")) {
            assertTrue(page.contains(link), link);
        }
    }

    @Test
    void meansUnderFaultsCountIfTheSimulatorHasPlayedMaelstromsRequests() throws IOException {
        SampleCells ofMaelstrom = cell(3, "kill", 1).with(Metric.MSGS_PER_OP, 4);
        SampleCells played = cell(3, "kill", 1).with(Metric.MSGS_PER_OP, 40).playing("5 client 0 read; 9 kill n0");
        ComparisonReport ofOtherRuns = compare(List.of(ofMaelstrom), List.of(played));
        Run base = ofOtherRuns.baseRun();
        Path directory = ofOtherRuns.runs().get(0).run().directory();
        Path manifest = directory.resolve("run.json");
        String origin = "\"faults-from\": \"" + PlayedFaults.origin(base.manifest()) + "\", \"jdk\"";
        Files.writeString(manifest, Files.readString(manifest).replace("\"jdk\"", origin));

        ComparisonReport report = ComparisonReport.of(
                base, "base", List.of(Archive.read(directory)), Metric.key(), OptionalDouble.empty());

        assertEquals(2, ofOtherRuns.agreement().size(), ofOtherRuns.agreement()::toString);
        assertEquals(
                List.of(
                        "The simulator and Maelstrom agree on the verdicts, but may differ in some measurements.",
                        "  They give the same verdict in 1 of 1 test that ran on both.",
                        "  They are at most 25 % apart in 0 of 1 mean of messages and latency."),
                report.agreement().subList(0, 3));
    }

    @Test
    void aSingleTestThatIsLikeOneOfTheOtherEnginesSeedsDoesNotSpeakAgainstTheAgreement() throws IOException {
        ComparisonReport report = compare(
                List.of(cell(3, "none", 1).seeded(1).with(Metric.OP_P50, 290)),
                List.of(
                        cell(3, "none", 1).seeded(1).with(Metric.OP_P50, 570),
                        cell(3, "none", 2).seeded(2).with(Metric.OP_P50, 300)));

        assertEquals("The simulator and Maelstrom agree.", report.agreement().get(0));
        assertTrue(report.agreement().get(3).endsWith("vary as much from seed to seed."), report.agreement()::toString);
    }
}
