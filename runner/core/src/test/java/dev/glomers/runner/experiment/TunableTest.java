package dev.glomers.runner.experiment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.support.yaml.Problem;
import dev.glomers.runner.experiment.ExperimentReader.ReadResult;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An experiment's {@code tune}. */
final class TunableTest {
    private static ReadResult read(String tune) {
        return new ExperimentReader(new ExperimentFiles(Path.of("experiments")))
                .read(Path.of("x.yaml"), """
            question: q
            workload: broadcast
            node: {program: broadcast, args: {strategy: star}}
            matrix: {latency: [0, 100]}
            tune: %s
            """.formatted(tune));
    }

    private static List<Cell> cells(String tune) {
        ReadResult result = read(tune);
        return assertInstanceOf(ReadResult.Accepted.class, result, result::toString)
                .experiment()
                .cells();
    }

    private static List<String> values(String tune) {
        return cells(tune).get(0).tunables().get(0).values();
    }

    @Test
    void aRangeHasEveryWholeNumberOrEqualProportions() {
        assertEquals(List.of("2", "3", "4", "5"), values("{fan-out: {from: 2, to: 5}}"));
        List<String> times = values("{max-latency: {from: 50 ms, to: 2 s}}");
        assertEquals("50ms", times.get(0));
        assertEquals("2000ms", times.get(times.size() - 1));
        assertTrue(times.size() > 300, times::toString);
        List<String> shares = Tunable.range("args.share", 0, 0.5, false, "").values();
        assertEquals("0.5", shares.get(200).replaceFirst("0+$", ""));
    }

    @Test
    void whenPicksTheCells() {
        assertEquals(
                List.of(0, 1),
                cells("{fan-out: [1, 2], when: {latency: 100}}").stream()
                        .map(cell -> cell.tunables().size())
                        .toList());
    }

    @Test
    void aNodeGetsValuesAsArgumentsAndVariables() {
        NodeSpec program = new NodeSpec.Program("broadcast", List.of("--strategy", "star"));
        assertEquals(
                List.of("--strategy", "flood", "--fan-out", "3"),
                Tunable.set(program, new TreeMap<>(Map.of("strategy", "flood", "fan-out", "3")))
                        .arguments());

        NodeSpec command = new NodeSpec.Command(Path.of("/my/node"), List.of("-v"));
        NodeSpec.Command set =
                (NodeSpec.Command) Tunable.set(command, new TreeMap<>(Map.of("args.rate", "7", "env.BATCH", "5")));
        assertEquals(List.of("-v", "--rate", "7"), set.arguments());
        assertEquals(
                Optional.of(
                        new NodeSetup("node", Path.of("/my"), new TreeMap<>(Map.of("BATCH", "5")), Optional.empty())),
                set.workplace());
        assertEquals("node: {command: [/my/node, -v, --rate, 7], cwd: /my, env: {BATCH: 5}}", NodeYaml.of(set));
        assertEquals("node: {program: broadcast, args: {strategy: star}}", NodeYaml.of(program));
        assertEquals(program, Tunable.set(program, Collections.emptySortedMap()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {fan-out: 3} | x.yaml:5:17: tune.fan-out: found 3; expected a range such as {from: 50 ms, to: 2 s}, or a list of values
        {fan-out: [3]} | x.yaml:5:17: tune.fan-out: found a list; add some, or write the value below args in node; expected at least two different values
        {fan-out: {from: 3}} | x.yaml:5:17: tune.fan-out: found no to; expected a range such as {from: 50 ms, to: 2 s}, or a list of values
        {fan-out: {from: 9, to: 3}} | x.yaml:5:27: tune.fan-out.to: found no more than from; exchange them; expected a larger number than from
        {fan-out: {from: 9, to: 3 s}} | x.yaml:5:27: tune.fan-out.to: found the unit "s", and "" in from; expected the same unit in both
        {latency: [0, 5]} | x.yaml:5:8: tune.latency: found latency, which is not a parameter of the node; write it below matrix, or args.latency if the node has such an argument; expected an argument or an environment variable of the node
        {strategy: [star, moon]} | 'x.yaml:5:8: tune.strategy: found values that broadcast does not take; broadcast: expected --strategy to be flood|gossip|tree|star|epoch|relay, found "moon"'
        {env.X: [1, 2]} | x.yaml:5:8: tune.env.X: found values that broadcast does not take; example nodes have arguments, but no environment variables
        """)
    void mistakesNameTheirPlaceAndTheirFix(String tune, String expected) {
        ReadResult.Rejected rejected = assertInstanceOf(ReadResult.Rejected.class, read(tune));
        String problems = rejected.problems().stream().map(Problem::toString).collect(Collectors.joining("\n"));
        assertEquals(expected, problems.replaceAll("\\s*\n\\s*", "; "));
    }
}
