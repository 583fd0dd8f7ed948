package dev.glomers.bench.jepsen;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.process.load.MachineLoad;
import dev.glomers.bench.process.load.MachineLoad.Starvation;
import dev.glomers.bench.process.nodelog.Panic;
import dev.glomers.bench.support.store.NetJournal.Sent;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.text.Warning;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * What is said of a node that ran and did not answer init in time: the cause that fits the evidence best comes first.
 */
final class LateStartTest {
    private static final Optional<MachineLoad> BUSY =
            Optional.of(new MachineLoad(10, 10, 0.95, 2, Collections.emptySortedMap(), new Starvation(0, 0)));
    private static final Optional<MachineLoad> QUIET =
            Optional.of(new MachineLoad(10, 0, 0.02, 2, Collections.emptySortedMap(), new Starvation(0, 0)));
    private static final Sent INIT = sent(0, "c0", "n0", Map.of(Keyword.of("type"), "init", Keyword.of("msg_id"), 1L));

    private static Sent sent(long index, String src, String dest, Map<Keyword, Object> body) {
        return new Sent(index, src, dest, body);
    }

    private static String said(boolean isOurs, Optional<MachineLoad> load, Optional<Panic> panic, Sent... sent) {
        List<Sent> journal = new ArrayList<>(List.of(INIT));
        Collections.addAll(journal, sent);
        Warning why = new MaelstromNode(
                        "n0",
                        journal,
                        panic,
                        "up",
                        new TestContext(
                                Optional.empty(),
                                isOurs,
                                load,
                                effects -> List.of(),
                                false,
                                TestContext.Rigor.EVIDENCE))
                .explain();
        return why.kind() + ": " + why.text();
    }

    @Test
    void aBusyMachineIsNamedFirst() {
        String busy =
                "LATE_START: Node n0 did not answer init within 10 s, Maelstrom's limit: the machine was too busy:"
                        + " other programs used 1.9 of 2 cores.\n";
        assertTrue(said(true, BUSY, Optional.empty()).startsWith(busy));
        assertTrue(said(false, BUSY, Optional.empty()).startsWith(busy));
    }

    @Test
    void onAQuietMachineOurProgramsAreSlowAndOthersProbablyDoNotFlush() {
        assertTrue(said(true, QUIET, Optional.empty()).contains(": it starts too slowly.\nFix: use fewer nodes"));
        assertTrue(said(false, QUIET, Optional.empty())
                .contains(": it runs, but printed nothing to stdout.\nHint: flush stdout after each message"));
    }

    @Test
    void anErrorOrAWrongAnswerIsNamedBeforeABusyMachine() {
        Panic panic = new Panic(
                "Python",
                "KeyError: 'port'",
                "KeyError: 'port'",
                "node.py:4",
                "node.py:4",
                Panic.Origin.PROGRAM,
                List.of(),
                true,
                "");
        assertTrue(said(false, BUSY, Optional.of(panic))
                .startsWith("CRASH: Node n0 did not answer init within 10 s, Maelstrom's limit: it printed nothing to"
                        + " stdout after an error: KeyError: 'port' (node.py:4).\n"));

        Sent wrong = sent(1, "n0", "c0", Map.of(Keyword.of("type"), "init_ok", Keyword.of("in_reply_to"), "1"));
        assertTrue(said(false, BUSY, Optional.empty(), wrong)
                .startsWith("CRASH: Node n0 did not answer init as it must: the in_reply_to of its init_ok is \"1\""));
    }

    @Test
    void aLateAnswerIsNotCalledWrong() {
        Sent right = sent(1, "n0", "c0", Map.of(Keyword.of("type"), "init_ok", Keyword.of("in_reply_to"), 1L));
        assertTrue(said(false, QUIET, Optional.empty(), right).contains(": its response came too late.\n"));
    }
}
