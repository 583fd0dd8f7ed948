package dev.glomers.bench.benchmark;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.checkers.Validity;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.linearizable.LinearizableRegisterChecker;
import java.util.LinkedHashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ScenarioIT {
    private static final int OPS = 1_000;

    private static int mostAtOnce(History history) {
        Set<Integer> open = new LinkedHashSet<>();
        int most = 0;
        for (Op op : history) {
            if (op.type() == OpType.INVOKE) {
                open.add(op.process());
            } else {
                open.remove(op.process());
            }
            most = Math.max(most, open.size());
        }
        return most;
    }

    @ParameterizedTest
    @EnumSource
    void aHistoryIsJudgedAsItWasMade(Scenario scenario) {
        var verdict = scenario.checker().check(scenario.history(OPS));
        assertEquals(scenario.expected(), verdict.validity(), verdict::explain);
    }

    @ParameterizedTest
    @EnumSource
    void mostClientsAskAtOnceAndASecondHistoryIsTheSame(Scenario scenario) {
        History history = scenario.history(OPS);
        int most = mostAtOnce(history);
        assertTrue(most <= scenario.clients() && 4 * most >= 3 * scenario.clients(), () -> scenario + ": " + most);
        assertTrue(history.size() >= 2 * OPS, () -> scenario + " has " + history.size());
        assertEquals(history.ops(), scenario.history(OPS).ops());
    }

    @Test
    void thirtyOpsOfARegisterAreIndeterminate() {
        for (Scenario scenario : new Scenario[] {Scenario.UNANSWERED, Scenario.UNANSWERED_WRONG}) {
            assertEquals(
                    30,
                    scenario.history(OPS).ops().stream()
                            .filter(op -> op.type() == OpType.INFO)
                            .count());
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"ONE_REGISTER", "TEN_REGISTERS", "UNANSWERED"})
    void theSearchForAnOrderOfRegisterOpsTriesNoMorePerOpInALongerHistory(Scenario scenario) {
        for (int ops : new int[] {OPS, 10 * OPS}) {
            History history = scenario.history(ops);
            assertEquals(
                    Validity.VALID,
                    new LinearizableRegisterChecker(4 * ops).check(history).validity(),
                    () -> scenario + " with " + ops + " ops");
        }
    }
}
