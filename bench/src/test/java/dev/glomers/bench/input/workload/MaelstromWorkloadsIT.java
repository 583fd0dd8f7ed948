package dev.glomers.bench.input.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.simulation.Outcome;
import dev.glomers.bench.simulation.Simulation;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.OpType;
import dev.glomers.program.ProgramArgumentException;
import dev.glomers.protocol.Programs;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The language for workloads can express Maelstrom's own ones. */
final class MaelstromWorkloadsIT {
    private static Outcome.Judged run(String workload, String program) throws ProgramArgumentException {
        return assertInstanceOf(
                Outcome.Judged.class,
                Simulation.of(workload, Programs.parse(List.of(program)))
                        .clientsPerNode(2)
                        .nemesis("partition")
                        .seed(7)
                        .run());
    }

    private static String defined(String name) {
        return "src/test/resources/workloads/" + name + ".yaml";
    }

    /** Only the clients of the built-in workloads are late, so the times differ, and so does the number of requests. */
    private static List<String> firstRequests(History history) {
        return history.clientOps()
                .filter(op -> op.type() == OpType.INVOKE)
                .limit(400)
                .map(op -> op.f() + " " + op.value())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"broadcast", "g-set", "unique-ids"})
    void theRequestsAreTheSame(String name) throws ProgramArgumentException {
        Outcome.Judged builtIn = run(name, name);
        Outcome.Judged defined = run(defined(name), name);

        assertEquals(firstRequests(builtIn.history()), firstRequests(defined.history()));
        assertEquals(Validity.VALID, defined.verdict().validity());
    }

    /** These draw other values than the built-in ones. */
    @ParameterizedTest
    @ValueSource(strings = {"echo", "lin-kv"})
    void theOpsHaveTheSameForm(String name) throws ProgramArgumentException {
        Outcome.Judged builtIn = run(name, name);
        Outcome.Judged defined = run(defined(name), name);

        assertEquals(forms(builtIn.history()), forms(defined.history()));
        assertEquals(Validity.VALID, defined.verdict().validity());
        assertTrue(defined.history().clientOps().count() > 400, "as many ops as the rate asks for");
    }

    /** The values of ops with all numbers as 0, by function and type. */
    private static Map<String, List<String>> forms(History history) {
        return history.clientOps()
                .filter(op -> op.type() == OpType.INVOKE || op.type() == OpType.OK)
                .collect(Collectors.groupingBy(
                        op -> op.f() + " " + op.type() + (op.isMarked(Keyword.of("final?")) ? " final" : ""),
                        TreeMap::new,
                        Collectors.collectingAndThen(
                                Collectors.toList(),
                                ops -> ops.stream()
                                        .map(op -> String.valueOf(op.value()).replaceAll("[0-9]+", "0"))
                                        .distinct()
                                        .sorted()
                                        .toList())));
    }
}
