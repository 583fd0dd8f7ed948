package dev.glomers.bench.scenario;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultReach;
import dev.glomers.bench.nemesis.FaultTrait;
import dev.glomers.bench.nemesis.targeting.FaultTarget;
import dev.glomers.bench.nemesis.targeting.Grudge;
import dev.glomers.bench.sim.EventLoop;
import dev.glomers.bench.sim.Network.DeliveryPolicy;
import dev.glomers.bench.support.Seed;
import dev.glomers.bench.workload.generator.Context;
import dev.glomers.bench.workload.generator.Generator;
import dev.glomers.bench.workload.generator.Generators;
import dev.glomers.bench.workload.generator.OpRule;
import dev.glomers.bench.workload.generator.Plan;
import dev.glomers.bench.workload.generator.Step;
import dev.glomers.bench.workload.generator.Threads;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.TextPosition;
import dev.glomers.checkers.history.Op;
import dev.glomers.node.Timer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Plays a scenario in a single session. */
public final class ScenarioPlayer {
    private static final Pattern CLIENT_OR_PATTERN = Pattern.compile("c\\d+|.*\\*");
    private static final int MAX_ASKED = 300;
    private static final int MAX_REMARKS = 3;

    private final Scenario scenario;
    private final int clients;
    private final Iterator<Event> faults;
    /** Whether a test's code decides the ops and faults, so that the scenario only supplies rules for messages. */
    private boolean isDriven;

    private Optional<ScriptedDelivery> fates = Optional.empty();
    /** Why ops were left out, by their indexes among the events. */
    private final SortedMap<Integer, String> leftOut = new TreeMap<>();
    /** The others, as their clients made them. */
    private final Map<Integer, Event> played = new TreeMap<>();

    /** @throws ScenarioException if the scenario names a node or a client that does not exist */
    public ScenarioPlayer(Scenario scenario, List<String> nodes, Collection<String> services, int clients) {
        this.scenario = scenario;
        this.clients = clients;
        this.faults = scenario.events().stream()
                .filter(event -> event.isFault() && !event.isPreemption())
                .iterator();
        if (!nodes.containsAll(scenario.members())) {
            throw new ScenarioException(scenario.name() + ": expected members among " + String.join(", ", nodes)
                    + ", found " + String.join(", ", scenario.members()));
        }
        for (Event event : scenario.events()) {
            if (event.client() >= clients) {
                throw error(
                        event.line(),
                        "there is no client " + event.client() + ": the test has " + clients
                                + ", counted from 0; give it more with --concurrency");
            }
            if (event.aim() instanceof FaultTarget.Nodes aimed) {
                requireKnown(event.line(), aimed.ids(), nodes);
            } else if (event.aim() instanceof Grudge grudge) {
                requireKnown(event.line(), grudge.drops().keySet(), nodes);
                grudge.drops().values().forEach(senders -> requireKnown(event.line(), senders, nodes));
            }
        }
        List<String> all = new ArrayList<>(nodes);
        all.addAll(services);
        for (MessageRule rule : scenario.messages()) {
            requireKnown(rule.line(), rule.src(), all);
            requireKnown(rule.line(), rule.dest(), all);
        }
    }

    /**
     * Announces that a test's code decides the ops and faults while the session runs. Call this before all other
     * methods.
     */
    public void leaveEventsToDriver() {
        isDriven = true;
    }

    private void requireKnown(int line, Collection<String> ids, List<String> known) {
        for (String id : ids) {
            if (!known.contains(id) && !CLIENT_OR_PATTERN.matcher(id).matches()) {
                throw error(line, "there is no " + ScenarioLine.shown(id) + ", only " + String.join(", ", known));
            }
        }
    }

    private ScenarioException error(int line, String message) {
        return new ScenarioException(new TextPosition(scenario.name(), line, 1), message);
    }

    /**
     * Whether the scenario decides all ops and faults. If not, it only has rules for messages, and the test makes its
     * usual ops.
     */
    public boolean hasEvents() {
        return isDriven || !scenario.events().isEmpty();
    }

    /** Wraps the event loop for the interpreter of the ops. */
    public EventLoop loop(EventLoop loop) {
        return new LastInLine(loop);
    }

    /** The members at the beginning, if the scenario names them. */
    public Optional<List<String>> members() {
        return Optional.of(scenario.members()).filter(named -> !named.isEmpty());
    }

    /**
     * The faults for which the session must be prepared. A driver may inject any fault, except those whose mere
     * preparation changes a run: the scenario announces these with an event, which the driver itself has to inject.
     */
    public Set<Fault> faults() {
        Set<Fault> faults = EnumSet.noneOf(Fault.class);
        for (Fault fault : Fault.values()) {
            boolean needsAnnouncement =
                    !isDriven || fault.has(FaultTrait.NEEDS_MACHINE) || fault.reach() == FaultReach.MEMBERS;
            if (!needsAnnouncement || scenario.events().stream().anyMatch(event -> event.isOf(fault))) {
                faults.add(fault);
            }
        }
        return faults;
    }

    /** The caller must arm these itself. */
    public List<Event> preemptions() {
        return scenario.events().stream().filter(Event::isPreemption).toList();
    }

    public boolean waitsForPoints() {
        return scenario.events().stream().anyMatch(event -> event.point().isPresent());
    }

    public boolean restartsNodes() {
        return isDriven
                || scenario.events().stream()
                        .anyMatch(event -> event.isFault()
                                && Arrays.stream(Fault.values())
                                        .anyMatch(fault -> fault.has(FaultTrait.RESTARTS_NODES)
                                                && fault.ends().equals(event.f())));
    }

    /**
     * Generates the ops and faults. Leaves out the ops that a client can't begin, and ends with those of {@link
     * OpRule#readsForCheck} that the scenario lacks.
     *
     * @param healing ends every kind of fault
     * @param recoverySeconds how long the nodes get before these reads, after the end of all faults
     */
    public Generator generator(OpRule rule, Generator healing, double recoverySeconds) {
        List<Generator> reads = rule.readsForCheck().stream()
                .filter(read -> scenario.events().stream()
                        .noneMatch(event -> !event.isFault() && event.f().equals(read.f())))
                .map(Generators::once)
                .toList();
        if (reads.isEmpty()) {
            return events(rule);
        }
        // A node may still owe the effect of a request that it has acknowledged.
        List<String> ends = Event.unended(scenario.events()).keySet().stream()
                .map(Fault::ends)
                .toList();
        return Generators.phases(List.of(
                events(rule),
                Generators.nemesis(Generators.filter(plan -> ends.contains(plan.f()), healing)),
                Generators.sleep(recoverySeconds),
                Generators.clients(Generators.sequence(reads))));
    }

    /** Generates the events, and nothing after them. */
    public Generator events(OpRule rule) {
        List<List<Integer>> byThread = new ArrayList<>();
        for (int thread = 0; thread <= clients; thread++) {
            byThread.add(new ArrayList<>());
        }
        for (int i = 0; i < scenario.events().size(); i++) {
            Event event = scenario.events().get(i);
            if (event.point().isPresent()) {
                byThread.get(clients).add(i);
            }
            if (!event.isPreemption()) {
                // The nemesis is the last thread.
                byThread.get(event.isFault() ? clients : event.client()).add(i);
            }
        }
        return new ScenarioOps(
                scenario.events(), byThread, new int[clients + 1], new Op[clients], rule, leftOut, played);
    }

    /**
     * The seed is for messages without a rule. The start is on the loop's clock; {@link Long#MAX_VALUE} before the
     * test.
     */
    public DeliveryPolicy fates(Seed seed, LongSupplier startNanos) {
        ScriptedDelivery played = new ScriptedDelivery(scenario, seed, startNanos);
        fates = Optional.of(played);
        return played;
    }

    /** The times, from the start of the test, at which a rule has lost a message or delayed it for long. */
    public NavigableSet<Long> holdUps() {
        return fates.map(ScriptedDelivery::holdUps).orElseGet(TreeSet::new);
    }

    /**
     * Warns of ops that were left out, and of rules that matched no message, as their type may be misspelled. Call this
     * after the run.
     */
    public List<String> remarks() {
        List<String> ops = new ArrayList<>();
        leftOut.forEach((index, problem) -> {
            Event event = scenario.events().get(index);
            if (event.line() > 0 && ops.size() < MAX_REMARKS) {
                ops.add(scenario.name() + ":" + event.line() + ": left out, since client " + event.client()
                        + " can't do it here: " + event.f() + " " + problem + ".");
            }
        });
        Stream<String> rules = fates.stream()
                .flatMap(played -> scenario.messages().stream()
                        .filter(rule -> rule.line() > 0 && played.isIdle(rule))
                        .map(rule -> remark(rule, played.types(rule))));
        return Stream.concat(ops.stream(), rules.limit(MAX_REMARKS)).toList();
    }

    /**
     * The scenario without the ops that were left out, and without the rules that matched no message. Call this after
     * the run.
     */
    public Scenario played() {
        return scenario.withEvents(IntStream.range(0, scenario.events().size())
                        .filter(index -> !leftOut.containsKey(index))
                        .mapToObj(index ->
                                played.getOrDefault(index, scenario.events().get(index)))
                        .toList())
                .withMessages(scenario.messages().stream()
                        .filter(rule ->
                                fates.filter(player -> !player.isDecisive(rule)).isEmpty())
                        .toList());
    }

    private String remark(MessageRule rule, List<String> types) {
        String sent = types.isEmpty()
                ? "Nothing was sent between these two."
                : "Types that were sent between these two: " + String.join(", ", types) + ".";
        return scenario.name() + ":" + rule.line() + ": this rule matched no message. " + sent;
    }

    /** Adds the target to a fault, if the scenario names one. Call this for all faults, in order. Faults after the scenario's last one stay as they are. */
    public Op aimed(Op fault) {
        Event next = isDriven || !faults.hasNext() ? null : faults.next();
        // A time limit may have cut off the next event, so that this op is one of those that end all faults.
        FaultTarget faultTarget = next != null && next.f().equals(fault.f()) ? next.aim() : null;
        return faultTarget == null ? fault : faultTarget.on(fault);
    }

    /** @param usual the workload's own ops, as examples */
    public ScenarioException unplayable(Op op, Generator usual, RuntimeException cause) {
        String message = "this workload has no op like \"" + shown(op.f(), op.value()) + "\"; its ops look like "
                + examples(usual);
        if (isDriven) {
            return new ScenarioException(message);
        }
        int client = op.process() % clients;
        int line = scenario.events().stream()
                .filter(event -> event.isLike(op, client))
                .mapToInt(Event::line)
                .findFirst()
                .orElse(0);
        return new ScenarioException(new TextPosition(scenario.name(), line, 1), message, cause);
    }

    private String examples(Generator usual) {
        Map<String, String> byFunction = new TreeMap<>();
        Context context = new Context(0, Threads.of(clients).onlyClients());
        Step step = usual.next(context);
        for (int i = 0; i < MAX_ASKED && step instanceof Step.Emit emit; i++) {
            Plan plan = emit.plan();
            byFunction.putIfAbsent(plan.f(), "\"" + shown(plan.f(), plan.value()) + "\"");
            step = emit.generator().next(context);
        }
        return String.join(", ", byFunction.values());
    }

    private static String shown(String f, @Nullable Object value) {
        int length = 100;
        return value == null ? f : f + " " + Edn.excerpt(value, length);
    }

    /**
     * Runs a task after all others of its time: an op that began when another ended has a fixed time here, and must not
     * come first.
     */
    private record LastInLine(EventLoop loop) implements EventLoop {
        @Override
        public long nowNanos() {
            return loop.nowNanos();
        }

        @Override
        public Timer schedule(long delayNanos, Runnable task) {
            Timer[] current = new Timer[1];
            current[0] = loop.schedule(delayNanos, () -> current[0] = loop.schedule(0, task));
            return () -> current[0].cancel();
        }

        @Override
        public void runUntil(BooleanSupplier condition) throws InterruptedException {
            loop.runUntil(condition);
        }
    }
}
