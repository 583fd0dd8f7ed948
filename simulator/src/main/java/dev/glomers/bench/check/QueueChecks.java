package dev.glomers.bench.check;

import static dev.glomers.checkers.workload.Requirements.acknowledged;
import static dev.glomers.checkers.workload.Requirements.elementTaken;
import static dev.glomers.checkers.workload.Requirements.finalOpIfSent;

import dev.glomers.bench.check.standin.DataType;
import dev.glomers.checkers.Checker;
import dev.glomers.checkers.OnceQueueChecker;
import dev.glomers.checkers.QueueChecker;
import dev.glomers.checkers.TotalQueueChecker;
import dev.glomers.checkers.workload.AdaptedCheckers;
import dev.glomers.checkers.workload.FailureSentences;
import dev.glomers.checkers.workload.Guarantee;
import dev.glomers.checkers.workload.ValueTypes;
import dev.glomers.checkers.workload.Views;

/** The checks of queues. */
final class QueueChecks {
    static final CheckDefinition QUEUE = CheckDefinition.claiming("what leaves a queue was put in before")
            .judging("dequeue")
            .using("enqueue")
            .suggestedBy("enqueue", "dequeue")
            .checkedBy(settings -> FailureSentences.explained(new QueueChecker()))
            .inWorkloads(use -> queue(use, use.checker()))
            .about(DataType.QUEUE);

    static final CheckDefinition TOTAL_QUEUE = CheckDefinition.claiming(
                    "what was put into a queue leaves it, at the latest with a drain")
            .judging("enqueue", "dequeue", "drain")
            .suggestedBy("enqueue", "dequeue", "drain")
            .checkedBy(settings -> FailureSentences.explained(new TotalQueueChecker()))
            .inWorkloads(use -> queue(use, AdaptedCheckers.totalQueue(use.checker())))
            .about(DataType.QUEUE);

    static final CheckDefinition QUEUE_ONCE = CheckDefinition.claiming(
                    "each element leaves a queue once, at the latest with a drain")
            .judging("enqueue", "dequeue", "drain")
            .withOptions(CheckerOption.IN_ORDER)
            .checkedBy(
                    settings -> FailureSentences.explained(new OnceQueueChecker(settings.has(CheckerOption.IN_ORDER))))
            .inWorkloads(use -> queue(use, use.checker()).needingForEachKey(finalOpIfSent("drain")))
            .about(DataType.QUEUE);

    private QueueChecks() {}

    private static Guarantee queue(CheckUse use, Checker checker) {
        return use.separate(checker)
                .viewing(Views.emptyAsRefusal("enqueue", "dequeue"))
                .viewing(Views.emptyAsList("drain"))
                .withTypes(ValueTypes.returnsLists("drain"))
                .needing(acknowledged("enqueue"))
                .needing(elementTaken("dequeue"));
    }
}
