package dev.glomers.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.hunt.Hunt;
import dev.glomers.bench.nodes.ShippedNodes;
import dev.glomers.bench.result.FailureKind;
import dev.glomers.bench.simulation.Outcome;
import dev.glomers.bench.simulation.Simulation;
import dev.glomers.checkers.MissingEvidence;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.protocol.Programs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every program that is shipped keeps what it promises in each test of a hunt under some of the faults that it promises
 * to stand. The long tests also run without faults, and under partitions alone. A failure lists the commands that
 * replay it.
 */
@Execution(ExecutionMode.CONCURRENT)
class ShippedProgramsIT {
    /** Divisible by four, since {@link #simulation} has four sizes of cluster. */
    private static final int TESTS = SeedCount.atLeast(4, 12);

    /** What a program that keeps all in memory, and asks until it is answered, can stand. */
    private static final String ALL_BUT_KILL = "partition-one-way loss duplicate slow pause";

    private static final String ALL = ALL_BUT_KILL + " kill";

    private static final String ALL_AND_MEMBERSHIP = ALL + " membership";

    /** Command lines, and the faults that each promises to stand beside partitions: node/examples says why. */
    private static final List<Shipped> SHIPPED = List.of(
            new Shipped("echo", ALL),
            new Shipped("unique-ids", ALL),
            new Shipped("broadcast --strategy flood", ALL_BUT_KILL),
            new Shipped("broadcast --strategy gossip", ALL_BUT_KILL),
            new Shipped("broadcast --strategy tree", ALL_BUT_KILL),
            new Shipped("broadcast --strategy star", ALL_BUT_KILL),
            new Shipped("broadcast --strategy epoch", ALL_BUT_KILL),
            new Shipped("broadcast --strategy relay", ALL_BUT_KILL),
            new Shipped("broadcast --strategy gossip --keep-in storage", ALL),
            new Shipped("g-set", ALL_BUT_KILL),
            new Shipped("g-counter --strategy crdt", ALL_BUT_KILL),
            new Shipped("g-counter --strategy seq-kv", ALL),
            new Shipped("pn-counter --strategy crdt", ALL_BUT_KILL),
            new Shipped("pn-counter --strategy seq-kv", ALL),
            new Shipped("pn-counter --strategy totals", ALL),
            new Shipped("lin-kv --strategy raft", ALL_AND_MEMBERSHIP),
            new Shipped("lin-kv --strategy proxy", ALL),
            new Shipped("kafka --strategy lamport", ALL_BUT_KILL),
            new Shipped("kafka --strategy owner", ALL_BUT_KILL),
            new Shipped("kafka --strategy owner --keep-in storage", ALL),
            new Shipped("kafka --strategy lin-kv", ALL),
            new Shipped("txn-rw-register", ALL),
            new Shipped("txn-list-append --values lin-kv", ALL),
            new Shipped("txn-list-append --values lww-kv", ALL),
            new Shipped("txn-list-append --on-conflict retry", ALL),
            new Shipped("lock", ALL_AND_MEMBERSHIP),
            new Shipped("queue", ALL_AND_MEMBERSHIP),
            new Shipped("or-set", ALL),
            new Shipped("bank", ALL_AND_MEMBERSHIP),
            new Shipped("leader", ALL),
            new Shipped("names", ALL_AND_MEMBERSHIP),
            new Shipped("log", ALL_AND_MEMBERSHIP),
            new Shipped("lww-map", ALL));

    private static final List<String> ON_RAFT = List.of("lin-kv", "lock", "queue", "bank", "leader", "names", "log");

    private record Shipped(String command, String stands) {
        String program() {
            return command.split(" ", 2)[0];
        }

        Set<String> faults() {
            Set<String> all = new LinkedHashSet<>(List.of("partition"));
            all.addAll(List.of(stands.split(" ", -1)));
            return all;
        }
    }

    private static Stream<Arguments> shippedUnderFaults() {
        return SHIPPED.stream()
                .flatMap(each -> Stream.of(
                                Arguments.of(each, each.faults(), Named.of("swarm", Hunt.SWARM)),
                                Arguments.of(each, Set.of("partition"), Named.of("seeds", Hunt.SEEDS)),
                                Arguments.of(each, Set.of(), Named.of("seeds", Hunt.SEEDS)))
                        .limit(SeedCount.atLeast(1, 3)));
    }

    @ParameterizedTest
    @MethodSource("shippedUnderFaults")
    void isRightInEveryTest(Shipped shipped, Set<String> faults, Hunt hunt) {
        List<Outcome> failed = new ArrayList<>();
        for (long number = 1; number <= TESTS; number++) {
            Outcome outcome = simulation(shipped, faults, number).hunt(hunt).run();
            if (!isRight(outcome, hunt)) {
                failed.add(outcome);
            }
        }
        assertEquals(0, failed.size(), () -> report(failed));
    }

    private static Simulation simulation(Shipped shipped, Set<String> nemesis, long seed) {
        int round = (int) (seed % 4);
        boolean isKilled = nemesis.contains("kill");
        // A lone node that sleeps whenever it is asked is no more than down.
        int fewest = isKilled || nemesis.contains("pause") ? 2 : 1;
        return options(
                        Simulation.of(shipped.program(), ShippedNodes.of(shipped.command.split(" ", -1))),
                        shipped.program())
                .command(List.of(shipped.command.split(" ", -1)))
                .nodes(fewest + round)
                .latency(Duration.ofMillis(List.of(0, 5, 20, 100).get(round)))
                // Who asks a node that is down asks again after five seconds.
                .timeLimit(Duration.ofSeconds(isKilled ? 8 : nemesis.isEmpty() ? 2 : 3))
                .rate(isKilled ? 20 : 40)
                .nemesis(nemesis.toArray(String[]::new))
                .nemesisInterval(Duration.ofMillis(700))
                .seed(seed);
    }

    /** What else a workload's nodes promise, or do not. */
    private static Simulation options(Simulation simulation, String workload) {
        return switch (workload) {
            case "txn-rw-register" ->
                simulation.consistencyModels("read-committed").strict();
            // As many as there must be: half of them read, and half write.
            case "lin-kv" -> simulation.clientsPerNode(2);
            // A lone client never competes for a name or a lock, so its history would be no evidence.
            case "names", "lock" -> simulation.clientsPerNode(2);
            default -> simulation;
        };
    }

    private static boolean isRight(Outcome outcome, Hunt hunt) {
        // No program promises that a function ever succeeds where no majority is in touch, or a guess is rarely right.
        boolean mayNeverSucceed =
                hunt != Hunt.SEEDS || ON_RAFT.contains(outcome.plan().workload().name());
        return outcome instanceof Outcome.Judged judged && judged.verdict().validity() == Validity.VALID
                || mayNeverSucceed && (FailureKind.of(outcome.verdict()).isOnlyMissingReplies() || hadNoTime(outcome))
                || wasStarved(outcome, hunt);
    }

    /** Whether no reply was wrong, but faults left too little time for some. */
    private static boolean hadNoTime(Outcome outcome) {
        return outcome instanceof Outcome.Judged judged
                && !Boolean.FALSE.equals(Edn.at(judged.verdict().results(), "workload", "valid?"))
                && Validity.UNKNOWN.toEdn().equals(Edn.at(judged.verdict().results(), "stats", "valid?"));
    }

    /** A swarm can begin faults so often that too few ops succeed for a verdict. */
    private static boolean wasStarved(Outcome outcome, Hunt hunt) {
        return hunt == Hunt.SWARM && MissingEvidence.explains(outcome.verdict());
    }

    private static String report(List<Outcome> failed) {
        String commands = failed.stream()
                .limit(20)
                .map(each -> each.replay().orElseThrow())
                .collect(Collectors.joining("\n"));
        return failed.size() + " of " + TESTS + " plays fail; replay with\n" + commands + "\nThe first: "
                + failed.get(0);
    }

    @Test
    void noProgramIsLeftOut() {
        assertEquals(
                new LinkedHashSet<>(Programs.names()),
                SHIPPED.stream().map(Shipped::program).collect(Collectors.toCollection(LinkedHashSet::new)));
    }
}
