package dev.glomers.checkers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.checkers.history.History;
import dev.glomers.checkers.workload.Guarantee;
import dev.glomers.checkers.workload.Requirement;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MissingEvidenceTest {
    private static final History EMPTY = new History(List.of());
    private static final Verdict VALID = Verdict.of(Validity.VALID);
    private static final Guarantee CHECK = Guarantee.of(history -> VALID, Guarantee.Keys.NONE);
    private static final Requirement UNMET = Requirement.of(history -> false, "Something is missing", "");

    @Test
    void onlyAnUnmetRequirementThatChanceCanExplainCounts() {
        assertTrue(MissingEvidence.explains(CHECK.needing(UNMET).check(EMPTY)));
        assertFalse(MissingEvidence.explains(CHECK.needingForEachKey(UNMET).check(EMPTY)));
        assertFalse(MissingEvidence.explains(CHECK.withTypes(UNMET).check(EMPTY)));
        assertFalse(MissingEvidence.explains(VALID));
    }

    @Test
    void aPartWithoutEvidenceDoesNotHideAnotherUnknownPart() {
        Verdict lacking = MissingEvidence.verdict("No transfer was sent.");

        assertTrue(MissingEvidence.explains(Verdict.compose(Map.of("a", lacking, "b", VALID))));
        assertFalse(MissingEvidence.explains(Verdict.compose(Map.of("a", lacking, "b", Verdict.unknown("Text.")))));
    }

    @Test
    void aSetWithoutElementsLacksEvidence() {
        assertTrue(MissingEvidence.explains(SetFullChecker.of("add").check(EMPTY)));
    }

    @Test
    void theAdviceOfARequirementIsStoredBesideItsExplanation() {
        Verdict lacking = CHECK.needing(Requirement.of(history -> false, "No read ran", "add a read"))
                .check(EMPTY);
        Object results = Verdict.compose(Map.of("a", lacking)).results();
        assertEquals(
                Optional.of("add a read"),
                Explained.adviceFor(Explained.of(lacking.results()).orElseThrow(), results));
        assertEquals(Optional.empty(), Explained.adviceFor("Another reason.", results));
    }
}
