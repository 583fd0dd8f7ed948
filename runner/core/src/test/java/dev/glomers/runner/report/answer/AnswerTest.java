package dev.glomers.runner.report.answer;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.ReportChoice;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.SampleCells;
import dev.glomers.runner.archive.SampleRuns;
import dev.glomers.runner.report.Reports;
import dev.glomers.runner.report.analysis.Variation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class AnswerTest {
    private final List<SampleCells> cells = new ArrayList<>();

    private ReportChoice choice = ReportChoice.NONE;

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
        return Answer.of(
                Variation.of(new Run(folder, SampleRuns.manifest("trial", "Which?", List.of()), records), choice));
    }

    private Answer compared() {
        return answers().get(0);
    }

    private List<String> rows() {
        return compared().table().rows().stream()
                .map(row -> row.entries().stream()
                        .map(entry -> (entry.text() + (entry.isBest() ? "* " : " ") + entry.ratio()).strip())
                        .collect(joining(" | ", row.text() + ": ", "")))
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

    private void choose(String by, Metric metric) {
        choice = new ReportChoice(List.of(metric.label()), by);
    }

    private void assertSays(String part) {
        String text = String.join(" ", compared().sentences()) + " "
                + compared().table().note();
        assertTrue(text.contains(part), text);
    }

    @Test
    void sentencesNameTheBestDesignOrTheGrowthAndAlwaysWhereTheOrderReverses() {
        addSteady("tree", "node-count=5", 4);
        addSteady("star", "node-count=5", 2);
        addSteady("tree", "node-count=20", 16);
        addSteady("star", "node-count=20", 32);
        String reversal = "The order reverses: star beats tree with 5 nodes, but loses to it with 20 nodes.";

        assertEquals(List.of("tree: 4 | 16*", "star: 2* 0.5 × | 32 2 ×"), rows());
        assertSentences(
                "star has the fewest messages per operation with 5 nodes (2 against 4 for tree); tree has the fewest with 20 nodes (16 against 32 for star).",
                reversal);

        choose("node-count", Metric.MSGS_PER_OP);
        assertSentences(
                "From 5 to 20 nodes, the messages per operation rose 4 × for tree (4 → 16, 2 × per doubling); rose 16 × for star (2 → 32, 4 × per doubling).",
                reversal);
    }

    @Test
    void severalMetricsNameTheDesignsThatNoOtherBeatsInAll() {
        addLimited("gossip", "node-count=5", 8, 100);
        addLimited("flood", "node-count=5", 16, 200);
        addLimited("star", "node-count=5", 2, 300);
        addLimited("epoch", "node-count=5", 1, 500);
        addLimited("late", "node-count=5", 0.5, 900);
        choice = new ReportChoice(List.of(Metric.MSGS_PER_OP.label(), Metric.STABLE_MAX.label()), "node");

        assertSays("the best trade-offs are epoch, star and gossip, in the order");
    }

    @Test
    void theValuesOfAnOptionWithoutOrderCompeteLikeDesigns() {
        addSteady("flood", "topology=grid", 30);
        addSteady("flood", "topology=tree4", 10);
        addSteady("flood", "topology=total", 200);
        choose("topology", Metric.MSGS_PER_OP);

        assertSays("topology tree4 has the fewest messages per operation (10 against 30 for topology grid).");
        assertSays("rose most under topology total");
    }

    @Test
    void aFaultIsNotMarkedAsFailedIfADesignSurvivesIt() {
        for (String design : List.of("naive", "retry")) {
            addSteady(design, "nemesis=none", 2);
            addSteady(design, "nemesis=kill", 2);
        }
        cells.get(3).ended(CellStatus.INVALID, 1, "Lost 1 element.");
        choose("nemesis", Metric.MSGS_PER_OP);

        assertEquals("kill: ✗ 2 1/3 not valid | 2", rows().get(1));
        assertEquals("retry passes all its tests.", compared().sentences().get(0));
    }

    @Test
    void theFigureOfAFaultThatBreaksTheTestsIsNotLeftOutOfTheSentence() {
        List.of("none", "pause").forEach(fault -> addSteady("raft", "nemesis=" + fault, 2));
        addSteady("raft", "nemesis=kill", 9);
        lastRepeats().forEach(cell -> cell.ended(CellStatus.INVALID, 1, "Lost 1 element."));
        choose("nemesis", Metric.MSGS_PER_OP);

        assertSays("All tests with no faults or pauses pass.");
        assertSays("(at worst 2 → 2) where the tests are valid, and was 9 with kills.");
    }

    @Test
    void levelDesignsAreToldWhereTheirMeansDiffer() {
        addLimited("crdt", "node-count=5", 1, 100);
        addLimited("shared", "node-count=5", 7, 100);
        choose("node", Metric.STABLE_MAX);

        assertSays(
                "Another metric tells them apart: crdt has the fewest messages per operation (1 against 7 for shared).");
    }

    @Test
    void aLimitThatHoldsBelowOneHopIsQualified() {
        List.of(10, 400).forEach(latency -> addLimited("star", "workload=broadcast latency=" + latency, 1, 300));
        choose("latency", Metric.STABLE_MAX);

        assertSays("holds throughout. That is by Maelstrom's measure, which is too low here.");
    }

    @Test
    void aCurveWithAKneeGetsNoFactorPerDoubling() {
        addSteady("tree", "node-count=2", 40);
        addSteady("tree", "node-count=4", 40);
        addSteady("tree", "node-count=8", 10);
        choose("node-count", Metric.MSGS_PER_OP);

        assertSays("(40 → 10, unevenly, with the largest step from 4 to 8 nodes)");
    }

    @Test
    void noiseNamesNoWorstFaultButGetsABound() {
        add("raft", "nemesis=none", 10, 11, 12);
        add("raft", "nemesis=kill", 14, 10, 13);
        add("raft", "nemesis=pause", 11, 16, 12);
        choose("nemesis", Metric.MSGS_PER_OP);

        assertSays("did not get clearly worse under any fault (at worst 11 → 13");

        cells.clear();
        add("raft", "nemesis=none", 100, 101, 102);
        add("raft", "nemesis=kill", 104, 110, 107);
        assertSays("showed no clear change (101 → 107, and the true means very likely differ by less than");
    }

    @Test
    void aLargeChangeOfSingleTestsDoesNotSoundHarmless() {
        add("raft", "nemesis=none", 10);
        add("raft", "nemesis=kill", 340);
        add("raft", "nemesis=pause", 11);
        choose("nemesis", Metric.MSGS_PER_OP);

        assertSays("may have risen most under kills (10 → 340");
    }

    @Test
    void aTimeOverTheLatencyGetsItsSlopeAndTheLastValueWithinItsLimit() {
        for (int latency : List.of(0, 50, 100, 200)) {
            addLimited("star", "latency=" + latency, 1, 2 * latency);
            addLimited("line", "latency=" + latency, 1, 8 * latency);
        }
        choose("latency", Metric.STABLE_MAX);

        assertEquals(4, rows().size());
        assertSays("rose for line (0 → 1,600 ms, on average 8 ms for each ms of latency)");
        assertSays("holds throughout for star; holds up to 50 ms of latency (not with 100) for line.");
    }

    @Test
    void aBentCurveGetsNoSlope() {
        List.of(10, 50, 100).forEach(latency -> addLimited("star", "latency=" + latency, 1, latency == 100 ? 90 : 0));
        choose("latency", Metric.STABLE_MAX);
        assertSays("(0 → 90 ms, unevenly, with the largest step from ");
    }

    @Test
    void aLimitThatIsMissedInBetweenIsNoThresholdAndThePeakIsNamed() {
        List.of(1, 2, 3).forEach(nodes -> addLimited("star", "node-count=" + nodes, 1, nodes == 2 ? 900 : 100));
        choose("node-count", Metric.STABLE_MAX);

        assertSays("(100 → 100 ms, but 900 ms with 2 nodes)");
        assertSays("holds with 1 or 3 nodes (not with 2).");
    }

    @Test
    void theRangeEndsWhereTestsFailAndTheirFiguresAreStillShown() {
        List.of(10, 20, 90).forEach(latency -> addSteady("star", "latency=" + latency, latency));
        lastRepeats().get(0).ended(CellStatus.INVALID, 1, "No cas succeeded.");

        assertSentences(
                "The tests are valid up to 20 ms of latency (not with 90 in 1 of 3 tests).",
                "From 10 to 20 ms of latency, the messages per operation rose 2 × (10 → 20) where the tests are valid, and was 90 with 90 ms of latency.");
        assertEquals("✗ 90 ms of latency: ✗ 90 1/3 not valid", rows().get(2));
    }

    @Test
    void faultsAreComparedWithTheirAbsenceWhereverItIsListed() {
        addSteady("star", "nemesis=kill", 6);
        addSteady("star", "nemesis=none", 2);
        addSteady("star", "nemesis=pause", 3);
        assertSentences("Compared with no faults, the messages per operation rose most under kills (2 → 6, 3 ×).");

        add("star", "nemesis=partition", 2, 9, 4);
        assertSays("in no clear order (at worst ");
        assertEquals("partition: 5 2.5 ×?", rows().get(3));
    }

    @Test
    void manySettingsGetTheRangeOfEachFaultThatHurts() {
        for (int nodes = 2; nodes <= 6; nodes++) {
            addSteady("star", "nemesis=none node-count=" + nodes, 1);
            addSteady("star", "nemesis=pause node-count=" + nodes, nodes == 6 ? 2 : 1);
            addSteady("star", "nemesis=kill node-count=" + nodes, nodes);
        }
        choose("nemesis", Metric.MSGS_PER_OP);
        assertSays("rose under kills (2 × to 6 ×); under pauses (2 × in 1 of 5 settings).");
    }

    @Test
    void aMetricThatIsZeroOrMissingIsSaidToBe() {
        List.of("none", "kill").forEach(fault -> addSteady("star", "nemesis=" + fault, 2));
        choose("nemesis", Metric.LOST_COUNT);
        assertSentences("No test measured lost-count.");

        cells.forEach(cell -> cell.with(Metric.LOST_COUNT, 0));
        assertSentences("The number of lost values stayed at 0 in all 6 tests.");

        lastRepeats().get(0).with(Metric.LOST_COUNT, 1).ended(CellStatus.INVALID, 1, "Lost 1 element.");
        assertEquals(List.of("no faults: 0", "✗ kill: ✗ 0.3 ↑?"), rows());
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
                rows());
        assertSays("Of those that pass, flush 250ms has the fewest messages per operation");
    }

    @Test
    void casesAreDesignsIfTheyHaveTheSameTestsOrIfTheUserSaysSo() {
        addSteady("a", "latency=10ms", 4);
        lastRepeats().forEach(cell -> cell.named("tree"));
        addSteady("b", "latency=10", 2);
        lastRepeats().forEach(cell -> cell.named("star").seeded(cells.indexOf(cell)));
        assertEquals(List.of("tree: 4", "star: 2* 0.5 ×"), rows());

        lastRepeats().forEach(cell -> cell.with(Map.of("latency", "50")));
        assertEquals(List.of(), answers());

        choose("case", Metric.MSGS_PER_OP);
        assertEquals(List.of("tree: 4", "star: 2* 0.5 ×"), rows());
        assertSays("The cases also differ in latency.");
    }

    @Test
    void anAxisCanRunAcrossCases() {
        for (String design : List.of("star", "flood")) {
            for (int nodes : List.of(3, 6)) {
                addSteady(design, "node-count=" + nodes, nodes * design.length());
                lastRepeats().forEach(cell -> cell.named(design + nodes));
            }
        }
        choose("node-count", Metric.MSGS_PER_OP);
        assertEquals(List.of("3 nodes: 12 | 15", "6 nodes: 24 2 × | 30 2 ×"), rows());
    }

    @ParameterizedTest
    @EnumSource(names = {"STABLE_P50", "OP_P50"})
    void aLatencyBelowOneHopIsExplained(Metric latency) {
        List.of("gossip", "tree").forEach(design -> addSteady(design, "workload=broadcast latency=100", 1));
        cells.forEach(cell -> cell.with(latency, 40));
        assertSays("overtaking");

        cells.forEach(cell -> cell.with(latency, 200));
        assertFalse(compared().table().note().contains("overtaking"));
    }

    @Test
    void noiseMakesNoWinnerButDoesNotHideALoser() {
        add("tree", "nemesis=kill", 4, 6, 5);
        add("star", "nemesis=kill", 7, 5, 6);
        add("flood", "nemesis=kill", 40, 60, 50);

        assertEquals(List.of("tree: 5", "star: 6 1.2 ×?", "flood: 50 10 ×"), rows());
        assertSentences("tree may have the fewest messages per operation (5 against 6 for star).");
        assertTrue(((CaseAnswer) compared()).isOpen());
    }

    @Test
    void aDesignThatFailedOneRepeatHasNoNumberAndDoesNotLead() {
        addSteady("lossy", "node-count=5", 1);
        cells.get(0).ended(CellStatus.INVALID, 1, "Lost 1 element.");
        addSteady("tree", "node-count=5", 4);
        addSteady("star", "node-count=5", 2);

        assertEquals(List.of("✗ lossy: ✗ 1 1/3 not valid", "tree: 4", "star: 2* 0.5 ×"), rows());
        assertSentences(
                "tree and star pass all their tests.",
                "lossy fails in 1 of 3 tests.",
                "Of those that pass, star has the fewest messages per operation (2 against 4 for tree).");
    }

    @Test
    void aTestWithAnUnknownVerdictIsMarkedAndLeftOutOfTheMean() {
        add("tree", "nemesis=kill", 100, 4, 4, 4);
        cells.get(0).ended(CellStatus.UNKNOWN, 2, "No cas succeeded.");
        add("star", "nemesis=kill", 2, 2, 2, 2);

        assertEquals(List.of("? tree: 4", "star: 2* 0.5 ×"), rows());
    }

    @Test
    void designsThatShareNoSettingAreNotCompared() {
        addSteady("tree", "latency=10", 4);
        addSteady("star", "latency=100", 2);
        assertSentences();
    }

    @Test
    void effectsNameTheirKindOfMean() throws IOException {
        for (String fault : List.of("none", "kill")) {
            addSteady("star", "node-count=3 nemesis=" + fault, 2);
            addSteady("star", "node-count=9 nemesis=" + fault, 8);
        }
        String effects = Files.readString(report().resolveSibling("effects.csv"));

        assertTrue(
                effects.lines().anyMatch(row -> row.matches(".*per-op,nemesis,none,kill,,2,4,4,.*,geometric")),
                effects);
        assertTrue(effects.lines().anyMatch(row -> row.matches(".*per-op,node-count,.*,1,2,8,.*,arithmetic")), effects);
    }

    private Path report() {
        cells.forEach(cell -> cell.with(Metric.STABLE_P50, 100));
        return Reports.write(
                Archive.read(SampleRuns.write(Archive.open(folder), "trial", "Which?", cells, cells.size())));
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
        assertFalse((rows() + " " + compared().sentences()).contains("\u001b"));
    }
}
