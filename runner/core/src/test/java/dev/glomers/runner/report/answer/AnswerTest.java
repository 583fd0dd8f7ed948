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
import org.junit.jupiter.params.provider.CsvSource;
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

    private Finding finding() {
        return answers().get(0).findings().get(0);
    }

    private List<String> rows() {
        return finding().table().rows().stream()
                .map(row -> row.entries().stream()
                        .map(entry -> (entry.text() + " " + entry.remark()).strip())
                        .collect(joining(" | ", row.text() + ": ", "")))
                .toList();
    }

    /** The failures, and the first finding with its second sentence. */
    private List<String> sentences() {
        return Stream.concat(
                        answers().get(0).failures().stream(),
                        Stream.of(finding().sentence(), finding().qualifications()))
                .filter(sentence -> !sentence.isEmpty())
                .toList();
    }

    private void assertSentences(String... expected) {
        assertEquals(List.of(expected), sentences());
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
        String text = sentences() + " " + finding().evidence() + " " + finding().notes();
        assertTrue(text.contains(part), text);
    }

    @Test
    void anOrderThatReversesHasNoWinner() {
        addSteady("tree", "node-count=5", 4);
        addSteady("star", "node-count=5", 2);
        addSteady("tree", "node-count=20", 16);
        addSteady("star", "node-count=20", 48);

        assertEquals(List.of("tree: 4 | 16", "star: 2 | 48"), rows());
        assertSentences(
                "In the number of messages per operation, tree beats star with 20 nodes, but loses to it with 5 nodes.");
        assertEquals("node-count", finding().lines().orElseThrow().name());
    }

    @Test
    void aMeanOverProgramsIsGivenOnlyAsAFactorAndTheAxisThatMattersIsNamed() {
        addSteady("tree", "node-count=5", 4);
        addSteady("star", "node-count=5", 2);
        addSteady("tree", "node-count=20", 16);
        addSteady("star", "node-count=20", 32);
        choose("node-count", Metric.MSGS_PER_OP);

        assertSentences(
                "As the node count goes from 5 to 20, the number of messages per operation rises 8 times on average.",
                "That depends on the design: it rises 16 times for star, and rises 4 times for tree.");
    }

    @Test
    void aLeadInOnlyOneSettingIsNotCalledALead() {
        List.of("relay", "gossip").forEach(design -> addSteady(design, "partition-shape=halves", 20));
        addSteady("relay", "partition-shape=bridge", 2);
        addSteady("gossip", "partition-shape=bridge", 20);

        assertSentences(
                "In the number of messages per operation, relay beats gossip with partition-shape bridge (2 against 20),"
                        + " but not clearly with partition-shape halves.");
    }

    @Test
    void theValuesOfAnOptionWithoutOrderCompeteLikeDesigns() {
        addSteady("flood", "topology=grid", 30);
        addSteady("flood", "topology=tree4", 10);
        addSteady("flood", "topology=total", 200);
        choose("topology", Metric.MSGS_PER_OP);

        assertSentences(
                "tree4 topology has the fewest messages per operation: 10, against 30 for the next best (grid topology).");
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
        assertEquals(
                List.of("With kills, naive fails in 1 of 3 tests.", "retry passes all its tests."),
                answers().get(0).failures());
        assertSays("This covers 1 of 2 settings.");
    }

    @Test
    void aLimitThatHoldsBelowOneHopIsQualified() {
        List.of(10, 20)
                .forEach(latency -> addLimited("star", "workload=broadcast latency=" + latency, 1, latency / 2.0));
        choose("latency", Metric.STABLE_MAX);
        assertEquals(List.of(), finding().caveats());

        addLimited("star", "workload=broadcast latency=400", 1, 300);
        assertTrue(finding().qualifications().startsWith("The limit may hold only because"));
    }

    @Test
    void aLatencyThatLeavesOutUnservedRequestsSaysSoBesideItsFigure() {
        List.of("none", "kill").forEach(fault -> addSteady("raft", "nemesis=" + fault, 1));
        cells.forEach(
                cell -> cell.with(Metric.OP_P99, 100 + cells.indexOf(cell)).with(Metric.SERVED_FRACTION, 1));
        choose("nemesis", Metric.OP_P99);
        assertEquals(List.of(), finding().caveats());

        lastRepeats().forEach(cell -> cell.with(Metric.SERVED_FRACTION, 0.43));
        assertEquals(
                List.of("This leaves out the unserved requests, up to 57 % of all."),
                finding().caveats());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            node-count=5 10 25 50  | 5.8 17 52 109 | rises linearly from 5.8 to 109, by about 2.3 for each further node.
            node-count=3 5 9 17    | 6 20 72 272   | rises quadratically, from 6 to 272.
            node-count=2 4 8 64    | 10 20 30 60   | rises from 10 to 60, by about 10 with each doubling.
            flush=50ms 100ms 400ms | 8 4 1         | falls in inverse proportion, from 8 to 1.
            rate=10 20 40          | 3 5 9         | rises linearly from 3 to 9.
            node-count=1 3 9       | 7 8.5 22      | As the node count goes from 1 to 9, the number of messages per operation rises 3.1 times, from 7 to 22.
            node-count=2 4 8       | 40 40 10      | falls by 75 %, from 40 to 10.
            node-count=1 2 3       | 10 90 10      | rises from 10 with 1 node to 90 with 2 nodes, and then falls to 10 with 3 nodes.
            node-count=5 25        | 10 10.2       | stays about the same, at 10.
            """)
    void aNumericAxisGetsTheFormThatFitsOrElseItsEnds(String axis, String means, String expected) {
        String name = axis.split("=", 2)[0];
        String[] values = axis.split("=", 2)[1].split(" ", -1);
        for (int i = 0; i < values.length; i++) {
            addSteady("tree", name + "=" + values[i], Double.parseDouble(means.split(" ", -1)[i]));
        }
        choose(name, Metric.MSGS_PER_OP);

        assertSays(expected);
    }

    @Test
    void noiseNamesNoWorstFaultButGetsAnInterval() {
        add("raft", "nemesis=none", 10, 11, 12);
        add("raft", "nemesis=kill", 14, 10, 13);
        add("raft", "nemesis=pause", 11, 16, 12);
        choose("nemesis", Metric.MSGS_PER_OP);

        assertSays("Under pauses, the number of messages per operation appears to rise by 17 %, from 11 to 12.8,"
                + " compared with 12.2 under kills, but that may be chance.");
        assertSays("The difference is +17 % (95 % interval: −");
    }

    @Test
    void aLargeChangeOfSingleTestsSoundsNeitherHarmlessNorCertain() {
        add("raft", "nemesis=none", 10);
        add("raft", "nemesis=kill", 340);
        add("raft", "nemesis=pause", 10.2);
        choose("nemesis", Metric.MSGS_PER_OP);

        assertSentences("Under kills, the number of messages per operation appears to rise 34 times, from 10 to 340.");
        assertSays("chance is not ruled out");
        assertTrue(finding().isOpen());
    }

    @Test
    void aLimitHoldsUpToTheLastValueBeforeItsFirstMiss() {
        for (int latency : List.of(0, 50, 100, 200)) {
            addLimited("star", "latency=" + latency, 1, 2 * latency);
            addLimited("line", "latency=" + latency, 1, 8 * latency);
        }
        choose("latency", Metric.STABLE_MAX);

        assertEquals(
                List.of(
                        "The limit stable-latency.max < 600 ms holds for line up to 50 ms of latency."
                                + " With 100 ms of latency, line misses it in all 3 tests.",
                        "star passes all its tests."),
                answers().get(0).failures());
    }

    @Test
    void aLimitThatIsMissedInBetweenIsNoThreshold() {
        List.of(1, 2, 3).forEach(nodes -> addLimited("star", "node-count=" + nodes, 1, nodes == 2 ? 900 : 100));
        choose("node-count", Metric.STABLE_MAX);

        assertEquals(
                List.of("With 2 nodes, all 3 tests miss the limit stable-latency.max < 600 ms."),
                answers().get(0).failures());
    }

    @Test
    void theRangeEndsWhereTestsFailAndTheirFiguresAreStillShown() {
        List.of(10, 30, 90).forEach(latency -> addSteady("star", "latency=" + latency, latency));
        lastRepeats().get(0).ended(CellStatus.INVALID, 1, "No cas succeeded.");

        assertSentences(
                "All tests are valid up to 30 ms of latency. With 90 ms of latency, 1 of 3 tests fails.",
                "As the network's latency goes from 10 to 30 ms, the number of messages per operation rises 3 times, from 10 to 30.");
        assertEquals("✗ 90 ms of latency: ✗ 90 1/3 not valid", rows().get(2));
    }

    @Test
    void faultsAreComparedWithTheirAbsenceWhereverItIsListed() {
        addSteady("star", "nemesis=kill", 6);
        addSteady("star", "nemesis=none", 2);
        addSteady("star", "nemesis=pause", 3);
        addSteady("star", "nemesis=loss", 2);

        assertSentences(
                "Under kills, the number of messages per operation rises 3 times, from 2 to 6, compared with 3 under pauses.");
    }

    @Test
    void theSentenceIsAsLongForManySettingsAsForOne() {
        for (int nodes = 2; nodes <= 40; nodes++) {
            addSteady("star", "nemesis=none node-count=" + nodes, 1);
            addSteady("star", "nemesis=kill node-count=" + nodes, 3);
        }
        choose("nemesis", Metric.MSGS_PER_OP);

        assertSentences("Under kills, the number of messages per operation rises 3 times, from 1 to 3.");
    }

    @Test
    void aLostValueIsAProofThatNeedsNoMoreRepeats() {
        List.of("none", "partition").forEach(fault -> addSteady("star", "nemesis=" + fault, 2));
        choose("nemesis", Metric.LOST_COUNT);
        assertSays("was not measured");

        cells.forEach(cell -> cell.with(Metric.LOST_COUNT, 0));
        assertSentences("The number of lost values is 0 in all 6 tests.");

        lastRepeats()
                .forEach(cell -> cell.with(Metric.LOST_COUNT, 15 * cells.indexOf(cell) - 29)
                        .ended(CellStatus.INVALID, 1, "Lost."));
        assertSentences(
                "With partitions, all 3 tests lose values.",
                "The number of lost values is 16 to 46 in 3 tests, and 0 in 3 others.");
        assertEquals("", finding().evidence());
        assertFalse(finding().isOpen());
    }

    @Test
    void casesAreDesignsIfTheyHaveTheSameTestsOrIfTheUserSaysSo() {
        addSteady("a", "latency=10ms", 4);
        lastRepeats().forEach(cell -> cell.named("tree"));
        addSteady("b", "latency=10", 2);
        lastRepeats().forEach(cell -> cell.named("star").seeded(cells.indexOf(cell)));
        assertSentences("star has the fewest messages per operation: 2, against 4 for tree.");

        lastRepeats().forEach(cell -> cell.with(Map.of("latency", "50")));
        assertEquals(List.of(), answers());

        choose("case", Metric.MSGS_PER_OP);
        assertEquals(List.of("The cases also differ in latency."), finding().caveats());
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
        assertEquals(List.of("3 nodes: 12 | 15", "6 nodes: 24 | 30"), rows());
    }

    @ParameterizedTest
    @EnumSource(names = {"STABLE_P50", "OP_P50"})
    void aLatencyBelowOneHopIsExplained(Metric latency) {
        List.of("gossip", "tree").forEach(design -> addSteady(design, "workload=broadcast latency=100", 1));
        choose("node", latency);
        cells.forEach(cell -> cell.with(latency, 40));
        assertSays("overtaking");

        cells.forEach(cell -> cell.with(latency, 200));
        assertFalse(finding().notes().toString().contains("overtaking"));
    }

    @Test
    void noiseMakesNoWinnerButDoesNotHideALoser() {
        add("tree", "nemesis=kill", 4, 6, 5);
        add("star", "nemesis=kill", 7, 5, 6);
        add("flood", "nemesis=kill", 40, 60, 50);

        assertSentences("tree and star tie for the fewest messages per operation: 4.93, against 49.3 for flood.");
    }

    @Test
    void aDesignThatFailedOneRepeatNeverWins() {
        addSteady("lossy", "node-count=5", 1);
        cells.get(0).ended(CellStatus.INVALID, 1, "Lost 1 element.");
        addSteady("tree", "node-count=5", 4);
        addSteady("star", "node-count=5", 2);

        assertEquals(List.of("✗ lossy: ✗ 1 1/3 not valid", "tree: 4", "star: 2"), rows());
        assertSentences(
                "lossy fails in 1 of 3 tests.",
                "tree and star pass all their tests.",
                "Of those that pass, star has the fewest messages per operation: 2, against 4 for tree.");
    }

    @Test
    void aDesignWithADeadNodeInOneSettingWinsInNone() {
        for (String fault : List.of("none", "kill")) {
            addSteady("chatty", "nemesis=" + fault, 4);
            addSteady("fragile", "nemesis=" + fault, 2);
        }
        lastRepeats().get(0).withDeadNode();

        assertSentences(
                "With kills, fragile stops serving in 1 of 3 tests.",
                "chatty passes all its tests.",
                "The number of messages per operation is 4 for chatty.");
    }

    @Test
    void aTestWithAnUnknownVerdictIsMarkedAndLeftOutOfTheMean() {
        add("tree", "nemesis=kill", 100, 4, 4, 4);
        cells.get(0).ended(CellStatus.UNKNOWN, 2, "No cas succeeded.");
        add("star", "nemesis=kill", 2, 2, 2, 2);

        assertEquals(List.of("? tree: 4", "star: 2"), rows());
        assertSays("star has the fewest");

        addSteady("lossy", "nemesis=kill", 1);
        lastRepeats().get(0).ended(CellStatus.INVALID, 1, "Lost 1 element.");
        assertSays("tree and star pass all their tests, except for 1 without a verdict.");
    }

    @Test
    void designsThatShareNoSettingAreNotCompared() {
        addSteady("tree", "latency=10", 4);
        addSteady("star", "latency=100", 2);
        assertSentences("The number of messages per operation ranges from 2 to 4.");
    }

    @Test
    void oneNoisySettingAmongCalmOnesIsNotCalledClear() {
        for (int nodes = 1; nodes <= 18; nodes++) {
            add("echo", "latency=10 node-count=" + nodes, 1000, 1001, 999);
            add(
                    "echo",
                    "latency=20 node-count=" + nodes,
                    nodes == 1 ? new double[] {1100, 1120, 1140} : new double[] {900, 1010, 1100});
        }
        choose("latency", Metric.MSGS_PER_OP);

        assertSays("stays about the same");
        assertEquals("", finding().qualifications());
    }

    @Test
    void aFindingDoesNotDependOnOtherCases() {
        add("raft", "latency=10", 40, 58, 47);
        add("raft", "latency=100", 393, 505, 430);
        cells.forEach(cell -> cell.named("lin-kv"));
        String alone = finding().sentence() + finding().evidence();
        for (int nodes = 1; nodes <= 40; nodes++) {
            add("gossip", "node-count=" + nodes, 5, 9, 7);
            lastRepeats().forEach(cell -> cell.named("broadcast"));
        }

        assertTrue(alone.contains("rises 9.2 times"), alone);
        assertEquals(alone, finding().sentence() + finding().evidence());
    }

    @Test
    void effectsNameTheirKindOfMean() throws IOException {
        for (String fault : List.of("none", "kill")) {
            addSteady("star", "node-count=3 nemesis=" + fault, 2);
            addSteady("star", "node-count=9 nemesis=" + fault, 8);
        }
        cells.forEach(cell -> cell.with(Metric.OK_FRACTION, 1));
        String effects = Files.readString(report().resolveSibling("effects.csv"));

        assertTrue(
                effects.lines().anyMatch(row -> row.matches(".*per-op,nemesis,none,kill,,2,4,4,.*,geometric")),
                effects);
        assertTrue(effects.lines().anyMatch(row -> row.matches(".*ok-fraction,node-count,.*,arithmetic")), effects);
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
        assertFalse((rows() + " " + sentences()).contains("\u001b"));
    }
}
