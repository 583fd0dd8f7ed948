package dev.glomers.bench.check;

import static dev.glomers.checkers.workload.Requirements.acknowledged;
import static dev.glomers.checkers.workload.Requirements.finalOpIfSent;
import static dev.glomers.checkers.workload.Requirements.readAfter;
import static dev.glomers.checkers.workload.Requirements.succeeded;

import dev.glomers.bench.check.standin.DataType;
import dev.glomers.checkers.EmptyResultChecker;
import dev.glomers.checkers.IdempotentChecker;
import dev.glomers.checkers.OnceChecker;
import dev.glomers.checkers.SameElementsChecker;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.ProgramOps;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.checkers.workload.Guarantee;
import dev.glomers.checkers.workload.Requirement;
import dev.glomers.checkers.workload.Requirements;
import dev.glomers.checkers.workload.ValueTypes;
import dev.glomers.checkers.workload.Views;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The checks of the effects that requests have on a whole system. */
final class EffectChecks {
    static final CheckDefinition ONCE = CheckDefinition.claiming(
                    "each request has its effect once, as the last read of effects shows")
            .judging("effects")
            .using("request")
            .checkedBy(settings -> new OnceChecker())
            .inWorkloads(EffectChecks::once)
            .about(DataType.LIST);

    static final CheckDefinition SAME = CheckDefinition.claiming("two lists have the same elements in the end")
            .judging("first", "second")
            .using("request")
            .withTraits(CheckTrait.TAKES_LIST_TO_COMPARE)
            .checkedBy(settings -> new SameElementsChecker())
            .inWorkloads(EffectChecks::same);

    static final CheckDefinition NONE = CheckDefinition.claiming("a query always comes back empty")
            .judging("read")
            .using("write")
            .withTraits(CheckTrait.TAKES_QUERIES)
            .checkedBy(settings -> new EmptyResultChecker())
            .inWorkloads(EffectChecks::none);

    static final CheckDefinition IDEMPOTENT = CheckDefinition.claiming(
                    "a request that is sent twice gets the same response")
            .withTraits(CheckTrait.KNOWS_KEYS, CheckTrait.IGNORES_VALUES)
            .checkedBy(settings -> new IdempotentChecker())
            .inWorkloads(EffectChecks::idempotent);

    private EffectChecks() {}

    /** The requests that could break the rule need not have a role. */
    private static Guarantee none(CheckUse use) {
        Predicate<History> hasNoWrites = history -> !history.has("write");
        return use.separate(use.checker())
                .viewing(Views.absentAs("read", null))
                .needing(succeeded("read"))
                .needingForEachKey(finalOpIfSent("read"))
                .needing(acknowledged("write").unless(hasNoWrites))
                .needing(readAfter("read", "write").unless(hasNoWrites));
    }

    private static Guarantee once(CheckUse use) {
        return use.separate(use.checker())
                .viewing(Views.emptyAsList("effects"))
                .withTypes(ValueTypes.returnsLists("effects"))
                .withTypes(ValueTypes.sendsDistinctValues("request"))
                .needing(acknowledged("request"))
                .needingForEachKey(finalOpIfSent("effects"))
                .needing(readAfter("effects", "request"));
    }

    private static Guarantee same(CheckUse use) {
        Guarantee guarantee = use.separate(use.checker());
        for (String list : List.of("first", "second")) {
            guarantee = guarantee
                    .viewing(Views.emptyAsList(list))
                    .withTypes(ValueTypes.returnsLists(list))
                    .needing(history -> history.clientOps().anyMatch(op -> op.isOk(list) && op.isFinal())
                            ? Optional.empty()
                            : Optional.of(new Sentences(
                                    "No final read of the " + list + " list succeeded",
                                    ProgramOps.fixForFinalOps(history, "give its request at-end: only"))));
        }
        return guarantee.needing(Requirement.of(
                history -> history.clientOps()
                        .anyMatch(op -> op.isOk("first") && op.value() instanceof List<?> list && !list.isEmpty()),
                "Both lists are empty, so they cannot disagree",
                "add a request that fills them"));
    }

    /** Beside another check, which judges the effects, it is enough that the responses agree. */
    private static Guarantee idempotent(CheckUse use) {
        return use.together(use.checker())
                .needing(Requirements.repeatedRequest())
                .needing(Requirements.answersVary().unless(history -> !use.isOnlyCheck()));
    }
}
