package dev.glomers.bench.session.output;

import dev.glomers.bench.check.evidence.BasisFacts;
import dev.glomers.bench.check.evidence.TestChecks;
import dev.glomers.bench.check.evidence.VerdictBasis;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.process.races.Preemptions;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.support.Seed;
import dev.glomers.bench.workload.CheckScope;
import dev.glomers.bench.workload.NamedWorkload;
import dev.glomers.bench.workload.ScopedChecker;
import dev.glomers.checkers.history.Op;
import java.util.List;

/** A test that the bench has judged to be valid. */
record ValidTest(TestPlan plan, TestResult result, Preemptions preemptions) {
    /** What the verdict rests on. */
    VerdictBasis basis() {
        TestChecks checks = new TestChecks(
                scopes(), TestOption.names(plan.value(TestOption.CONSISTENCY_MODELS)), plan.availability());
        VerdictBasis basis = new BasisFacts(
                        result.historyOrEmpty(),
                        plan.tested(result.faultEffects()),
                        plan.nodes().size())
                .basis(checks);
        // Only the tracer sees whether a process has threads.
        boolean mayHaveThreads = preemptions.hasThreads() || plan.hasProcesses() && plan.clock() == TestPlan.Clock.REAL;
        return mayHaveThreads ? basis.withPreemptions(preemptions.held().size()) : basis;
    }

    private List<CheckScope> scopes() {
        NamedWorkload workload = plan.workload();
        if (workload.isOfMaelstrom()) {
            return List.of(TestChecks.ofMaelstrom(workload.flag()).orElseThrow());
        }
        // Creating a workload from a YAML file a second time has no side effects, which is not known of a user's class.
        if (workload.definition().isPresent()
                && workload.create(plan.forWorkload(new Seed(plan.seed()))).checker()
                        instanceof ScopedChecker checker) {
            return checker.scopes();
        }
        // A checker that is written in Java gets the whole history.
        List<String> requests =
                result.historyOrEmpty().clientOps().map(Op::f).distinct().toList();
        return List.of(new CheckScope("the checker of " + workload.name(), requests));
    }
}
