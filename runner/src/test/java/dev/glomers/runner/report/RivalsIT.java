package dev.glomers.runner.report;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.cli.Printed;
import dev.glomers.runner.report.analysis.Variation;
import dev.glomers.runner.report.answer.Answer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Designs are rivals only if their nodes differ. */
final class RivalsIT {
    private static final String HEAD = """
            question: Which is best?
            workload: g-counter
            options: {node-count: 2, time-limit: 2, rate: 10}
            """;

    private static final Path NODE =
            Path.of("src/test/resources/nodes/gossiping_counter.py").toAbsolutePath();

    @TempDir
    private Path folder = Path.of("");

    private Run run(String... arguments) {
        Path results = folder.resolve("results");
        List<String> line = new ArrayList<>(List.of("run", "--engine=simulator", "--seed=1", "--race-budget=0"));
        line.add("--results=" + results);
        line.addAll(List.of(arguments));
        Printed printed = Printed.by(line);
        assertEquals(0, printed.exitCode(), printed::toString);
        return Archive.read(Archive.open(results).runs().get(0));
    }

    private Run runText(String designs) throws IOException {
        return run(
                Files.writeString(folder.resolve("rivals.yaml"), HEAD + designs).toString());
    }

    private static List<String> compared(Run run) {
        return Answer.of(Variation.of(run)).stream()
                .flatMap(answer -> answer.cells().stream())
                .map(CellRecord::id)
                .toList();
    }

    @Test
    void bothCasesOfChallenge4AreOneTestForAUsersNode() {
        needs(Need.PYTHON);
        Run run = run("../experiments/gossip-glomers.yaml", "--node=" + NODE, "--only=4", "--quick");

        assertEquals(2, run.cells().size());
        assertEquals(List.of(), compared(run));
    }

    @Test
    void aNodeWithTwoNamesCompetesOnceAndTheReportSaysSo() throws IOException {
        Run run = runText("""
                nodes:
                  one: {program: g-counter, args: {strategy: crdt}}
                  other: {program: g-counter, args: {strategy: seq-kv}}
                  twin: {program: g-counter, args: {strategy: crdt}}
                """);

        assertEquals(2, compared(run).size());
        assertTrue(compared(run).stream().noneMatch(id -> id.contains("twin")));
        assertTrue(Files.readString(run.directory().resolve("report.md")).contains("the same node: "));
    }

    @Test
    void casesWithOneProgramAreRivalsOnlyIfItsVariablesDiffer() throws IOException {
        needs(Need.PYTHON);
        String cases = """
                cases:
                  - {name: a, node: {command: %1$s%2$s}}
                  - {name: b, node: {command: %1$s}}
                """;

        assertEquals(List.of("a", "b"), compared(runText(cases.formatted(NODE, ", env: {MODE: fast}"))));
        assertEquals(List.of(), compared(runText(cases.formatted(NODE, ""))));
    }
}
