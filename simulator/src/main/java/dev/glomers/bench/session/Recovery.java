package dev.glomers.bench.session;

import dev.glomers.bench.explain.Explanation;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.result.EvidenceGap;
import dev.glomers.bench.result.FailureKind;
import dev.glomers.bench.support.Seed;
import dev.glomers.bench.workload.NamedWorkload;
import dev.glomers.bench.workload.Tolerance;
import dev.glomers.bench.workload.Workload;
import dev.glomers.bench.workload.WorkloadOptions;
import dev.glomers.bench.workload.Workloads;
import dev.glomers.bench.workload.generator.Generator;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.text.Warning;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Gives a system time to settle after the last op of its schedule, since waiting is cheap in virtual time. A system that
 * has settled already gets no further request.
 */
public final class Recovery {
    /** Covers the default timeouts of most job queues and connection pools. */
    private static final Duration DEFAULT_LIMIT = Duration.ofMinutes(5);
    /** A higher load adds at most this time to the limit. A real loss waits for all of it. */
    private static final long MAX_ADDED_NANOS = Duration.ofMinutes(10).toNanos();

    private final TestPlan plan;
    private final Workload workload;
    /** Zero if the test keeps Maelstrom's timing. */
    private final long limitNanos;

    private final FinalReadRetries finalReads;
    private final ServerErrorRetries serverErrors;
    private final OutageRetries outages;

    /** @param isHasty see {@link SessionSetup#shortenRecovery} */
    Recovery(TestPlan plan, Workload workload, boolean isHasty, boolean isScripted, Function<History, Verdict> checks) {
        this.plan = plan;
        this.workload = workload;
        long wantedNanos = limitNanos(plan, workload);
        this.limitNanos = isHasty ? Math.min(wantedNanos, Workloads.RECOVERY_NANOS) : wantedNanos;
        this.finalReads = new FinalReadRetries(plan, workload, limitNanos, checks);
        this.serverErrors = new ServerErrorRetries(plan, workload, limitNanos);
        this.outages = new OutageRetries(
                plan, workload, workload.tolerance().recoveryLimit().orElse(DEFAULT_LIMIT), isScripted, checks);
    }

    static long limitNanos(TestPlan plan, Workload workload) {
        boolean waitsByDefault = plan.hasServers()
                && plan.clock() == TestPlan.Clock.VIRTUAL
                && !plan.workload().isOfMaelstrom();
        return workload.tolerance()
                .recoveryLimit()
                .orElse(waitsByDefault ? DEFAULT_LIMIT : Duration.ZERO)
                .toNanos();
    }

    /**
     * The same test with a limit that suits a higher load. It shows whether what a failure misses was only queued, in a
     * system whose progress no read can see. The limit is not part of a stored plan.
     *
     * @param load the number of ops, as a multiple of the number for which the workload's limit is meant
     * @return empty if more time cannot remove this failure
     */
    public static Optional<TestPlan> withTimeFor(double load, TestPlan plan, FailureKind failure) {
        NamedWorkload named = plan.workload();
        boolean mayDisappear = failure.anomalies().keySet().stream().anyMatch(FinalReadRetries::mayBeBacklog);
        long nanos = mayDisappear ? limitNanos(plan, named.create(plan.forWorkload(new Seed(plan.seed())))) : 0;
        if (nanos == 0 || plan.clock() != TestPlan.Clock.VIRTUAL) {
            return Optional.empty();
        }
        Duration longer = Duration.ofNanos(Math.min(Math.round(load * nanos), nanos + MAX_ADDED_NANOS));
        return Optional.of(plan.toBuilder().workload(withLimit(named, longer)).build());
    }

    private static NamedWorkload withLimit(NamedWorkload named, Duration limit) {
        Function<WorkloadOptions, Workload> source = named.source()
                .andThen(workload -> workload.withTolerance(
                        new Tolerance(Optional.of(limit), workload.tolerance().onServerError())));
        return new NamedWorkload(
                named.name(),
                named.flag(),
                named.definition(),
                source,
                named.selfTest(),
                named.servers(),
                named.clientProgram(),
                named.functions(),
                Optional.empty());
    }

    /**
     * Returns the history to be judged.
     *
     * @param healing ends every kind of fault
     */
    History settle(History scheduled, Generator healing, Overtime.Continuation more) throws InterruptedException {
        Overtime test = new Overtime(plan, workload, limitNanos, healing, more);
        History history = limitNanos == 0 ? scheduled : finalReads.run(scheduled, test);
        if (workload.tolerance().onServerError() != Tolerance.OnServerError.IGNORE) {
            if (limitNanos > 0) {
                serverErrors.run(history, test);
            }
            outages.run(history, serverErrors.failingRequests(), test);
        }
        return history;
    }

    List<ServerErrors.Lasting> lastingErrors() {
        return serverErrors.lastingErrors();
    }

    Optional<EvidenceGap> outage() {
        return outages.outage();
    }

    List<Warning> warnings() {
        return finalReads.warning().stream().toList();
    }

    Optional<Explanation> explanation() {
        return finalReads.explanation();
    }
}
