package dev.glomers.bench.hunt;

import dev.glomers.bench.application.PairRun;
import dev.glomers.bench.check.evidence.TestChecks;
import dev.glomers.bench.client.Exchange;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.result.FinalReads;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.support.Seed;
import dev.glomers.bench.workload.Workload;
import dev.glomers.checkers.Checks;
import dev.glomers.checkers.Obligation;
import dev.glomers.checkers.Observation;
import dev.glomers.checkers.ResultMap;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.history.LocalOps;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.history.ProgramOps;
import dev.glomers.checkers.serial.SerialChecker;
import dev.glomers.checkers.text.Secrets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** What the workload of a plan owes, and what one test has shown about it. */
public final class Obligations {
    private Obligations() {}

    /** Those that are known before any test. Built-in workloads and client programs show theirs only by their ops. */
    public static List<Obligation> of(TestPlan plan) {
        if (plan.workload().sendsPairs()) {
            return PairRun.of(plan).obligations();
        }
        if (plan.workload().definition().isEmpty()
                || plan.workload().clientProgram().isPresent()) {
            return List.of();
        }
        Workload workload = plan.workload().create(plan.forWorkload(new Seed(plan.seed())));
        List<Obligation> all = new ArrayList<>();
        workload.rule().requestNames().forEach(name -> all.add(request(name)));
        workload.finalGenerator().ifPresent(reads -> all.add(Obligation.FINAL_READ));
        if (plan.faults().hasCrashes()) {
            workload.rule().retriedWrites().forEach(name -> all.add(new Obligation(Obligation.Kind.RETRY, name)));
        }
        return all;
    }

    /** Divides the obligations at which a test can be {@linkplain #aim aimed} among tests. Empty if ops are random. */
    public static List<List<Obligation>> batches(TestPlan plan, List<Obligation> open) {
        List<Obligation> ofWorkload = open.stream()
                .filter(each ->
                        each.isOwed() && each.kind() != Obligation.Kind.VERDICT && each.kind() != Obligation.Kind.FAULT)
                .toList();
        return plan.workload().sendsPairs() && !ofWorkload.isEmpty()
                ? PairRun.of(plan).batches(ofWorkload)
                : List.of();
    }

    public static TestPlan aim(TestPlan plan, List<Obligation> batch) {
        return batch.isEmpty() ? plan : PairRun.of(plan).tryingFirst(batch);
    }

    /** What the workload has reported, and what the history shows about its other requests and its final reads. */
    public static List<Observation> observedIn(TestPlan plan, TestResult result) {
        Map<String, Boolean> hasSucceeded = new TreeMap<>();
        result.historyOrEmpty()
                .clientOps()
                .forEach(op -> hasSucceeded.merge(op.f(), op.type() == OpType.OK, Boolean::logicalOr));
        if (plan.workload().sendsPairs()) {
            List<Obligation> owed = of(plan);
            hasSucceeded.keySet().removeIf(name -> !owed.contains(request(name)));
        } else if (plan.workload().clientProgram().isPresent()) {
            ProgramOps.RESERVED.forEach(hasSucceeded::remove);
        } else if (plan.workload().definition().isEmpty()) {
            TestChecks.KAFKA_CLIENT_OPS.forEach(hasSucceeded::remove);
            LocalOps.NEVER_OK.forEach(hasSucceeded::remove);
        }
        List<Observation> all = new ArrayList<>(result.observations());
        Set<Obligation> reported = Observation.decisive(all).keySet();
        hasSucceeded.keySet().removeIf(name -> reported.contains(request(name)));
        hasSucceeded.forEach((name, isOk) -> all.add(
                isOk
                        ? Observation.passed(request(name))
                        : Observation.notTested(
                                request(name), "it never succeeded", "see its responses with glomers run")));
        result.historyOrEmpty()
                .clientOps()
                .filter(op -> op.isMarked(Exchange.RETRIED_AFTER_RESTART))
                .map(Op::f)
                .distinct()
                .forEach(name -> all.add(Observation.passed(new Obligation(Obligation.Kind.RETRY, name))));
        if (result.scene().filter(FinalReads::haveSucceeded).isPresent()) {
            all.add(Observation.passed(Obligation.FINAL_READ));
        }
        Object ignored = result.verdict()
                .map(verdict -> Edn.at(verdict.results(), Checks.WORKLOAD, SerialChecker.IGNORED))
                .orElse(null);
        for (Object field : ResultMap.items(ignored)) {
            all.add(Observation.notTested(
                    new Obligation(Obligation.Kind.FIELD, Secrets.mask(String.valueOf(field))),
                    "the check has ignored it for some pair",
                    ""));
        }
        return all;
    }

    private static Obligation request(String name) {
        return new Obligation(Obligation.Kind.REQUEST, name);
    }
}
