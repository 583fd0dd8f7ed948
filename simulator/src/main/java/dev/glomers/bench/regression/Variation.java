package dev.glomers.bench.regression;

import static dev.glomers.bench.support.Copy.copy;
import static dev.glomers.bench.support.Copy.set;

import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.input.UnshrunkTest;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.scenario.Event;
import dev.glomers.bench.scenario.MessageRule;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.sim.Seconds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;

/**
 * A test that is like a kept scenario, but does not depend on the same details of the program: its timers, its choice
 * of a leader, or the names of its messages. No variation shortens a pause, since nodes may need it to converge.
 *
 * @param scenario empty for a test with random ops
 * @param changes how the test differs from the scenario, such as {@code seed 8} and {@code everything 1 s later}
 */
record Variation(TestPlan plan, Optional<Scenario> scenario, List<String> changes) {
    private static final long SECOND_NANOS = Duration.ofSeconds(1).toNanos();
    private static final List<Long> DELAYS_NANOS = List.of(5 * SECOND_NANOS, 0L, SECOND_NANOS, 0L);
    private static final List<Integer> STRETCHES = List.of(1, 1, 1, 2, 1, 4);

    /** A pause of this length is the time that a scenario gives the nodes to recover. */
    private static final long RECOVERY_NANOS = 5 * SECOND_NANOS;

    /** Races need concurrent requests. */
    private static final int RACING_CLIENTS = 4;

    /** The scenario as it is. */
    static Variation none(TestPlan plan, Scenario scenario) {
        return new Variation(plan, Optional.of(scenario), List.of());
    }

    /**
     * @param number from 1
     * @param idleRules the lines of the rules that matched no message in the scenario itself
     */
    static Variation of(TestPlan plan, Scenario scenario, int number, Set<Integer> idleRules) {
        long seed = plan.seed() + number;
        if (scenario.hasPreemptions()) {
            // An address fits only one build of the program.
            int clients = plan.concurrency() * -Math.floorDiv(-RACING_CLIENTS, plan.concurrency());
            TestPlan racing =
                    random(plan, 100, 5).with(TestOption.PREEMPT, true).withConcurrency(clients);
            return new Variation(
                    racing.withSeed(seed), Optional.empty(), List.of("seed " + seed, "random ops and preemptions"));
        }
        return new Variation(plan.withSeed(seed), Optional.of(scenario.withSeed(seed)), List.of("seed " + seed))
                .loosened(number, idleRules)
                .retimed(DELAYS_NANOS.get(number % DELAYS_NANOS.size()), STRETCHES.get(number % STRETCHES.size()))
                .rotated(number / 2);
    }

    /** The test from which the scenario of this plan was shrunk. */
    static Variation unshrunk(TestPlan plan, UnshrunkTest original) {
        return unshrunk(plan, original, 0);
    }

    /** @param number how much higher the seed is than that of the original */
    static Variation unshrunk(TestPlan plan, UnshrunkTest original, int number) {
        TestPlan whole = original.applyTo(plan);
        long seed = whole.seed() + number;
        return new Variation(whole.withSeed(seed), Optional.empty(), List.of("random ops with seed " + seed));
    }

    /** A variation of a test that has no scenario. */
    static Variation reseeded(TestPlan plan, int number) {
        long seed = plan.seed() + number;
        return new Variation(plan.withSeed(seed), Optional.empty(), List.of("seed " + seed));
    }

    /** This variation in the place of a test, with that test's other settings. */
    PreparedTest insteadOf(PreparedTest test) {
        return new PreparedTest(
                plan, scenario, test.scenarioOut(), test.isClockAutomatic(), test.notes(), test.recordsSyscalls());
    }

    /** A test of random ops without faults, which shows whether the program still serves its workload. */
    static Variation control(TestPlan plan) {
        return new Variation(random(plan, 20, 10), Optional.empty(), List.of("random ops", "no faults"));
    }

    private static TestPlan random(TestPlan plan, int rate, int seconds) {
        return plan.with(TestOption.RATE, rate).with(TestOption.TIME_LIMIT, seconds);
    }

    /** For example {@code seed 8, everything 1 s later}. */
    String describe() {
        return String.join(", ", changes);
    }

    private Variation changed(TestPlan otherPlan, Scenario other, String change) {
        return new Variation(
                otherPlan,
                Optional.of(other),
                Stream.concat(changes.stream(), Stream.of(change)).toList());
    }

    /** Applies rules for one type of message to all types. Every fourth variation does so even if they still match. */
    private Variation loosened(int number, Set<Integer> idleRules) {
        Scenario script = scenario.orElseThrow();
        if (script.events().isEmpty()) {
            return this;
        }
        long from = script.events().get(0).timeNanos();
        long until = lastBeforeRecovery(script.events()) + SECOND_NANOS;
        List<MessageRule> loose = new ArrayList<>();
        List<MessageRule> others = new ArrayList<>();
        for (MessageRule rule : script.messages()) {
            if (rule.type().isPresent() && (idleRules.contains(rule.line()) || number % 4 == 3)) {
                loose.add(new MessageRule(
                        rule.line(),
                        rule.src(),
                        rule.dest(),
                        Optional.empty(),
                        OptionalInt.empty(),
                        rule.delaysNanos(),
                        from,
                        until,
                        number % 2 == 1 ? 1 : 0.5));
            } else {
                others.add(rule);
            }
        }
        List<MessageRule> rules = Stream.concat(loose.stream(), others.stream()).toList();
        return loose.isEmpty() ? this : changed(plan, script.withMessages(rules), "rules for messages of any type");
    }

    private static long lastBeforeRecovery(List<Event> events) {
        for (int i = events.size() - 1; i > 0; i--) {
            if (events.get(i).timeNanos() - events.get(i - 1).timeNanos() >= RECOVERY_NANOS) {
                return events.get(i - 1).timeNanos();
            }
        }
        return events.get(events.size() - 1).timeNanos();
    }

    private Variation retimed(long delayNanos, int stretch) {
        Scenario script = scenario.orElseThrow();
        if (script.events().isEmpty() || (delayNanos == 0 && stretch == 1)) {
            return this;
        }
        LongUnaryOperator later = nanos -> delayNanos + nanos + (stretch - 1) * busyNanos(script.events(), nanos);
        List<Event> events = script.events().stream()
                .map(event -> event.at(later.applyAsLong(event.timeNanos())))
                .toList();
        List<MessageRule> rules =
                script.messages().stream().map(rule -> moved(rule, later)).toList();
        List<String> words = new ArrayList<>();
        if (delayNanos > 0) {
            words.add("everything " + Seconds.shown(delayNanos) + " later");
        }
        if (stretch > 1) {
            words.add("pauses " + stretch + " times as long");
        }
        return changed(plan, script.withEvents(events).withMessages(rules), String.join(", ", words));
    }

    /** How much of the time until this moment lies in the short pauses between events. */
    private static long busyNanos(List<Event> events, long untilNanos) {
        long sum = 0;
        long before = 0;
        for (Event event : events) {
            if (event.timeNanos() - before < RECOVERY_NANOS) {
                sum += Math.max(0, Math.min(event.timeNanos(), untilNanos) - before);
            }
            before = event.timeNanos();
        }
        return sum;
    }

    private static MessageRule moved(MessageRule rule, LongUnaryOperator later) {
        long from = rule.fromNanos() == 0 ? 0 : later.applyAsLong(rule.fromNanos());
        long until =
                rule.untilNanos() == MessageRule.FOREVER ? MessageRule.FOREVER : later.applyAsLong(rule.untilNanos());
        return copy(
                rule,
                set(MessageRule::fromNanos).to(from),
                set(MessageRule::untilNanos).to(until));
    }

    /** Gives each of several equal nodes the part of another, together with its clients. */
    private Variation rotated(int steps) {
        Scenario script = scenario.orElseThrow();
        List<String> nodes = plan.nodes();
        int count = nodes.size();
        boolean namesClients = script.messages().stream()
                .flatMap(rule -> Stream.concat(rule.src().stream(), rule.dest().stream()))
                .anyMatch(id -> !nodes.contains(id) && !id.endsWith("*"));
        boolean changesMembers = script.events().stream().anyMatch(event -> event.isOf(Fault.MEMBERSHIP));
        if (steps % count == 0 || plan.nodeRoles().size() > 1 || namesClients || changesMembers) {
            return this;
        }
        Map<String, String> names = new TreeMap<>();
        for (int i = 0; i < count; i++) {
            names.put(nodes.get(i), nodes.get((i + steps) % count));
        }
        Scenario renamed = script.withNodes(nodes, names);
        List<Event> events = renamed.events().stream()
                .map(event -> event.isFault()
                        ? event
                        : event.by(event.client() / count * count + (event.client() + steps) % count))
                .toList();
        int clients = count * -Math.floorDiv(-plan.concurrency(), count);
        return changed(
                plan.withConcurrency(clients),
                renamed.withEvents(events),
                names.get(nodes.get(0)) + " in the place of " + nodes.get(0));
    }
}
