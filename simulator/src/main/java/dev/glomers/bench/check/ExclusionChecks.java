package dev.glomers.bench.check;

import static dev.glomers.checkers.workload.Requirements.succeeded;

import dev.glomers.bench.check.standin.DataType;
import dev.glomers.checkers.LeaderChecker;
import dev.glomers.checkers.LockChecker;
import dev.glomers.checkers.OwnerChecker;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.workload.Guarantee;
import dev.glomers.checkers.workload.Locks;
import dev.glomers.checkers.workload.Requirement;
import dev.glomers.checkers.workload.Requirements;
import dev.glomers.checkers.workload.ValueTypes;
import dev.glomers.checkers.workload.Views;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The checks that something has one holder at a time. */
final class ExclusionChecks {
    static final CheckDefinition LOCK = CheckDefinition.claiming("a lock has one holder at a time, and its tokens grow")
            .judging("acquire")
            .using("release")
            .withTraits(CheckTrait.KNOWS_KEYS, CheckTrait.USES_FENCING_TOKENS)
            .checkedBy(settings -> new LockChecker())
            .inWorkloads(ExclusionChecks::lock)
            .about(DataType.LOCK);

    static final CheckDefinition OWNER = CheckDefinition.claiming(
                    "a thing has one owner at a time, and lists show who it is")
            .judging("acquire", "list")
            .using("release")
            .withTraits(CheckTrait.KNOWS_KEYS)
            .checkedBy(settings -> new OwnerChecker())
            .inWorkloads(ExclusionChecks::owner)
            .about(DataType.OWNERS);

    static final CheckDefinition LEADER = CheckDefinition.claiming("no term has two leaders")
            .judging("leader")
            .suggestedBy("leader")
            .withTraits(CheckTrait.NEEDS_NO_INVOCATIONS)
            .checkedBy(settings -> new LeaderChecker())
            .inWorkloads(ExclusionChecks::leader);

    private ExclusionChecks() {}

    private static Guarantee lock(CheckUse use) {
        return use.together(Locks.withAnyTokens(use.checker()))
                .needing(succeeded("acquire"))
                .needing(contention(use, Locks::lock).unless(Locks::hasTokens));
    }

    private static Guarantee owner(CheckUse use) {
        return use.together(use.checker())
                .viewing(Views.emptyAsList("list"))
                .needing(succeeded("acquire"))
                .needing(contention(use, Locks::thing)
                        .unless(history -> Requirements.hasNonEmptyResult(history, "list")));
    }

    /** With keys, each key is one lock. Without keys, the value of an op may name the lock. */
    private static Requirement contention(CheckUse use, Function<Op, @Nullable Object> lockOf) {
        return Locks.contention(use.isKeyed() ? op -> null : lockOf);
    }

    private static Guarantee leader(CheckUse use) {
        return use.separate(use.checker())
                .viewing(Views.namedFields("leader"))
                .viewing(Views::withoutUnknownLeaders)
                .withTypes(ValueTypes.returnsFields("leader", "leader", "term"))
                .needing(Requirement.of(
                        history -> Requirements.hasOk(history, "leader"),
                        "No node ever named a leader, so there is nothing to judge",
                        ""));
    }
}
