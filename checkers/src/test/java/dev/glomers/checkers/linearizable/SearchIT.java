package dev.glomers.checkers.linearizable;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.checkers.linearizable.DepthFirst.Ending;
import dev.glomers.checkers.linearizable.Search.BackwardModel;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests each search algorithm with the histories that it is good at. */
class SearchIT {
    private static final ReversibleModel<CasRegister, RegisterOp> REGISTER = CasRegister.model();

    private static List<Call<RegisterOp>> small(long seed) {
        Random random = new Random(seed);
        int values = 1 + random.nextInt(6);
        List<Call<RegisterOp>> calls = RandomRegister.draw(
                seed,
                1 + random.nextInt(9),
                1 + random.nextInt(5),
                values,
                op -> !(op instanceof RegisterOp.Read),
                random.nextInt(3) * 0.3);
        return random.nextBoolean() ? RandomRegister.withOneChanged(calls, values, random) : calls;
    }

    private static Ending directed(List<Call<RegisterOp>> calls) {
        CallTable<RegisterOp> table = new CallTable<>(calls);
        Transitions<CasRegister, RegisterOp> transitions = new Transitions<>(REGISTER, table.ops());
        StateRequirements stateRequirements =
                StateRequirements.of(REGISTER, table, transitions).orElseThrow();
        return new DepthFirst<>(table, transitions, stateRequirements, MoveOrder.directed(table, transitions))
                .run(new Budget(1_000_000, () -> false), state -> true);
    }

    private static Ending backward(List<Call<RegisterOp>> calls) {
        CallTable<BackwardModel.Undone<RegisterOp>> table = new CallTable<>(BackwardModel.mirrored(calls));
        var transitions = new Transitions<>(new BackwardModel<>(REGISTER), table.ops());
        return new DepthFirst<>(table, transitions, null, MoveOrder.plain(table, transitions))
                .run(new Budget(1_000_000, () -> false), states -> states.contains(REGISTER.initial()));
    }

    @Test
    void everyWayJudgesSmallHistoriesAsTheDefinitionDoes() {
        int legal = 0;
        for (long seed = 0; seed < 6000; seed++) {
            List<Call<RegisterOp>> calls = small(seed);
            boolean isLegal = Definition.isLinearizable(REGISTER, calls);
            Ending expected = isLegal ? Ending.FOUND : Ending.EXHAUSTED;
            assertEquals(expected, directed(calls), "directed, seed " + seed + ": " + calls);
            assertEquals(expected, backward(calls), "backward, seed " + seed + ": " + calls);
            legal += isLegal ? 1 : 0;
        }
        assertTrue(legal > 1000 && legal < 5000, "found " + legal + " legal ones");
    }

    @Test
    void theCallThatFitsNowhereIsFoundWithoutASurveyOfAllStatesToo() {
        for (long seed = 0; seed < 2000; seed++) {
            List<Call<RegisterOp>> calls = small(seed);
            OptionalInt refused = Definition.refused(REGISTER, calls);
            if (refused.isPresent()) {
                Search<CasRegister, RegisterOp> search =
                        new Search<>(REGISTER, calls, new Budget(1_000_000, () -> false));
                var found = assertInstanceOf(Outcome.Illegal.class, search.findByPrefixes());
                assertEquals(refused.getAsInt(), found.refused(), "seed " + seed + ": " + calls);
            }
        }
    }

    @Test
    @Tag("long")
    void aHundredClientsOfOneRegisterAreDecided() {
        for (int values : new int[] {5, 1000, 1_000_000}) {
            List<Call<RegisterOp>> calls = RandomRegister.draw(2, 10_000, 100, values, op -> false, 0);
            assertInstanceOf(Outcome.Ok.class, Linearizability.check(REGISTER, calls), values + " values");
        }
    }

    @Test
    void ifEachWriteHasItsOwnValueAWrongHistoryIsRefutedWithFewConfigurations() {
        List<Call<RegisterOp>> calls = new ArrayList<>();
        int clients = 60;
        for (int i = 0; i < 20 * clients; i++) {
            calls.add(new Call<>(new RegisterOp.Write((long) i), i, i + clients));
        }
        int end = calls.size() + clients;
        calls.add(new Call<>(new RegisterOp.Read(3L), end + 1, end + 2));
        assertEquals(Ending.EXHAUSTED, directed(calls));
        assertInstanceOf(
                Outcome.Illegal.class,
                Linearizability.check(REGISTER, calls, Effort.DEFAULT.configurations(1_000_000)));
    }
}
