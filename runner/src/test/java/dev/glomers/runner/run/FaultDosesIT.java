package dev.glomers.runner.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultEffect;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellDetail;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.FaultImpact;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.PartitionShape;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.cli.Printed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a run records of its faults, and that a regular schedule gives each test the same dose. */
final class FaultDosesIT {
    @TempDir
    private Path folder = Path.of("");

    private String screen = "";

    private Run run(String experiment) throws IOException {
        Path file = Files.writeString(folder.resolve("doses.yaml"), "question: What do faults do?\n" + experiment);
        screen = glomers("run", file.toString(), "--no-shrink", "--summary=" + folder.resolve("summary.md"))
                .replaceAll("\\s+", " ");
        return Archive.read(Archive.open(folder.resolve("results")).runs().get(0));
    }

    private String glomers(String... words) {
        List<String> line = new ArrayList<>(List.of(words));
        line.add("--results=" + folder.resolve("results"));
        return Printed.asTyped(line).out();
    }

    private static CellDetail detail(Run run, CellRecord test) {
        return Archive.detail(run.directory(), test.id()).orElseThrow();
    }

    @Tag("short")
    @Test
    void eachFaultHasItsTurnAndItsEffectIsInSqlAndOnThePage() throws IOException {
        Run run = run("""
                workload: g-counter
                node: {program: g-counter, args: {strategy: totals}}
                options: {node-count: 3, concurrency: 30, rate: 50, time-limit: 14, nemesis-timing: regular, nemesis: "%s"}
                """.formatted(String.join(",", Fault.labelsOfMaelstrom())));

        CellRecord test = run.cells().get(0);
        assertEquals(CellStatus.VALID, test.status(), screen);
        assertEquals(7000, Objects.requireNonNull(test.metric(Metric.FAULT_TIME)), 5);
        String sql =
                "select fault from cells natural join faults where times = 1 and duration_ms between 1000 and 1005 and ";
        assertEquals(
                Fault.labelsOfMaelstrom(),
                glomers("query", "--format=csv", sql + "messages_hit > 0")
                        .lines()
                        .skip(1)
                        .toList());
        assertEquals(
                List.of("pause", "kill"),
                glomers("query", "--format=csv", sql + "requests_hit > 0")
                        .lines()
                        .skip(1)
                        .toList());
        String page =
                Files.readString(Archive.cellFolder(run.directory(), test.id()).resolve("cell.html"));
        test.faultEffects().forEach(effect -> assertTrue(page.contains(effect.sentence()), effect::toString));
    }

    @ParameterizedTest
    @CsvSource({"one, ONE_NODE", "halves, MINORITY", "bridge, BRIDGE", "ring, RING", "link, ONE_LINK"})
    void theSeedChoosesOnlyTheVictimsAndTheSameForEachDesign(String name, PartitionShape shape) throws IOException {
        Run run = run("""
                workload: broadcast
                node: broadcast
                options: {rate: 20, time-limit: 9, nemesis: partition, nemesis-interval: 2, nemesis-timing: regular, partition-shape: %s}
                matrix: {strategy: [gossip, relay]}
                repeats: 2
                """.formatted(name));

        Set<List<List<String>>> victims = new LinkedHashSet<>();
        for (CellRecord test : run.cells()) {
            List<FaultImpact> faults = detail(run, test).impacts();
            assertEquals(
                    List.of("1.0 3.0 " + shape, "5.0 7.0 " + shape),
                    faults.stream()
                            .map(fault -> fault.from() + " " + fault.to() + " " + fault.shape())
                            .toList());
            victims.add(faults.stream().map(FaultImpact::nodes).toList());
        }
        // A ring hits all nodes.
        assertEquals(shape == PartitionShape.RING ? 1 : 2, victims.size(), victims::toString);
    }

    @Test
    void theDroppedMessagesAreThoseThatNeverArrivedAndOnlyARealCutIsShaded() throws IOException {
        Run run = run("""
                workload: g-counter
                node: {program: g-counter, args: {strategy: naive}}
                options:
                  node-count: 2
                  rate: 20
                  time-limit: 5
                  nemesis: partition
                  nemesis-script: 0 start-partition :minority-third; 2000 stop-partition; 3000 start-partition n0 | n1; 4000 stop-partition
                """);

        CellRecord test = run.cells().get(0);
        CellDetail detail = detail(run, test);
        CellDetail.Traffic all = detail.network().get(0);
        assertEquals(
                List.of(new FaultEffect("partition", 1, 1000, all.sent() - all.received(), null)), test.faultEffects());
        assertEquals(
                List.of(new CellDetail.TimeSeries.FaultTime("partition", 3, 4)),
                detail.course().faults());
    }

    @ParameterizedTest
    @ValueSource(strings = {"partition", "partition-one-way", "loss", "duplicate", "slow", "pause"})
    void aFaultThatMeetsNothingIsNotTestedUnlessTheNodesAreImmuneToIt(String fault) throws IOException {
        Run run = run("""
                workload: g-counter
                options: {node-count: 2, rate: 1, time-limit: 10, nemesis: %s, nemesis-timing: regular, nemesis-warmup: 9.999}
                cases:
                  - {name: talks, node: {program: g-counter, args: {strategy: naive}}}
                  - {name: silent, workload: echo, node: echo}
                """.formatted(fault));

        CellRecord talks = run.cells().get(0);
        assertEquals(CellStatus.UNKNOWN, talks.status(), screen);
        assertTrue(talks.faultEffects().get(0).metNothing());
        assertEquals(1, talks.tries());
        assertEquals(
                fault.equals("pause") ? CellStatus.UNKNOWN : CellStatus.VALID,
                run.cells().get(1).status());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "options: {time-limit: 5, nemesis: loss}",
                "cases: [{name: calm, expectations: {ok-fraction: '> 1'}}, {name: lossy, options: {nemesis: loss}}]"
            })
    void theScreenAndTheReportsSayThatAFaultMetNothing(String tests) throws IOException {
        Run run = run("workload: echo\nnode: echo\n" + tests);

        String sentence = "In 1 test, the fault loss affected no message, so that test says nothing about it.";
        assertTrue(screen.contains(sentence), screen);
        for (Path file : List.of(
                run.directory().resolve("report.md"),
                run.directory().resolve("report.html"),
                folder.resolve("summary.md"))) {
            assertTrue(Files.readString(file).contains(sentence), file::toString);
        }
    }
}
