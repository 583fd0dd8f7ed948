package dev.glomers.bench.plan;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultScopes;
import dev.glomers.bench.nemesis.FaultTiming;
import dev.glomers.bench.nemesis.Split;
import dev.glomers.bench.nemesis.avoid.FaultPattern;
import dev.glomers.bench.nemesis.coverage.InjectionCounts;
import dev.glomers.bench.plan.TestSettings.Checking;
import dev.glomers.bench.plan.TestSettings.Environment;
import dev.glomers.bench.plan.TestSettings.Limits;
import dev.glomers.bench.plan.TestSettings.Load;
import dev.glomers.bench.plan.TestSettings.Logging;
import dev.glomers.bench.scenario.FaultScript;
import dev.glomers.bench.sim.DiskOptions;
import dev.glomers.bench.sim.FaultModel;
import dev.glomers.bench.sim.Latency;
import dev.glomers.bench.sim.Latency.Distribution;
import dev.glomers.bench.sim.Machine;
import dev.glomers.bench.workload.Topology;
import dev.glomers.bench.workload.WorkloadOptions.Keys;
import dev.glomers.checkers.Availability;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;

/**
 * Converts between the texts of options, as flags and files have them, and the typed parts of a plan.
 *
 * @param texts values that {@link OptionRules#mistake} accepts. An option that is missing has its default
 */
record OptionValues(Map<TestOption, String> texts) {
    static final OptionValues DEFAULTS = new OptionValues(Map.of());

    FaultPlan faults() {
        List<Fault> kinds = TestOption.names(text(TestOption.NEMESIS)).stream()
                .map(Fault::named)
                .toList();
        return new FaultPlan(
                kinds,
                decimal(TestOption.NEMESIS_INTERVAL),
                constant(FaultTiming.class, TestOption.NEMESIS_TIMING),
                text(TestOption.PARTITION_SHAPE).isEmpty()
                        ? Optional.empty()
                        : Optional.of(constant(Split.class, TestOption.PARTITION_SHAPE)),
                whole(TestOption.NEMESIS_BACKLOG),
                new DiskOptions(
                        constant(DiskOptions.FileSystem.class, TestOption.FILE_SYSTEM),
                        decimal(TestOption.SYNC_DELAY),
                        constant(DiskOptions.CorruptNodes.class, TestOption.CORRUPT_NODES)),
                FaultScopes.parse(text(TestOption.NEMESIS_TARGETS)).orElseThrow(),
                decimalIfSet(TestOption.NEMESIS_WARMUP),
                text(TestOption.LEADER_LOG),
                FaultScript.parse(text(TestOption.NEMESIS_SCRIPT)),
                InjectionCounts.parse(text(TestOption.NEMESIS_LEDGER)).orElseThrow(),
                FaultPattern.parseAll(text(TestOption.NEMESIS_AVOID)).orElseThrow(),
                TestOption.names(text(TestOption.FIRST_WRITES)));
    }

    TestSettings settings() {
        Checking checking = new Checking(
                TestOption.names(text(TestOption.CONSISTENCY_MODELS)),
                isOn(TestOption.STRICT),
                isOn(TestOption.POLL_FROM_COMMITTED),
                Availability.parse(text(TestOption.AVAILABILITY)).orElse(new Availability.Any()));
        Logging logging =
                new Logging(isOn(TestOption.LOG_STDERR), isOn(TestOption.LOG_NET_SEND), isOn(TestOption.LOG_NET_RECV));
        Limits limits = new Limits(
                wholeIfSet(TestOption.STARTUP_TIMEOUT),
                wholeIfSet(TestOption.COMPUTE_LIMIT),
                decimalIfSet(TestOption.WIND_DOWN),
                wholeIfSet(TestOption.START_COST));
        return new TestSettings(load(), environment(), checking, logging, limits);
    }

    private Load load() {
        Keys keys = new Keys(
                wholeIfSet(TestOption.KEY_COUNT),
                whole(TestOption.MAX_TXN_LENGTH),
                whole(TestOption.MAX_WRITES_PER_KEY));
        return new Load(
                decimal(TestOption.RATE),
                whole(TestOption.TIME_LIMIT),
                constant(Topology.class, TestOption.TOPOLOGY),
                keys,
                isOn(TestOption.BURSTS));
    }

    private Environment environment() {
        Latency latency = new Latency(
                constant(Distribution.class, TestOption.LATENCY_DIST),
                whole(TestOption.LATENCY),
                isOn(TestOption.OVERTAKING));
        Machine machine = new Machine(
                decimal(TestOption.JITTER),
                whole(TestOption.STALL),
                decimal(TestOption.STALL_INTERVAL),
                whole(TestOption.CLOCK_DRIFT));
        Optional<String> user = Optional.of(text(TestOption.USER)).filter(name -> !name.isEmpty());
        return new Environment(
                latency,
                machine,
                constant(NetworkMode.class, TestOption.NETWORK),
                user,
                isOn(TestOption.STALE_READS),
                isOn(TestOption.SPLIT_TCP),
                isOn(TestOption.PREEMPT),
                StartDate.parse(text(TestOption.DATE)).orElseThrow(),
                isOn(TestOption.PLAIN_RUNTIMES),
                FaultModel.of(text(TestOption.FAULT_MODEL)).orElseThrow());
    }

    private String text(TestOption option) {
        return OptionRules.normal(option, texts.getOrDefault(option, option.defaultValue()));
    }

    private double decimal(TestOption option) {
        return Double.parseDouble(text(option));
    }

    private OptionalDouble decimalIfSet(TestOption option) {
        return text(option).isEmpty() ? OptionalDouble.empty() : OptionalDouble.of(decimal(option));
    }

    private int whole(TestOption option) {
        return Integer.parseInt(text(option));
    }

    private OptionalInt wholeIfSet(TestOption option) {
        return text(option).isEmpty() ? OptionalInt.empty() : OptionalInt.of(whole(option));
    }

    private boolean isOn(TestOption option) {
        return text(option).equals("true");
    }

    private <E extends Enum<E>> E constant(Class<E> type, TestOption option) {
        return Enum.valueOf(type, text(option).toUpperCase(Locale.ROOT));
    }

    /** The value of an option in a plan, in its shortest form. */
    static String textOf(TestOption option, TestPlan plan) {
        FaultPlan faults = plan.faults();
        Load load = plan.settings().load();
        Checking checking = plan.settings().checking();
        Logging logging = plan.settings().logging();
        Limits limits = plan.settings().limits();
        return switch (option) {
            case NODE_COUNT -> String.valueOf(plan.nodes().size());
            case CONCURRENCY -> String.valueOf(plan.concurrency());
            case RATE -> shortest(load.rate());
            case BURSTS -> String.valueOf(load.hasBursts());
            case TIME_LIMIT -> String.valueOf(load.timeLimitSeconds());
            case START_COST -> textOf(limits.startCostSeconds());
            case WIND_DOWN -> textOf(limits.windDownSeconds());
            case LATENCY -> String.valueOf(plan.latency().meanMillis());
            case LATENCY_DIST -> label(plan.latency().distribution());
            case OVERTAKING -> String.valueOf(plan.latency().overtakes());
            case STALE_READS -> String.valueOf(plan.settings().environment().hasStaleReads());
            case SPLIT_TCP -> String.valueOf(plan.settings().environment().splitsTcp());
            case DATE -> plan.date().toString();
            case FAULT_MODEL -> plan.faultModel().label();
            case PLAIN_RUNTIMES -> String.valueOf(plan.settings().environment().hasPlainRuntimes());
            case PREEMPT -> String.valueOf(plan.settings().environment().preempts());
            case NEMESIS -> String.join(",", faults.labels());
            case NEMESIS_INTERVAL -> shortest(faults.intervalSeconds());
            case NEMESIS_TIMING -> label(faults.timing());
            case PARTITION_SHAPE ->
                faults.partitionShape().map(OptionValues::label).orElse("");
            case NEMESIS_WARMUP -> textOf(faults.warmup());
            case NEMESIS_BACKLOG -> String.valueOf(faults.backlog());
            case NEMESIS_TARGETS -> faults.scopes().toString();
            case NEMESIS_SCRIPT -> faults.script().text();
            case NEMESIS_LEDGER -> faults.ledger().text();
            case NEMESIS_AVOID -> FaultPattern.textOf(faults.avoided());
            case FIRST_WRITES -> String.join(",", faults.firstWrites());
            case LEADER_LOG -> faults.leaderLog();
            case FILE_SYSTEM -> label(faults.disk().fileSystem());
            case SYNC_DELAY -> shortest(faults.disk().syncDelayMillis());
            case CORRUPT_NODES -> label(faults.disk().corruptNodes());
            case TOPOLOGY -> label(load.topology());
            case JITTER -> shortest(plan.machine().jitterMillis());
            case STALL -> String.valueOf(plan.machine().stallMillis());
            case STALL_INTERVAL -> shortest(plan.machine().stallIntervalSeconds());
            case CLOCK_DRIFT -> String.valueOf(plan.machine().clockDriftPpm());
            case NETWORK -> label(plan.network());
            case USER -> plan.settings().environment().user().orElse("");
            case STARTUP_TIMEOUT -> textOf(limits.startupSeconds());
            case COMPUTE_LIMIT -> textOf(limits.computeSeconds());
            case KEY_COUNT -> textOf(load.keys().count());
            case MAX_TXN_LENGTH -> String.valueOf(load.keys().maxTxnLength());
            case MAX_WRITES_PER_KEY -> String.valueOf(load.keys().maxWritesPerKey());
            case CONSISTENCY_MODELS -> String.join(",", checking.consistencyModels());
            case STRICT -> String.valueOf(checking.strict());
            case POLL_FROM_COMMITTED -> String.valueOf(checking.pollsFromCommitted());
            case AVAILABILITY -> textOf(checking.availability());
            case LOG_STDERR -> String.valueOf(logging.stderr());
            case LOG_NET_SEND -> String.valueOf(logging.sentMessages());
            case LOG_NET_RECV -> String.valueOf(logging.receivedMessages());
        };
    }

    private static String textOf(OptionalDouble number) {
        return number.isPresent() ? shortest(number.getAsDouble()) : "";
    }

    private static String textOf(OptionalInt number) {
        return number.isPresent() ? String.valueOf(number.getAsInt()) : "";
    }

    private static String textOf(Availability availability) {
        if (availability instanceof Availability.AtLeast atLeast) {
            return shortest(atLeast.fraction());
        }
        return availability instanceof Availability.Total ? "total" : "";
    }

    private static String shortest(double number) {
        return BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
    }

    private static String label(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
