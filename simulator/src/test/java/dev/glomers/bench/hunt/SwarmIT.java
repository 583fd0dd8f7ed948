package dev.glomers.bench.hunt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.input.PlanFlags;
import dev.glomers.bench.input.SavedTests;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultTiming;
import dev.glomers.bench.plan.FaultPlan;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SwarmIT {
    private static final Path HERE = Path.of("");
    private static final List<String> TEST =
            List.of("test", "-w", "lin-kv", "--program", "lin-kv", "--node-count", "5", "--concurrency", "4n");
    private static final List<String> FAULTS = List.of("partition", "slow", "kill");
    private static final Map<List<String>, TestPlan> PLANS = new HashMap<>();

    /** Parsing a command line takes much longer than varying its plan. */
    private static TestPlan parse(List<String> argv) {
        return PLANS.computeIfAbsent(
                argv, line -> SavedTests.fromCommandLine(line, HERE).plan());
    }

    private static List<String> run(String hunt, long number, List<String> flags) {
        List<String> argv = new ArrayList<>(TEST);
        argv.addAll(flags);
        TestPlan usual = parse(argv);
        return PlanFlags.conditions(
                Objects.requireNonNull(Hunt.byName().get(hunt)).play(usual, number));
    }

    private static List<String> run(String hunt, long number) {
        return run(hunt, number, List.of("--nemesis", String.join(",", FAULTS), "--time-limit", "30"));
    }

    private static String value(List<String> flags, String name) {
        return flags.get(flags.indexOf(name) + 1);
    }

    @Test
    void aPlayHasOnlyFaultsNodesAndClientsOfTheTest() {
        Set<String> met = new HashSet<>();
        for (long number = 1; number <= 100; number++) {
            List<String> flags = run("swarm", number);
            assertEquals("5 20", value(flags, "--node-count") + " " + value(flags, "--concurrency"));
            assertTrue(Integer.parseInt(value(flags, "--time-limit")) <= 30);
            List<String> faults = List.of(value(flags, "--nemesis").split(",", -1));
            assertTrue(FAULTS.containsAll(faults), flags::toString);
            met.add(String.join(",", faults));
        }
        assertEquals(7, met.size(), () -> "every subset that has one: " + met);
        assertTrue(run("swarm", 2, List.of()).stream().noneMatch(Fault.labels()::contains));
    }

    @Test
    void theFlagsOfAPlayMakeTheSamePlay() {
        for (long number = 1; number <= 100; number++) {
            List<String> flags = run("swarm", number);
            assertEquals(flags, run("seeds", number, flags));
        }
    }

    @Test
    void onePlayInFourIsTheUnchangedTest() {
        for (long number = 1; number <= 100; number++) {
            assertEquals(number % 4 == 1, run("swarm", number).equals(run("seeds", number)));
        }
    }

    @Test
    void oneTestInFourHasEpisodes() {
        for (long number = 1; number <= 40; number++) {
            List<String> flags = run("swarm", number);
            assertEquals(number % 4 == 3, flags.contains("episodes"), flags::toString);
        }
    }

    private static TestPlan ofServers(long number, String flags) {
        String line = "test -w txn-list-append --bin /bin/cat --network isolated --node-count 3 --time-limit 20"
                + " --rate 20 --nemesis partition,kill --nemesis-interval 4 " + flags;
        return Hunt.SWARM.play(parse(List.of(line.strip().split(" ", -1))), number);
    }

    @Test
    void sparseTestsOfServersGrowLongerWithoutMoreOpsInEachHundredSeeds() {
        for (long first : List.of(0L, 2026122900L)) {
            List<String> loads = LongStream.of(1, 3, 9, 99)
                    .mapToObj(position -> ofServers(first + position, ""))
                    .map(plan -> plan.timeLimitSeconds() + " s at " + plan.value(TestOption.RATE))
                    .toList();
            assertEquals(List.of("20 s at 20", "40 s at 10", "80 s at 5", "80 s at 5"), loads);
        }
    }

    @Test
    void serversAreNeverRestartedMoreOftenThanTheirTestSays() {
        for (long number = 1; number <= 100; number++) {
            FaultPlan faults = ofServers(number, "").faults();
            assertTrue(faults.intervalSeconds() == 4 || !faults.kinds().contains(Fault.KILL), faults::toString);
        }
    }

    private static TestPlan ofStore(long number, int nodes, String faults) {
        String line = "test -w g-set --bin /bin/cat --network isolated --time-limit 20 --node-count " + nodes
                + " --nemesis " + faults;
        return Hunt.SWARM.play(parse(List.of(line.split(" ", -1))), number);
    }

    private static List<Long> storms(int nodes, String faults) {
        return LongStream.rangeClosed(1, 10)
                .filter(number -> ofStore(number, nodes, faults).faults().timing() == FaultTiming.STORM)
                .boxed()
                .toList();
    }

    @Test
    void onlyStoresGetStormsAndPowerFailuresBringThemForward() {
        assertEquals(List.of(1L, 2L, 3L, 7L, 8L), storms(1, "power-failure,pause"));
        assertEquals(List.of(2L, 4L, 7L, 8L), storms(3, "power-failure,partition"));
        assertEquals(List.of(7L, 8L), storms(1, "kill"));
        assertEquals(List.of(), storms(3, "kill,partition"));
        assertEquals(List.of(), storms(1, "pause"));
    }

    @Test
    void faultsThatDoNotWaitForOpsLeaveTheBeginningOfATestAlone() {
        for (long number : List.of(5L, 8L, 10L, 21L, 53L)) {
            TestPlan plan = ofStore(number, 3, "kill");
            assertEquals(plan.timeLimitSeconds() / 4.0, plan.faults().warmupSeconds(), "seed " + number);
        }
    }

    @Test
    void aQuarterOfTheTestsOfTransactionsHaveNoFaults() {
        List<Long> calm = LongStream.rangeClosed(1, 16)
                .filter(number -> ofServers(number, "").faults().isEmpty())
                .boxed()
                .toList();
        assertEquals(List.of(2L, 4L, 10L, 12L), calm);
    }

    @Test
    void transactionsVaryUnlessTheUserHasChosenTheirShape() {
        Set<String> drawn = new HashSet<>();
        for (long number = 1; number <= 100; number++) {
            drawn.add(ofServers(number, "").value(TestOption.MAX_TXN_LENGTH));
            assertEquals("2", ofServers(number, "--max-txn-length 2").value(TestOption.MAX_TXN_LENGTH));
        }
        assertEquals(Set.of("4", "6", "7", "8", "9", "10"), drawn);
    }

    @Test
    void testsWithoutFaultsAreScaledFromTheSettingsOfTheUser() {
        TestPlan usual = ofServers(1, "");
        TestPlan slow = Hunt.SWARM.play(usual.with(TestOption.TIME_LIMIT, 2).with(TestOption.RATE, 5), 2);
        TestPlan fast = Hunt.SWARM.play(usual.with(TestOption.RATE, 100), 2);

        assertEquals(List.of(16L, 5.0), List.of(slow.timeLimitSeconds(), slow.rate()));
        assertEquals(List.of(80L, 25.0), List.of(fast.timeLimitSeconds(), fast.rate()));
    }
}
