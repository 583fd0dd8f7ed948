package dev.glomers.checkers.linearizable;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.checkers.HistoryNotation;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ModelsTest {
    private static Validity judge(Model<?, Action> model, String drawing) {
        return Linearizability.of(model).check(HistoryNotation.history(drawing)).validity();
    }

    @Test
    void aQueueGivesWhatCameFirstAndAStackWhatCameLast() {
        String queue = "0: |-enqueue 1-| |-enqueue 2-| |-dequeue => 1-|";
        assertEquals(Validity.VALID, judge(Models.fifoQueue(), queue));
        assertEquals(Validity.INVALID, judge(Models.fifoQueue(), queue.replace("=> 1", "=> 2")));
        String stack = "0: |-push 1-| |-push 2-| |-pop => 2-|";
        assertEquals(Validity.VALID, judge(Models.stack(), stack));
        assertEquals(Validity.INVALID, judge(Models.stack(), stack.replace("=> 2", "=> 1")));
    }

    @Test
    void aFunctionThatAModelLacksIsNotTakenForAnother() {
        IllegalArgumentException refused = assertThrows(
                IllegalArgumentException.class, () -> Models.stack().step(List.of(1L), new Action("peek", 1L)));
        assertTrue(String.valueOf(refused.getMessage()).startsWith("expected one of push, pop as function"));
    }

    @Test
    void aRegisterWithoutAValueRefusesInTheWordsOfKnossos() {
        assertEquals("can't read 1 from register ", new CasRegister(null).refusal(new RegisterOp.Read(1L)));
    }

    @Test
    void aMutexIsHeldByOneAtATime() {
        assertEquals(Validity.VALID, judge(Models.mutex(), "0: |-acquire-| |-release-| |-acquire-|"));
        assertEquals(Validity.INVALID, judge(Models.mutex(), "0: |-acquire-|\n1:             |-acquire-|"));
    }

    @Test
    void aMapAndRegistersKeepWhatWasPutUnderAKey() {
        String map = "0: |-put [1 5]-| |-remove 1-| |-get [1]-|";
        assertEquals(Validity.VALID, judge(Models.map(), map));
        assertEquals(Validity.INVALID, judge(Models.map(), map.replace("get [1]", "get [1 5]")));
        String registers = "0: |-txn [[:write 1 5] [:write 2 6]]-| |-txn [[:read 1 5] [:read 2 6]]-|";
        assertEquals(Validity.VALID, judge(Models.multiRegister(), registers));
        String abbreviated = registers.replace(":write", ":w").replace(":read", ":r");
        assertEquals(Validity.VALID, judge(Models.multiRegister(), abbreviated));
        assertEquals(Validity.INVALID, judge(Models.multiRegister(), registers.replace(":read 2 6", ":read 2 7")));
    }

    @Test
    void manyIndeterminateAddsThatNoReadReturnsLeaveASetItsVerdict() {
        String adds = IntStream.rangeClosed(10, 49)
                .mapToObj(element -> element + ": |-add " + element + "-?\n")
                .collect(Collectors.joining());
        String set = adds + "0:               |-add 1-| |-read => [1 10]-| |-read => [1 10 11]-|";
        assertEquals(Validity.VALID, judge(Models.set(), set));
        assertEquals(Validity.INVALID, judge(Models.set(), set.replace("[1 10 11]", "[1 11]")));
        assertEquals(Validity.INVALID, judge(Models.set(), set.replace("[1 10", "[10")));
    }

    @Test
    void aSetThatShowsAnElementTwiceIsNone() {
        String set = "0: |-add 1-| |-read => [1]-|";
        assertEquals(Validity.VALID, judge(Models.set(), set));
        assertEquals(Validity.INVALID, judge(Models.set(), set.replace("[1]", "[1 1]")));
    }

    @Test
    void objectsWithKeysAreJudgedOneByOneAndTheWrongOneIsExplained() {
        Verdict verdict = Linearizability.of(Models.counter()).independent().check(HistoryNotation.history("""
                        0: |-add [7 1]-| |-read [7 nil] => [7 1]-|
                        1: |-add [8 1]-| |-read [8 nil] => [8 2]-|
                        """));
        assertEquals(Validity.INVALID, verdict.validity());
        assertEquals(
                Map.of(
                        "8",
                        "Not linearizable: process 1 read 2 at 0.0410 s, though the adds until then make at most 1."),
                verdict.explanations());
    }

    @Test
    void whatWasBeforeAnOpIsWhatTheOpLeadsOnFrom() {
        assertReversible(Models.counter(), List.of(0L, 1L, 2L), "add", 1L);
        assertReversible(Models.set(), List.of(Set.of(), Set.of(1L), Set.of(2L)), "add", 1L);
        assertReversible(Models.list(), List.of(List.of(), List.of(1L), List.of(1L, 1L)), "append", 1L);
        List<CasRegister> registers = List.of(new CasRegister(null), new CasRegister(1L), new CasRegister(2L));
        assertReversible(Models.casRegister(), registers, "write", 1L);
        assertReversible(Models.casRegister(), registers, "cas", List.of(1L, 2L));
        assertReversible(Models.casRegister(), registers, "read", 1L);
    }

    private static <S> void assertReversible(ReversibleModel<S, Action> model, List<S> states, String f, Object value) {
        Action action = new Action(f, value);
        for (S before : states) {
            for (S after : states) {
                for (States<S> asked : List.of(States.only(after), States.allBut(after))) {
                    Optional<S> next = model.step(before, action);
                    assertEquals(
                            next.isPresent() && asked.contains(next.get()),
                            model.before(action, asked).contains(before),
                            action + " from " + before + " to " + asked);
                }
            }
        }
    }

    @Test
    void callsThatMeetAreConcurrentAndOneMayTakeNoTime() {
        Action write = new Action("write", 1L);
        Action old = new Action("read", 2L);
        Call<Action> first = new Call<>(new Action("write", 2L), 0, 5);
        assertTrue(isLinearizable(List.of(first, new Call<>(write, 10, 20), new Call<>(old, 20, 20))));
        assertEquals(false, isLinearizable(List.of(first, new Call<>(write, 10, 20), new Call<>(old, 21, 21))));
        assertThrows(IllegalArgumentException.class, () -> new Call<>(old, 21, 20));
    }

    private static boolean isLinearizable(List<Call<Action>> calls) {
        return Linearizability.check(Models.casRegister(), calls) instanceof Outcome.Ok;
    }

    @Test
    void anObjectMayDoOneOfSeveralThings() {
        NondeterministicModel<Integer, List<Integer>> anyOf = new NondeterministicModel<>() {
            @Override
            public Set<Integer> initial() {
                return Set.of(0);
            }

            @Override
            public Set<Integer> step(Integer state, List<Integer> op) {
                return op.size() > 1 ? Set.copyOf(op) : op.get(0).equals(state) ? Set.of(state) : Set.of();
            }
        };
        Call<List<Integer>> keep = new Call<>(List.of(1, 2), 0, 1);
        Call<List<Integer>> one = new Call<>(List.of(1), 2, 3);
        Call<List<Integer>> two = new Call<>(List.of(2), 4, 5);
        assertTrue(Linearizability.check(anyOf.toModel(), List.of(keep, one)) instanceof Outcome.Ok);
        assertTrue(Linearizability.check(anyOf.toModel(), List.of(keep, one, two)) instanceof Outcome.Illegal);
    }

    @Test
    void threadsAndStoppingAtTheFirstWrongObjectChangeNoVerdict() {
        Map<Integer, List<Call<RegisterOp>>> objects = new TreeMap<>();
        for (int key = 0; key < 8; key++) {
            List<Call<RegisterOp>> calls = RandomRegister.draw(key, 200, 5, 5, op -> false, 0);
            objects.put(key, key % 3 == 2 ? RandomRegister.withOneChanged(calls, 5, new Random(key)) : calls);
        }
        objects.put(5, List.of(new Call<>(new RegisterOp.Read(9L), 0, 1)));
        var all = Linearizability.checkEach(CasRegister.model(), objects, Effort.DEFAULT);
        assertEquals(all, Linearizability.checkEach(CasRegister.model(), objects, Effort.DEFAULT.threads(3)));
        var first = Linearizability.checkEach(CasRegister.model(), objects, Effort.DEFAULT.stopAtFirst());
        assertEquals(1, first.size());
        first.forEach((key, outcome) -> assertEquals(all.get(key), outcome));
        assertEquals(
                first,
                Linearizability.checkEach(
                        CasRegister.model(),
                        objects,
                        Effort.DEFAULT.stopAtFirst().threads(3)));
    }

    @Test
    void aLimitOfTimeThatIsOverMakesTheVerdictUnknown() {
        List<Call<RegisterOp>> calls = RandomRegister.draw(1, 100, 5, 5, op -> false, 0);
        assertTrue(
                Linearizability.check(CasRegister.model(), calls, Effort.DEFAULT.time(Duration.ZERO))
                        instanceof Outcome.Unknown);
    }
}
