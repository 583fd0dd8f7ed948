package dev.glomers.bench.check;

import dev.glomers.checkers.Availability;
import dev.glomers.checkers.elle.ConsistencyModels;
import java.util.List;

/**
 * What a history must satisfy.
 *
 * @param availability which fraction of the ops must succeed
 * @param consistencyModels Elle's names of the models that transactions must satisfy
 * @param strict whether to report errors that Jepsen's checkers miss
 */
public record CheckOptions(Availability availability, List<String> consistencyModels, boolean strict) {
    /**
     * The defaults of a test: any availability is enough, transactions must be strictly serializable, and the strict checks
     * apply.
     */
    public static final CheckOptions DEFAULT =
            new CheckOptions(new Availability.Any(), ConsistencyModels.DEFAULT, true);

    /** @throws IllegalArgumentException if a model has an unknown name; the message lists all names */
    public CheckOptions {
        consistencyModels = ConsistencyModels.known(consistencyModels);
    }

    public CheckOptions withAvailability(Availability wanted) {
        return new CheckOptions(wanted, consistencyModels, strict);
    }

    public CheckOptions withConsistencyModels(String... wanted) {
        return new CheckOptions(availability, List.of(wanted), strict);
    }

    /** The same options with the verdicts of Jepsen's checkers, also where those overlook an error. */
    public CheckOptions withoutStrictChecks() {
        return new CheckOptions(availability, consistencyModels, false);
    }

    /** The same options with checkers that report more errors than Jepsen's. This is the default. */
    public CheckOptions withStrictChecks() {
        return new CheckOptions(availability, consistencyModels, true);
    }
}
