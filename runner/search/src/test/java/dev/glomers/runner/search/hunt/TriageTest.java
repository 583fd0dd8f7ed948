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
        return new TestFailure("a", signatures[0].kind(), List.of(signatures), List.of());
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
    void neitherAKindNorASignatureAcceptsAnotherAnomalyOfItsCheck() {
        TestFailure both = test(LOST, Signature.of("duplicate-value"));

        assertTrue(accepting(false, "lost-element").decide(both).isNew());
        assertTrue(accepting(true, "lost-element").decide(both).isNew());
    }

    @Test
    void aWeakerCycleIsAcceptedBesideAKnownOneButIsNewWhenItComesAlone() {
        Triage triage = accepting(false, "G1c");
        Signature weaker = Signature.of("G2-item");
        triage.add(SampleHunts.find("a", 1, "G1c", "")
                .about("G1c", List.of("G1c", "G2-item"), "", Map.of())
                .asKnown("why"));

        assertEquals(List.of(), triage.decide(test(Signature.of("G1c"), weaker)).unseen());
        assertTrue(triage.decide(test(weaker)).isNew());

        triage.add(SampleHunts.find("a", 2, "G2-item", ""));
        assertFalse(triage.decide(test(weaker)).isNew());
    }

    @Test
    void anEntryThatNamesFaultsAcceptsNothingAfterOthers() {
        Triage triage = accepting(true, "lost-element (after kill or pause)");

        assertFalse(triage.decide(new TestFailure("a", "", List.of(LOST), List.of("pause")))
                .isNew());
        assertTrue(triage.decide(new TestFailure("a", "", List.of(LOST), List.of("partition")))
                .isNew());
        assertTrue(triage.decide(test(LOST)).isNew());
    }

    private static Signature saying(String words) {
        return Signature.parse(HARMFUL + ", saying: " + words);
    }

    @Test
    void aMessageWithRandomWordsMakesOnlyAFewFailuresAndIsNeverKnownForThat() {
        Triage triage = accepting(true, saying("full").toString());
        for (String words : List.of("abc", "xyz", "qrs")) {
            assertTrue(triage.decide(test(saying(words))).isNew());
            triage.add(SampleHunts.find("a", 1, saying(words).toString(), ""));
        }

        assertEquals(
                new Triage.Decision(saying("abc"), List.of(), Optional.empty(), false),
                triage.decide(test(saying("klm"))));
        assertTrue(triage.decide(test(saying("full"))).known().isPresent());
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
