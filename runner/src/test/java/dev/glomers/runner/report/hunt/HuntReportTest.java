package dev.glomers.runner.report.hunt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.checkers.Obligation;
import dev.glomers.checkers.Observation;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CauseEvidence;
import dev.glomers.runner.archive.HuntEvidence;
import dev.glomers.runner.archive.HuntItem;
import dev.glomers.runner.archive.HuntManifest;
import dev.glomers.runner.archive.HuntManifest.HuntStop;
import dev.glomers.runner.archive.HuntRecord;
import dev.glomers.runner.archive.HuntWriter;
import dev.glomers.runner.archive.InjectionFile;
import dev.glomers.runner.archive.SampleCells;
import dev.glomers.runner.archive.SampleHunts;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.cli.summary.HuntScreen;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HuntReportTest {
    private static final Instant LATER = SampleCells.START.plusSeconds(3600);

    @TempDir
    private Path folder = Path.of("");

    private String page(Path hunt) throws IOException {
        return Files.readString(HuntReport.write(HuntRecord.read(hunt), Archive.open(folder)));
    }

    private Path hunt(Instant start, String failure) {
        HuntManifest manifest = SampleHunts.manifest(start, null, "a");
        return SampleHunts.write(
                Archive.open(folder),
                manifest,
                List.of(SampleHunts.test("a", 1, ""), SampleHunts.test("a", 2, failure)));
    }

    @Test
    void aHuntSaysWhatChangedSinceTheOneBefore() throws IOException {
        hunt(SampleCells.START, "lost");
        Path later = hunt(LATER, "stale");
        assertTrue(page(later).contains("<li>new: a: stale</li>\n<li>not found this time: a: lost</li>"));
        assertTrue(Files.readString(later.resolve("report.md")).contains("- new: a: stale"));
    }

    @Test
    void aTestWithoutEvidenceIsNoPass() throws IOException {
        HuntRecord.TestRow starved = new HuntRecord.TestRow(
                "a",
                1,
                5,
                "",
                new TreeMap<>(),
                "",
                new HuntEvidence(1, 40, 2),
                900,
                List.of(),
                false,
                HuntRecord.Ending.PLANNED,
                List.of());
        Path hunt = SampleHunts.write(
                Archive.open(folder), SampleHunts.manifest(SampleCells.START, null, "a"), List.of(starved));

        assertTrue(HuntRecord.read(hunt).cells().get(0).rate().isEmpty());
        assertTrue(page(hunt).contains("1 test ended inconclusively. 5 % of all ops succeeded."));
        assertFalse(page(hunt).contains("sign good"));
        assertEquals(ExitCode.NOT_JUDGED, ExitCode.of(HuntRecord.read(hunt)));
        assertTrue(Files.readString(hunt.resolve("hunt.json")).matches("(?s).*\"testsWithoutEvidence\" ?: 1.*"));
    }

    @Test
    void aCellWithoutEvidenceIsNoPassBesideOneThatPasses() throws IOException {
        List<HuntRecord.TestRow> tests = List.of(
                new HuntRecord.TestRow(
                        "a",
                        1,
                        5,
                        "",
                        new TreeMap<>(),
                        "",
                        new HuntEvidence(1, 40, 2),
                        900,
                        List.of(),
                        false,
                        HuntRecord.Ending.PLANNED,
                        List.of()),
                SampleHunts.bare("b", 1, 6, "", new TreeMap<>()));
        Path hunt =
                SampleHunts.write(Archive.open(folder), SampleHunts.manifest(SampleCells.START, null, "a", "b"), tests);

        assertEquals(ExitCode.NOT_JUDGED, ExitCode.of(HuntRecord.read(hunt)));
        assertFalse(page(hunt).contains("sign good"));
    }

    @Test
    void aHuntThatStoppedBeforeItsFirstTestIsNoPass() {
        HuntWriter writer = HuntWriter.start(Archive.open(folder), SampleHunts.manifest(SampleCells.START, null, "a"));
        writer.writeEnd(LATER, HuntRecord.read(writer.directory()).outcome(HuntStop.OUT_OF_TIME), List.of());
        writer.release();

        assertEquals(ExitCode.NOT_JUDGED, ExitCode.of(HuntRecord.read(writer.directory())));
    }

    @Test
    void whatNodesWriteIsNoMarkup() throws IOException {
        Path hunt = hunt(SampleCells.START, "<script>alert(1)</script> | ```");
        String page = page(hunt);
        assertFalse(page.contains("<script>alert"), page);
        assertFalse(Files.readString(hunt.resolve("report.md")).contains("\n## ✗ a: <script>"));
    }

    @Test
    void aHuntThatWasCutOffHasAReport() throws IOException {
        HuntWriter writer = HuntWriter.start(Archive.open(folder), SampleHunts.manifest(SampleCells.START, null, "a"));
        writer.release();
        assertTrue(page(writer.directory()).contains("Nothing new in 0 tests; it has not ended."));
        assertEquals(1, Archive.open(folder).hunts().size());
    }

    private static HuntRecord.TestRow missing(long seed, String... faults) {
        return new HuntRecord.TestRow(
                "a",
                seed,
                5,
                "",
                new TreeMap<>(),
                "",
                HuntEvidence.NONE,
                9,
                List.of(faults),
                false,
                HuntRecord.Ending.PLANNED,
                List.of());
    }

    private HuntRecord hunt(List<HuntRecord.TestRow> tests, String... cells) {
        return HuntRecord.read(
                SampleHunts.write(Archive.open(folder), SampleHunts.manifest(SampleCells.START, null, cells), tests));
    }

    private void assertUndecidedEverywhere(HuntRecord hunt, String reason) throws IOException {
        assertEquals(ExitCode.NOT_JUDGED, ExitCode.of(hunt));
        String html = page(hunt.directory());
        String markdown = Files.readString(hunt.directory().resolve("report.md"));
        for (String text : List.of(html, markdown, HuntReport.summary(hunt), HuntJUnitXml.of(hunt))) {
            assertTrue(text.contains(reason), text);
        }
        assertTrue(HuntJUnitXml.of(hunt).contains("failures=\"0\" errors=\"1\""));
    }

    private static HuntRecord.TestRow observing(long seed, Observation... observations) {
        return new HuntRecord.TestRow(
                "a",
                seed,
                5,
                "",
                new TreeMap<>(),
                "",
                new HuntEvidence(observations[0].outcome() == Observation.Outcome.NOT_TESTED ? 1 : 0, 0, 0),
                9,
                List.of(),
                false,
                HuntRecord.Ending.PLANNED,
                List.of(observations));
    }

    @Test
    void aPassOverrulesATestThatLearnedNothingButNoSuspicion() throws IOException {
        Obligation add = new Obligation(Obligation.Kind.REQUEST, "a:d&d,\"");
        HuntRecord.TestRow passing = observing(1, Observation.passed(Obligation.VERDICT), Observation.passed(add));
        HuntRecord passed = hunt(
                List.of(passing, observing(2, Observation.notTested(Obligation.VERDICT, "it starved", "feed it"))),
                "a");
        assertEquals(ExitCode.MET, ExitCode.of(passed));
        assertTrue(page(passed.directory()).contains("Inconclusive with seed 2: it starved. Hint: feed it."));
        assertUndecidedEverywhere(
                hunt(List.of(passing, observing(2, Observation.suspect(add, "it stayed down", ""))), "a"),
                "it stayed down");
    }

    @Test
    void longWarningsDoNotPushAPassOffTheScreen() throws IOException {
        HuntWriter writer = HuntWriter.start(Archive.open(folder), SampleHunts.manifest(SampleCells.START, null, "a"));
        writer.add(observing(1, Observation.passed(Obligation.VERDICT)));
        for (String request : List.of("buy", "pay", "ship", "undo")) {
            writer.addWarnings("a", List.of("seed 1: " + request + " failed." + "\nA line of its log.".repeat(8)));
        }
        writer.writeEnd(LATER, HuntRecord.read(writer.directory()).outcome(HuntStop.ALL_TRIED), List.of());
        writer.release();
        StringWriter text = new StringWriter();

        new HuntScreen(Terminal.plain(new PrintWriter(text)), HuntRecord.read(writer.directory()), false)
                .print(Map.of(), List.of());

        String screen = text.toString();
        assertTrue(screen.lines().count() < 25 && screen.contains("buy failed."), screen);
        assertTrue(screen.contains("The report has 4 warnings in full."), screen);
        assertTrue(page(writer.directory()).contains("undo failed."));
    }

    @Test
    void warningsThatDifferOnlyInAStatusStayApart() {
        HuntWriter writer = HuntWriter.start(Archive.open(folder), SampleHunts.manifest(SampleCells.START, null, "a"));
        List<String> distinct =
                List.of("seed 1: 1 request got the status 500.", "seed 2: 1 request got the status 503.");
        writer.addWarnings("a", distinct);
        writer.addWarnings("a", List.of("seed 3: 404 requests got the status 500."));
        writer.release();
        assertEquals(distinct, writer.manifest().warnings().get("a"));
        assertEquals(2, writer.manifest().describeWarnings().size());
    }

    @Test
    void aGapExplainsTheMissingVerdictOfItsOwnTestWhateverTheWords() {
        Observation gap = Observation.notTested(new Obligation(Obligation.Kind.SELF_RACE, "buy"), "it starved", "");
        HuntRecord hunt = hunt(
                List.of(
                        observing(1, Observation.passed(Obligation.VERDICT)),
                        observing(2, gap, Observation.notTested(Obligation.VERDICT, "buy was not judged", "")),
                        observing(3, Observation.notTested(Obligation.VERDICT, "n1 says that it starved", ""))),
                "a");
        assertEquals(
                List.of("Inconclusive with seed 3: n1 says that it starved."),
                new ChecklistText(hunt).withoutEvidence());
    }

    @Test
    void aFewPassesDoNotMakeUpForMostTestsWithoutEvidence() throws IOException {
        Observation starved = Observation.notTested(Obligation.VERDICT, "it starved", "");
        List<HuntRecord.TestRow> tests = LongStream.rangeClosed(1, 10)
                .mapToObj(seed -> observing(seed, seed <= 3 ? Observation.passed(Obligation.VERDICT) : starved))
                .toList();
        assertEquals(ExitCode.MET, ExitCode.of(hunt(tests.subList(0, 9), "a")));
        assertUndecidedEverywhere(hunt(tests, "a"), "7 of 10 tests were inconclusive");
    }

    @Test
    void aTestThatIsCutOffKeepsItsPassesAndItsSuspicions() {
        Obligation race = new Obligation(Obligation.Kind.SELF_RACE, "buy");
        Obligation pair = new Obligation(Obligation.Kind.PAIR, "buy + pay");
        HuntWriter writer = HuntWriter.start(Archive.open(folder), SampleHunts.manifest(SampleCells.START, null, "a"));
        writer.writeChecklist(List.of(HuntItem.open("a", race)));
        writer.add(observing(1, Observation.passed(Obligation.VERDICT)));
        writer.addCutOff(HuntRecord.TestRow.cutOff(
                "a", 2, 9, List.of(Observation.passed(race), Observation.suspect(pair, "it differed", ""))));
        writer.writeEnd(LATER, HuntRecord.read(writer.directory()).outcome(HuntStop.OUT_OF_TIME), List.of());
        writer.release();
        HuntRecord hunt = HuntRecord.read(writer.directory());
        assertEquals(1, hunt.testCount());
        assertEquals(
                List.of(pair),
                hunt.verdict().gaps().stream().map(HuntItem::obligation).toList());
    }

    @Test
    void anItemThatNoTestHasObservedIsNoPassAndWarningsAreFolded() throws IOException {
        HuntWriter writer = HuntWriter.start(Archive.open(folder), SampleHunts.manifest(SampleCells.START, null, "a"));
        writer.writeChecklist(List.of(
                HuntItem.open("a", Obligation.FINAL_READ),
                HuntItem.open("a", new Obligation(Obligation.Kind.PAIR, "buy + pay"))));
        writer.add(observing(1, Observation.passed(Obligation.VERDICT)));
        writer.addWarnings(
                "a", List.of("seed 1: 1 request timed out.", "seed 2: 1,200 requests timed out.\nSuch as this."));
        writer.writeEnd(LATER, HuntRecord.read(writer.directory()).outcome(HuntStop.ALL_TRIED), List.of());
        writer.release();
        HuntRecord hunt = HuntRecord.read(writer.directory());
        assertUndecidedEverywhere(hunt, "1 of 2 items passed, 1 not tested. Tried 0 of 1 other pair.");
        assertEquals(1, hunt.describeWarnings().size());
    }

    @Test
    void aCellWithoutATestIsNoPassBesideOneThatPasses() throws IOException {
        assertUndecidedEverywhere(hunt(List.of(missing(1)), "a", "b"), "no test has finished");
    }

    @Test
    void aTestThatTimedOutIsNoPassBesideOneThatPasses() throws IOException {
        HuntRecord.TestRow slow = new HuntRecord.TestRow(
                "a",
                2,
                5,
                "",
                new TreeMap<>(),
                "",
                new HuntEvidence(1, 0, 0),
                9,
                List.of(),
                false,
                HuntRecord.Ending.TIMED_OUT,
                List.of());

        assertUndecidedEverywhere(hunt(List.of(missing(1), slow), "a"), "limit of real time");
    }

    @Test
    void theStrikesOfEachFinishedTestCountOnceAndUntriedPointsComeFirst() throws IOException {
        HuntWriter writer = HuntWriter.start(Archive.open(folder), SampleHunts.manifest(SampleCells.START, null, "a"));
        List<InjectionFile.Count> counts = List.of(
                new InjectionFile.Count("db syncs log", "db syncs", "kill", 2),
                new InjectionFile.Count("db syncs log", "db syncs", "pause", 0),
                new InjectionFile.Count("db writes <img>", "db writes", "kill", 0));
        Files.writeString(writer.directory().resolve("strikes.jsonl"), "null\n{}\n{\"cell\":");
        for (long seed : List.of(1L, 2L, 2L, 3L)) {
            writer.add(new InjectionFile.Row("a", seed, Map.of("kill", 3L), counts, CauseEvidence.NONE));
        }
        writer.add(missing(1));
        writer.add(missing(2));
        writer.release();

        InjectionSummary injections =
                InjectionSummary.of(HuntRecord.read(writer.directory())).orElseThrow();

        assertEquals(Map.of("kill", 6L), injections.faults());
        assertEquals(
                List.of(Map.of("kill", 0L), Map.of("kill", 4L, "pause", 0L)),
                injections.points().stream()
                        .map(InjectionSummary.PointRow::injections)
                        .toList());
        assertTrue(page(writer.directory()).contains("db writes &lt;img&gt;"));
    }

    @Test
    void eachFaultMustStrikeInSomeTestWithEvidence() throws IOException {
        HuntRecord.TestRow starved = new HuntRecord.TestRow(
                "a",
                1,
                5,
                "",
                new TreeMap<>(),
                "",
                new HuntEvidence(1, 40, 2),
                9,
                List.of(),
                false,
                HuntRecord.Ending.PLANNED,
                List.of());

        assertUndecidedEverywhere(
                hunt(List.of(starved, missing(2, "kill", "pause"), missing(3, "kill")), "a"),
                "kill never affected a node");
        assertEquals(ExitCode.MET, ExitCode.of(hunt(List.of(missing(1, "pause"), missing(2, "kill")), "a")));
    }
}
