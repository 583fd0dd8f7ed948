package dev.glomers.runner.search.hunt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.explain.Signature;
import dev.glomers.bench.support.yaml.Location;
import dev.glomers.runner.archive.SampleHunts;
import dev.glomers.runner.experiment.KnownFailuresReader.KnownEntry;
import dev.glomers.runner.run.Cells;
import dev.glomers.runner.run.FakeEngine;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class TriageTest {
    private static final Signature HARMLESS = Signature.ofCrash("db", "KeyError at db.py:12");
    private static final Signature HARMFUL = Signature.ofCrash("db", "OSError at db.py:90");
    private static final Signature LOST = Signature.of("lost-element");

    /** @param value a signature, or else a kind */
    private static Triage accepting(boolean isSignature, String value, String... wanted) {
        Optional<String> named = Optional.of(value);
        KnownEntry entry = new KnownEntry(
                "known-failures.yaml",
                new Location(1, 1),
                "*",
                named.filter(text -> isSignature),
                named.filter(text -> !isSignature),
                Optional.empty(),
                Optional.empty(),
                "why",
                "today");
        FakeEngine unused = new FakeEngine(true, (task, attempt, store) -> FakeEngine.ended(store, 0, ""));
        KnownFailures known =
                new KnownFailures(List.of(entry), List.of(Cells.of("a", "echo", Map.of())), unused, "seeds");
        return new Triage(known::reason, List.of(wanted));
    }

    private static TestFailure test(Signature... signatures) {
        return new TestFailure("a", signatures[0].kind(), List.of(signatures));
    }

    @Test
    void aTestWithAKnownAndAnUnknownFailureCountsUnderTheUnknownOne() {
        Triage triage = accepting(true, "crashed in db: KeyError at db.py:*");

        assertFalse(triage.decide(test(HARMLESS)).isNew());
        assertEquals(List.of(HARMFUL), triage.decide(test(HARMLESS, HARMFUL)).unseen());
        assertTrue(triage.decide(test(HARMLESS, HARMFUL)).isNew());
    }

    @Test
    void aHuntCanStopAtAnyCrashOfOneProgram() {
        assertTrue(accepting(true, "nothing", "crashed in db")
                .decide(test(HARMFUL))
                .isWanted());
        assertFalse(accepting(true, "nothing", "crashed in app")
                .decide(test(HARMFUL))
                .isWanted());
    }

    @Test
    void aKindAcceptsTheWholeVerdictOfItsCheckButASignatureDoesNot() {
        TestFailure both = test(LOST, Signature.of("duplicate-value"));

        assertFalse(accepting(false, "lost-element").decide(both).isNew());
        assertTrue(accepting(true, "lost-element").decide(both).isNew());
    }

    @Test
    void anAnomalyThatWasAcceptedBesideAKnownOneIsNewWhenItComesAlone() {
        Triage triage = accepting(false, "lost-element");
        Signature duplicate = Signature.of("duplicate-value");
        triage.add(SampleHunts.find("a", 1, "lost-element", "")
                .about("lost-element", List.of("lost-element", "duplicate-value"), "")
                .asKnown("why"));

        assertEquals(List.of(), triage.decide(test(LOST, duplicate)).unseen());
        assertTrue(triage.decide(test(duplicate)).isNew());

        triage.add(SampleHunts.find("a", 2, "duplicate-value", ""));
        assertFalse(triage.decide(test(duplicate)).isNew());
    }

    @Test
    void aKindAcceptsNothingThatAnotherCheckHasFound() {
        Triage triage = accepting(false, "lost-element");

        assertTrue(triage.decide(test(LOST, new Signature("failed-assertion", "", "sorted")))
                .isNew());
        assertTrue(triage.decide(test(LOST, new Signature("duplicate-value", "queue", "")))
                .isNew());
    }

    @Test
    void aHuntStopsOnlyAtAWantedFailureThatIsNotKnown() {
        Triage triage = accepting(true, HARMLESS.toString(), "crashed");

        assertFalse(triage.decide(test(HARMLESS)).isWanted());
        assertFalse(triage.decide(test(LOST)).isWanted());
        assertEquals(HARMFUL, triage.decide(test(LOST, HARMFUL)).main());
        assertTrue(triage.decide(test(LOST, HARMFUL)).isWanted());
    }
}
