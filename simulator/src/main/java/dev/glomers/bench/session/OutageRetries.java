package dev.glomers.bench.session;

import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.result.EvidenceGap;
import dev.glomers.bench.result.FinalReads;
import dev.glomers.bench.result.Outages;
import dev.glomers.bench.sim.Seconds;
import dev.glomers.bench.workload.Workload;
import dev.glomers.bench.workload.generator.Plan;
import dev.glomers.checkers.AnomalyKind;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Sends each of the {@link DownRequests} until the system serves it or the limit is reached. */
final class OutageRetries {
    private final TestPlan plan;
    private final Workload workload;
    private final Function<History, Verdict> checks;
    private final Duration limit;
    private final boolean isScripted;
    /** The requests that were still not served at the limit. */
    private final List<String> down = new ArrayList<>();

    OutageRetries(
            TestPlan plan, Workload workload, Duration limit, boolean isScripted, Function<History, Verdict> checks) {
        this.plan = plan;
        this.workload = workload;
        this.limit = limit;
        this.isScripted = isScripted;
        this.checks = checks;
    }

    /** @param judged the requests that are already known to fail for good */
    void run(History history, List<String> judged, Overtime test) throws InterruptedException {
        if (plan.clock() != TestPlan.Clock.VIRTUAL || !maySendMore() || limit.isZero()) {
            return;
        }
        DownRequests found = new DownRequests(TestScene.of(plan, history));
        List<Op> requests = found.invocations().stream()
                .filter(op -> !judged.contains(op.f()))
                // A request that only follows another one cannot be sent alone.
                .filter(op -> workload.rule()
                        .problem(null, Plan.invoke(op.f(), op.value()))
                        .isEmpty())
                .toList();
        // A node may leave out one request of a built-in workload, or answer it with any error.
        boolean isJudged = !workload.rule().requestNames().isEmpty() || found.areAll();
        if (!isJudged || requests.isEmpty() || failsAnyway(history)) {
            return;
        }
        long deadlineNanos = Overtime.lastNanos(test.endFaults(history), op -> true) + limit.toNanos();
        for (Op request : requests) {
            if (staysDown(request, deadlineNanos, test)) {
                down.add(request.f());
            }
        }
        if (down.size() < requests.size() || !found.areAll()) {
            // While others are served, a request that has never succeeded may be one that the system always refuses.
            down.removeIf(function -> history.clientOps().noneMatch(op -> op.isOk(function)));
        }
    }

    /** Further requests would change what a built-in workload measures, so only a hunt's faults or a scenario allow them. */
    private boolean maySendMore() {
        return !workload.rule().requestNames().isEmpty()
                || plan.hasProcesses() && (isScripted || !plan.faults().timing().isScheduled());
    }

    private boolean failsAnyway(History history) {
        boolean lacksFinalRead =
                history.clientOps().anyMatch(Op::isFinal) && !FinalReads.haveSucceeded(TestScene.of(plan, history));
        return lacksFinalRead
                || checks.apply(history).anomalies().stream()
                        .anyMatch(anomaly -> anomaly.kind().category() != AnomalyKind.Category.PROGRESS);
    }

    /** Each client tries, since only one node may be the leader. */
    private boolean staysDown(Op request, long deadlineNanos, Overtime test) throws InterruptedException {
        Op last = request;
        for (long pauseNanos = Overtime.SHORT_PAUSE_NANOS;
                last.timeNanos() < deadlineNanos;
                pauseNanos = test.longer(pauseNanos)) {
            for (int client = 0; client < plan.concurrency(); client++) {
                Op next = test.sendAgain(request, client, client == 0 ? pauseNanos : 0)
                        .completion();
                // Without a new op, the test has ended because its nodes have crashed.
                if (next.index() <= last.index() || !Outages.isOutage(next)) {
                    return false;
                }
                last = next;
            }
        }
        return true;
    }

    /** Present if the system has not served some of its requests again. */
    Optional<EvidenceGap> outage() {
        String sentence = "The system did not recover: no %s succeeded within %s after the last fault had ended."
                .formatted(String.join(" or ", down), Seconds.shown(limit.toNanos()));
        return down.isEmpty() ? Optional.empty() : Optional.of(new EvidenceGap(EvidenceGap.Kind.NO_RECOVERY, sentence));
    }
}
