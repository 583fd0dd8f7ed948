package dev.glomers.runner.results;

import dev.glomers.bench.basis.TestChecks;
import dev.glomers.bench.basis.VerdictBasis;
import dev.glomers.bench.explain.Explanation;
import dev.glomers.bench.explain.Explanation.Kind;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.run.FinishedTest;
import dev.glomers.bench.session.AssertionCoverage;
import dev.glomers.bench.session.Status;
import dev.glomers.bench.session.TestResult;
import dev.glomers.bench.shrink.FailureKind;
import dev.glomers.bench.store.Store;
import dev.glomers.bench.workload.CheckScope;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.advice.Advice;
import dev.glomers.checkers.advice.Warning;
import dev.glomers.checkers.history.History;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.CellWarning;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The result of a test that the bench ran in this JVM. Of the store, only the logs that the nodes wrote are read. */
public record BenchResult(FinishedTest test, TestContext context) implements ResultSource {
    @Override
    public Findings findings() {
        TestResult result = test.result();
        List<Warning> events = new ArrayList<>();
        result.earlyEnd()
                .ifPresent(crash -> events.add(new Warning(
                        crash.kind() == Kind.LATE_START ? Warning.Kind.LATE_START : Warning.Kind.CRASH,
                        crash.node(),
                        crash.text())));
        result.warnings().stream()
                .filter(warning -> warning.kind().compareTo(Warning.Kind.ISOLATION) < 0)
                .forEach(events::add);
        NodeLogs logs = new NodeLogs(test.store().map(Store::directory));
        TestObservations observed = new TestObservations(result.scene(), events, logs, LoggedCauses.NONE, context);
        FindingsBuilder builder = new FindingsBuilder(
                observed, EdnMap.of(result.verdict().map(Verdict::toEdn).orElse(null)), result.evidence());
        for (Warning warning : result.warnings()) {
            // Of a rate of 0, the experiment's reader has already warned.
            if (test.plan().rate() > 0 || !test.request().notes().contains(warning.text())) {
                boolean isBusyMachine = warning.kind() == Warning.Kind.BUSY_MACHINE;
                builder.addRemark(new CellWarning(
                        isBusyMachine ? CellWarning.Kind.BUSY_MACHINE : CellWarning.Kind.OTHER, warning.text()));
            }
        }
        if (result.verdict().isEmpty()) {
            return builder.build(CellStatus.CRASHED, builder.causes().first().orElseThrow());
        }
        // Missing evidence and missed faults are graded later, for all harnesses.
        if (result.hasFoundNothing()) {
            return builder.build(CellStatus.VALID, "");
        }
        if (result.status() == Status.UNKNOWN
                && result.first(Kind.MISSING_EVIDENCE).isPresent()) {
            return builder.withGaps(
                    status(result.verdict().get().validity()), result.evidence().gaps());
        }
        return builder.build(
                status(result.status()),
                result.explanations().stream()
                        .filter(explanation -> explanation.kind() != Kind.PICTURE)
                        .map(Explanation::text)
                        .reduce("", Advice::more));
    }

    public static CellStatus status(Status status) {
        return switch (status) {
            case VALID -> CellStatus.VALID;
            case INVALID, HUNG -> CellStatus.INVALID;
            case UNKNOWN -> CellStatus.UNKNOWN;
            case CRASHED -> CellStatus.CRASHED;
        };
    }

    public static CellStatus status(Validity validity) {
        return switch (validity) {
            case VALID -> CellStatus.VALID;
            case INVALID -> CellStatus.INVALID;
            case UNKNOWN -> CellStatus.UNKNOWN;
        };
    }

    @Override
    public FailureKind failureKind() {
        return FailureKind.of(test.result());
    }

    @Override
    public boolean hasGrounds() {
        return test.result().hasGrounds();
    }

    @Override
    public AssertionCoverage coverage() {
        return test.result().coverage();
    }

    @Override
    public Optional<VerdictBasis> basis() {
        Optional<VerdictBasis> basis = test.result().basis();
        if (basis.isPresent()) {
            return basis.filter(known -> !known.checks().isEmpty());
        }
        // The bench gives no basis if evidence is missing. Such a test gets the basis that a test of Maelstrom would
        // get.
        TestPlan plan = test.plan();
        if (!plan.workload().isOfMaelstrom() || test.request().scenario().isPresent()) {
            return Optional.empty();
        }
        return test.result().history().map(history -> basisWithoutMessages(plan, history));
    }

    private static VerdictBasis basisWithoutMessages(TestPlan plan, History history) {
        List<CheckScope> scopes =
                TestChecks.ofMaelstrom(plan.workload().flag()).stream().toList();
        List<String> models = TestOption.names(plan.value(TestOption.CONSISTENCY_MODELS));
        return new dev.glomers.bench.basis.TestEvidence(history, plan.nodes().size(), Optional.empty())
                .basis(new TestChecks(scopes, models, plan.availability()));
    }

    @Override
    public List<String> costs() {
        return test.result().metrics().costs();
    }
}
