package dev.glomers.runner.cli.summary;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.checkers.text.Warning;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.SampleCells;
import dev.glomers.runner.archive.SampleRuns;
import dev.glomers.runner.cli.common.Terminal;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SummaryTest {
    @TempDir
    private Path folder = Path.of("");

    private static String summaryOf(Path run) {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text);
        new RunScreen(Terminal.plain(out), Archive.read(run)).printVerbose();
        return text.toString();
    }

    @Test
    void aRunWithRepetitionsEndsWithPassRatesUnderEveryLocale() {
        Path run = SampleRuns.repeated(Archive.open(folder));
        Locale before = Locale.getDefault();
        try {
            Locale.setDefault(Locale.forLanguageTag("ar-EG"));
            assertEquals("""

                  verdict    passed  rate, 95 % interval  configuration   ops       ok  msgs/op  stable p50      max  op p95  lost
                  ✗ invalid     5/6  83 % (44–97)         3c             1987  0.99996     2.23      440 ms  8803 ms  0.3 ms     0
                  ✓ valid       5/5  100 % (57–100)       3d             1987  0.99996     1.08       25 ms   502 ms  0.3 ms     0
                  ✓ valid       1/1  100 % (21–100)       3e             1987  0.99996     0.36      795 ms  1840 ms  0.3 ms     0
                  Figures of repeats are means of the valid ones, except for lost values.

                  3c,seed=4: Lost 1 element: 17
                11 of 12 tests meet their expectations.
                """, summaryOf(run));
        } finally {
            Locale.setDefault(before);
        }
    }

    @Test
    void whatIsPrintedIsNoWiderThanTheTerminal() {
        SampleCells cell = SampleCells.cell("3c-fault-tolerant").expectValid().ended(CellStatus.INVALID, 1, "Lost 78.");
        for (Metric metric : List.of(
                Metric.OPS,
                Metric.OK_FRACTION,
                Metric.MSGS_PER_OP,
                Metric.STABLE_P50,
                Metric.STABLE_MAX,
                Metric.OP_P95,
                Metric.LOST_COUNT)) {
            cell.with(metric, 18_064);
        }
        Path run = SampleRuns.write(Archive.open(folder), "trial", "Does it hold?", List.of(cell.disturbed()), 1);
        StringWriter text = new StringWriter();
        new RunScreen(new Terminal(new PrintWriter(text), true, false, OptionalInt.of(80)), Archive.read(run))
                .printVerbose();

        assertTrue(text.toString().contains("stable p50"), text.toString());
        assertEquals(
                List.of(),
                text.toString().lines().filter(line -> line.length() > 80).toList());
    }

    @Test
    void aHundredRepetitionsThatFailAreNotAHundredRemarks() {
        List<SampleCells> cells = IntStream.rangeClosed(1, 100)
                .mapToObj(seed -> SampleCells.at(Map.of("seed", Integer.toString(seed)))
                        .with(Map.of("workload", "g-set"))
                        .expectValid()
                        .ended(CellStatus.INVALID, 1, "Lost 1 element: " + seed))
                .toList();
        String summary = summaryOf(SampleRuns.write(Archive.open(folder), "trial", "Does it hold?", cells, 100));
        assertTrue(summary.contains("seed=3: Lost 1 element: 3"), summary);
        assertFalse(summary.contains("seed=4: Lost"), summary);
        assertTrue(summary.contains("... and 97 more of g-set, in the report"), summary);
    }

    @Test
    void aNodeThatMeetsItsLimitsIsComparedWithTheBestPublishedOne() {
        SampleCells cell = SampleCells.cell("3d")
                .named("3d-efficient-I")
                .with(Metric.MSGS_PER_OP, 29)
                .expectBelow(Metric.MSGS_PER_OP, 30, "< 30");
        String summary = summaryOf(SampleRuns.write(Archive.open(folder), "trial", "Does it hold?", List.of(cell), 1));
        assertTrue(summary.contains("The best published result that we know is msgs-per-op 7.75 by "), summary);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLongListOrSweepHasItsAnswerOnTheLastScreenAndKeepsEachWarningOnce(boolean isSweep) {
        List<SampleCells> cells = IntStream.rangeClosed(1, 40)
                .mapToObj(number -> (isSweep
                                ? SampleCells.at(Map.of("batch", "" + number))
                                : SampleCells.cell("c" + number).named("c" + number))
                        .with(Metric.MSGS_PER_OP, number)
                        .expectValid()
                        .warned(number == 40 ? "No kill hit a node." : "Node n" + number + " was late."))
                .toList();
        Run run = Archive.read(SampleRuns.write(Archive.open(folder), "trial", "Does it hold?", cells, 40));

        List<String> lines = Terminal.plain(new PrintWriter(new StringWriter()))
                .fitted()
                .linesOf(log -> new RunScreen(log, run).print(Optional.empty()));

        List<String> lastScreen = lines.subList(Math.max(0, lines.size() - 22), lines.size());
        assertTrue(
                lastScreen.stream()
                        .anyMatch(
                                line -> line.startsWith(isSweep ? "As batch goes from 1 to 40" : "c1 has the fewest")),
                lines::toString);
        assertTrue(lines.contains("  warning in 39 tests, such as: Node n1 was late."), lines::toString);
        assertTrue(lines.stream().anyMatch(line -> line.endsWith("40: warning: No kill hit a node.")), lines::toString);
    }

    @Test
    void aRunWithoutRepetitionsEndsWithItsCells() {
        String summary = summaryOf(SampleRuns.gossipGlomers(Archive.open(folder)));
        assertTrue(summary.contains("✗ missed   3e"), summary);
        assertFalse(summary.contains("passed"), summary);
    }

    @Test
    void aBusyMachineIsToldOnceAndRemarksAreFoldedBetweenWords() {
        String busy = "the machine was busy with other things for 4 of 5 s (1.8 of 2 cores on average)";
        List<SampleCells> cells = Stream.of("3a", "3b")
                .map(name -> SampleCells.cell(name)
                        .expectValid()
                        .warned(Warning.Kind.BUSY_MACHINE, busy)
                        .ended(CellStatus.INVALID, 1, "Of what was acknowledged, 17 elements were lost: 1, 2, 3, ..."))
                .toList();
        Path run = SampleRuns.write(Archive.open(folder), "trial", "Does it hold?", cells, 2);
        StringWriter text = new StringWriter();
        new RunScreen(new Terminal(new PrintWriter(text), true, false, OptionalInt.of(50)), Archive.read(run))
                .printVerbose();
        assertTrue(text.toString().endsWith("""
              3a: Of what was acknowledged, 17 elements were
                lost: 1, 2, 3, ...
              3b: Of what was acknowledged, 17 elements were
                lost: 1, 2, 3, ...
              warning: the machine was busy with other things
                during 2 of 2 tests, so their latencies and
                rates may be worse than the nodes' own: run
                them again on a quiet machine; the report says
                by how much
            0 of 2 tests meet their expectations.
            """), text::toString);
    }

    @Test
    void aDisturbedTestIsNotJudged() {
        SampleCells cell = SampleCells.cell("3d")
                .expectBelow(Metric.STABLE_P50, 400, "< 400 ms")
                .with(Metric.STABLE_P50, 412)
                .disturbed();
        Path run = SampleRuns.write(Archive.open(folder), "trial", "Does it hold?", List.of(cell), 1);
        assertTrue(summaryOf(run).contains("1 was disturbed and not judged (stop other programs"), summaryOf(run));
    }

    private List<String> screen(List<SampleCells> cells, int columns) {
        Run run = Archive.read(SampleRuns.write(Archive.open(folder), "trial", "Does it hold?", cells, cells.size()));
        return new Terminal(new PrintWriter(new StringWriter()), false, false, OptionalInt.of(columns))
                .linesOf(terminal -> new RunScreen(terminal, run).print(Optional.empty()));
    }

    @Test
    void aNarrowScreenKeepsAllMetrics() {
        List<SampleCells> cells = Stream.of(1, 2)
                .map(batch -> SampleCells.at(Map.of("batch", "" + batch))
                        .with(Metric.MSGS_PER_OP, batch)
                        .with(Metric.STABLE_P50, 100)
                        .with(Metric.STABLE_MAX, 444 * batch)
                        .expectBelow(Metric.STABLE_MAX, 600, "< 600 ms"))
                .toList();

        String text = String.join(" ", screen(cells, 30)).replaceAll(" +", " ");

        assertTrue(text.contains("from 444 to 888 ms"), text);
        assertTrue(text.contains("median stable latency is 100 ms"), text);
    }

    private String screenWhoseLastTestFails(int count, IntFunction<SampleCells> test) {
        List<SampleCells> cells = IntStream.rangeClosed(1, count)
                .mapToObj(number -> {
                    SampleCells cell =
                            test.apply(number).with(Metric.MSGS_PER_OP, number).expectValid();
                    return number == count ? cell.ended(CellStatus.INVALID, 1, "Lost 78.") : cell;
                })
                .toList();
        return String.join("\n", screen(cells, 80)).replaceAll(" +", " ");
    }

    @ParameterizedTest
    @ValueSource(ints = {22, 40})
    void onlyALongTableOfVerdictsIsCutAndItKeepsItsFailures(int count) {
        String text = screenWhoseLastTestFails(
                count,
                number -> SampleCells.cell("c" + number).named("c" + number).with(Map.of("workload", "w" + number)));

        assertTrue(text.contains("✗ invalid c" + count), text);
        assertEquals(count == 40, text.contains("more, in the report"), text);
    }

    @Test
    void aSweepWithoutRoomForItsTableKeepsItsFailures() {
        String text = screenWhoseLastTestFails(40, number -> SampleCells.at(Map.of("batch", "" + number)));

        assertTrue(text.lines().count() < 25, text);
        assertTrue(text.contains("All tests are valid up to batch 39. With batch 40, the only test fails."), text);
    }

    @Test
    void casesThatDoNotFitOnTheLineAreCounted() {
        List<SampleCells> cells = IntStream.range(0, 60)
                .mapToObj(number -> SampleCells.cell("c" + number)
                        .named("case-" + number / 2)
                        .with(Map.of("workload", "w" + number / 2, "batch", "" + number % 2))
                        .with(Metric.MSGS_PER_OP, 1 + number)
                        .expectValid())
                .toList();

        String text = String.join(" ", screen(cells, 80)).replaceAll(" +", " ");

        assertTrue(text.matches(".*The report also has the results of .*\\d and \\d+ more\\..*"), text);
    }

    @Test
    void aSweepThatCrossesItsLimitOpensWithTheChoiceOfEachCase() {
        List<SampleCells> cells = new ArrayList<>();
        for (int limit : List.of(400, 1000)) {
            for (int batch : List.of(150, 350, 800)) {
                cells.add(SampleCells.cell("c" + cells.size())
                        .named("below-" + limit)
                        .with(Map.of("batch", batch + "ms"))
                        .with(Metric.MSGS_PER_OP, 4200.0 / batch)
                        .with(Metric.STABLE_MAX, batch)
                        .expectBelow(Metric.STABLE_MAX, limit, "< " + limit + " ms"));
            }
        }

        List<String> lines = screen(cells, 100);

        assertEquals(List.of("", "Does it hold?", "below-400: Choose batch 350ms."), lines.subList(0, 3));
        assertTrue(lines.contains("below-1000: Choose batch 800ms."), lines::toString);
        assertTrue(lines.size() < 25, lines::toString);
    }
}
