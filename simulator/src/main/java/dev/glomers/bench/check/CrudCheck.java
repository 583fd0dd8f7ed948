package dev.glomers.bench.check;

import static dev.glomers.checkers.workload.Requirements.acknowledged;
import static dev.glomers.checkers.workload.Requirements.finalOpIfSent;

import dev.glomers.checkers.CrudChecker;
import dev.glomers.checkers.workload.Guarantee;
import dev.glomers.checkers.workload.ValueTypes;
import dev.glomers.checkers.workload.Views;

/** The check of a collection in a REST API. */
final class CrudCheck {
    static final CheckDefinition CRUD = CheckDefinition.claiming(
                    "what was created can be read and listed once, and what was deleted is gone")
            .judging("create", "read", "list")
            .using("update", "delete")
            .checkedBy(settings -> new CrudChecker())
            .inWorkloads(CrudCheck::crud);

    private CrudCheck() {}

    private static Guarantee crud(CheckUse use) {
        return use.separate(use.checker())
                .viewing(Views.emptyAsList("list"))
                .withTypes(ValueTypes.returnsLists("list"))
                .needing(acknowledged("create"))
                .needingForEachKey(finalOpIfSent("list"));
    }
}
