package dev.glomers.bench.check.evidence;

import dev.glomers.bench.check.evidence.VerdictBasis.Checked;
import dev.glomers.bench.check.evidence.VerdictBasis.FaultCount;
import dev.glomers.bench.check.evidence.VerdictBasis.Operations;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultEffect;
import dev.glomers.bench.nemesis.FaultTrait;
import dev.glomers.bench.nemesis.TestedFaults;
import dev.glomers.bench.workload.CheckScope;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * What a test left behind, from which its {@link VerdictBasis} follows.
 *
 * @param nodes the number of nodes, or 0 if it is unknown
 */
public record BasisFacts(History history, TestedFaults tested, int nodes) {
    /** The basis of a valid verdict of these checks. */
    public VerdictBasis basis(TestChecks checks) {
        List<Op> invocations =
                history.clientOps().filter(op -> op.type() == OpType.INVOKE).toList();
        List<String> requests = names(invocations, checks::isRequest);
        List<String> finalRequests = names(invocations, Op::isFinal);
        List<Checked> checked = new ArrayList<>();
        Predicate<Op> isJudged = op -> false;
        for (CheckScope scope : checks.scopes()) {
            boolean isOnlyFinal = TestChecks.judgesOnlyFinalReads(scope);
            Predicate<Op> isInScope = op -> scope.requests().contains(op.f())
                    && (!isOnlyFinal || op.isFinal() || !finalRequests.contains(op.f()));
            checked.add(new Checked(checks.property(scope), count(invocations, isInScope)));
            isJudged = isJudged.or(isInScope);
        }
        checks.availabilityProperty()
                .ifPresent(property -> checked.add(new Checked(property, count(invocations, checks::isRequest))));
        List<String> judged = names(invocations, isJudged);
        List<String> succeeded = names(invocations, op -> history.end(op) == OpType.OK);
        return new VerdictBasis(
                nodes,
                checked,
                faults(),
                requests.stream().filter(name -> !judged.contains(name)).toList(),
                names(invocations, isJudged.negate()).stream()
                        .filter(judged::contains)
                        .toList(),
                judged.stream().filter(name -> !succeeded.contains(name)).toList(),
                count(invocations, Op::isFinal),
                null);
    }

    private static List<String> names(List<Op> invocations, Predicate<Op> wanted) {
        return invocations.stream()
                .filter(wanted)
                .map(Op::f)
                .distinct()
                .sorted()
                .toList();
    }

    private Operations count(List<Op> invocations, Predicate<Op> wanted) {
        List<OpType> outcomes =
                invocations.stream().filter(wanted).map(history::end).toList();
        long ok = outcomes.stream().filter(OpType.OK::equals).count();
        long failed = outcomes.stream().filter(OpType.FAIL::equals).count();
        return new Operations(ok, outcomes.size() - ok - failed, failed);
    }

    private List<FaultCount> faults() {
        SortedMap<String, FaultCount> counts = new TreeMap<>();
        for (FaultEffect effect : tested.effects().all()) {
            Fault fault = Fault.named(effect.fault());
            long times = tested.isOnlyNoted(fault)
                    ? effect.times()
                    : tested.count(fault, nodes == 0 ? Integer.MAX_VALUE : nodes);
            // The rules of a scenario hit messages without the nemesis.
            if (times > 0 || effect.times() == 0) {
                String label = (fault.has(FaultTrait.PARTITIONS) ? Fault.PARTITION : fault).label();
                counts.merge(
                        label,
                        new FaultCount(label, times, fault.haltsNodes() ? null : effect.messages()),
                        FaultCount::plus);
            }
        }
        return List.copyOf(counts.values());
    }
}
