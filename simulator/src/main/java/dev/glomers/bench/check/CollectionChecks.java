package dev.glomers.bench.check;

import static dev.glomers.checkers.workload.Requirements.acknowledged;
import static dev.glomers.checkers.workload.Requirements.changedFrom;
import static dev.glomers.checkers.workload.Requirements.finalOpIfSent;
import static dev.glomers.checkers.workload.Requirements.finalRead;
import static dev.glomers.checkers.workload.Requirements.readAfter;
import static dev.glomers.checkers.workload.Requirements.succeeded;
import static dev.glomers.checkers.workload.Requirements.writeObserved;

import dev.glomers.bench.check.standin.DataType;
import dev.glomers.checkers.AppendOnlyChecker;
import dev.glomers.checkers.CausalReverseChecker;
import dev.glomers.checkers.CheckerWrapper;
import dev.glomers.checkers.SetChecker;
import dev.glomers.checkers.SetFullChecker;
import dev.glomers.checkers.SetWithRemovalChecker;
import dev.glomers.checkers.workload.FailureSentences;
import dev.glomers.checkers.workload.Guarantee;
import dev.glomers.checkers.workload.LastReadsChecker;
import dev.glomers.checkers.workload.ValueTypes;
import dev.glomers.checkers.workload.Views;
import java.util.List;
import java.util.function.UnaryOperator;

/** The checks of sets and logs, whose reads return all elements. */
final class CollectionChecks {
    static final CheckDefinition SET = CheckDefinition.claiming("the last read shows all elements, and no others")
            .judging("read")
            .using("add")
            .checkedBy(settings -> new SetChecker())
            .inWorkloads(use -> set(use.separate(new LastReadsChecker()), "add"))
            .about(DataType.SET);

    static final CheckDefinition SET_FULL = setFull(UnaryOperator.identity())
            // In a user's workload, each final read counts even without the strict checks.
            .inWorkloads(use -> set(
                    use.separate(FailureSentences.setFull(
                            setFull(SetFullChecker::withEachFinalRead).judge(use.settings()))),
                    "add",
                    "broadcast"))
            .about(DataType.SET);

    static final CheckDefinition SET_WITH_REMOVAL = CheckDefinition.claiming(
                    "the last reads agree, and show what was added after all removals had ended")
            .judging("read")
            .using("add", "remove")
            .checkedBy(settings -> new SetWithRemovalChecker())
            .inWorkloads(use -> lists(use.separate(use.checker()), "add")
                    .needingForEachKey(finalRead())
                    .needing(changedFrom("read", List.of())))
            .about(DataType.SET);

    static final CheckDefinition APPEND_ONLY = CheckDefinition.claiming(
                    "entries of a log keep their places, and none is lost")
            .judging("read")
            .using("append")
            .checkedBy(settings -> new AppendOnlyChecker())
            .inWorkloads(use -> lists(use.separate(use.checker()), "append")
                    .withTypes(ValueTypes.sendsDistinctValues("append"))
                    .needingForEachKey(finalRead()))
            .about(DataType.LIST);

    static final CheckDefinition CAUSAL_REVERSE = CheckDefinition.claiming(
                    "a read that shows a write also shows all writes that had ended before it")
            .judging("read")
            .using("write")
            .checkedBy(settings -> FailureSentences.explained(new CausalReverseChecker()))
            .inWorkloads(use -> lists(use.separate(use.checker()), "write")
                    .withTypes(ValueTypes.sendsDistinctValues("write"))
                    .needing(succeeded("read"))
                    .needing(writeObserved("read", "write")))
            .about(DataType.LIST);

    private CollectionChecks() {}

    private static CheckDefinition setFull(UnaryOperator<SetFullChecker> variant) {
        return CheckDefinition.claiming("each element is in all reads from some time on")
                .judging("read")
                .using("add", "broadcast")
                .checkedBy(settings -> CheckerWrapper.choosing(history -> settings.strictly(
                        variant.apply(SetFullChecker.of(history.has("broadcast") ? "broadcast" : "add")))));
    }

    /** What each check needs whose reads return all elements. */
    static Guarantee lists(Guarantee collection, String... writes) {
        return collection
                .viewing(Views.emptyAsList("read"))
                .withTypes(ValueTypes.returnsLists("read"))
                .needing(acknowledged(writes));
    }

    static Guarantee set(Guarantee collection, String... adds) {
        return lists(collection, adds).needingForEachKey(finalOpIfSent("read")).needing(readAfter("read", adds));
    }
}
