package dev.glomers.checkers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.checkers.history.History;
import dev.glomers.checkers.linearizable.Linearizability;
import dev.glomers.checkers.linearizable.Models;
import java.util.List;
import org.junit.jupiter.api.Test;

final class EmptyReadsOfOneRegisterTest {
    private static final Checker REGISTER = Checks.requiringInvocations(Linearizability.of(Models.casRegister()));

    @Test
    void onlyStrictRejectsAnEmptyReadAfterAWrite() {
        History history = HistoryNotation.history("0: |-write 1-|  |-read => nil-|");
        assertEquals(Validity.VALID, REGISTER.check(history).validity());
        assertEquals(
                List.of(EmptyReads.EMPTY_READ),
                REGISTER.strict().check(history).anomalies().stream()
                        .map(Anomaly::kind)
                        .toList());
    }

    @Test
    void strictAcceptsAnEmptyReadBeforeTheFirstWrite() {
        History history = HistoryNotation.history("0: |-read => nil-|  |-write 1-|  |-read => 1-|");
        assertEquals(Validity.VALID, REGISTER.strict().check(history).validity());
    }
}
