package dev.glomers.bench.plan;

import static dev.glomers.bench.plan.OptionType.ACCOUNT;
import static dev.glomers.bench.plan.OptionType.ANY;
import static dev.glomers.bench.plan.OptionType.CLIENTS;
import static dev.glomers.bench.plan.OptionType.FRACTION;
import static dev.glomers.bench.plan.OptionType.LINE;
import static dev.glomers.bench.plan.OptionType.SCOPES;
import static dev.glomers.bench.plan.OptionType.SCRIPT;
import static dev.glomers.bench.plan.OptionType.SWITCH;
import static dev.glomers.bench.plan.OptionType.choice;
import static dev.glomers.bench.plan.OptionType.decimal;
import static dev.glomers.bench.plan.OptionType.someOf;
import static dev.glomers.bench.plan.OptionType.whole;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultTiming;
import dev.glomers.bench.nemesis.Split;
import dev.glomers.bench.plan.OptionType.Unit;
import dev.glomers.bench.sim.DiskOptions;
import dev.glomers.bench.sim.FaultModel;
import dev.glomers.bench.sim.Latency.Distribution;
import dev.glomers.bench.support.TimeWithUnit;
import dev.glomers.bench.workload.Topology;
import dev.glomers.bench.workload.WorkloadOptions.Keys;
import dev.glomers.checkers.elle.ConsistencyModels;
import dev.glomers.checkers.text.WordTable;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The options of a test that the command line and experiments have in common, each defined here and nowhere else.
 * Parsing, help, replays, stores, and the checks of experiments follow from this list. To add an option, add a
 * constant, with its help in options.txt, and a field to {@link TestSettings} or {@link FaultPlan}, which
 * {@link OptionValues} converts. {@link OptionRules} checks the values, and {@link OptionNeeds} says when they have no
 * effect.
 */
public enum TestOption {
    NODE_COUNT(whole(Unit.NONE, false, ANY), "5"),
    CONCURRENCY(CLIENTS, "1n"),
    RATE(decimal(Unit.HZ, true, ANY), "5"),
    BURSTS(SWITCH, "false"),
    TIME_LIMIT(whole(Unit.SECONDS, false, ANY), "60"),
    WIND_DOWN(decimal(Unit.SECONDS, false, ANY), ""),
    START_COST(whole(Unit.SECONDS, true, ANY), ""),
    LATENCY(whole(Unit.MS, true, ANY), "0"),
    LATENCY_DIST(choice(Distribution.values()), "constant"),
    OVERTAKING(SWITCH, "false"),
    STALE_READS(SWITCH, "false"),
    SPLIT_TCP(SWITCH, "false"),
    PREEMPT(SWITCH, "false"),
    NEMESIS(someOf(Fault.labels(), "none", value -> ""), ""),
    NEMESIS_INTERVAL(decimal(Unit.SECONDS, false, ANY), "10"),
    NEMESIS_TIMING(choice(FaultTiming.values()), "clock"),
    PARTITION_SHAPE(choice(Split.ONE, Split.HALVES, Split.RING, Split.BRIDGE, Split.LINK), ""),
    NEMESIS_WARMUP(decimal(Unit.SECONDS, true, ANY), ""),
    NEMESIS_BACKLOG(whole(Unit.NONE, true, 1_000_000), "0"),
    NEMESIS_TARGETS(SCOPES, ""),
    NEMESIS_SCRIPT(SCRIPT, ""),
    NEMESIS_LEDGER(OptionType.LEDGER, ""),
    NEMESIS_AVOID(OptionType.PATTERNS, ""),
    FIRST_WRITES(LINE, ""),
    LEADER_LOG(LINE, ""),
    FILE_SYSTEM(choice(DiskOptions.FileSystem.values()), "ext4"),
    SYNC_DELAY(decimal(Unit.MS, true, 60_000), "0"),
    CORRUPT_NODES(choice(DiskOptions.CorruptNodes.values()), "minority"),
    TOPOLOGY(choice(Topology.values()), Topology.GRID.label()),
    JITTER(decimal(Unit.MS, true, 1000), "0"),
    STALL(whole(Unit.MS, true, 60_000), "0"),
    STALL_INTERVAL(decimal(Unit.SECONDS, false, 1_000_000), "10"),
    CLOCK_DRIFT(whole(Unit.PPM, true, 100_000), "0"),
    NETWORK(choice(NetworkMode.values()), "auto"),
    USER(ACCOUNT, ""),
    DATE(OptionType.DATE, StartDate.USUAL.toString()),
    FAULT_MODEL(OptionType.FAULT_MODEL, FaultModel.LATEST.label()),
    PLAIN_RUNTIMES(SWITCH, "false"),
    STARTUP_TIMEOUT(whole(Unit.SECONDS, false, 1_000_000), ""),
    COMPUTE_LIMIT(whole(Unit.SECONDS, false, 1_000_000), ""),
    KEY_COUNT(whole(Unit.NONE, false, ANY), ""),
    MAX_TXN_LENGTH(whole(Unit.NONE, false, 10_000), "" + Keys.DEFAULT.maxTxnLength()),
    MAX_WRITES_PER_KEY(whole(Unit.NONE, false, ANY), "" + Keys.DEFAULT.maxWritesPerKey()),
    CONSISTENCY_MODELS(
            someOf(ConsistencyModels.checked(), "", ConsistencyModels::hint),
            String.join(",", ConsistencyModels.DEFAULT)),
    STRICT(SWITCH, "true"),
    POLL_FROM_COMMITTED(SWITCH, "false"),
    AVAILABILITY(FRACTION, ""),
    LOG_STDERR(SWITCH, "false"),
    LOG_NET_SEND(SWITCH, "false"),
    LOG_NET_RECV(SWITCH, "false");

    private static final Map<String, String> HELP = WordTable.read(TestOption.class, "options.txt");
    private static final List<TestOption> OF_PATCH = List.of(NEMESIS_TIMING, PARTITION_SHAPE);
    private static final List<String> DISTRIBUTIONS_OF_MAELSTROM = List.of("constant", "uniform", "exponential");

    private final String label = name().toLowerCase(Locale.ROOT).replace('_', '-');
    private final OptionType type;
    private final String defaultValue;

    TestOption(OptionType type, String defaultValue) {
        this.type = type;
        this.defaultValue = defaultValue;
    }

    /** The flag without its dashes: {@code node-count}. */
    public String label() {
        return label;
    }

    /** The placeholder for the value in the help: {@code SECONDS}. */
    public String placeholder() {
        return type.placeholder();
    }

    public String defaultValue() {
        return defaultValue;
    }

    public String help() {
        return HELP.getOrDefault(label(), "").replace("FAULTS", String.join(", ", Fault.labels()));
    }

    /** Whether the option is either on or off, and has no value on the command line. */
    public boolean isSwitch() {
        return domain() instanceof OptionDomain.Switch;
    }

    /** The flag that turns off a switch which is on by default. Empty for other options. */
    public Optional<String> negatedFlag() {
        return isSwitch() && Boolean.parseBoolean(defaultValue) ? Optional.of("--no-" + label) : Optional.empty();
    }

    public boolean isList() {
        return type.isList();
    }

    /** Whether a scenario replaces the option, since it contains the ops and faults. */
    public boolean isOfScenario() {
        return switch (this) {
            case RATE,
                    BURSTS,
                    TIME_LIMIT,
                    WIND_DOWN,
                    START_COST,
                    NEMESIS,
                    NEMESIS_INTERVAL,
                    NEMESIS_TIMING,
                    PARTITION_SHAPE,
                    NEMESIS_WARMUP,
                    NEMESIS_SCRIPT,
                    NEMESIS_LEDGER,
                    NEMESIS_AVOID,
                    FIRST_WRITES,
                    LEADER_LOG -> true;
            default -> false;
        };
    }

    public OptionDomain domain() {
        return type.domain();
    }

    public String expected() {
        return type.expected();
    }

    /** Whether the value is a number of seconds or milliseconds. */
    public boolean isTime() {
        return isIn(Unit.SECONDS) || isIn(Unit.MS);
    }

    private boolean isIn(Unit unit) {
        return type.placeholder().equals(unit.name());
    }

    /** Converts a duration such as {@code 2m} to a number in this option's unit. Any other text stays as it is. */
    public String withoutUnit(String value) {
        Optional<Duration> duration = isTime() ? TimeWithUnit.parse(value) : Optional.empty();
        if (duration.isEmpty()) {
            return value;
        }
        return BigDecimal.valueOf(duration.get().toNanos(), isIn(Unit.MS) ? 6 : 9)
                .stripTrailingZeros()
                .toPlainString();
    }

    /** A value that an option does not take, or the wrong one of several names. The fix may be empty. */
    public record Mistake(String found, String expected, String fix) {}

    OptionType type() {
        return type;
    }

    /**
     * Whether a Maelstrom has the option and accepts this value.
     *
     * @param features see {@link #featuresOfPatchedMaelstrom}. Nobody asks for them if all versions have the value
     */
    public boolean isInMaelstrom(String value, Supplier<List<String>> features) {
        return switch (this) {
            case LATENCY_DIST -> DISTRIBUTIONS_OF_MAELSTROM.contains(value);
            case NEMESIS -> {
                List<String> wanted = names(type.normal().apply(value));
                yield List.of(Fault.PARTITION.label()).containsAll(wanted)
                        || features.get().containsAll(wanted);
            }
            case NEMESIS_TIMING ->
                value.equals(defaultValue)
                        || value.equals(FaultTiming.REGULAR.label())
                                && features.get().contains(label);
            case PARTITION_SHAPE -> features.get().contains(label);
            case STALE_READS -> value.equals(defaultValue) || features.get().contains(label);
            case NODE_COUNT,
                    CONCURRENCY,
                    RATE,
                    TIME_LIMIT,
                    LATENCY,
                    NEMESIS_INTERVAL,
                    TOPOLOGY,
                    KEY_COUNT,
                    MAX_TXN_LENGTH,
                    MAX_WRITES_PER_KEY,
                    CONSISTENCY_MODELS,
                    // Glomers applies the strict checks to the history that Maelstrom has left.
                    STRICT,
                    AVAILABILITY,
                    LOG_STDERR,
                    LOG_NET_SEND,
                    LOG_NET_RECV -> true;
            default -> false;
        };
    }

    /** The names of the faults that Maelstrom has with our patch, and those of the options that the patch adds. */
    public static List<String> featuresOfPatchedMaelstrom() {
        Stream<TestOption> options = Stream.concat(OF_PATCH.stream(), Stream.of(STALE_READS));
        return Stream.concat(Fault.labelsOfMaelstrom().stream(), options.map(TestOption::label))
                .toList();
    }

    /** Whether this is an option for faults that only our patch gives Maelstrom. A test without faults does not need it. */
    public boolean isOfPatch() {
        return OF_PATCH.contains(this);
    }

    /** The names in the value of an option that {@linkplain #isList takes several}. */
    public static List<String> names(String value) {
        return value.isEmpty() ? List.of() : OptionType.split(value);
    }

    public static Optional<TestOption> of(String label) {
        return Arrays.stream(values())
                .filter(option -> option.label().equals(label))
                .findFirst();
    }

    public static List<String> labels() {
        return Arrays.stream(values()).map(TestOption::label).toList();
    }
}
