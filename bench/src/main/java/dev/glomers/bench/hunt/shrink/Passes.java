package dev.glomers.bench.hunt.shrink;

import static dev.glomers.bench.hunt.shrink.OriginalRun.LATE_NANOS;
import static dev.glomers.bench.hunt.shrink.OriginalRun.PROMPT;

import dev.glomers.bench.plan.Role;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.plan.TestPlan.Clock;
import dev.glomers.bench.scenario.Event;
import dev.glomers.bench.scenario.MessageRule;
import dev.glomers.bench.session.FailureKind;
import dev.glomers.checkers.history.ClientAssignment;
import dev.glomers.checkers.history.Op;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The ways to make a run smaller. Each pass offers candidates to the {@link SmallestRun}, which keeps those that fail.
 *
 * @param isExpensive whether to draw fewer samples, as for processes
 */
record Passes(
        OriginalRun original, FailureKind kind, QuietEnding quietEnding, SmallestRun search, boolean isExpensive) {
    /** The number of ops in the first samples; later samples have twice as many. */
    private static final int SAMPLED_OPS = 8;

    private static final int SAMPLES = 256;

    /** With fewer ops, removing them one by one takes fewer runs than samples do. */
    private static final int MANY_OPS = 50;

    /** If trials are expensive, a run with this many ops or fewer is not worth random samples or other seeds. */
    private static final int READABLE_OPS = 10;

    /** Processes take a hundred times as long to start as nodes in this JVM. */
    private static final int SAMPLES_OF_PROCESSES = 16;

    /** While there are many ops, delayed messages are removed in this number of parts, not one by one. */
    private static final int COARSE = 8;

    private static final long NANOS_PER_MILLI = 1_000_000;

    /** The widths of the time windows around late messages, in the order in which they are tried. */
    private static final long[] SLACKS_NANOS = {20 * NANOS_PER_MILLI, 5 * NANOS_PER_MILLI, NANOS_PER_MILLI};

    /** The pauses between events that are tried, the shortest first. */
    private static final long[] GAPS_MS = {0, 1, 10, 100, 500, 1000, 2000, 5000, 10_000, 20_000};

    private ScenarioRun smallest() {
        return search.get();
    }

    private List<Event> events() {
        return smallest().scenario().events();
    }

    /** Removes keys, events, steps, nodes and clients, and goes on for as long as many ops are left. */
    void removeParts() {
        List<Event> before;
        do {
            before = events();
            removeKeys();
            removeEvents();
            removeSteps();
            if (before.equals(events()) && smallest().ops() > READABLE_OPS) {
                trySamples();
            }
            removeNodes();
            removeIdleClients();
        } while (search.continues()
                && smallest().ops() > READABLE_OPS
                && (events().size() < before.size() || search.allowMoreSeeds()));
    }

    void removeSteps() {
        parts(OpSteps::steps, OpSteps::withSteps);
    }

    void removeIdleClients() {
        search.takeAny(Stream.of(ScenarioCompaction.withoutIdleClients(smallest())));
    }

    void removeDelaysInGroups() {
        removeDelays(COARSE);
    }

    void removeEachDelay() {
        removeDelays(1);
    }

    /** On the wall clock, a trial takes as long as its pauses. */
    void shortenRealPauses() {
        if (smallest().plan().clock() == Clock.REAL) {
            closer(0, Integer.MAX_VALUE);
        }
    }

    /** All later passes are faster in a shorter run. */
    void startSooner() {
        if (smallest().plan().clock() == Clock.REAL) {
            shortenPauses();
        } else {
            closer(0, 0);
        }
    }

    /** A scenario that still splits TCP data afterwards shows that the failure needs it. */
    void keepTcpDataWhole() {
        TestPlan plan = smallest().plan();
        if (plan.settings().environment().splitsTcp()) {
            search.takeAny(Stream.of(new ScenarioRun(
                    plan.with(TestOption.SPLIT_TCP, false), smallest().scenario())));
        }
    }

    /** The option also gives some runtimes more threads, so a failure may need it even without a preemption. */
    void turnOffPreemptions() {
        TestPlan plan = smallest().plan();
        if (plan.settings().environment().preempts() && !smallest().scenario().hasPreemptions()) {
            search.takeAny(Stream.of(new ScenarioRun(
                    plan.with(TestOption.PREEMPT, false), smallest().scenario())));
        }
    }

    private ScenarioRun only(Predicate<Event> kept) {
        return smallest().with(events().stream().filter(kept).toList());
    }

    /** Tries only the ops that the checker blames, and all faults. This often leaves a few ops at once. */
    void keepBlamedOps() {
        List<List<Op>> blamed = original.blamed();
        if (blamed.isEmpty()) {
            return;
        }
        List<Op> first = blamed.get(0);
        List<Event> ending = events().subList(quietEnding.begin(events()), events().size());
        Predicate<Event> isKept =
                event -> Samples.isAlwaysKept(event) || ending.contains(event) || original.isBegunBy(event, first);
        Stream<ScenarioRun> few = Stream.of(
                only(isKept),
                // And with the ops that wrote what these read.
                only(isKept.or(event -> first.stream().anyMatch(op -> Objects.equals(event.value(), op.value())))),
                only(isKept.or(event -> blamed.stream().anyMatch(ops -> original.isBegunBy(event, ops)))));
        List<MessageRule> late = original.late(SLACKS_NANOS[0], LATE_NANOS);
        if (!search.takeAny(few.flatMap(run -> Stream.of(run.withMessages(List.of(PROMPT)), run.withMessages(late))))) {
            List<Event> begun = events().stream()
                    .filter(event -> original.isBegunBy(event, first))
                    .toList();
            ScenarioRun sameKeys = smallest().with(OpSteps.withKeys(OpSteps.keys(begun), events()));
            // Servers send other messages over TCP after each change, so rules for single ones don't match.
            search.takeAny(Stream.of(
                    sameKeys,
                    sameKeys.withMessages(late),
                    sameKeys.withMessages(List.of(PROMPT)),
                    smallest().withMessages(List.of(PROMPT))));
        }
    }

    /** After a crash or a hang, tries only the requests to a single node. */
    void keepRequestsToOneNode() {
        if (original.hasLostNode()) {
            ClientAssignment clients = smallest().plan().clients();
            search.takeAny(clients.nodes().stream()
                    .map(node -> only(event -> event.isFault()
                            || clients.nodeOfClient(event.client()).equals(node))));
        }
    }

    /** Removes whole faults, first all that ended before the first op. */
    void removeFaults() {
        long firstNanos = events().stream()
                .filter(event -> !event.isFault())
                .mapToLong(Event::timeNanos)
                .findFirst()
                .orElse(0);
        List<List<Event>> later = Event.faults(events()).stream()
                .filter(fault -> fault.get(fault.size() - 1).timeNanos() >= firstNanos || fault.size() == 1)
                .toList();
        search.takeAny(Stream.of(withFaults(later)));
        search.reduce(Event.faults(events()), this::withFaults, 1);
    }

    private ScenarioRun withFaults(List<List<Event>> kept) {
        Set<Event> all = kept.stream().flatMap(List::stream).collect(Collectors.toCollection(LinkedHashSet::new));
        return only(event -> !event.isFault() || all.contains(event));
    }

    /**
     * Selects late and lost messages by their times instead of their numbers, which change whenever an op is removed.
     * If the run still fails, removes more ops.
     */
    void selectMessagesByTime() {
        Stream<List<MessageRule>> rules = Stream.concat(
                LongStream.of(SLACKS_NANOS).mapToObj(slack -> original.late(slack, LATE_NANOS)),
                LongStream.of(SLACKS_NANOS).mapToObj(slack -> original.late(slack, 0)));
        if (search.benefitsFromOtherSeeds() && search.takeAny(rules.map(smallest()::withMessages))) {
            removeKeys();
            removeEvents();
            search.decide();
        }
    }

    /** Removes the events after the failure. */
    void cutAfterFailure() {
        List<Event> all = events();
        int tooShort = 0;
        int enough = quietEnding.begin(all);
        while (enough - tooShort > 1 && search.continues()) {
            int length = (tooShort + enough) / 2;
            boolean isEnough =
                    search.takeAny(Stream.of(smallest().with(quietEnding.after(all.subList(0, length), all))));
            tooShort = isEnough ? tooShort : length;
            enough = isEnough ? length : enough;
        }
    }

    /**
     * With very many ops, removing one changes all delays after it, and the failure disappears. So this tries small
     * random samples.
     */
    void trySamples() {
        Samples samples = new Samples(smallest(), quietEnding, kind.keys());
        if (!search.benefitsFromOtherSeeds() || isExpensive && samples.ops() < MANY_OPS) {
            return;
        }
        int count = isExpensive ? SAMPLES_OF_PROCESSES : SAMPLES;
        boolean isTaken = false;
        for (int ops = SAMPLED_OPS; ops < samples.ops() / 2 && !isTaken; ops *= 2) {
            isTaken = search.takeAny(samples.draw(ops, count));
        }
        if (isTaken) {
            search.decide();
        }
    }

    /**
     * Removes nodes. It first tries only those that get requests from clients, and then only the first ones of each
     * role. Each role keeps at least one node.
     */
    void removeNodes() {
        TestPlan plan = smallest().plan();
        int largestRole = plan.nodeRoles().stream().mapToInt(Role::count).max().orElseThrow();
        Stream<List<String>> first = IntStream.range(1, largestRole).mapToObj(count -> firstOfEachRole(plan, count));
        if (!search.takeAny(Stream.concat(Stream.of(nodesInUse(plan)), first).map(this::withNodes))) {
            search.reduce(plan.nodes(), this::withNodes, 1);
        }
    }

    /** The nodes that get requests from clients, and all nodes of the roles that serve no clients. */
    private List<String> nodesInUse(TestPlan plan) {
        ClientAssignment clients = plan.clients();
        Set<String> asked = events().stream()
                .filter(event -> !event.isFault())
                .map(event -> clients.nodeOfClient(event.client()))
                .collect(Collectors.toCollection(LinkedHashSet::new));
        return plan.nodes().stream()
                .filter(node -> asked.contains(node) || !plan.roleOf(node).servesClients())
                .toList();
    }

    private static List<String> firstOfEachRole(TestPlan plan, int count) {
        return plan.nodeRoles().stream()
                .flatMap(role -> plan.nodesOf(role).stream().limit(count))
                .toList();
    }

    private ScenarioRun withNodes(List<String> kept) {
        return ScenarioCompaction.withNodes(smallest(), kept);
    }

    void simplifyDiskFaults() {
        for (int i = 0; i < events().size() && search.continues(); i++) {
            search.takeAny(DiskFaultShrinking.simpler(smallest(), i));
        }
    }

    void removeKeys() {
        parts(OpSteps::keys, OpSteps::withKeys);
    }

    void removeEvents() {
        parts(events -> events, (kept, events) -> kept);
    }

    private <T> void parts(
            Function<List<Event>, List<T>> parts, BiFunction<List<T>, List<Event>, List<Event>> withOnly) {
        List<Event> events = events();
        search.reduce(parts.apply(events), kept -> smallest().with(withOnly.apply(kept, events)), 1);
    }

    /**
     * Gives all messages the same delay, with as few exceptions as possible.
     *
     * @param parts the number of groups in which the exceptions are removed, or 1 to try each exception alone
     */
    private void removeDelays(int parts) {
        search.tidy();
        List<MessageRule> exceptions = smallest().scenario().messages().stream()
                .filter(rule -> !rule.equals(PROMPT))
                .toList();
        search.reduce(
                exceptions,
                rules -> smallest()
                        .withMessages(
                                Stream.concat(rules.stream(), Stream.of(PROMPT)).toList()),
                parts == 1 ? 1 : Math.max(1, exceptions.size() / parts));
    }

    /**
     * Shortens the time between events: first between all of them, then one by one. Rounds times to whole milliseconds.
     */
    void shortenPauses() {
        closer(0, Integer.MAX_VALUE);
        for (int i = 0; i < events().size() && search.continues(); i++) {
            closer(i, i);
        }
    }

    private void closer(int from, int to) {
        List<Event> events = events();
        search.takeAny(LongStream.of(GAPS_MS)
                .mapToObj(gap -> smallest().with(ScenarioCompaction.closer(events, from, to, gap, quietEnding))));
    }
}
