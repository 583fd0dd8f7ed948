package dev.glomers.runner.experiment;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.input.InvalidTestException;
import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.session.Session;
import dev.glomers.bench.session.SessionObserver;
import dev.glomers.bench.sim.Packet;
import dev.glomers.bench.support.yaml.Problem;
import dev.glomers.checkers.Verdict;
import dev.glomers.runner.experiment.ExperimentReader.ReadResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Makes each option the axis of a tiny experiment in each of several settings. Either its two values give tests that act
 * differently, or a message names the option, and never both.
 */
final class EveryOptionIT {
    private static final String SHARED = "node-count: 5, time-limit: 3, rate: 20";
    private static final String SLOW = "latency: 40, latency-dist: uniform";
    private static final String FAULTS = SLOW + ", nemesis-interval: 0.4, nemesis: ";

    @TempDir
    static Path directory;

    enum Setting {
        ECHO("echo", ""),
        UNIQUE_IDS("unique-ids", "stall: 100, stall-interval: 0.5"),
        WITHOUT_LATENCY("broadcast", ""),
        WITHOUT_REQUESTS("txn-list-append", SLOW + ", rate: 0"),
        TWO_NODES("broadcast", SLOW + ", node-count: 2"),
        PARTITIONS("broadcast", FAULTS + "partition"),
        REGULAR_PAUSES("g-counter", FAULTS + "pause, nemesis-timing: regular"),
        KILLS("g-set", FAULTS + "kill"),
        TRIGGERED_PARTITIONS("broadcast", FAULTS + "partition, nemesis-timing: messages"),
        EPISODES("lin-kv", FAULTS + "'partition,kill', nemesis-timing: episodes, concurrency: 2n"),
        SCRIPT("broadcast", FAULTS + "partition, nemesis-script: 500 start-partition :majority; 900 stop-partition"),
        SCENARIO("broadcast", SLOW),
        KAFKA("kafka", SLOW),
        TRANSACTIONS("txn-list-append", SLOW),
        YAML_WORKLOAD("or-set", SLOW),
        YAML_WORKLOAD_WITH_KEYS("lww-map", SLOW);

        private final String workload;
        private final String options;

        Setting(String workload, String options) {
            this.workload = workload;
            this.options = options;
        }

        String yaml(TestOption axis, String node) {
            Map<String, String> fixed = new TreeMap<>();
            for (String entry : (SHARED + ", " + options).split(", ", -1)) {
                fixed.put(entry.split(":", 2)[0], entry);
            }
            fixed.remove("");
            fixed.remove(axis.label());
            return """
                    question: q
                    workload: %s
                    node: %s
                    options: {%s}
                    matrix: {%s: %s}
                    %s
                    """.formatted(
                            workload,
                            node,
                            String.join(", ", fixed.values()),
                            axis.label(),
                            twoValues(axis),
                            this == SCENARIO ? "scenario: scenario.txt" : "");
        }
    }

    private static String twoValues(TestOption option) {
        return switch (option) {
            case NODE_COUNT -> "[3, 4]";
            case CONCURRENCY -> "[2n, 4n]";
            case RATE, LATENCY, JITTER -> "[10, 30]";
            case TIME_LIMIT, WIND_DOWN, STARTUP_TIMEOUT, COMPUTE_LIMIT, KEY_COUNT, MAX_TXN_LENGTH -> "[1, 2]";
            case MAX_WRITES_PER_KEY -> "[1, 3]";
            case START_COST, NEMESIS_BACKLOG, SYNC_DELAY -> "[1, 50]";
            case LATENCY_DIST -> "[constant, uniform]";
            case NEMESIS -> "[partition, 'partition,pause']";
            case NEMESIS_INTERVAL, NEMESIS_WARMUP, STALL_INTERVAL -> "[0.2, 0.7]";
            case NEMESIS_TIMING -> "[clock, regular]";
            case PARTITION_SHAPE -> "[one, ring]";
            case NEMESIS_TARGETS -> "['reset: node', 'disk-full: node']";
            case NEMESIS_SCRIPT -> "['100 start-partition :one', '700 start-partition :one']";
            case NEMESIS_LEDGER -> "[bxkq1, bxkq2]";
            case NEMESIS_AVOID -> "['crash:db:right-after:truncate:a', 'crash:db:right-after:truncate:b']";
            case FIRST_WRITES, LEADER_LOG -> "[leader, nothing]";
            case FILE_SYSTEM -> "[ext4, posix]";
            case CORRUPT_NODES -> "[minority, all]";
            case TOPOLOGY -> "[line, total]";
            case STALL, CLOCK_DRIFT -> "[2000, 50000]";
            case NETWORK -> "[isolated, host]";
            case USER -> "[root, nobody]";
            case DATE -> "['2030-01-01T00:00:00Z', '2031-01-01T00:00:00Z']";
            case FAULT_MODEL -> "[3, 5]";
            case CONSISTENCY_MODELS -> "[read-committed, strict-serializable]";
            case AVAILABILITY -> "[0.1, total]";
            // For a new option that is no switch, the experiment is refused in every setting, which a test below
            // notices.
            default -> "[false, true]";
        };
    }

    /**
     * Whether it depends on the node if the option shows in this test. Glomers cannot know that beforehand, so it must not
     * warn. The example nodes are correct, start at once, and have no files. Some of them send each other nothing, and
     * this test keeps no logs.
     */
    private static boolean dependsOnNode(TestOption option, Setting setting) {
        boolean isQuiet = List.of(Setting.ECHO, Setting.UNIQUE_IDS, Setting.WITHOUT_REQUESTS)
                .contains(setting);
        return switch (option) {
            case STRICT, AVAILABILITY, CONSISTENCY_MODELS, LOG_STDERR, LOG_NET_SEND, LOG_NET_RECV -> true;
            case CLOCK_DRIFT, STARTUP_TIMEOUT, STALE_READS -> true;
            // It shows only if a client gets a new key that already has a committed offset.
            case POLL_FROM_COMMITTED -> setting == Setting.KAFKA;
            case LATENCY, LATENCY_DIST -> isQuiet;
            case OVERTAKING -> isQuiet || setting == Setting.WITHOUT_LATENCY;
            case TIME_LIMIT, WIND_DOWN, STALL -> setting == Setting.WITHOUT_REQUESTS;
            case CONCURRENCY -> setting == Setting.WITHOUT_REQUESTS || setting == Setting.SCENARIO;
            case START_COST, NEMESIS_LEDGER, LEADER_LOG -> setting == Setting.EPISODES;
            default -> false;
        };
    }

    @BeforeAll
    static void writeScenario() throws IOException {
        Files.writeString(directory.resolve("scenario.txt"), """
                100 client 0 broadcast 1
                101 client 1 broadcast 2
                102 client 0 read
                900 client 1 read
                """);
    }

    @ParameterizedTest
    @EnumSource
    void twoValuesActDifferentlyOrAMessageSaysThatTheyDoNot(Setting setting) {
        List<String> silent = new ArrayList<>();
        List<String> wronglyNamed = new ArrayList<>();
        for (TestOption option : TestOption.values()) {
            accepted(setting.yaml(option, setting.workload)).ifPresent(experiment -> {
                boolean isNamed = isNamed(option, experiment);
                actsDifferently(experiment).ifPresent(differs -> {
                    if (isNamed && differs) {
                        wronglyNamed.add(option.label());
                    } else if (!isNamed && !differs && !dependsOnNode(option, setting)) {
                        silent.add(option.label());
                    }
                });
            });
        }
        assertEquals("silent: [], wrongly named: []", "silent: %s, wrongly named: %s".formatted(silent, wronglyNamed));
    }

    @Test
    @Tag("short")
    void eachOptionHasASettingInWhichItIsAcceptedWithoutAWarning() {
        List<TestOption> never = Stream.of(TestOption.values())
                .filter(option -> Stream.of(Setting.values())
                        .flatMap(setting -> accepted(setting.yaml(option, "/bin/cat")).stream())
                        .allMatch(experiment -> isNamed(option, experiment)))
                .toList();

        // No setting has the faults of the disk or the check serial, which need servers.
        assertEquals(
                List.of(
                        TestOption.NEMESIS_TARGETS,
                        TestOption.FIRST_WRITES,
                        TestOption.FILE_SYSTEM,
                        TestOption.CORRUPT_NODES,
                        TestOption.FAULT_MODEL),
                never);
    }

    private static Optional<Experiment> accepted(String yaml) {
        ReadResult result =
                new ExperimentReader(new ExperimentFiles(directory)).read(directory.resolve("x.yaml"), yaml);
        return result instanceof ReadResult.Accepted read ? Optional.of(read.experiment()) : Optional.empty();
    }

    private static boolean isNamed(TestOption option, Experiment experiment) {
        return IdleOptions.in(experiment).warnings().stream().map(Problem::key).anyMatch(option.label()::equals);
    }

    /** Empty if the tests are refused. */
    private static Optional<Boolean> actsDifferently(Experiment experiment) {
        try {
            List<Cell> cells = experiment.cells();
            return Optional.of(!behaviour(cells.get(0)).equals(behaviour(cells.get(1))));
        } catch (InvalidTestException e) {
            return Optional.empty();
        }
    }

    /** All messages in the order of their arrival, the history with its times, and the verdict. */
    private static List<Object> behaviour(Cell cell) {
        PreparedTest test = cell.test(1).onThisMachine();
        List<Object> seen = new ArrayList<>();
        TestResult result = Session.run(test.plan(), test.scenario(), new SessionObserver() {
            @Override
            public void received(Packet packet) {
                seen.add(packet.logLine());
            }
        });
        seen.add(result.historyOrEmpty().ops().toString());
        seen.add(result.verdict().map(Verdict::results).toString());
        return seen;
    }
}
