package dev.glomers.bench.plan;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultTrait;
import dev.glomers.bench.scenario.Event;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.workload.NamedWorkload;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What each {@link TestOption} needs in order to have an effect on a test. Only the test's settings count, since what a
 * node does is not known beforehand. In doubt, an option has an effect.
 *
 * @param faults the kinds of faults that can occur
 * @param isScripted whether a scenario decides the ops and faults
 */
public record OptionNeeds(TestPlan plan, List<Fault> faults, boolean isScripted) {
    private static final List<String> TRANSACTIONS = List.of("txn-list-append", "txn-rw-register");
    private static final Pattern USES_TOPOLOGY = Pattern.compile("\\$\\{?topology");
    private static final Pattern HAS_KEYS = Pattern.compile("\\bkeys[\"']?\\s*:");
    private static final Pattern CHECKS_TRANSACTIONS = Pattern.compile("list-append|rw-register");

    /** @param what completes "it needs" */
    private record Need(boolean isMet, String what) {
        /** This need if it is not met, and otherwise the next one. */
        Need and(Need next) {
            return isMet ? next : this;
        }

        Need and(boolean isNextMet, String next) {
            return and(new Need(isNextMet, next));
        }
    }

    private static final Need NOTHING = new Need(true, "");

    public static OptionNeeds of(TestPlan plan, Optional<Scenario> scenario) {
        List<Event> events = scenario.map(Scenario::events).orElse(List.of());
        List<Fault> faults = Stream.of(Fault.values())
                .filter(fault -> events.isEmpty()
                        ? plan.faults().kinds().contains(fault)
                        : events.stream().anyMatch(event -> event.f().equals(fault.begins())))
                .toList();
        // By default, the check serial kills nodes.
        boolean hasOwnKills = faults.isEmpty() && plan.workload().sendsPairs();
        return new OptionNeeds(plan, hasOwnKills ? List.of(Fault.KILL) : faults, !events.isEmpty());
    }

    /** Why the option has no effect on this test, as a clause such as "it needs a latency above 0". Empty if it has one. */
    public Optional<String> whyIdle(TestOption option) {
        if (option == TestOption.FAULT_MODEL && plan.faultModel().isEarlier()) {
            return Optional.of("every test runs under today's fault model");
        }
        boolean isToldToProgram = option == TestOption.TIME_LIMIT && hasClientProgram();
        if (isScripted && option.isOfScenario() && !plan.workload().sendsPairs() && !isToldToProgram) {
            return Optional.of("the scenario decides the operations and faults");
        }
        Need need = needOf(option);
        return need.isMet ? Optional.empty() : Optional.of("it needs " + need.what);
    }

    /**
     * What the test makes of an option, where different values can mean the same: 5 clients are 1n for five nodes, and
     * small clusters have few topologies. Empty for the other options.
     */
    public Optional<Object> meaning(TestOption option) {
        return switch (option) {
            case CONCURRENCY -> Optional.of(plan.concurrency());
            case TOPOLOGY ->
                Optional.of(
                        plan.settings().load().topology().toJson(plan.clients().nodes()));
            default -> Optional.empty();
        };
    }

    private Need needOf(TestOption option) {
        FaultPlan nemesis = plan.faults();
        return switch (option) {
            case TIME_LIMIT, LATENCY, NEMESIS, JITTER, STALL, CLOCK_DRIFT, FAULT_MODEL, AVAILABILITY -> NOTHING;
            case LOG_STDERR, LOG_NET_SEND, LOG_NET_RECV -> NOTHING;
            case NODE_COUNT ->
                new Need(
                        plan.origin().filter(Origin::hasServices).isEmpty(),
                        "a single node, since each service has its own count");
            case CONCURRENCY -> ourClients();
            case RATE -> ourClients().and(withoutRounds());
            case BURSTS -> requests();
            case WIND_DOWN -> withoutRounds();
            case LATENCY_DIST -> new Need(plan.latency().meanMillis() > 0, "a latency above 0");
            // Even at latency 0, hops take fractions of a millisecond, in which messages can swap places.
            case OVERTAKING -> NOTHING;
            case STALE_READS ->
                ourClients().and(plan.workload().servers().isEmpty(), "nodes that speak Maelstrom's protocol");
            case STALL_INTERVAL -> new Need(plan.machine().stallMillis() > 0, "a stall above 0");
            case NEMESIS_SCRIPT -> fault("a fault", any -> true).and(withoutRounds());
            case NEMESIS_INTERVAL, NEMESIS_TIMING, NEMESIS_WARMUP -> randomFaults();
            case PARTITION_SHAPE ->
                fault("the fault partition", Fault.PARTITION::equals)
                        .and(randomFaults())
                        .and(nemesis.timing().isScheduled(), "the nemesis-timing clock or regular");
            case LEADER_LOG -> episodes();
            case START_COST -> episodes().and(fault("a fault that restarts nodes", Fault::needsRestart));
            case NEMESIS_LEDGER -> plan.workload().sendsPairs() ? NOTHING : episodes();
            case NEMESIS_AVOID -> randomFaults().and(tracedProcesses());
            case FIRST_WRITES -> new Need(plan.workload().sendsPairs(), "the check serial");
            case NEMESIS_BACKLOG -> fault("a fault that stops nodes, such as kill,", OptionNeeds::stopsNodes);
            case NEMESIS_TARGETS -> fault("one of its faults", nemesis.scopes().scopes()::containsKey);
            case SYNC_DELAY, COMPUTE_LIMIT, PLAIN_RUNTIMES, DATE -> tracedProcesses();
            case PREEMPT -> tracedProcesses().and(withoutRounds());
            case FILE_SYSTEM ->
                tracedProcesses()
                        .and(
                                nemesis.disk().syncDelayMillis() > 0
                                        ? NOTHING
                                        : fault(
                                                "a fault of the machine, such as power-failure,",
                                                kind -> kind.has(FaultTrait.NEEDS_MACHINE)));
            case CORRUPT_NODES ->
                tracedProcesses()
                        .and(fault("the fault bit-flip or truncation", kind -> kind.has(FaultTrait.CORRUPTS_FILES)));
            case SPLIT_TCP, NETWORK, USER -> processes();
            // On the real clock, example nodes are processes too, and a stall can delay their answer to init.
            case STARTUP_TIMEOUT ->
                plan.clock() == TestPlan.Clock.REAL || plan.machine().stallMillis() > 0 ? NOTHING : processes();
            case TOPOLOGY ->
                new Need(
                                isOneOf(List.of("broadcast")) || isOwnWith(USES_TOPOLOGY),
                                "the workload broadcast, or one that sends $topology")
                        .and(plan.clients().nodes().size() > 2, "more than two nodes");
            case KEY_COUNT, MAX_WRITES_PER_KEY ->
                new Need(
                                isOneOf(TRANSACTIONS) || isOneOf(List.of("kafka")) || isOwnWith(HAS_KEYS),
                                "kafka, a transaction workload, or a YAML workload with keys")
                        .and(requests());
            case MAX_TXN_LENGTH ->
                new Need(isOneOf(TRANSACTIONS) || isJavaOfUser(), "the workload " + String.join(" or ", TRANSACTIONS))
                        .and(requests());
            case CONSISTENCY_MODELS ->
                new Need(
                        isOneOf(TRANSACTIONS) || isOwnWith(CHECKS_TRANSACTIONS), "a workload that checks transactions");
            case STRICT -> NOTHING;
            case POLL_FROM_COMMITTED -> new Need(isOneOf(List.of("kafka")), "the workload kafka");
        };
    }

    private boolean hasClientProgram() {
        return plan.workload().clientProgram().isPresent();
    }

    private Need ourClients() {
        return new Need(!hasClientProgram(), "a workload with requests, since a client program sends its own");
    }

    private Need withoutRounds() {
        return new Need(!plan.workload().sendsPairs(), "another check than serial, which has its own schedule");
    }

    private Need requests() {
        return ourClients()
                .and(withoutRounds())
                .and(!isScripted, "random operations, and not those of a scenario")
                .and(plan.rate() > 0, "a rate above 0");
    }

    private Need fault(String which, Predicate<Fault> matches) {
        return new Need(
                faults.stream().anyMatch(matches),
                which + (isScripted ? " in the scenario" : " in the option nemesis"));
    }

    private static boolean stopsNodes(Fault fault) {
        return fault.needsRestart() || fault.has(FaultTrait.RESTARTS_NODES) || fault == Fault.MEMBERSHIP;
    }

    private Need randomFaults() {
        return fault("a fault", any -> true)
                .and(withoutRounds())
                .and(plan.faults().script().isEmpty(), "random faults, and not those of nemesis-script");
    }

    private Need episodes() {
        return randomFaults().and(plan.faults().timing().followsTest(), "the nemesis-timing episodes, storm or sweep");
    }

    private Need processes() {
        return new Need(plan.hasProcesses(), "a program of yours, and not an example node");
    }

    private Need tracedProcesses() {
        return processes().and(plan.clock() == TestPlan.Clock.VIRTUAL, "virtual time");
    }

    private boolean isOneOf(List<String> workloadsOfMaelstrom) {
        return workloadsOfMaelstrom.contains(plan.workload().flag());
    }

    /** Whether the workload is YAML with this text, or Java code, which can read any option. */
    private boolean isOwnWith(Pattern text) {
        return isJavaOfUser()
                || plan.workload().definition().filter(text.asPredicate()).isPresent();
    }

    private boolean isJavaOfUser() {
        NamedWorkload workload = plan.workload();
        return workload.jarDirectory().isPresent()
                || !workload.isOfMaelstrom() && workload.definition().isEmpty();
    }
}
