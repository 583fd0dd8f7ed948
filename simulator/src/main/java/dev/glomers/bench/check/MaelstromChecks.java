package dev.glomers.bench.check;

import static dev.glomers.checkers.workload.Requirements.changedFrom;
import static dev.glomers.checkers.workload.Requirements.finalRead;
import static dev.glomers.checkers.workload.Requirements.succeeded;

import dev.glomers.bench.check.standin.DataType;
import dev.glomers.bench.workload.WorkloadFactory;
import dev.glomers.checkers.Checker;
import dev.glomers.checkers.workload.AdaptedCheckers;
import dev.glomers.checkers.workload.CounterBoundsChecker;
import dev.glomers.checkers.workload.FailureSentences;
import dev.glomers.checkers.workload.Guarantee;
import dev.glomers.checkers.workload.Requirements;
import dev.glomers.checkers.workload.ValueTypes;
import dev.glomers.checkers.workload.Views;

/** The checks of Maelstrom's workloads, which a user's workload can name if its ops have the same form. */
final class MaelstromChecks {

    private MaelstromChecks() {}

    /** @throws IllegalArgumentException if this is not one of {@link Checkers#workloads} */
    static CheckDefinition of(String workload) {
        CheckDefinition check = CheckDefinition.claiming("the history satisfies Maelstrom's workload " + workload)
                .checkedBy(settings -> Checkers.workloadPart(workload, settings.common()));
        return switch (workload) {
            case "broadcast" -> set(check, workload, "broadcast");
            case "g-set" -> set(check, workload, "add");
            case "g-counter", "pn-counter" ->
                check.judging("read")
                        .using("add")
                        .inWorkloads(use -> counter(use, original(workload, use)))
                        .about(DataType.COUNTER);
            case "echo" ->
                check.judging("echo")
                        .inWorkloads(use -> use.separate(FailureSentences.explainedWithoutOps(original(workload, use)))
                                .viewing(Views.namedFields("echo"))
                                .withTypes(ValueTypes.returnsFields("echo", "echo"))
                                .needing(succeeded("echo")));
            case "unique-ids" ->
                check.judging("generate")
                        .inWorkloads(
                                use -> use.separate(FailureSentences.explainedWithoutOps(AdaptedCheckers.uniqueIds()))
                                        .needing(Requirements.idsGenerated()));
            case "lin-kv" ->
                check.judging("read", "write", "cas")
                        .inWorkloads(MaelstromChecks::registers)
                        .about(DataType.REGISTER);
            case "kafka" -> transactions(check, workload);
            case "txn-list-append", "txn-rw-register" ->
                transactions(check, workload)
                        .using(DataType.TRANSACTION)
                        .withTraits(CheckTrait.NEEDS_NO_INVOCATIONS, CheckTrait.USES_CONSISTENCY_MODELS)
                        .about(DataType.TRANSACTIONS);
            default -> throw new IllegalArgumentException("the workload " + workload + " has no check");
        };
    }

    private static Checker original(String workload, CheckUse use) {
        return WorkloadFactory.create(workload, use.test()).orElseThrow().checker();
    }

    private static CheckDefinition set(CheckDefinition check, String workload, String add) {
        return check.using(add, "read")
                .inWorkloads(use ->
                        CollectionChecks.set(use.separate(FailureSentences.setFull(original(workload, use))), add))
                .about(DataType.SET);
    }

    private static Guarantee counter(CheckUse use, Checker checker) {
        Checker both = AdaptedCheckers.both(FailureSentences.finalSums(checker), new CounterBoundsChecker(true));
        return CounterCheck.integers(use.separate(both), 0)
                .needingForEachKey(finalRead())
                .needing(changedFrom("read", 0L));
    }

    /** The ops of lin-kv have keys in any case. */
    private static Guarantee registers(CheckUse use) {
        return LinearizableCheck.guarantee(
                use.settings().with(CheckerOption.MODEL, ObjectModel.CAS_REGISTER.label()), true, use.seesAllWrites());
    }

    private static CheckDefinition transactions(CheckDefinition check, String workload) {
        return check.inWorkloads(
                use -> TransactionChecks.transactions(use, FailureSentences.anomalies(original(workload, use))));
    }
}
