package dev.glomers.runner.report.answer;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.SampleCells;
import dev.glomers.runner.archive.SampleRuns;
import dev.glomers.runner.report.Reports;
import dev.glomers.runner.report.analysis.Variation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AnswerTest {
    private final List<SampleCells> cells = new ArrayList<>();

    @TempDir
    private Path folder = Path.of("");

    /** Adds a repeat for each number of messages, in a setting such as {@code node-count=5 latency=10}. */
    private void add(String design, String setting, double... messages) {
        for (int seed = 0; seed < messages.length; seed++) {
            Map<String, String> parameters = new TreeMap<>(Map.of("node", design, "seed", Integer.toString(seed)));
            Stream.of(setting.split(" ", -1))
                    .map(tuple -> tuple.split("=", 2))
                    .forEach(tuple -> parameters.put(tuple[0], tuple[1]));
            cells.add(SampleCells.cell("c" + cells.size())
                    .with(parameters)
                    .seeded(seed)
                    .with(Metric.MSGS_PER_OP, messages[seed]));
        }
    }

    private void addSteady(String design, String setting, double mean) {
        add(design, setting, mean - 0.01, mean, mean + 0.01);
    }

    private List<Answer> answers() {
        List<CellRecord> records = cells.stream().map(SampleCells::record).toList();
        return Answer.of(Variation.of(new Run(folder, SampleRuns.manifest("trial", "Which?", List.of()), records)));
    }

    private Answer compared() {
        return answers().get(0);
    }

    private List<String> rows(int maxRows) {
        return compared().table(maxRows).rows().stream()
                .map(row -> row.entries().stream()
                        .map(entry -> (entry.text() + (entry.isBest() ? "* " : " ") + entry.ratio()).strip())
                        .collect(joining(" | ", (row.block() + " " + row.text()).strip() + ": ", "")))
                .toList();
    }

    private void assertSentences(String... expected) {
        assertEquals(List.of(expected), compared().sentences());
    }

    private List<SampleCells> lastRepeats() {
        return cells.subList(cells.size() - 3, cells.size());
    }

    private void addLimited(String design, String setting, double messages, double latencyMs) {
        addSteady(design, setting, messages);
        lastRepeats()
                .forEach(cell ->
                        cell.with(Metric.STABLE_MAX, latencyMs).expectBelow(Metric.STABLE_MAX, 600, "< 600 ms"));
    }

    @Test
    void theFirstSentenceSaysWhereTheOrderChanges() {
        addSteady("tree", "node-count=5", 4);
        addSteady("star", "node-count=5", 2);
        addSteady("tree", "node-count=25", 10);
        addSteady("star", "node-count=25", 30);

        assertEquals(List.of("5 nodes tree: 4", "star: 2* 0.5 ×", "25 nodes tree: 10*", "star: 30 3 ×"), rows(4));
        assertEquals(List.of("tree: 10*", "star: 30 3 ×"), rows(3));
        assertSentences("tree has the fewest messages per operation with 25 nodes, and star with 5 nodes.");
    }

    @Test
    void oneNoisyContestNarrowsAWinOnlyIfAnotherDesignHasTheBetterMean() {
        for (String setting :
                List.of("node-count=5 nemesis=none", "node-count=9 nemesis=none", "node-count=9 nemesis=kill")) {
            addSteady("star", setting, 2);
            addSteady("tree", setting, 4);
        }
        add("star", "node-count=5 nemesis=kill", 4, 9, 5);
        add("tree", "node-count=5 nemesis=kill", 8, 4, 9);
        assertTrue(compared().sentences().get(0).startsWith("star has the fewest messages per operation;"));

        lastRepeats().get(0).with(Metric.MSGS_PER_OP, 1);
        assertTrue(compared().sentences().get(0).startsWith("star has the fewest messages per operation with "));
    }

    @Test
    void aSweepIsWonByTheBestValueWithinTheLimits() {
        addLimited("star", "flush=1.5s", 1, 1600);
        addLimited("star", "flush=50ms", 4, 200);
        addLimited("star", "flush=250ms", 2, 400);

        assertEquals(
                List.of(
                        "flush 50ms: 4 | 200*",
                        "flush 250ms: 2* 0.5 × | 400 2 ×",
                        "▲ flush 1.5s: 1 0.25 × | ▲ 1,600 8 ×"),
                rows(9));
        assertSentences(
                "Of those within the limits in all 3 tests, flush 250ms has the fewest messages per operation,"
                        + " but clearly loses to flush 50ms in maximum stable latency (2 ×).",
                "flush 1.5s misses stable-latency.max < 600 ms in 3 of 3 tests.");
    }

    @Test
    void theFirstSentenceCountsOnlyTheTestsThatTheCandidatesHavePassed() {
        addLimited("slow", "node-count=5", 1, 900);
        addLimited("star", "node-count=5", 2, 100);
        addLimited("tree", "node-count=5", 4, 100);
        addLimited("tree", "node-count=9", 4, 100);
        assertTrue(compared().sentences().get(0).startsWith("Of those within the limits in all their 3 to 6 tests, "));

        addLimited("star", "node-count=9", 2, 100);
        addLimited("star", "node-count=25", 2, 900);
        assertTrue(compared().sentences().get(0).startsWith("Of those within the limits in all 6 compared tests, "));
    }

    @Test
    void aDesignIsMarkedEvenIfTheTableLeavesOutWhereItMissesALimit() {
        addLimited("tree", "node-count=5", 1, 900);
        addLimited("star", "node-count=5", 2, 100);
        addLimited("tree", "node-count=25", 1, 100);
        addLimited("star", "node-count=25", 2, 100);

        assertEquals(List.of("▲ tree: 1 | 100", "star: 2 2 × | 100"), rows(2));
        assertSentences(
                "Only star passes all its tests.",
                "tree misses stable-latency.max < 600 ms in 3 of 3 tests with 5 nodes.");
    }

    @Test
    void nothingWinsIfAllDesignsMissTheLimit() {
        addLimited("tree", "latency=10", 1, 900);
        addLimited("star", "latency=10", 2, 900);

        assertSentences(
                "No design passes all its tests.",
                "tree and star each miss stable-latency.max < 600 ms in 3 of 3 tests.");
    }

    @Test
    void eachFaultHasAColumnAndNoWinIsClaimedUnderAFaultThatContradictsIt() {
        addSteady("tree", "nemesis=none", 4);
        addSteady("star", "nemesis=none", 2);
        add("tree", "nemesis=kill,pause", 4, 9, 5);
        add("star", "nemesis=kill,pause", 8, 4, 9);

        assertEquals(List.of("no faults", "kill,pause"), compared().table(1).subheadings());
        assertEquals(List.of("tree: 4 | 6", "star: 2* 0.5 × | 7"), rows(1));
        assertTrue(
                compared().sentences().get(0).startsWith("star has the fewest messages per operation with no faults"));
    }

    @Test
    void manyFaultsHaveRowsAndASentenceNamesThoseThatBreakADesign() {
        for (String fault : List.of("none", "kill", "pause", "partition")) {
            addSteady("safe", "nemesis=" + fault, 2);
            addSteady("naive", "nemesis=" + fault, 2);
            if (fault.startsWith("p")) {
                lastRepeats().get(0).ended(CellStatus.INVALID, 1, "Lost 1 element.");
            }
        }

        assertEquals(
                List.of("no faults: 2 | 2", "kill: 2 | 2", "✗ pause: 2 | ✗ 1/3", "✗ partition: 2 | ✗ 1/3"), rows(1));
        assertSentences("Only safe passes all its tests.", "naive fails in 2 of 6 tests with pauses or partitions.");
    }

    @Test
    void casesWithTheSameTestsAreDesigns() {
        addSteady("a", "latency=10ms", 4);
        lastRepeats().forEach(cell -> cell.named("tree"));
        addSteady("b", "latency=10", 2);
        lastRepeats().forEach(cell -> cell.named("star").seeded(cells.indexOf(cell)));
        assertEquals(List.of("tree: 4", "star: 2* 0.5 ×"), rows(9));

        lastRepeats().forEach(cell -> cell.with(Map.of("latency", "50")));
        assertEquals(List.of(), answers());
    }

    @Test
    void oneDesignGetsACurveForEachConditionAndNoWinner() {
        for (int nodes : List.of(3, 6, 9)) {
            List.of(10, 20).forEach(latency -> addSteady("star", "node-count=" + nodes + " latency=" + latency, nodes));
        }

        assertEquals(
                List.of(
                        "20 ms of latency 3 nodes: 3",
                        "6 nodes: 6 2 ×",
                        "9 nodes: 9 3 ×",
                        "9 nodes 10 ms of latency: 9",
                        "20 ms of latency: 9"),
                rows(5));
        assertSentences();
    }

    @Test
    void aWaitBelowARoundTripIsThatOfTheHarness() {
        addSteady("crdt", "workload=g-counter latency=100 rate=5", 1);
        addSteady("crdt", "workload=g-counter latency=100 rate=9", 1);
        cells.forEach(cell -> cell.with(Metric.OP_P50, 80));
        assertEquals(1, compared().table(9).headings().size());

        cells.forEach(cell -> cell.with(Map.of("overtaking", "true")));
        assertEquals(2, compared().table(9).headings().size());
    }

    @Test
    void noiseMakesNoWinnerButDoesNotHideALoser() {
        add("tree", "nemesis=kill", 4, 6, 5);
        add("star", "nemesis=kill", 7, 5, 6);
        add("flood", "nemesis=kill", 40, 60, 50);

        assertEquals(List.of("tree: 5", "star: 6", "flood: 50 10 ×"), rows(9));
        assertSentences("tree had the fewest messages per operation, but it takes more repeats to tell it from star;"
                + " flood clearly loses to tree in messages per operation (10 ×).");
    }

    @Test
    void aDesignThatFailedOneRepeatHasNoNumberAndDoesNotLead() {
        addSteady("lossy", "node-count=5", 1);
        cells.get(0).ended(CellStatus.INVALID, 1, "Lost 1 element.");
        addSteady("tree", "node-count=5", 4);
        addSteady("star", "node-count=5", 2);

        assertEquals(List.of("✗ lossy: ✗ 1/3", "tree: 4", "star: 2*"), rows(9));
        assertTrue(compared().sentences().get(0).startsWith("Of those that pass all 3 tests, star has the fewest"));
        assertEquals("lossy fails in 1 of 3 tests.", compared().sentences().get(1));
    }

    @Test
    void aTestWithAnUnknownVerdictIsMarkedAndLeftOutOfTheMean() {
        add("tree", "nemesis=kill", 100, 4, 4, 4);
        cells.get(0).ended(CellStatus.UNKNOWN, 2, "No cas succeeded.");
        add("star", "nemesis=kill", 2, 2, 2, 2);

        assertEquals(List.of("? tree: 4", "star: 2* 0.5 ×"), rows(9));
    }

    @Test
    void whereOneConditionVariesAtATimeTheTableHasTheSettingThatTheCurvesShare() {
        for (String design : List.of("star", "tree")) {
            List.of(0, 100, 200).forEach(latency -> add(design, "node-count=25 latency=" + latency, 1));
            List.of(5, 50).forEach(nodes -> add(design, "latency=100 node-count=" + nodes, 1));
        }
        assertEquals("25 nodes, 100 ms of latency", compared().table(2).title());
    }

    @Test
    void designsThatShareNoSettingAreNotCompared() {
        addSteady("tree", "latency=10", 4);
        addSteady("star", "latency=100", 2);
        assertSentences();
    }

    private Path report() {
        cells.forEach(cell -> cell.with(Metric.STABLE_P50, 100));
        return Reports.write(
                Archive.read(SampleRuns.write(Archive.open(folder), "trial", "Which?", cells, cells.size())));
    }

    @Test
    void aDesignHasOneColourInAllTablesAndChartsOfAllCases() throws IOException {
        List.of("tree", "star", "star", "epoch").forEach(name -> add(name, "latency=10", name.length()));
        cells.subList(0, 2).forEach(cell -> cell.named("first"));
        cells.subList(2, 4).forEach(cell -> cell.named("second").with(Map.of("latency", "20")));
        String page = Files.readString(report());
        List<String> inTables = colours("background:(#\\w+)\"></i>\\s*star", page);
        List<String> inCharts = colours("stroke=\"(#\\w+)\">\\s*<a href=\"cells/c[12]/", page);
        assertEquals(Collections.nCopies(2, inTables.get(0)), inTables);
        assertEquals(Collections.nCopies(6, inTables.get(0)), inCharts, "a trade-off and two metrics in each case");
    }

    private static List<String> colours(String regex, String page) {
        return Pattern.compile(regex)
                .matcher(page)
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    @Test
    void theNameOfADesignIsOnlyText() throws IOException {
        addSteady(SampleRuns.HOSTILE, "latency=10", 1);
        addSteady("tree", "latency=10", 2);
        Path page = report();
        Pattern markup = Pattern.compile("(?<!\\\\)<(script>alert|img)");
        assertFalse(markup.matcher(Files.readString(page)).find());
        assertFalse(markup.matcher(Files.readString(page.resolveSibling("report.md")))
                .find());
        assertFalse((rows(9) + " " + compared().sentences()).contains("\u001b"));
    }
}
