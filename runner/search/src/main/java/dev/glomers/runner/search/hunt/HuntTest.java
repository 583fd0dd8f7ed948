package dev.glomers.runner.search.hunt;

import dev.glomers.bench.hunt.AddedLatency;
import dev.glomers.bench.hunt.Hunt;
import dev.glomers.bench.hunt.Obligations;
import dev.glomers.bench.hunt.RareWrites;
import dev.glomers.bench.hunt.Sweeps;
import dev.glomers.bench.input.PlanFlags;
import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultEffects;
import dev.glomers.bench.nemesis.TestedFaults;
import dev.glomers.bench.nemesis.avoid.FaultPattern;
import dev.glomers.bench.nemesis.coverage.InjectionCounts;
import dev.glomers.bench.plan.FaultPlan;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.result.FailureKind;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.scenario.Event;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.session.Recovery;
import dev.glomers.checkers.Obligation;
import dev.glomers.checkers.text.Warning;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Expectation;
import dev.glomers.runner.run.CellTask;
import dev.glomers.runner.run.Grading;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.LongStream;

/**
 * The test that a hunt runs for a cell and a seed.
 *
 * @param conditions the options that the hunt has changed; empty if it runs the cell as it is
 * @param expected the cell whose expectations apply. It has no limits if the conditions differ
 * @param mayTimeOut whether the changed conditions can keep a correct node from responding in time
 * @param load the number of ops, as a multiple of that of the cell
 */
public record HuntTest(
        PreparedTest test, SortedMap<String, String> conditions, Cell expected, boolean mayTimeOut, double load) {
    /** The load, the latencies and the faults of a hunt can cause these in a correct system. */
    private static final Set<Warning.Kind> OF_CONDITIONS = EnumSet.of(
            Warning.Kind.UNANSWERED,
            Warning.Kind.TIMEOUTS,
            Warning.Kind.IDLE_NODES,
            Warning.Kind.BUSY_NODE,
            Warning.Kind.LATE_RESPONSES);

    /** Every hunt has shown its timings of faults within so many seeds. */
    private static final int SEEDS_OF_A_CYCLE = 8;

    /** @param method how to choose the conditions; {@code seeds} to use those of the cell */
    static HuntTest of(Cell cell, long seed, String method) {
        return of(cell, cell.test(seed), seed, named(method));
    }

    static HuntTest sweep(Cell cell, long seed) {
        return of(cell, cell.test(seed), seed, Sweeps::play);
    }

    private static Hunt named(String method) {
        return Objects.requireNonNull(Hunt.byName().get(method), method);
    }

    private static HuntTest of(Cell cell, PreparedTest usual, long seed, Hunt hunt) {
        TestPlan drawn = mayVary(cell, seed) ? hunt.play(usual.plan(), seed) : usual.plan();
        if (drawn.equals(usual.plan())) {
            return unvaried(cell, usual);
        }
        // Neither preemptions nor a longer warm-up make a correct node late.
        boolean mayTimeOut = !drawn.equals(usual.plan()
                .with(TestOption.PREEMPT, true)
                .with(TestOption.NEMESIS_WARMUP, drawn.value(TestOption.NEMESIS_WARMUP)));
        double load = ops(drawn) / Math.max(1, ops(usual.plan()));
        return new HuntTest(usual.withPlan(drawn), PlanFlags.hunted(drawn), cell.withoutLimits(), mayTimeOut, load);
    }

    /** Whether a hunt gives the cell tests in episodes. */
    static boolean hasEpisodes(Cell cell, String method) {
        return LongStream.rangeClosed(1, SEEDS_OF_A_CYCLE)
                .mapToObj(seed -> of(cell, seed, method).test())
                .anyMatch(test -> test.scenario().isEmpty()
                        && test.plan().faults().timing().followsTest());
    }

    static HuntTest unvaried(Cell cell, PreparedTest test) {
        return new HuntTest(test, Collections.emptySortedMap(), cell, false, 1);
    }

    /** Whether the test avoids the points that earlier ones have struck. Tests in this JVM are too cheap to gain by that. */
    boolean learns() {
        return isVaried()
                && test.plan().hasProcesses()
                && test.plan().faults().timing().followsTest();
    }

    HuntTest knowing(InjectionCounts injections) {
        return injections.equals(InjectionCounts.NONE)
                ? this
                : withPlan(test.plan().with(TestOption.NEMESIS_LEDGER, injections.text()));
    }

    /** A test with the user's own settings avoids nothing. */
    boolean mayAvoid() {
        return isVaried() && test.plan().canAvoidFaults();
    }

    HuntTest avoiding(List<FaultPattern> causes) {
        List<String> kinds = causes.stream()
                .filter(FaultPattern::isWholeKind)
                .map(FaultPattern::fault)
                .toList();
        List<FaultPattern> narrow = new ArrayList<>(test.plan().faults().avoided());
        causes.stream()
                .filter(cause -> !cause.isWholeKind() && !narrow.contains(cause))
                .forEach(narrow::add);
        HuntTest guarded = narrow.isEmpty()
                ? this
                : withPlan(test.plan().with(TestOption.NEMESIS_AVOID, FaultPattern.textOf(narrow)));
        return guarded.without(kinds).orElse(guarded);
    }

    HuntTest aimedAt(List<Obligation> batch) {
        return withPlan(Obligations.aim(test.plan(), batch));
    }

    /** A test that has the user's own settings runs as long as they say. */
    boolean mayWindDown() {
        return isVaried() && test.plan().hasProcesses();
    }

    boolean windsDown() {
        return !test.plan().value(TestOption.WIND_DOWN).isEmpty();
    }

    /** The test with what the CPU time has decided in this run: when it wound down, and what a start cost. */
    HuntTest asRun(TestPlan actual) {
        Map<TestOption, String> decided = new TreeMap<>(actual.values());
        decided.keySet().retainAll(List.of(TestOption.WIND_DOWN, TestOption.START_COST));
        return decided.isEmpty() ? this : withPlan(test.plan().with(decided));
    }

    private HuntTest withPlan(TestPlan plan) {
        return new HuntTest(test.withPlan(plan), conditions, expected, mayTimeOut, load);
    }

    /** The test with another plan, whose options are reported as its conditions. */
    HuntTest withConditions(TestPlan plan) {
        return new HuntTest(test.withPlan(plan), PlanFlags.hunted(plan), expected, mayTimeOut, load);
    }

    private static double ops(TestPlan plan) {
        return plan.rate() * plan.timeLimitSeconds();
    }

    /**
     * The same test without these faults, which shows whether a failure needs them. Empty if it has none of them, or if
     * its scenario or its expected failure rests on them.
     */
    Optional<HuntTest> without(Collection<String> faults) {
        FaultPlan all = test.plan().faults();
        List<Fault> left = all.kinds().stream()
                .filter(fault -> !faults.contains(fault.label()))
                .toList();
        if (left.equals(all.kinds()) || test.scenario().isPresent() || mustFail(expected)) {
            return Optional.empty();
        }
        TestPlan plan = test.plan().withFaults(all.withKinds(left));
        SortedMap<String, String> changed = new TreeMap<>(PlanFlags.hunted(plan));
        changed.putIfAbsent(TestOption.NEMESIS.label(), "none");
        return Optional.of(new HuntTest(test.withPlan(plan), changed, expected.withoutLimits(), mayTimeOut, load));
    }

    /** The same test with more time to settle. Empty unless the hunt's own load may have caused the failure. */
    Optional<HuntTest> withTimeForBacklog(FailureKind failure) {
        return load <= 1
                ? Optional.empty()
                : Recovery.withTimeFor(load, test.plan(), failure).map(this::withPlan);
    }

    /** Empty unless the hunt's own latency may have caused the failure. */
    Optional<AddedLatency> suspectedLatency(TestResult result) {
        if (!isVaried()) {
            return Optional.empty();
        }
        AddedLatency latency =
                new AddedLatency(test.plan(), expected.test(test.plan().seed()).plan());
        return latency.mayExplain(result) ? Optional.of(latency) : Optional.empty();
    }

    /** The faults that have affected a node. If the test ended early and left no history, all of its faults may have. */
    List<String> faultsIn(TestResult result) {
        return faultsIn(result, TestedFaults::new);
    }

    /** Those of them that a pass says something about. */
    List<String> testedFaultsIn(TestResult result) {
        return faultsIn(result, test.plan()::tested);
    }

    private List<String> faultsIn(TestResult result, Function<FaultEffects, TestedFaults> counted) {
        TestPlan plan = test.plan();
        List<String> faults = new ArrayList<>(plan.faults().labels());
        test.scenario().ifPresent(scenario -> faults.addAll(faultsOf(scenario)));
        List<String> missed = result.history().stream()
                .flatMap(history -> counted
                        .apply(result.faultEffects())
                        .missed(faults, plan.nodes().size())
                        .stream())
                .map(TestedFaults.Missed::name)
                .toList();
        return faults.stream()
                .distinct()
                .filter(fault -> !missed.contains(fault))
                .toList();
    }

    /** How often each fault took effect. A fault that the experiment could not even list is left out. */
    Map<String, Long> injectionsIn(TestResult result) {
        TestedFaults effects = test.plan().tested(result.faultEffects());
        Map<String, Long> injections = new TreeMap<>();
        for (Fault fault : Fault.values()) {
            long count = effects.count(fault, test.plan().nodes().size());
            if (count > 0 || couldHave(fault)) {
                injections.put(fault.label(), count);
            }
        }
        return injections;
    }

    private boolean couldHave(Fault fault) {
        return !test.plan().workload().sendsPairs() || fault == Fault.KILL || fault == Fault.POWER_FAILURE;
    }

    static List<String> faultsOf(Scenario scenario) {
        return scenario.events().stream()
                .filter(Event::isFault)
                .flatMap(event -> Fault.begunBy(event.f()).stream())
                .map(Fault::label)
                .distinct()
                .toList();
    }

    /** The faults that the cell asks for. A scenario has faults of its own. */
    static List<String> faultsOf(Cell cell, PreparedTest test) {
        return test.scenario().isPresent()
                ? List.of()
                : CellTask.faults(cell).stream()
                        .filter(fault -> Fault.of(fault).isPresent())
                        .distinct()
                        .toList();
    }

    /** The faults of the cell that have affected no node. Unless the test has failed, also kills of only idle nodes. */
    List<String> missedFaults(TestResult result) {
        List<String> struck = result.hasFoundNothing() ? testedFaultsIn(result) : faultsIn(result);
        return faultsOf(expected, test).stream()
                .filter(fault -> !struck.contains(fault))
                .toList();
    }

    /** The warnings that the hunt has not caused itself. It judges missed faults and untried pairs over all tests. */
    List<String> warningsOf(TestResult result) {
        return result.warnings().stream()
                .filter(warning -> !isVaried() || !OF_CONDITIONS.contains(warning.kind()))
                .filter(warning -> warning.kind() != Warning.Kind.DEFERRED_PAIRS)
                .filter(warning -> warning.kind() != Warning.Kind.UNTESTED_FAULT)
                .map(Warning::text)
                .map(text -> "seed " + test.plan().seed() + ": " + text)
                .toList();
    }

    /** Limits apply only to unchanged cells. If there are any, every second test leaves the cell unchanged. */
    private static boolean mayVary(Cell cell, long seed) {
        boolean isScenario = cell.parameters().containsKey("scenario");

        boolean hasLimits = !cell.withoutLimits().equals(cell);
        return !isScenario && !mustFail(cell) && !(hasLimits && seed % 2 == 1);
    }

    static boolean mustFail(Cell cell) {
        return cell.expectations().stream()
                .anyMatch(
                        each -> each instanceof Expectation.Verdict verdict && verdict.expected() != CellStatus.VALID);
    }

    /** A hunt reports only what it can blame on the nodes, and not on the machine or on its own conditions. Such an excuse passes nothing. */
    boolean isFailure(Grading grading) {
        if (grading.hasPassed() || grading.isInconclusive()) {
            return false;
        }
        TestResult result = grading.result().test();
        boolean mayBeOfConditions = (mayTimeOut || lacksRareWritesUnderFaults(result))
                && grading.failure().isOnlyMissingReplies()
                && result.lastingGap().isEmpty();
        return !mayBeOfConditions;
    }

    /** Faults may leave a rare write only one fair chance, and a correct system can refuse that one, as in a conflict. */
    private boolean lacksRareWritesUnderFaults(TestResult result) {
        return isVaried() && !test.plan().faults().isEmpty() && RareWrites.areAllThatLacks(test.plan(), result);
    }

    boolean isVaried() {
        return !conditions.isEmpty();
    }

    /** @param other a test of the same workload and node, with the same seed */
    boolean isSameTest(HuntTest other) {
        TestPlan ours = test.plan();
        TestPlan theirs = other.test.plan();
        return ours.values().equals(theirs.values())
                && ours.nodes().equals(theirs.nodes())
                && ours.concurrency() == theirs.concurrency()
                && expected.expectations().equals(other.expected.expectations());
    }
}
