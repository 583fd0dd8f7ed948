package dev.glomers.runner.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.RunWriter;
import dev.glomers.runner.archive.SampleCells;
import dev.glomers.runner.archive.SampleRuns;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("short")
final class CompareCommandIT {
    @TempDir
    private Path results = Path.of("");

    private String first = "";
    private String second = "";

    private Printed glomers(String... arguments) {
        List<String> line = new ArrayList<>(List.of(arguments));
        line.add("--results=" + results);
        return Printed.by(line);
    }

    private String run(double messages) {
        SampleCells cell = SampleCells.cell("3d").named("3d").expectValid().with(Metric.MSGS_PER_OP, messages);
        return "trial/"
                + SampleRuns.write(Archive.open(results), "trial", "Does it hold?", List.of(cell), 1)
                        .getFileName();
    }

    private String runOfThreeSeeds(double messages) {
        List<SampleCells> cells = Stream.of(1, 2, 3)
                .map(seed -> SampleCells.cell("3d,seed=" + seed)
                        .named("3d")
                        .with(Map.of("seed", "" + seed))
                        .seeded(seed)
                        .expectValid()
                        .with(Metric.MSGS_PER_OP, messages))
                .toList();
        return SampleRuns.write(Archive.open(results), "trial", "Does it hold?", cells, cells.size())
                .toString();
    }

    @BeforeEach
    void twoRuns() {
        first = run(1.0);
        second = run(2.0);
    }

    @Test
    void aLabelNamesARun() {
        Archive archive = Archive.open(results);
        RunWriter writer = archive.startRun(Archive.manifest(results.resolve(first)));
        writer.addProvenance(new TreeMap<>(Map.of("label", "before the fix")));
        writer.release();
        Printed printed = glomers("compare", second, "before the fix");
        assertEquals(0, printed.exitCode(), printed::toString);
        assertTrue(printed.out().contains("before the fix"), printed.out());
    }

    @Test
    void aRegressionBeyondTheThresholdIsExitCodeOne() {
        assertEquals(
                1,
                glomers("compare", runOfThreeSeeds(1), runOfThreeSeeds(2), "--threshold", "5%")
                        .exitCode());
        assertEquals(0, glomers("compare", first, second, "--threshold", "125%").exitCode());
        assertEquals(0, glomers("compare", second, first, "--threshold", "5%").exitCode());
        assertEquals(0, glomers("compare", first, second).exitCode(), "nothing was to be judged");
    }

    @Test
    void theNewestRunOfAnExperimentIsComparedWithItsBaseline() {
        assertEquals(0, glomers("baseline", "set", first).exitCode());
        Printed printed = glomers("compare", "trial", "--baseline", "--threshold=5%");
        assertEquals(4, printed.exitCode(), "one repeat cannot decide, so the gate does not pass");
        assertTrue(printed.out().contains("baseline default: " + first), printed.out());
        assertTrue(printed.out().contains("run: " + second), printed.out());
        assertTrue(glomers("baseline", "list", "trial").out().contains("default  " + first));
    }

    @Test
    void theReportedMetricIsJudgedAlthoughItIsNoKeyMetric(@TempDir Path folder) throws IOException {
        for (String flush : List.of("20ms", "600ms")) {
            Path file = Files.writeString(folder.resolve("e.yaml"), """
                    question: What does the network's latency cost?
                    report: {metrics: [stable-latency.p95], by: latency}
                    workload: broadcast
                    node: {program: broadcast, args: {strategy: star, flush-interval: %s}}
                    options: {node-count: 3, rate: 25, time-limit: 2}
                    matrix: {latency: [10, 100]}
                    repeats: 3
                    """.formatted(flush));
            assertEquals(0, glomers("run", file.toString(), "--seed=1").exitCode());
        }
        List<Path> runs = Archive.open(results).runs().stream()
                .filter(run -> run.startsWith(results.resolve("e")))
                .toList();

        assertTrue(
                Files.readString(runs.get(0).resolve("effects.csv")).contains(",stable-latency.p95,latency,10,100,"));
        String page = glomers("compare", runs.get(0).toString(), runs.get(1).toString(), "--format=html")
                .out();
        assertTrue(page.contains(Metric.STABLE_P95.words() + ":"), "the title of a plot");
    }

    private String runOfTwoCells(int finished) {
        List<SampleCells> cells = Stream.of("3d", "3e")
                .map(name -> SampleCells.cell(name).named(name).expectValid().with(Metric.MSGS_PER_OP, 1))
                .toList();
        return SampleRuns.write(Archive.open(results), "trial", "Does it hold?", cells, finished)
                .toString();
    }

    private void assertGate(int exitCode, String reason, String... arguments) {
        for (String format : List.of("--format=text", "--format=csv")) {
            Stream<String> line = Stream.concat(Stream.of("compare", "--threshold=5%", format), Stream.of(arguments));
            Printed printed = glomers(line.toArray(String[]::new));
            assertEquals(exitCode, printed.exitCode(), printed::toString);
            assertTrue((printed.out() + printed.err()).contains(reason), printed::toString);
        }
    }

    @Test
    void aGateDoesNotPassWithoutWhatItWasAskedToCompare() {
        String whole = runOfTwoCells(2);
        assertGate(4, "Results are missing", whole, runOfTwoCells(1));
        assertGate(4, "Results are missing", runOfTwoCells(1), whole);
        assertGate(4, "No metric could be compared", whole, runOfTwoCells(0));
        assertGate(4, "No metric could be compared", first, second, "--metric=downtime");
        assertGate(4, "Not comparable: downtime", second, first, "--metric=msgs-per-op,downtime");
        glomers("baseline", "set", first);
        assertGate(4, "the baseline itself", first, "--baseline");
    }

    @Test
    void aGateNamesTheCellsThatOnlyOneRunHasPlanned() {
        assertGate(0, "only the base has them: 3e", runOfTwoCells(2), first);
        assertGate(0, "the base lacks them: 3e", first, runOfTwoCells(2));
    }

    @Test
    void aBaselineThatIsNotThereIsToldWithThoseThatAre() {
        glomers("baseline", "set", first, "--name", "release-1");
        Printed printed = glomers("compare", second, "--baseline", "release-2");
        assertEquals(2, printed.exitCode());
        assertTrue(printed.err().contains("no baseline \"release-2\""), printed.err());
        assertTrue(printed.err().contains("one of release-1"), printed.err());
    }

    @Test
    void seedsAreNotAddedToARunThatDoesNotRecordItsInputs() {
        Printed printed = glomers("compare", first, run(1.1), "--add-seeds");
        assertEquals(2, printed.exitCode());
        assertTrue(printed.err().contains("can't get more seeds"), printed.err());
        assertTrue(printed.out().contains("1 difference is undecided"), printed.out());
    }

    @Test
    void aLimitOfRepeatsNeedsAddSeedsAndAUsefulValue() {
        assertEquals(2, glomers("compare", first, second, "--max-repeats", "8").exitCode());
        assertEquals(
                2,
                glomers("compare", first, second, "--add-seeds", "--max-repeats", "0")
                        .exitCode());
    }

    @Test
    void aSingleRunWithoutABaselineIsBadInput() {
        Printed printed = glomers("compare", first);
        assertEquals(2, printed.exitCode());
        assertTrue(printed.err().contains("--baseline"), printed.err());
    }

    @Test
    void aRunThatIsNotThereIsToldWithSomeThatAre() {
        Printed printed = glomers("compare", first, "trail/nothing");
        assertEquals(2, printed.exitCode());
        assertTrue(printed.err().contains("trail/nothing: found no such run"), printed.err());
        assertTrue(printed.err().contains(first), printed.err());
    }

    @Test
    void aThresholdThatCouldMeanTwoThingsIsRefused() {
        Printed printed = glomers("compare", first, second, "--threshold", "5");
        assertEquals(2, printed.exitCode());
        assertTrue(printed.err().contains("expected a fraction such as 5% or 0.05"), printed.err());
    }

    @Test
    void anUnknownMetricIsToldWithTheNearest() {
        Printed printed = glomers("compare", first, second, "--metric", "msgs-per-opp");
        assertEquals(2, printed.exitCode());
        assertTrue(printed.err().contains("did you mean msgs-per-op?"), printed.err());
    }

    @Test
    void theEndingOfTheOutputSaysItsFormat() throws IOException {
        Path page = results.resolve("compare.html");
        assertEquals(
                0,
                glomers("compare", first, second, "--output", page.toString()).exitCode());
        assertTrue(Files.readString(page).startsWith("<!DOCTYPE html>"));
        Printed printed = glomers(
                "compare",
                first,
                second,
                "--output",
                results.resolve("compare.pdf").toString());
        assertEquals(2, printed.exitCode());
        assertTrue(printed.err().contains("found the extension \"pdf\""), printed.err());
    }

    @Test
    void anOutputInAFolderThatIsNotThereIsRefusedBeforeTheWork() {
        Printed printed = glomers(
                "compare",
                first,
                second,
                "--output",
                results.resolve("nowhere/c.md").toString());
        assertEquals(2, printed.exitCode());
        assertTrue(printed.err().contains("found no directory"), printed.err());
    }

    @Test
    void runsWithoutACommonCellAreBadInputAndNoGreenLight() {
        String other = "other/"
                + SampleRuns.write(Archive.open(results), "other", "?", List.of(SampleCells.cell("x")), 1)
                        .getFileName();
        Printed printed = glomers("compare", first, other, "--threshold", "5%");
        assertEquals(2, printed.exitCode());
        assertTrue(printed.err().contains("no test in common"), printed.err());
        assertGate(2, "no test in common", second, first, other);
    }

    @Test
    void aLogGetsAtMostAHundredColumns() throws IOException {
        String name = "a-long-name".repeat(7);
        List<Path> runs = Stream.of(1, 2)
                .map(messages ->
                        SampleCells.cell(name).named(name).expectValid().with(Metric.MSGS_PER_OP, messages))
                .map(cell -> SampleRuns.write(Archive.open(results), "trial", "Does it hold?", List.of(cell), 1))
                .toList();
        Path manifest = runs.get(0).resolve("run.json");
        Files.writeString(manifest, Files.readString(manifest).replace("bench 1.0.0", "maelstrom 0.2.4"));

        for (String flag : List.of("--format=text", "--agreement")) {
            String out = glomers("compare", runs.get(0).toString(), runs.get(1).toString(), flag)
                    .out();
            assertTrue(out.contains(name), out);
            assertTrue(out.lines().allMatch(line -> line.length() <= 100), out);
        }
    }

    @Test
    void onlyVerboseListsASmallDifference() {
        String similar = run(1.02);
        assertFalse(glomers("compare", first, similar).out().contains("1.02 ×"));
        assertTrue(glomers("compare", first, similar, "--verbose").out().contains("1.02 ×"));
    }

    @Test
    void markdownGetsItsPictureBesideItUnlessThatWouldReplaceAFileOfTheUser() throws IOException {
        Path page = results.resolve("my page.md");
        Path picture = results.resolve("my page.md.1.svg");
        glomers("compare", first, second, "--output", page.toString());
        assertTrue(Files.readString(page).contains("](my%20page.md.1.svg)"));
        assertTrue(Files.readString(picture).contains("3d: 1 → 2"));

        Files.writeString(picture, "mine");
        glomers("compare", first, second, "--output", page.toString());
        assertEquals("mine", Files.readString(picture));
        assertFalse(Files.readString(page).contains(".svg"));
    }

    @Test
    void fidelityComparesMaelstromWithTheSimulatorAsMarkdownOrAsAPicture() throws IOException {
        Printed refused = glomers("compare", first, second, "--fidelity");
        assertEquals(2, refused.exitCode());
        assertTrue(refused.err().contains("found simulator 1.0.0 and then simulator 1.0.0"), refused.err());

        Path manifest = results.resolve(first).resolve("run.json");
        Files.writeString(manifest, Files.readString(manifest).replace("bench 1.0.0", "maelstrom 0.2.4"));
        String markdown = glomers("compare", first, second, "--fidelity").out();
        assertTrue(markdown.contains("| ? may be chance | messages per operation | 3d | 1 | 2 | 2 × |"), markdown);
        Path picture = results.resolve("engines.svg");
        glomers("compare", first, second, "--fidelity", "--output=" + picture);
        assertTrue(Files.readString(picture).contains("3d: 1 → 2"));
    }
}
