package dev.glomers.bench.shrink;

import static dev.glomers.bench.shrink.OriginalRun.LATE_NANOS;
import static dev.glomers.bench.shrink.OriginalRun.PROMPT;

import dev.glomers.bench.plan.Role;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.plan.TestPlan.Clock;
import dev.glomers.bench.recording.Recording;
import dev.glomers.bench.scenario.Event;
import dev.glomers.bench.scenario.MessageRule;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.session.Session;
import dev.glomers.bench.session.TestResult;
import dev.glomers.checkers.history.ClientAssignment;
import dev.glomers.checkers.history.Op;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Makes a failing run smaller: with fewer nodes, ops, faults, clients and delayed messages, and in less time. The run
 * must still fail in the same way. It removes large parts first, after Zeller and Hildebrandt, <em>Simplifying and
 * Isolating Failure-Inducing Input</em> (TSE 2002). This class decides what to remove next, and {@link SmallestRun}
 * whether the rest fails.
 */
public final class Shrinking {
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

    private final FailureCriterion criterion;
    private final boolean isExpensive;
    private final FailureKind kind;
    private final QuietEnding quietEnding;
    private final OriginalRun original;

    /** Whether the first run corrupts only a minority of the nodes. Correct nodes may fail if a majority is corrupt. */
    private final boolean corruptsMinority;
    /** The functions of the ops before the run was shrunk, with their numbers of steps. */
    private final Set<List<Object>> forms = new LinkedHashSet<>();

    private final SmallestRun smallest;

    /**
     * Runs a test until it fails: once in virtual time, and several times in real time.
     *
     * @param scenario empty if the seed decides everything
     * @param criterion decides whether a run fails
     * @param progress gets each smaller run that fails
     * @param continues whether to continue after this number of trials; asked before each step
     */
    public Shrinking(
            TestPlan plan,
            Optional<Scenario> scenario,
            FailureCriterion criterion,
            Consumer<ScenarioRun> progress,
            IntPredicate continues) {
        this(plan, scenario, criterion, progress, continues, plan.hasProcesses());
    }

    /** @param isExpensive whether to save trials, as for processes, at the risk of a larger result */
    public Shrinking(
            TestPlan plan,
            Optional<Scenario> scenario,
            FailureCriterion criterion,
            Consumer<ScenarioRun> progress,
            IntPredicate continues,
            boolean isExpensive) {
        FailureKind found;
        TestResult result;
        Recording recording = new Recording().withDelays();
        int runs = 0;
        do {
            result = Session.run(plan, scenario, recording);
            found = criterion.judge().apply(result);
            runs++;
        } while (!found.isFailure() && runs < criterion.runs());
        this.criterion = criterion;
        this.isExpensive = isExpensive;
        this.kind = found;
        this.original = new OriginalRun(plan, result, recording);
        Scenario decided = recording.scenario();
        this.quietEnding = QuietEnding.of(kind, decided.events(), plan.clock());
        // Correct nodes may reject all ops of a small scenario, so availability only counts if it is the failure.
        ScenarioRun first =
                new ScenarioRun(kind.isOfAnswers() ? plan.with(TestOption.AVAILABILITY, "") : plan, decided);
        decided.events().forEach(event -> forms.add(form(event)));
        this.corruptsMinority = DiskFaultShrinking.corruptsOnlyMinority(first);
        this.smallest = new SmallestRun(
                first, this::isEligible, run -> criterion.isMetBy(kind, run), progress, continues, isExpensive);
    }

    /**
     * Whether a smaller run keeps the events without which its failure would mean something else. Every candidate
     * passes through this method, so add any rule about events that must stay here.
     */
    private boolean isEligible(ScenarioRun run) {
        List<Event> events = run.scenario().events();
        // Without events, the test would make its usual ops.
        return !events.stream().allMatch(Event::isPreemption)
                && quietEnding.isIn(events)
                && hasWholeValues(run)
                && (!corruptsMinority || DiskFaultShrinking.corruptsOnlyMinority(run));
    }

    private static List<Object> form(Event event) {
        return List.of(event.f(), OpSteps.steps(event).size());
    }

    /** A workload in YAML generates complete values, and may be unable to send a part of one. */
    private boolean hasWholeValues(ScenarioRun run) {
        return run.plan().workload().definition().isEmpty()
                || run.scenario().events().stream().allMatch(event -> event.isFault() || forms.contains(form(event)));
    }

    /** Describes the kind of failure. Empty if the test does not fail. */
    public Optional<String> failure() {
        return kind.isFailure() ? Optional.of(kind.toString()) : Optional.empty();
    }

    FailureKind kind() {
        return kind;
    }

    /** Repeats the smallest run, and returns how often it fails in the same way. */
    public int failsAgain(int runs) {
        return (int) IntStream.range(0, runs)
                .filter(run -> kind.isShownBy(criterion.judge().apply(smallest().play())))
                .count();
    }

    /** Before each batch of trials, the listener gets the number of trials so far. */
    void reportTrialsTo(IntConsumer listener) {
        smallest.reportTrialsTo(listener);
    }

    public int trials() {
        return smallest.trials();
    }

    public ScenarioRun smallest() {
        return smallest.get();
    }

    private List<Event> events() {
        return smallest().scenario().events();
    }

    /** Shrinks the run until nothing more can be removed, or until it is stopped. */
    public ScenarioRun run() {
        if (isExpensive) {
            ScenarioRun first = smallest();
            takeLargeSteps();
            reduceWithFewTrials();
            // A large step can remove the ops of the simplest violation, and leave those of a longer one.
            if (!smallest.hasFewOps() && smallest.continues()) {
                smallest.searchAgain(first, this::reduceThoroughly);
            }
        } else {
            reduceThoroughly();
        }
        smallest.tidy();
        turnOffPreemptions();
        return smallest();
    }

    private void takeLargeSteps() {
        LargeSteps steps = new LargeSteps(original, quietEnding, smallest);
        steps.keepBlamedOps();
        keepTcpDataWhole();
        steps.cutEnd();
        keepRequestsToOneNode();
        steps.keepBlamedKeys();
        removeFaults();
        steps.simplifyDelays();
        steps.cutBeginning();
        steps.removeBystanders();
    }

    /** Removes events before it simplifies times and delays, and tries other seeds only if many ops are left. */
    private void reduceWithFewTrials() {
        if (smallest().plan().clock() == Clock.REAL) {
            // Here, a trial takes as long as its pauses.
            closer(0, Integer.MAX_VALUE);
        }
        removeParts();
        boolean isSmaller = true;
        while (isSmaller && smallest.continues()) {
            String before = smallest().size();
            simplifyDiskFaults();
            removeDelays(COARSE);
            shortenPauses();
            removeDelays(1);
            // With simpler times and delays, more may be unnecessary.
            removeParts();
            isSmaller = !before.equals(smallest().size());
        }
    }

    private void removeParts() {
        List<Event> before;
        do {
            before = events();
            removeKeys();
            removeEvents();
            parts(OpSteps::steps, OpSteps::withSteps);
            if (before.equals(events()) && smallest().ops() > READABLE_OPS) {
                trySamples();
            }
            removeNodes();
            removeIdleClients();
        } while (smallest.continues()
                && smallest().ops() > READABLE_OPS
                && (events().size() < before.size() || smallest.allowMoreSeeds()));
    }

    private void removeIdleClients() {
        smallest.takeAny(Stream.of(ScenarioCompaction.withoutIdleClients(smallest())));
    }

    private void reduceThoroughly() {
        keepBlamedOps();
        keepTcpDataWhole();
        cutAfterFailure();
        removeFaults();
        selectMessagesByTime();
        // All later steps run faster in a shorter run.
        if (smallest().plan().clock() == Clock.REAL) {
            shortenPauses();
        } else {
            closer(0, 0);
        }
        List<Runnable> reductions = List.of(
                this::trySamples,
                this::removeNodes,
                this::removeKeys,
                () -> removeDelays(COARSE),
                this::simplifyDiskFaults,
                this::removeEvents,
                () -> parts(OpSteps::steps, OpSteps::withSteps),
                this::removeIdleClients,
                this::shortenPauses);
        ScenarioRun before;
        do {
            before = smallest();
            reductions.forEach(Runnable::run);
            if (before.equals(smallest())) {
                removeDelays(1);
            }
        } while ((!before.equals(smallest()) || smallest.allowMoreSeeds()) && smallest.continues());
    }

    /** A scenario that still splits TCP data afterwards shows that the failure needs it. */
    private void keepTcpDataWhole() {
        TestPlan plan = smallest().plan();
        if (plan.settings().environment().splitsTcp()) {
            smallest.takeAny(Stream.of(new ScenarioRun(
                    plan.with(TestOption.SPLIT_TCP, false), smallest().scenario())));
        }
    }

    /** The option also gives some runtimes more threads, so a failure may need it even without a preemption. */
    private void turnOffPreemptions() {
        TestPlan plan = smallest().plan();
        if (plan.settings().environment().preempts() && !smallest().scenario().hasPreemptions()) {
            smallest.takeAny(Stream.of(new ScenarioRun(
                    plan.with(TestOption.PREEMPT, false), smallest().scenario())));
        }
    }

    private ScenarioRun only(Predicate<Event> kept) {
        return smallest().with(events().stream().filter(kept).toList());
    }

    /** Tries only the ops that the checker blames, and all faults. This often leaves a few ops at once. */
    private void keepBlamedOps() {
        keepRequestsToOneNode();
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
        if (!smallest.takeAny(
                few.flatMap(run -> Stream.of(run.withMessages(List.of(PROMPT)), run.withMessages(late))))) {
            List<Event> begun = events().stream()
                    .filter(event -> original.isBegunBy(event, first))
                    .toList();
            ScenarioRun sameKeys = smallest().with(OpSteps.withKeys(OpSteps.keys(begun), events()));
            // Servers send other messages over TCP after each change, so rules for single ones don't match.
            smallest.takeAny(Stream.of(
                    sameKeys,
                    sameKeys.withMessages(late),
                    sameKeys.withMessages(List.of(PROMPT)),
                    smallest().withMessages(List.of(PROMPT))));
        }
    }

    /** After a crash or a hang, tries only the requests to a single node. */
    private void keepRequestsToOneNode() {
        if (original.hasLostNode()) {
            ClientAssignment clients = smallest().plan().clients();
            smallest.takeAny(clients.nodes().stream()
                    .map(node -> only(event -> event.isFault()
                            || clients.nodeOfClient(event.client()).equals(node))));
        }
    }

    /** Removes whole faults, first all that ended before the first op. */
    private void removeFaults() {
        long firstNanos = events().stream()
                .filter(event -> !event.isFault())
                .mapToLong(Event::timeNanos)
                .findFirst()
                .orElse(0);
        List<List<Event>> later = Event.faults(events()).stream()
                .filter(fault -> fault.get(fault.size() - 1).timeNanos() >= firstNanos || fault.size() == 1)
                .toList();
        smallest.takeAny(Stream.of(withFaults(later)));
        smallest.reduce(Event.faults(events()), this::withFaults, 1);
    }

    private ScenarioRun withFaults(List<List<Event>> kept) {
        Set<Event> all = kept.stream().flatMap(List::stream).collect(Collectors.toCollection(LinkedHashSet::new));
        return only(event -> !event.isFault() || all.contains(event));
    }

    /**
     * Selects late and lost messages by their times instead of their numbers, which change whenever an op is removed.
     * If the run still fails, removes more ops.
     */
    private void selectMessagesByTime() {
        Stream<List<MessageRule>> rules = Stream.concat(
                LongStream.of(SLACKS_NANOS).mapToObj(slack -> original.late(slack, LATE_NANOS)),
                LongStream.of(SLACKS_NANOS).mapToObj(slack -> original.late(slack, 0)));
        if (smallest.benefitsFromOtherSeeds() && smallest.takeAny(rules.map(smallest()::withMessages))) {
            removeKeys();
            removeEvents();
            smallest.decide();
        }
    }

    /** Removes the events after the failure. */
    private void cutAfterFailure() {
        List<Event> all = events();
        int tooShort = 0;
        int enough = quietEnding.begin(all);
        while (enough - tooShort > 1 && smallest.continues()) {
            int length = (tooShort + enough) / 2;
            boolean isEnough =
                    smallest.takeAny(Stream.of(smallest().with(quietEnding.after(all.subList(0, length), all))));
            tooShort = isEnough ? tooShort : length;
            enough = isEnough ? length : enough;
        }
    }

    /**
     * With very many ops, removing one changes all delays after it, and the failure disappears. So this tries small
     * random samples.
     */
    private void trySamples() {
        Samples samples = new Samples(smallest(), quietEnding, kind.keys());
        if (!smallest.benefitsFromOtherSeeds() || isExpensive && samples.ops() < MANY_OPS) {
            return;
        }
        int count = isExpensive ? SAMPLES_OF_PROCESSES : SAMPLES;
        boolean isTaken = false;
        for (int ops = SAMPLED_OPS; ops < samples.ops() / 2 && !isTaken; ops *= 2) {
            isTaken = smallest.takeAny(samples.draw(ops, count));
        }
        if (isTaken) {
            smallest.decide();
        }
    }

    /**
     * Removes nodes. It first tries only those that get requests from clients, and then only the first ones of each
     * role. Each role keeps at least one node.
     */
    private void removeNodes() {
        TestPlan plan = smallest().plan();
        int largestRole = plan.nodeRoles().stream().mapToInt(Role::count).max().orElseThrow();
        Stream<List<String>> first = IntStream.range(1, largestRole).mapToObj(count -> firstOfEachRole(plan, count));
        if (!smallest.takeAny(Stream.concat(Stream.of(nodesInUse(plan)), first).map(this::withNodes))) {
            smallest.reduce(plan.nodes(), this::withNodes, 1);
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

    private void simplifyDiskFaults() {
        for (int i = 0; i < events().size() && smallest.continues(); i++) {
            smallest.takeAny(DiskFaultShrinking.simpler(smallest(), i));
        }
    }

    private void removeKeys() {
        parts(OpSteps::keys, OpSteps::withKeys);
    }

    private void removeEvents() {
        parts(events -> events, (kept, events) -> kept);
    }

    private <T> void parts(
            Function<List<Event>, List<T>> parts, BiFunction<List<T>, List<Event>, List<Event>> withOnly) {
        List<Event> events = events();
        smallest.reduce(parts.apply(events), kept -> smallest().with(withOnly.apply(kept, events)), 1);
    }

    /**
     * Gives all messages the same delay, with as few exceptions as possible.
     *
     * @param parts the number of groups in which the exceptions are removed, or 1 to try each exception alone
     */
    private void removeDelays(int parts) {
        smallest.tidy();
        List<MessageRule> exceptions = smallest().scenario().messages().stream()
                .filter(rule -> !rule.equals(PROMPT))
                .toList();
        smallest.reduce(
                exceptions,
                rules -> smallest()
                        .withMessages(
                                Stream.concat(rules.stream(), Stream.of(PROMPT)).toList()),
                parts == 1 ? 1 : Math.max(1, exceptions.size() / parts));
    }

    /**
     * Shortens the time between events: first between all of them, then one by one. Rounds times to whole milliseconds.
     */
    private void shortenPauses() {
        closer(0, Integer.MAX_VALUE);
        for (int i = 0; i < events().size() && smallest.continues(); i++) {
            closer(i, i);
        }
    }

    private void closer(int from, int to) {
        List<Event> events = events();
        smallest.takeAny(LongStream.of(GAPS_MS)
                .mapToObj(gap -> smallest().with(ScenarioCompaction.closer(events, from, to, gap, quietEnding))));
    }
}
