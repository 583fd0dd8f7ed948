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
        return rows(finding().table());
    }

    private Choice choice() {
        return answers().get(0).choice().orElseThrow();
    }

    /** The labels of the configurations that need more repeats. */
    private List<String> undecided() {
        Answer answer = answers().get(0);
        return answer.undecided()
                .map(it -> answer.summary().axes().stream()
                        .map(axis -> axis.label(it.cells().get(0)))
                        .collect(joining(", ")))
                .sorted()
                .toList();
    }

    private static List<String> rows(AnswerTable table) {
        return table.rows().stream()
                .map(row -> row.entries().stream()
                        .map(entry -> (entry.text() + " " + entry.remark()).strip())
                        .collect(joining(" | ", row.text() + ": ", "")))
                .toList();
    }

    /** The failures, the choice, and the first finding with its second sentence. */
    private List<String> sentences() {
        Answer answer = answers().get(0);
        return Stream.of(
                        answer.failures().stream(),
                        answer.choice().stream().flatMap(it -> Stream.of(it.sentence(), it.details())),
                        Stream.of(finding().sentence(), finding().qualifications()))
                .flatMap(part -> part)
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

        assertEquals(List.of("tree: 4 | 16 | 10", "star: 2 | 48 | 25"), rows());
        assertSentences(
                "The winner changes with the node count: star has the fewest messages per operation with 5 nodes"
                        + " (2 against 4 for tree), and tree with 20 nodes (16 against 48).");
        assertEquals("node-count", finding().colours().orElseThrow().name());
    }

    @Test
    void aMeanOverProgramsSaysSoAndTheAxisThatMattersIsNamed() {
        addSteady("tree", "node-count=5", 4);
        addSteady("star", "node-count=5", 2);
        addSteady("tree", "node-count=20", 16);
        addSteady("star", "node-count=20", 32);
        choose("node-count", Metric.MSGS_PER_OP);

        assertSentences(
                "As the node count goes from 5 to 20, the number of messages per operation rises from 3 to 24"
                        + " (8 times as many), on average over 2 settings.",
                "The factor depends on the design. It is 16 for star (from 2 to 32), and 4 for tree (from 4 to 16).");
    }

    @Test
    void aLeadInOnlyOneSettingIsNotCalledALead() {
        List.of("relay", "gossip").forEach(design -> addSteady(design, "partition-shape=halves", 20));
        addSteady("relay", "partition-shape=bridge", 2);
        addSteady("gossip", "partition-shape=bridge", 20);

        assertSentences("relay has fewer messages per operation than gossip with partition-shape bridge (2 against 20)."
                + " The two are about the same with partition-shape halves.");
    }

    @Test
    void theValuesOfAnOptionWithoutOrderCompeteLikeDesigns() {
        addSteady("flood", "topology=grid", 30);
        addSteady("flood", "topology=tree4", 10);
        addSteady("flood", "topology=total", 200);
        choose("topology", Metric.MSGS_PER_OP);

        assertSentences(
                "tree4 topology has the fewest messages per operation: 10, against 30 for the runner-up, grid topology (3 times as many).");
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
                List.of("Under kill, naive fails in 1 of 3 tests.", "retry passes all its tests."),
                answers().get(0).failures());
        assertSays("This covers 1 of the 2 settings.");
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
                List.of("Up to 57 % of the requests were not served, and have no latency."),
                finding().caveats());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            node-count=5 10 25 50  | 5.8 17 52 109 | rises linearly from 5.8 to 109 (by about 2.3 per node).
            node-count=3 5 9 17    | 6 20 72 272   | rises quadratically from 6 to 272.
            node-count=2 4 8 64    | 10 20 30 60   | rises from 10 to 60 (by about 10 with each doubling).
            flush=50ms 100ms 400ms | 8 4 1         | falls in inverse proportion from 8 to 1.
            rate=10 20 40          | 3 5 9         | rises linearly from 3 to 9.
            node-count=1 3 9       | 7 8.5 22      | rises from 7 to 22 (3.1 times as many).
            node-count=2 4 8       | 40 40 10      | falls from 40 to 10 (75 % fewer).
            node-count=1 2 3       | 10 90 10      | peaks at 90 with 2 nodes, against 10 with 1 node and 10 with 3 nodes.
            node-count=5 25        | 10 10.2       | stays about the same (10 to 10.2).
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
    void noiseNamesNoWorstFaultButTheWidestGap() {
        add("raft", "nemesis=none", 10, 11, 12);
        add("raft", "nemesis=kill", 14, 10, 13);
        add("raft", "nemesis=pause", 11, 16, 12);
        choose("nemesis", Metric.MSGS_PER_OP);

        assertSentences("Under kill and pause, the number of messages per operation shows no clear change."
                + " The widest gap is 11 against 13 under pause.");
        assertEquals(List.of("kill", "no faults", "pause"), undecided());
    }

    @Test
    void aLargeChangeOfSingleTestsSoundsNeitherHarmlessNorCertain() {
        add("raft", "nemesis=none", 10);
        add("raft", "nemesis=kill", 340);
        add("raft", "nemesis=pause", 10.2);
        choose("nemesis", Metric.MSGS_PER_OP);

        assertSentences(
                "Under kill, the number of messages per operation rises from 10 to 340 (34 times as many)."
                        + " With only one repeat, this may be chance.",
                "The repeats show no clear change under pause.");
        assertEquals(List.of("kill", "no faults", "pause"), undecided());
    }

    @Test
    void aLimitHoldsUpToTheLastValueBeforeItsFirstMiss() {
        for (int latency : List.of(0, 50, 100, 200)) {
            addLimited("star", "latency=" + latency, 1, 2 * latency);
            addLimited("line", "latency=" + latency, 1, 8 * latency);
        }
        choose("latency", Metric.STABLE_MAX);

        assertEquals(
                "The limit stable-latency.max < 600 ms holds throughout for star, and up to 50 ms of latency for line.",
                choice().sentence());
    }

    @Test
    void aLimitThatIsMissedInBetweenIsNoThreshold() {
        List.of(1, 2, 3).forEach(nodes -> addLimited("star", "node-count=" + nodes, 1, nodes == 2 ? 900 : 100));
        choose("node-count", Metric.STABLE_MAX);

        assertEquals(
                List.of(
                        "The limit stable-latency.max < 600 ms holds only with 1 or 3 nodes.",
                        "With 2 nodes, tests miss it."),
                sentences().subList(0, 2));
    }

    @Test
    void theRangeEndsWhereTestsFailAndTheirFiguresAreStillShown() {
        List.of(10, 30, 90).forEach(latency -> addSteady("star", "latency=" + latency, latency));
        lastRepeats().get(0).ended(CellStatus.INVALID, 1, "No cas succeeded.");

        assertSentences(
                "All tests are valid up to 30 ms of latency. With 90 ms of latency, 1 of 3 tests fails.",
                "As the network's latency goes from 10 to 30 ms, the number of messages per operation rises"
                        + " from 10 to 30 (3 times as many).");
        assertEquals("✗ 90 ms of latency: ✗ 90 1/3 not valid", rows().get(2));
    }

    @Test
    void faultsAreComparedWithTheirAbsenceWhereverItIsListed() {
        addSteady("star", "nemesis=kill", 6);
        addSteady("star", "nemesis=none", 2);
        addSteady("star", "nemesis=pause", 3);
        addSteady("star", "nemesis=loss", 2);

        assertSentences(
                "The number of messages per operation rises from 2 without faults to 6 under kill (3 times as many) and 3 under pause.",
                "There is hardly any change under loss.");
    }

    @Test
    void theSentenceIsAsLongForManySettingsAsForOne() {
        for (int nodes = 2; nodes <= 40; nodes++) {
            addSteady("star", "nemesis=none node-count=" + nodes, 1);
            addSteady("star", "nemesis=kill node-count=" + nodes, 3);
        }
        choose("nemesis", Metric.MSGS_PER_OP);

        assertSentences(
                "Under kill, the number of messages per operation rises from 1 to 3 (3 times as many), on average over 39 settings.");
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
                "Under partition, all 3 tests lose values.",
                "The number of lost values is 16 to 46 in 3 tests, and 0 in 3 others.");
        assertEquals("", finding().evidence());
        assertEquals(List.of(), undecided());
    }

    @Test
    void casesAreDesignsIfTheyHaveTheSameTestsOrIfTheUserSaysSo() {
        addSteady("a", "latency=10ms", 4);
        lastRepeats().forEach(cell -> cell.named("tree"));
        addSteady("b", "latency=10", 2);
        lastRepeats().forEach(cell -> cell.named("star").seeded(cells.indexOf(cell)));
        assertSentences("star has the fewest messages per operation: 2, against 4 for tree (twice as many).");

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
        assertEquals(List.of("3 nodes: 12 | 15 | 13.5", "6 nodes: 24 | 30 | 27"), rows());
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

        assertSentences(
                "tree (5) and star (6) have the fewest messages per operation, against 50 for flood.",
                "Their order is not clear.");
    }

    @Test
    void aNoisyDesignIsNotCalledBetterThanOneWithALowerMean() {
        addSteady("tree", "nemesis=kill", 5);
        addSteady("star", "nemesis=kill", 10);
        add("flood", "nemesis=kill", 2, 4, 54);

        assertSentences(
                "tree has fewer messages per operation than star (5 against 10).",
                "A general lead over flood (20) is not clear.");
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
                "Of those that pass, star has the fewest messages per operation: 2, against 4 for tree (twice as many).");
    }

    @Test
    void aDesignWithADeadNodeInOneSettingWinsInNone() {
        for (String fault : List.of("none", "kill")) {
            addSteady("chatty", "nemesis=" + fault, 4);
            addSteady("fragile", "nemesis=" + fault, 2);
        }
        lastRepeats().get(0).withDeadNode();

        assertSentences(
                "Under kill, fragile stops serving in 1 of 3 tests.",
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

        assertSays("shows no clear change. The widest gap is 1,000 against 1,120 with 1 node.");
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

        assertTrue(alone.contains("9.2 times as many"), alone);
        assertEquals(alone, finding().sentence() + finding().evidence());
    }

    @Test
    void oppositeEffectsAreNotCalledTheSame() {
        for (String fault : List.of("none", "pause")) {
            add("star", "node-count=5 nemesis=" + fault, 147, 145, 149);
            add("tree", "node-count=5 nemesis=" + fault, 77, 76, 79);
            add("star", "node-count=25 nemesis=" + fault, 182, 180, 183);
            add("tree", "node-count=25 nemesis=" + fault, 266, 262, 269);
        }

        assertSays("The winner changes with the node count");
        assertSays("with 25 nodes without faults");
        assertEquals(
                List.of("5 nodes: tree | tree", "25 nodes: star | star"),
                rows(finding().map().orElseThrow()));
    }

    @Test
    void aTenfoldPeakOfSingleTestsIsNamed() {
        List.of(1, 2, 3).forEach(value -> add("node", "env.A=" + value, value == 2 ? 20 : 2));

        assertSentences("The number of messages per operation peaks at 20 with A=2, against 2 with A=1 and 2 with A=3."
                + " With only one repeat, this may be chance.");
    }

    @Test
    void doubtfulEffectsOfFaultsInSingleSettingsShareOneReservation() {
        choice = new ReportChoice(List.of(Metric.MSGS_PER_OP.label()), "nemesis");
        for (int nodes : List.of(3, 5, 7)) {
            String setting = "node-count=" + nodes + " nemesis=";
            add("node", setting + "none", 10, 10);
            add("node", setting + "partition", 90, 90);
            add("node", setting + "loss", nodes == 3 ? 20 : 10, nodes == 3 ? 20 : 10);
            add("node", setting + "slow", nodes == 5 ? 40 : 10, nodes == 5 ? 40 : 10);
        }

        assertEquals(
                "Under loss and slow, the figure rises in some settings. Under slow, it rises from 10 to 40 with 5 nodes."
                        + " With only 2 repeats, this may be chance.",
                finding().details());
    }

    @Test
    void aNoisyFaultHidesNoClearOneAndAloneGetsMoreRepeats() {
        add("star", "nemesis=none", 37, 33, 34);
        add("star", "nemesis=partition", 2021, 1915, 1735);
        add("star", "nemesis=pause", 38, 32, 1431);

        assertSentences(
                "Under partition, the number of messages per operation rises from 34.7 to 1,890 (55 times as many).",
                "The repeats show no clear change under pause.");
        assertEquals(List.of("no faults", "pause"), undecided());
    }

    @Test
    void aCurveThatFirstFallsInOneSettingIsNotLinear() {
        List<Integer> intervals = List.of(100, 200, 1000, 2000);
        for (int interval : intervals) {
            addSteady("star", "latency=10 flush=" + interval, interval);
            addSteady("star", "latency=250 flush=" + interval, interval == 100 ? 300 : interval);
        }
        choose("flush", Metric.MSGS_PER_OP);

        assertFalse(finding().sentence().contains("linearly"), finding().sentence());
        assertSays("But it falls from 300 to 200 with 250 ms of latency as flush goes from 100 to 200.");
    }

    @Test
    void aCostThatDependsOnTwoAxesSaysHow() {
        for (int flush : List.of(50, 1500)) {
            for (int latency : List.of(10, 200)) {
                String setting = "flush=%s latency=%s nemesis=".formatted(flush, latency);
                addSteady("star", setting + "none", flush + latency);
                addSteady("star", setting + "slow", flush + latency + 1800);
            }
        }
        choose("nemesis", Metric.MSGS_PER_OP);

        assertSays(
                "The factor shrinks as flush and the network's latency increase. It is 31 with flush 50 and 10 ms of latency");
    }

    @Test
    void theCheapestValueWithinTheLimitsIsChosen() {
        List.of(150, 350, 800).forEach(batch -> addLimited("star", "batch=" + batch + "ms", 4200.0 / batch, batch));

        assertEquals("Choose batch 350ms.", choice().sentence());
        assertEquals(
                "Of the values that meet the limit stable-latency.max < 600 ms, it has the fewest messages per operation: 12."
                        + " With batch 800ms, tests miss it.",
                choice().details());
        Answer answer = answers().get(0);
        assertEquals(List.of(), answer.failures());
        assertEquals(3, answer.cells().stream().filter(answer::explains).count());
        assertEquals(List.of(), undecided());
    }

    @Test
    void theChoiceIsMadeForEachSettingAndOneNearItsLimitNeedsMoreRepeats() {
        for (int latency : List.of(10, 200, 900)) {
            List.of(150, 350, 550)
                    .forEach(batch -> addLimited(
                            "star", "latency=" + latency + " batch=" + batch, 4200.0 / batch, batch + latency));
        }
        cells.get(6).with(Metric.STABLE_MAX, 590);
        choose("batch", Metric.MSGS_PER_OP);

        assertEquals(
                "Choose batch 550 with 10 ms of latency, and 350 with 200 ms of latency."
                        + " No value of batch meets the limit with 900 ms of latency.",
                choice().sentence());
        assertEquals(
                List.of("10 ms of latency: 550?", "200 ms of latency: 350", "900 ms of latency: none"),
                rows(choice().map().orElseThrow()));
        assertEquals(List.of("batch 550, 10 ms of latency"), undecided());
    }

    @Test
    void choicesThatOnlyTheMapCanPlaceAreListedWithoutCountsOfSettings() {
        for (int nodes : List.of(0, 1)) {
            for (int latency : List.of(0, 1)) {
                int delay = nodes == latency ? 0 : 300;
                String setting = "node-count=" + (3 + nodes) + " latency=" + (10 + latency) + " batch=";
                List.of(150, 350).forEach(batch -> addLimited("star", setting + batch, 4200.0 / batch, batch + delay));
            }
        }
        choose("batch", Metric.MSGS_PER_OP);

        assertEquals("Choose batch 150 or 350, depending on the setting.", choice().sentence());
        assertTrue(choice().map().isPresent());
    }

    @Test
    void aFaultThatAffectedNoMessageIsNotCalledHarmless() {
        addSteady("star", "nemesis=none", 4);
        addSteady("star", "nemesis=partition", 4);
        lastRepeats().forEach(test -> test.hitBy("partition", 0));
        addSteady("star", "nemesis=loss", 4);
        lastRepeats().forEach(test -> test.hitBy("loss", 7));
        choose("nemesis", Metric.MSGS_PER_OP);

        assertSentences(
                "Under loss, the number of messages per operation stays about the same (4).",
                "No message was affected by partition, so the tests do not show its effect on the number of"
                        + " messages per operation.");
    }

    @Test
    void aValueThatFailsInOneSettingIsChosenInNoneAndItsFailureLeads() {
        for (String fault : List.of("none", "kill")) {
            addLimited("safe", "nemesis=" + fault, 4, 100);
            addLimited("lossy", "nemesis=" + fault, 2, 100);
        }
        lastRepeats().get(0).ended(CellStatus.INVALID, 1, "Lost 1 element.");

        assertTrue(sentences().get(0).startsWith("Under kill, lossy fails in 1 of 3 tests"));
        assertEquals("Choose safe in both settings.", choice().sentence());
        assertTrue(answers().get(0).cells().stream().noneMatch(answers().get(0)::explains));
    }

    @Test
    void missesStillNeedADiagnosisIfNoValueMeetsTheLimit() {
        List.of(700, 800).forEach(batch -> addLimited("star", "batch=" + batch, 1, batch));

        assertEquals("No value of batch meets the limit stable-latency.max < 600 ms.", choice().sentence());
        assertTrue(answers().get(0).cells().stream().noneMatch(answers().get(0)::explains));
    }

    @Test
    void aTableThatIsMostlyOneValueIsShortInText() {
        for (String fault : List.of("none", "loss", "slow", "pause", "partition", "kill")) {
            add("star", "nemesis=" + fault, fault.equals("kill") ? 9 : 1);
        }

        assertEquals(
                List.of("no faults: 1", "kill: 9", "the other 4: 1"),
                rows(finding().textTable()));
    }

    @Test
    void unequalRepeatsAreNamed() {
        add("star", "nemesis=none", 10, 11, 12);
        add("star", "nemesis=kill", 30, 33, 36, 40, 40, 37);

        assertSays("rises from 11 to 36");
        assertSays("The figures are means of 3 to 6 repeats.");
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
