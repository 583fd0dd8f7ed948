package dev.glomers.runner.report.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Golden;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.SampleCells;
import dev.glomers.runner.archive.SampleRuns;
import dev.glomers.runner.report.compare.ComparisonReport.Format;
import dev.glomers.runner.report.compare.ComparisonReport.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ComparisonReportTest {
    private static final OptionalDouble FIVE_PERCENT = OptionalDouble.of(0.05);

    @TempDir
    private Path folder = Path.of("");

    private Run run(SampleCells... cells) {
        return Archive.read(
                SampleRuns.write(Archive.open(folder), "trial", "Does it hold?", List.of(cells), cells.length));
    }

    private static ComparisonReport compare(Run base, Run other) {
        return ComparisonReport.of(base, "base", List.of(other), Metric.key(), FIVE_PERCENT);
    }

    private static Judgement ofVerdict(ComparisonReport report) {
        RunComparison run = report.runs().get(0);
        return run.judgement(run.changedVerdicts().get(0));
    }

    private static SampleCells once(double messages) {
        return SampleCells.cell("3d").named("3d").expectValid().with(Metric.MSGS_PER_OP, messages);
    }

    /** A cell run with several seeds, one for each figure. */
    private static SampleCells[] seeds(double... messages) {
        List<SampleCells> cells = new ArrayList<>();
        for (int i = 0; i < messages.length; i++) {
            String seed = Integer.toString(i + 1);
            cells.add(SampleCells.cell("3d,seed=" + seed)
                    .named("3d")
                    .with(Map.of("seed", seed))
                    .seeded(i)
                    .expectValid()
                    .with(Metric.MSGS_PER_OP, messages[i]));
        }
        return cells.toArray(new SampleCells[0]);
    }

    /** The base, and a run with everything that can have become of a cell. */
    private List<Run> everything() {
        List<SampleCells> before = new ArrayList<>();
        List<SampleCells> after = new ArrayList<>();
        for (int seed = 1; seed <= 6; seed++) {
            Map<String, String> parameters = Map.of("seed", Integer.toString(seed));
            before.add(SampleCells.cell("3c,seed=" + seed)
                    .named("3c")
                    .with(parameters)
                    .seeded(seed)
                    .expectValid()
                    .with(Metric.MSGS_PER_OP, 2 + seed * 0.01)
                    .with(Metric.STABLE_MAX, 9000 + seed * 100)
                    .with(Metric.OK_FRACTION, 1));
            after.add(SampleCells.cell("3c,seed=" + seed)
                    .named("3c")
                    .with(parameters)
                    .seeded(seed)
                    .expectValid()
                    .ended(seed == 3 ? CellStatus.INVALID : CellStatus.VALID, 1, seed == 3 ? "Lost 17" : "")
                    .with(Metric.MSGS_PER_OP, 2.5 + seed * 0.01)
                    .with(Metric.STABLE_MAX, 9010 + seed * 90)
                    .with(Metric.OK_FRACTION, 1));
        }
        before.add(once(1.92));
        after.add(once(1.08));
        before.add(SampleCells.cell("4").named("4").expectValid().with(Metric.LOST_COUNT, 0));
        after.add(SampleCells.cell("4").named("4").expectValid().with(Metric.LOST_COUNT, 30));
        before.add(SampleCells.cell("5")
                .named("5")
                .with(Map.of("rate", "100"))
                .expectValid()
                .ended(CellStatus.INVALID, 1, ""));
        after.add(SampleCells.cell("5").named("5").with(Map.of("rate", "50")).expectValid());
        before.add(SampleCells.at(Map.of("strategy", "flood")).expectValid());
        after.add(SampleCells.at(Map.of("strategy", "star")).expectValid());
        return List.of(run(before.toArray(new SampleCells[0])), run(after.toArray(new SampleCells[0])));
    }

    @Test
    void anArgumentIsTheSameOnceTheHarnessHasAnOptionOfItsName() {
        Run old = run(SampleCells.at(Map.of("jitter", "5")).expectValid().with(Metric.MSGS_PER_OP, 1));
        Run now = run(SampleCells.at(Map.of("args.jitter", "5")).expectValid().with(Metric.MSGS_PER_OP, 2));
        for (List<Run> runs : List.of(List.of(old, now), List.of(now, old))) {
            RunComparison compared =
                    RunComparison.of(runs.get(0), runs.get(1), Metric.key(), OptionalDouble.empty(), 1);
            assertEquals(1, compared.cells().size());
            assertEquals(List.of(), compared.caveats());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"en-US", "ar-EG"})
    void aComparisonReadsTheSameUnderEveryLocale(String tag) throws IOException {
        Locale before = Locale.getDefault();
        try {
            Locale.setDefault(Locale.forLanguageTag(tag));
            List<Run> runs = everything();
            ComparisonReport report = compare(runs.get(0), runs.get(1));
            for (Format format : List.of(Format.TEXT, Format.MARKDOWN, Format.CSV, Format.JSON)) {
                String name = "compare."
                        + Map.of(Format.TEXT, "txt", Format.MARKDOWN, "md", Format.CSV, "csv", Format.JSON, "json")
                                .get(format);
                Path file = Files.writeString(folder.resolve(name), report.as(format));
                Golden.check(name, file);
            }
            assertEquals(2, report.regressions(), "the verdict and the messages of 3c");
        } finally {
            Locale.setDefault(before);
        }
    }

    @Test
    void whatTheBusyMachineCanExplainIsNoRegression() {
        Run base = run(SampleCells.cell("3d").named("3d").expectValid().with(Metric.STABLE_P50, 350));
        SampleCells slow = SampleCells.cell("3d")
                .named("3d")
                .with(Metric.STABLE_P50, 420)
                .expectBelow(Metric.STABLE_P50, 400, "< 400 ms");
        assertEquals(1, compare(base, run(slow)).regressions(), "the verdict");
        ComparisonReport report = compare(base, run(slow.disturbed()));
        assertEquals(0, report.regressions());
        String text = report.as(Format.TEXT);
        assertTrue(text.contains("not judged  1.2 ×  median stable latency"), text);
        assertTrue(text.contains("Not judged, because the machine was busy: 3d."), text);
        assertTrue(text.contains("valid, disturbed"), text);
        assertTrue(text.startsWith("Nothing could be judged."), text);
    }

    @Test
    void aRunBesideItselfHasChangedInNothing() {
        Run run = run(seeds(1, 2, 3, 4, 5));
        ComparisonReport report = compare(run, run);
        assertEquals(0, report.regressions());
        assertTrue(report.as(Format.TEXT).contains("what could be compared is the same."), report.as(Format.TEXT));
    }

    @ParameterizedTest
    @ValueSource(doubles = {1.2, 10})
    void aChangeThatOneTestCannotDecideDoesNotPassTheGate(double factor) {
        ComparisonReport report = compare(run(once(1.0)), run(once(factor)));

        String text = report.as(Format.TEXT);
        assertEquals(Verdict.UNDECIDED, report.verdict());
        assertTrue(text.startsWith("Undecided: 1 possible regression beyond 5 %."), text);
        assertTrue(new ComparisonScreen(report, 120).brief().toString().contains("? may be chance"), text);
        assertFalse(report.as(Format.CSV).contains("worse"), report.as(Format.CSV));
        assertEquals(2, report.undecided().size(), "both runs need seeds");
    }

    @Test
    void aGateNeedsNoSeedsToLearnHowLargeAnImprovementIs() {
        ComparisonReport report = compare(run(seeds(1, 2, 3)), run(seeds(0.9, 1.8, 2.7)));

        assertEquals(Verdict.PASSED, report.verdict());
        assertEquals(List.of(), report.undecided());
        assertTrue(report.as(Format.TEXT).startsWith("No regression beyond 5 %."), report.as(Format.TEXT));
    }

    @Test
    void aMetricThatTheRunHasLostDoesNotPassTheGate() {
        Run base = run(once(1).with(Metric.STABLE_P50, 100));

        assertEquals(Verdict.UNDECIDED, compare(base, run(once(1))).verdict());
    }

    @Test
    void aLowerPassRateThatMayBeChanceDoesNotPassTheGate() {
        SampleCells[] before = seeds(1, 1, 1, 1);
        SampleCells[] after = seeds(1, 1, 1, 1);
        for (SampleCells test : List.of(before[0], after[0], after[1], after[2])) {
            test.ended(CellStatus.INVALID, 1, "Lost 17");
        }

        assertEquals(Verdict.UNDECIDED, compare(run(before), run(after)).verdict());
    }

    @Test
    void aFailureUnderFaultsFailsTheGateButGetsNoCrossWithoutEvidence() {
        Map<String, String> faults = Map.of("nemesis", "partition");
        Run passes = run(once(1).with(faults));
        Run fails = run(once(1).with(faults).ended(CellStatus.INVALID, 1, "Lost 17"));
        ComparisonReport report = compare(passes, fails);
        assertEquals(1, report.regressions());
        assertEquals(Judgement.NEW_FAILURE, ofVerdict(report));
        assertEquals(Judgement.UNDECIDED, ofVerdict(compare(fails, passes)));
    }

    @Test
    void aCellThatAlwaysFailsUnderFaultsWhereTheBaseNeverDidIsARegression() {
        SampleCells[] before = seeds(1, 1, 1, 1, 1, 1);
        SampleCells[] after = seeds(1, 1, 1, 1, 1, 1);
        for (int i = 0; i < before.length; i++) {
            before[i].with(Map.of("nemesis", "kill"));
            after[i].with(Map.of("nemesis", "kill")).ended(CellStatus.INVALID, 1, "Lost 17");
        }
        assertEquals(Judgement.REGRESSION, ofVerdict(compare(run(before), run(after))));
    }

    @Test
    void aChangeIsNegligibleOnlyIfItsWholeIntervalIs() {
        Run base = run(seeds(1, 2, 3, 4));
        assertEquals(
                Judgement.NEGLIGIBLE,
                compare(base, run(seeds(1.01, 2.02, 3.01, 4.01)))
                        .runs()
                        .get(0)
                        .findings()
                        .toList()
                        .get(0)
                        .judgement());
        assertEquals(
                Judgement.UNDECIDED,
                compare(base, run(seeds(2, 1, 4, 3.05)))
                        .runs()
                        .get(0)
                        .findings()
                        .toList()
                        .get(0)
                        .judgement());
    }

    @Test
    void aChangeWithinTheThresholdIsNoRegression() {
        assertEquals(Verdict.PASSED, compare(run(once(1.0)), run(once(1.04))).verdict());
    }

    @Test
    void aGateThatPassesShowsTheChangeThatCameClosestToItsThreshold() {
        ComparisonReport report = compare(run(seeds(10, 10, 10)), run(seeds(9.8, 10.4, 11)));

        assertEquals(Verdict.PASSED, report.verdict());
        assertTrue(report.as(Format.MARKDOWN).contains("went from 10 to 10.4."), report.as(Format.MARKDOWN));
    }

    @Test
    void aChangeForTheBetterIsNoRegression() {
        assertEquals(Verdict.PASSED, compare(run(once(1.0)), run(once(0.5))).verdict());
        SampleCells less = SampleCells.cell("a").expectValid().with(Metric.OK_FRACTION, 0.6);
        SampleCells more = SampleCells.cell("a").expectValid().with(Metric.OK_FRACTION, 1);
        assertEquals(Verdict.PASSED, compare(run(less), run(more)).verdict(), "of what succeeded, more is better");
        assertEquals(Verdict.UNDECIDED, compare(run(more), run(less)).verdict());
    }

    @Test
    void aChangeThatMayBeChanceIsNoRegressionHoweverGreat() {
        ComparisonReport report = compare(run(seeds(1, 9, 2, 8, 3, 7)), run(seeds(2, 9, 3, 9, 8, 7)));
        assertEquals(Verdict.UNDECIDED, report.verdict());
        assertTrue(
                report.as(Format.TEXT).contains("1 difference is undecided after 6 repeats."), report.as(Format.TEXT));
    }

    @Test
    void aChangeOfRepeatedCellsThatIsMoreThanChanceIsARegression() {
        ComparisonReport report =
                compare(run(seeds(1, 1.01, 1.02, 1.03, 1.04, 1.05)), run(seeds(1.2, 1.21, 1.22, 1.23, 1.24, 1.25)));
        assertEquals(1, report.regressions());
        assertTrue(report.as(Format.TEXT).startsWith("1 regression beyond 5 %."), report.as(Format.TEXT));
    }

    @Test
    void whatRoseFromNothingIsBeyondEveryThreshold() {
        ComparisonReport report = compare(run(seeds(0, 0, 0)), run(seeds(11, 12, 13)));
        assertEquals(1, report.regressions());
        assertTrue(report.as(Format.TEXT).contains("from 0"), report.as(Format.TEXT));
    }

    @Test
    void withoutAThresholdNothingFails() {
        Run base = run(once(1.0));
        Run other = run(once(5.0).ended(CellStatus.INVALID, 1, "Lost 17"));
        ComparisonReport report =
                ComparisonReport.of(base, "base", List.of(other), Metric.key(), OptionalDouble.empty());
        assertEquals(0, report.regressions());
        assertTrue(report.as(Format.TEXT).startsWith("1 regression."), report.as(Format.TEXT));
    }

    @Test
    void aCellIsFoundAgainThoughAnOptionThatDoesNotVaryHasChanged() {
        SampleCells before = SampleCells.cell("a").with(Map.of("rate", "100")).expectValid();
        SampleCells after = SampleCells.cell("a").with(Map.of("rate", "50")).expectValid();
        ComparisonReport report = compare(run(before), run(after));
        assertEquals(1, report.cellsInCommon());
        assertTrue(report.as(Format.TEXT).contains("Options differ: rate 100 → 50."));
    }

    @Test
    void aRepeatedCellIsComparedWithOneThatWasRunOnce() {
        ComparisonReport report = compare(run(once(1.0)), run(seeds(1.5, 1.5, 1.5, 1.5, 1.5)));
        assertEquals(1, report.cellsInCommon());
        assertTrue(report.as(Format.TEXT).contains("1.5 ×"), report.as(Format.TEXT));
    }

    @Test
    void runsWithoutACommonCellSaySo() {
        assertEquals(
                0,
                compare(run(SampleCells.at(Map.of("rate", "1"))), run(SampleCells.at(Map.of("rate", "2"))))
                        .cellsInCommon());
    }

    @Test
    void textFromElsewhereIsOnlyTextOnThePage() {
        SampleCells cell = SampleCells.cell("a")
                .with(Map.of(SampleRuns.HOSTILE, "1"))
                .with(Metric.MSGS_PER_OP, 1)
                .expectValid();
        SampleCells other = SampleCells.cell("a")
                .with(Map.of(SampleRuns.HOSTILE, "2"))
                .with(Metric.MSGS_PER_OP, 2)
                .expectValid();
        ComparisonReport report = compare(run(cell), run(other));
        String page = report.as(Format.HTML);
        assertEquals(1, page.split("<script", -1).length - 1, "only our own script");
        assertFalse(page.contains("<img"), page);
        assertTrue(page.contains("default-src 'none'"), "and a browser holds it to that");
        String markdown = report.as(Format.MARKDOWN);
        assertFalse(
                Pattern.compile("(?<!\\\\)(\\]\\(http|<script|<img)")
                        .matcher(markdown)
                        .find(),
                markdown);
    }

    @Test
    void aDotLeadsToEveryTestOfItsConfigurationInBothRuns() throws IOException {
        List<Run> runs = List.of(run(seeds(1, 2)), run(seeds(3, 4)));
        for (Run run : runs) {
            Files.writeString(run.directory().resolve("report.html"), "");
        }
        String page = compare(runs.get(0), runs.get(1)).as(Format.HTML, folder);
        String picture = page.substring(page.indexOf("<figure"), page.indexOf("</figure>"));
        assertTrue(picture.contains("href=\"#tests-0-0\"") && picture.contains("3d: 1.5 → 3.5, 2.3 ×"), picture);
        String tests = page.substring(page.indexOf("id=\"tests-0-0\""));
        for (Run run : runs) {
            String report = run.directory().getFileName() + "/report.html";
            assertTrue(tests.contains(report + "#c0") && tests.contains(report + "#c1"), tests);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {80, 120})
    void theScreensOfAPassAndOfAFailureFitTheTerminal(int width) throws IOException {
        List<Run> runs = everything();
        checkScreen("failure", compare(runs.get(0), runs.get(1)), width);
        checkScreen("pass", compare(run(matrix(1)), run(matrix(2))), width);
    }

    /** Thirty cases with noisy latencies, whose messages the second version lowers by different factors. */
    private static SampleCells[] matrix(int version) {
        Random random = new Random(version);
        return IntStream.range(0, 90)
                .mapToObj(i -> SampleCells.cell("case-" + i / 3 + ",seed=" + i % 3)
                        .named("case-" + i / 3)
                        .with(Map.of("seed", "" + i % 3))
                        .seeded(i % 3)
                        .with(Metric.MSGS_PER_OP, version == 1 ? 50 : 45 - Math.floorDiv(i, 3))
                        .with(Metric.OP_P95, 100 + random.nextInt(5)))
                .toArray(SampleCells[]::new);
    }

    private void checkScreen(String name, ComparisonReport report, int width) throws IOException {
        List<String> lines = new ComparisonScreen(report, width).brief();
        assertTrue(lines.size() < 25 && lines.stream().allMatch(line -> line.length() <= width), lines::toString);
        String file = "compare-" + name + "-" + width + ".txt";
        Golden.check(file, Files.write(folder.resolve(file), lines));
    }

    @Test
    void thePageHasEveryFigureOfEveryCell() {
        List<Run> runs = everything();
        String page = compare(runs.get(0), runs.get(1)).as(Format.HTML);
        assertTrue(page.contains("<h1>1 regression beyond 5 %, 1 new failure"), page);
        assertTrue(page.contains("All metrics"), page);
        assertTrue(
                page.indexOf(Metric.OK_FRACTION.words(), page.indexOf("</figure>")) > page.indexOf("All metrics"),
                "it has not changed");
    }
}
