package dev.glomers.bench.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.checkers.AnomalyKind;
import dev.glomers.checkers.Availability;
import dev.glomers.checkers.Checker;
import dev.glomers.checkers.Checks;
import dev.glomers.checkers.OnceChecker;
import dev.glomers.checkers.ReferenceCase;
import dev.glomers.checkers.SameElementsChecker;
import dev.glomers.checkers.UniqueIdsChecker;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.kafka.KafkaKinds;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Cuts the histories of real runs of Maelstrom short. */
final class CutoffTest {
    private static final Cutoff STOPPED = new Cutoff("It was stopped.");
    private static final int CUTS = Integer.getInteger("glomers.seeds", 6);

    private static History part(History whole, int size) {
        return new History(whole.ops().subList(0, size));
    }

    private static History history(String name) throws IOException {
        return ReferenceCase.all().stream()
                .filter(reference -> reference.name().equals(name))
                .findFirst()
                .orElseThrow()
                .history();
    }

    @Test
    void noPartOfAValidHistoryPassesOrFails() throws IOException {
        int parts = 0;
        for (ReferenceCase reference : ReferenceCase.all()) {
            History whole = reference.history();
            Optional<Checker> checker = WorkloadCheckers.of(reference)
                    .map(workload -> Checks.all(workload.strict(), new Availability.Any()))
                    .filter(all -> all.check(whole).validity() == Validity.VALID);
            for (int cut = 1; checker.isPresent() && cut <= CUTS; cut++) {
                int size = whole.size() * cut / (CUTS + 1);
                Verdict verdict = STOPPED.check(checker.get(), part(whole, size));
                assertEquals(Validity.UNKNOWN, verdict.validity(), () -> reference + ", " + size + ": " + verdict);
                parts++;
            }
        }
        assertTrue(parts >= 20 * CUTS, "only " + parts + " parts were checked");
    }

    @Test
    void onlyAViolationThatNoLaterOpCouldUndoFails() throws IOException {
        Verdict duplicate = STOPPED.check(
                Checkers.ofWholeTest("unique-ids", CheckOptions.DEFAULT), history("unique-ids/dup-across-nodes"));
        assertEquals(UniqueIdsChecker.DUPLICATE_ID, duplicate.anomalies().get(0).kind());

        Checker broadcast = Checkers.ofWholeTest("broadcast", CheckOptions.DEFAULT);
        assertEquals(
                Validity.INVALID, broadcast.check(history("broadcast/lost")).validity());
        assertEquals(
                Validity.UNKNOWN,
                STOPPED.check(broadcast, history("broadcast/lost")).validity());

        for (AnomalyKind kind : List.of(
                AnomalyKind.UNNAMED,
                KafkaKinds.LOST_WRITE,
                OnceChecker.LOST_EFFECT,
                SameElementsChecker.UNMATCHED_ELEMENT)) {
            Checker late = ops -> Verdict.invalid(kind, "Something is missing.");
            assertEquals(
                    Validity.UNKNOWN, STOPPED.check(late, history("echo/ok")).validity(), kind::name);
        }
    }

    @Test
    void theJavaApiPassesNoHistoryThatLacksItsFinalReads() throws IOException {
        for (String workload : List.of("broadcast", "g-set", "g-counter", "pn-counter", "kafka")) {
            Checker checker = Checkers.of(workload, CheckOptions.DEFAULT);
            History whole = history(workload + "/ok");
            assertEquals(Validity.VALID, checker.check(whole).validity(), workload);
            // Requests are open at some of these ends, and none at others.
            for (int size = 40; size < 50; size++) {
                assertEquals(Validity.UNKNOWN, checker.check(part(whole, size)).validity(), workload + " " + size);
            }
        }
    }

    @Test
    void theJavaApiPassesNoHistoryWithAnOpenRequest() throws IOException {
        Checker checker = Checkers.of("echo", CheckOptions.DEFAULT);
        History whole = history("echo/ok");

        assertEquals(Validity.VALID, checker.check(whole).validity());
        assertEquals(
                Validity.UNKNOWN, checker.check(part(whole, whole.size() - 1)).validity());
    }
}
