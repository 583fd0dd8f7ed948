package dev.glomers.bench.hunt;

import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.support.Seed;
import dev.glomers.bench.workload.generator.OpRule;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A cluster under faults often refuses each of an operator's few requests, such as a failover. The test still has evidence
 * about its other ops, but it passes neither that request nor its faults, which may be what breaks the request.
 */
public final class RareWrites {
    /** The share of a test's writes whose requests may never succeed. */
    private static final double MAX_SHARE = 0.2;

    private RareWrites() {}

    /** Whether the test would be valid if some rare writes had succeeded once. */
    public static boolean areAllThatLacks(TestPlan plan, TestResult result) {
        if (plan.workload().sendsPairs() || !result.lacksOnlySuccesses()) {
            return false;
        }
        OpRule rule =
                plan.workload().create(plan.forWorkload(new Seed(plan.seed()))).rule();
        return areAllThatLacks(result.historyOrEmpty(), rule::isWrite);
    }

    /** Checks depend on reads and on final ops, so each kind of those must succeed. */
    private static boolean areAllThatLacks(History history, Predicate<String> isWrite) {
        Set<String> succeeded = history.clientOps()
                .filter(op -> op.type() == OpType.OK)
                .map(Op::f)
                .collect(Collectors.toCollection(TreeSet::new));
        List<Op> sent =
                history.clientOps().filter(op -> op.type() == OpType.INVOKE).toList();
        List<Op> futile =
                sent.stream().filter(op -> !succeeded.contains(op.f())).toList();
        long writes = sent.stream().map(Op::f).filter(isWrite).count();
        return !futile.isEmpty()
                && futile.size() <= MAX_SHARE * writes
                && futile.stream().allMatch(op -> isWrite.test(op.f()) && !op.isFinal());
    }
}
