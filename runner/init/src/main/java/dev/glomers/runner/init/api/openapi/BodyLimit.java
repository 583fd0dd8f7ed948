package dev.glomers.runner.init.api.openapi;

import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.runner.init.api.Body;
import dev.glomers.runner.init.api.Documents;
import dev.glomers.runner.init.api.Operation;
import dev.glomers.runner.init.api.Schema;
import dev.glomers.runner.support.UserError;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Leaves out operations whose smallest body is huge, as that of a schema with many required references to itself. */
final class BodyLimit {
    private static final int MAX_VALUES = 2_000;
    private static final int MAX_VALUES_IN_ALL = 500_000;
    /** Descriptions often require a parent that may in fact be null, so deeper levels do not count. */
    private static final int LEVELS = 5;

    private int values;

    private BodyLimit() {}

    /**
     * @param notes gets a sentence for each operation that is left out
     * @throws UserError if no operation with a body remains
     */
    static List<Operation> apply(String description, List<Operation> operations, List<String> notes) {
        List<Operation> kept = new ArrayList<>();
        List<String> exceeding = new ArrayList<>();
        BodyLimit counter = new BodyLimit();
        for (Operation operation : operations) {
            if (counter.fits(
                    operation.body().map(Body::schema).orElse(Schema.ANY), LEVELS, counter.values + MAX_VALUES)) {
                kept.add(operation);
            } else {
                exceeding.add(Documents.quoted(operation.name()));
            }
            if (counter.values > MAX_VALUES_IN_ALL) {
                throw UserError.badValue(
                        description,
                        "bodies that together require more values than the limit",
                        "at most " + UnitFormat.count(MAX_VALUES_IN_ALL));
            }
        }
        String excess = " requires more than the limit of " + Plural.of(MAX_VALUES, "value");
        if (!exceeding.isEmpty()
                && kept.stream().allMatch(operation -> operation.body().isEmpty())) {
            throw UserError.badValue(
                    description,
                    "that the body of " + exceeding.get(0) + excess,
                    "fewer required fields; does a schema require itself?");
        }
        exceeding.forEach(name -> notes.add("Left out " + name + ", whose body" + excess + "."));
        return kept;
    }

    private boolean fits(Schema schema, int levels, int limit) {
        Set<String> required = levels == 0 ? Set.of() : schema.required();
        values += required.size();
        return values <= limit && required.stream().allMatch(name -> fits(schema.property(name), levels - 1, limit));
    }
}
