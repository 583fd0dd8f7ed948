package dev.glomers.bench.nemesis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.nemesis.TestedFaults.Missed;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.HistoryFile;
import dev.glomers.checkers.picture.FaultKind;
import java.io.StringReader;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class TestedFaultsTest {
    private static final int NODES = 3;

    private static History history(String ops) {
        return HistoryFile.read(new StringReader(ops), "history");
    }

    private static List<String> remarks(String ops, List<String> requested, int nodes) {
        return new TestedFaults(FaultEffects.ofSchedule(history(ops)))
                .missed(requested, nodes).stream().map(Missed::text).toList();
    }

    private static String fault(String f, String outcome) {
        return """
                {:index 0, :time 0, :type :info, :process :nemesis, :f :%1$s, :value :minority}
                {:index 1, :time 1, :type :info, :process :nemesis, :f :%1$s, :value %2$s}
                """.formatted(f, outcome);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            kill            | {}                                   | kill
            kill            | {"n0" :not-running}                  | kill
            kill            | {"n0" :killed}                       | ''
            pause           | {"n0" :paused, "n1" :not-running}    | ''
            start-partition | [:isolated {"n0" #{}}]               | partition
            start-partition | [:isolated {"n0" #{"n1"}, "n1" #{}}] | ''
            start-reset     | {}                                   | reset
            start-reset     | {"n0" :reset, "n1" :not-connected}   | ''
            start-disk-full | {"n0" :begun}                        | ''
            start-loss      | [:shaped [] {:percent 20}]           | loss
            start-loss      | [:shaped ["n2"] {:percent 20}]       | ''
            """)
    void aFaultThatBeganMustHitANodeIfItWasRequested(String f, String outcome, String missed) {
        assertEquals(
                missed.isEmpty()
                        ? List.of()
                        : List.of(
                                "The fault " + missed
                                        + " began 1 time but never affected a node.\nFix: test for longer, or with another seed."),
                remarks(fault(f, outcome), List.of(FaultKind.of(f).name()), NODES));
        assertEquals(List.of(), remarks(fault(f, outcome), List.of(), NODES));
    }

    @Test
    void aRequestedFaultMustBegin() {
        assertEquals(
                List.of("The fault kill was requested but never began.\nFix: test for longer."),
                remarks("", List.of("kill"), NODES));
        assertEquals(List.of(), remarks("", List.of(), NODES));
    }

    @Test
    void aFaultOfTheNetworkNeedsTwoNodes() {
        String loss = fault("start-loss", "[:shaped [\"n0\"] {:percent 20}]");

        assertEquals(
                List.of("The fault loss needs more than one node.\nFix: test with two nodes or more."),
                remarks(loss, List.of("loss"), 1));
        assertEquals(List.of(), remarks(fault("kill", "{\"n0\" :killed}"), List.of("kill"), 1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            start-partition | [:isolated {"n0" #{}}]              | partition  | 3 | true
            start-partition | [:isolated {"n0" #{}}]              | partition  | 1 | false
            start-reset     | {}                                  | reset      | 3 | true
            start-reset     | {"n0" :not-connected}               | reset      | 3 | false
            start-disk-full | {"n0" :not-supported}               | disk-full  | 1 | false
            leave           | {"n0" :refused}                     | membership | 3 | true
            leave           | {"n0" :not-supported}               | membership | 3 | false
            """)
    void anotherRunHelpsOnlyIfTheFaultIsPossible(String f, String outcome, String fault, int nodes, boolean isChance) {
        List<Missed> missed =
                new TestedFaults(FaultEffects.ofSchedule(history(fault(f, outcome)))).missed(List.of(fault), nodes);

        assertEquals(List.of(isChance), missed.stream().map(Missed::isChance).toList());
    }

    @ParameterizedTest
    @EnumSource(Fault.class)
    void aFaultCanSpareNodesExactlyIfItsOpTakesThem(Fault fault) {
        assertEquals(
                FaultDefinition.of(fault).parameters().contains(FaultParameters.SPARE),
                fault.has(FaultTrait.CAN_SPARE_NODES));
    }
}
