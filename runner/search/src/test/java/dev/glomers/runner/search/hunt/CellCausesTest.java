package dev.glomers.runner.search.hunt;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.avoid.FaultPattern;
import dev.glomers.checkers.Obligation;
import dev.glomers.checkers.Observation;
import dev.glomers.runner.archive.CauseEvidence;
import dev.glomers.runner.archive.CauseEvidence.Suspects;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class CellCausesTest {
    private static final String START = "crash:db:start";

    private static String after(String file) {
        return "crash:db:right-after:writes " + file;
    }

    /** A test whose node has survived five kills in its usual work, and then a fault with these patterns has made it fail. */
    private static CauseEvidence failed(boolean isFatal, boolean recursWithoutFaults, String... patterns) {
        Map<String, Integer> survived = new TreeMap<>(Map.of("kill", 5));
        Stream.of(patterns).forEach(each -> survived.putIfAbsent(each, 0));
        List<String> all = List.of(patterns);
        Suspects suspects =
                new Suspects("bug", isFatal, recursWithoutFaults, isFatal ? all : List.of(), isFatal ? List.of() : all);
        return new CauseEvidence(survived, List.of(suspects), Map.of());
    }

    private static CauseEvidence crashed(String... patterns) {
        return failed(true, false, patterns);
    }

    private static CauseEvidence lostData(String... patterns) {
        return failed(false, false, patterns);
    }

    /** The tests end in the reverse order. */
    private static Avoidance learnedFrom(CauseEvidence... tests) throws InterruptedException {
        CellCauses causes = new CellCauses();
        for (int test = 20; test >= 0; test--) {
            causes.add(test, test < tests.length ? tests[test] : CauseEvidence.NONE);
        }
        assertEquals(Avoidance.NONE, causes.awaitFor(1));
        return causes.awaitFor(21);
    }

    private static void assertAvoids(String expected, CauseEvidence... tests) throws InterruptedException {
        assertEquals(expected, FaultPattern.textOf(learnedFrom(tests).patterns()));
    }

    @Test
    void aPointWidensToWhatTheFailedTestsShare() throws InterruptedException {
        CauseEvidence first = crashed("kill", START, after("a"));

        assertAvoids(after("a"), first);
        assertAvoids(START, first, crashed("kill", START, after("b")));
        assertAvoids(after("a") + "; " + after("b"), first, crashed("kill", after("b")));
    }

    @Test
    void aPointThatNodesSurviveIsCleared() throws InterruptedException {
        CauseEvidence passed = new CauseEvidence(Map.of(after("a"), 3), List.of(), Map.of());

        assertAvoids(after("b"), passed, crashed(after("a"), after("b")));
    }

    @Test
    void aCauseThatWorksIsKeptAgainstASlightlyBetterOne() throws InterruptedException {
        CauseEvidence passed = new CauseEvidence(Map.of(after("a"), 1), List.of(), Map.of());

        assertAvoids(after("a"), crashed(after("a"), after("b")), passed);
    }

    @Test
    void killsAreGivenUpLateAndOnlyForAFailureThatHidesOthers() throws InterruptedException {
        assertAvoids("disk-full", crashed("disk-full"));
        assertAvoids("", crashed("kill"), crashed("kill"), crashed("kill"));
        assertAvoids("kill", crashed("kill"), crashed("kill"), crashed("kill"), crashed("kill"));
        assertAvoids("", lostData("kill"), lostData("kill"), lostData("kill"), lostData("kill"));
    }

    @Test
    void theCauseOfAnAnomalyNeedsTwoTests() throws InterruptedException {
        CauseEvidence first = lostData(after("a"), after("b"));

        assertAvoids("", first);
        assertAvoids(after("b"), first, lostData(after("b"), after("c")));
    }

    @Test
    void nothingIsAvoidedForAFailureThatNeedsNoFault() throws InterruptedException {
        assertAvoids("", failed(true, true, after("a")));
        assertAvoids("", crashed(after("a")), crashed());
    }

    @Test
    void someTestsRetryAWideCause() throws InterruptedException {
        Avoidance all = learnedFrom(crashed(START));

        assertEquals(
                10,
                IntStream.range(0, 110)
                        .filter(test -> all.forTest(test, List.of(Fault.KILL)).equals(Avoidance.NONE))
                        .count());
    }

    @Test
    void aRestrictedFaultDoesNotPass() throws InterruptedException {
        Avoidance avoidance = learnedFrom(crashed(START));
        Observation kill = Observation.passed(new Obligation(Obligation.Kind.FAULT, "kill"));
        Observation pause = Observation.passed(new Obligation(Obligation.Kind.FAULT, "pause"));

        assertEquals(
                Observation.Outcome.NOT_TESTED,
                avoidance.qualify(kill, signature -> false).outcome());
        assertEquals(
                Observation.Outcome.KNOWN,
                avoidance.qualify(kill, signature -> true).outcome());
        assertEquals(pause, avoidance.qualify(pause, signature -> false));
    }
}
