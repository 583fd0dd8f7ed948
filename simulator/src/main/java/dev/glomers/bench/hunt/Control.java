package dev.glomers.bench.hunt;

import dev.glomers.bench.application.PairRun;
import dev.glomers.bench.explain.Signature;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultTiming;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.result.FailureKind;
import dev.glomers.bench.result.ObservedKinds;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.session.ControlCourse;
import dev.glomers.bench.session.Session;
import dev.glomers.bench.session.SessionObserver;
import dev.glomers.bench.session.SessionSetup;
import dev.glomers.bench.support.Enumeration;
import dev.glomers.checkers.Anomaly;
import dev.glomers.checkers.AnomalyKind;
import dev.glomers.checkers.Checks;
import dev.glomers.checkers.ClientExitChecker;
import dev.glomers.checkers.ConvergenceChecker;
import dev.glomers.checkers.EmptyResultChecker;
import dev.glomers.checkers.LeaderChecker;
import dev.glomers.checkers.SameElementsChecker;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.serial.SerialChecker;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A positive control: a short test that loses acknowledged writes on purpose, to show whether the workload's check would
 * notice that. Its anomalies say nothing about the system.
 *
 * <p>Most workloads notice a single small loss. Only the others get further tests with more losses, since later
 * writes can cover one by chance.
 */
public final class Control {
    private static final List<Fault> CRASHES = List.of(Fault.KILL, Fault.POWER_FAILURE);
    private static final ControlCourse.Shape QUICK = new ControlCourse.Shape(1, 10, false);
    private static final ControlCourse.Shape THOROUGH = new ControlCourse.Shape(5, 20, true);

    /** Maelstrom's lin-kv has few keys, five values and no final reads, so it misses most single losses. */
    private static final ControlCourse.Shape PERSISTENT = new ControlCourse.Shape(25, 10, true);

    /** A client program works until its time limit, however early the loss comes. */
    private static final long QUICK_SECONDS = 10;

    /** A system that has not settled yet shows these even to a check that would miss a lost write. */
    private static final List<AnomalyKind> OF_UNSETTLED_SYSTEMS = List.of(
            ConvergenceChecker.DIVERGENCE,
            LeaderChecker.TWO_LEADERS,
            SameElementsChecker.UNMATCHED_ELEMENT,
            EmptyResultChecker.NONEMPTY_RESULT);

    public enum Outcome {
        NOTICED,
        NOT_NOTICED,
        NOTHING_TO_LOSE,
        UNDECIDED
    }

    /** @param detail the anomaly if the loss was noticed, the files if it was not, and a clause with the reason if that is undecided */
    public record Result(Outcome outcome, String detail) {
        public static Result undecided(String reason) {
            return new Result(Outcome.UNDECIDED, reason);
        }
    }

    private final TestPlan plan;
    private final Predicate<Signature> isKnown;

    /** @param isKnown whether the system has a failure anyway, so that it is no sign of the loss */
    public Control(TestPlan plan, Predicate<Signature> isKnown) {
        this.plan = plan;
        this.isKnown = isKnown;
    }

    /** Whether the plan's tests crash nodes, and so claim that their data survives. */
    public static boolean appliesTo(TestPlan plan) {
        return plan.workload().sendsPairs()
                ? PairRun.of(plan).hasCrashes()
                : !Collections.disjoint(plan.faults().kinds(), CRASHES);
    }

    public Result run() {
        Result result = runTest(QUICK);
        boolean isOpen = result.outcome == Outcome.NOT_NOTICED || result.outcome == Outcome.UNDECIDED;
        if (isOpen && !plan.workload().sendsPairs()) {
            result = runTest(THOROUGH);
        }
        return result.outcome == Outcome.NOT_NOTICED && plan.workload().isOfMaelstrom() ? runTest(PERSISTENT) : result;
    }

    private Result runTest(ControlCourse.Shape shape) {
        boolean isQuick = shape.equals(QUICK);
        TestPlan test = plan.with(TestOption.NEMESIS_SCRIPT, "").with(TestOption.WIND_DOWN, "");
        test = test.withFaults(
                test.faults().withKinds(List.of(Fault.POWER_FAILURE)).withTiming(FaultTiming.CLOCK));
        if (isQuick && plan.workload().clientProgram().isPresent()) {
            test = test.with(TestOption.TIME_LIMIT, Math.min(QUICK_SECONDS, plan.timeLimitSeconds()));
        }
        Observer observer = new Observer(shape);
        TestResult result = Session.run(test, Optional.empty(), observer);
        return judge(result, observer.course().facts(), isQuick);
    }

    private final class Observer implements SessionObserver {
        private final ControlCourse.Shape shape;
        private @Nullable ControlCourse course;

        Observer(ControlCourse.Shape shape) {
            this.shape = shape;
        }

        ControlCourse course() {
            return Objects.requireNonNull(course);
        }

        @Override
        public void prepare(SessionSetup setup) {
            course = new ControlCourse(setup.plan(), victims(), shape);
            setup.loseData(course);
            if (shape.equals(QUICK)) {
                setup.shortenRecovery();
            }
        }

        @Override
        public void op(Op op) {
            course().observe(op);
        }
    }

    /** All nodes, except for clients that the plan never crashes, since those remember what was acknowledged. */
    private List<String> victims() {
        boolean hasClientNodes = plan.workload().clientService().isPresent();
        return plan.nodes().stream()
                .filter(node -> !hasClientNodes || !plan.roleOf(node).servesClients() || isCrashedByPlan(node))
                .toList();
    }

    private boolean isCrashedByPlan(String node) {
        return plan.faults().kinds().stream()
                .filter(CRASHES::contains)
                .anyMatch(crash -> plan.victims().of(crash).contains(node));
    }

    private Result judge(TestResult result, ControlCourse.Facts facts, boolean isQuick) {
        if (!facts.unreadyNodes().isEmpty()) {
            return Result.undecided(Enumeration.and(facts.unreadyNodes()) + " did not start again after the loss");
        }
        if (result.verdict().isEmpty()) {
            return Result.undecided("the test ended early (" + failureOf(result) + ")");
        }
        if (facts.losses() == 0) {
            return Result.undecided("no op succeeded while syncs were ignored");
        }
        List<Signature> signs = result.anomalies().stream()
                .filter(anomaly -> showsLoss(anomaly, isQuick))
                .flatMap(anomaly -> FailureKind.signaturesOf(anomaly).stream())
                .toList();
        if (!signs.isEmpty()) {
            return signs.stream()
                    .filter(isKnown.negate())
                    .findFirst()
                    .map(sign -> new Result(Outcome.NOTICED, sign.kind()))
                    .orElse(Result.undecided("the check reported only " + signs.get(0) + ", which is a known failure"));
        }
        if (!facts.hasUndoneChanges()) {
            return new Result(Outcome.NOTHING_TO_LOSE, "");
        }
        if (!facts.hasOpsAfterLoss()) {
            return Result.undecided("no op succeeded after the loss");
        }
        return result.hasFoundNothing()
                ? new Result(Outcome.NOT_NOTICED, some(facts.changedFiles()))
                : Result.undecided("the test neither passed nor showed wrong data (" + failureOf(result) + ")");
    }

    /** Errors and missing responses show only that the system was down. */
    private boolean showsLoss(Anomaly anomaly, boolean isQuick) {
        AnomalyKind kind = anomaly.kind();
        if (plan.workload().sendsPairs()) {
            return kind.equals(SerialChecker.LOST_DATA);
        }
        if (kind.equals(ClientExitChecker.CLIENT_FAILED)) {
            // The program may also fail because of an outage that its own tests never have.
            return victims().stream().allMatch(this::isCrashedByPlan);
        }
        return List.of(Checks.WORKLOAD, ObservedKinds.ASSERTIONS).contains(anomaly.part())
                && kind.category() != AnomalyKind.Category.PROGRESS
                && !(isQuick && OF_UNSETTLED_SYSTEMS.contains(kind));
    }

    private static String failureOf(TestResult result) {
        FailureKind failure = FailureKind.of(result);
        return failure.signatures().stream()
                .findFirst()
                .map(Signature::toString)
                .orElse("too little evidence");
    }

    private static String some(List<String> files) {
        return files.size() <= 1 ? String.join("", files) : files.get(0) + " and other files";
    }
}
