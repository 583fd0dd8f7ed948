package dev.glomers.bench.input.workload;

import dev.glomers.bench.workload.WorkloadOptions;
import dev.glomers.checkers.Checker;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * One of the checkers that judge a workload from a YAML file, with the requests that it judges.
 *
 * @param known the roles that the checker knows; empty if it accepts any request
 * @param seen the names of the requests that the checker looks at
 * @param ignoresOthers whether the checker can judge a workload that has other requests too
 * @param warnings sentences for the user about this check
 * @param data the stored data that the check is about; empty if there is none, or if it is not known
 * @param isOfUser whether the checker is a class of the user's
 * @param checker creates the checker for the options of a test
 */
record Check(
        String name,
        List<String> known,
        Collection<String> seen,
        boolean ignoresOthers,
        List<String> warnings,
        Optional<CheckedData> data,
        boolean isOfUser,
        Function<WorkloadOptions, Checker> checker) {
    /** Creates a check with a built-in checker that looks at all of these requests. */
    static Check of(String name, Collection<String> requests, Function<WorkloadOptions, Checker> checker) {
        return new Check(
                name,
                List.of(),
                requests,
                /* ignoresOthers= */ true,
                List.of(),
                Optional.empty(),
                /* isOfUser= */ false,
                checker);
    }

    /** Creates a check with a checker of the user's, which looks at all of these requests. */
    static Check ofUser(String name, Collection<String> requests, Checker checker) {
        return new Check(
                name,
                List.of(),
                requests,
                /* ignoresOthers= */ true,
                checker.warnings(),
                Optional.empty(),
                /* isOfUser= */ true,
                options -> checker);
    }

    Check withData(Optional<CheckedData> newData) {
        return new Check(name, known, seen, ignoresOthers, warnings, newData, isOfUser, checker);
    }

    Check withWarnings(List<String> newWarnings) {
        return new Check(name, known, seen, ignoresOthers, newWarnings, data, isOfUser, checker);
    }

    Check requiringRolesForAllRequests() {
        return new Check(name, known, seen, /* ignoresOthers= */ false, warnings, data, isOfUser, checker);
    }

    /**
     * Restricts the check to the requests that have a role, and shows each to the checker under the name of its role.
     * A checker that knows no roles keeps seeing all requests.
     */
    Check withRoles(List<String> knownRoles, Map<String, String> roles, FencingTokens tokens) {
        if (knownRoles.isEmpty()) {
            return this;
        }
        RolesView view = new RolesView(roles, tokens::seen);
        boolean needsView = tokens.areHidden() || !view.isWhole(seen);
        Function<WorkloadOptions, Checker> viewing = needsView ? checker.andThen(view::around) : checker;
        return new Check(name, knownRoles, roles.keySet(), ignoresOthers, warnings, data, isOfUser, viewing);
    }

    /** Makes the check judge each write by its value as {@link WrittenValues} defines it. */
    Check withWrittenValues(Map<String, Request> requests) {
        if (data.isEmpty()) {
            return this;
        }
        Function<WorkloadOptions, Checker> wrapped =
                options -> new WrittenValues(checker.apply(options), data.get(), requests);
        return new Check(name, known, seen, ignoresOthers, warnings, data, isOfUser, wrapped);
    }

    /** Counts the routes of mocks as seen that undo effects which the check judges. */
    Check withUndoingRoutes(Map<String, Request> requests) {
        List<String> all = new ArrayList<>(seen);
        for (Request request : requests.values()) {
            if (request.form() instanceof RequestForm.MockEffects mock
                    && mock.undoneRoute().filter(seen::contains).isPresent()
                    && !seen.contains(request.name())) {
                all.add(request.name());
            }
        }
        return new Check(name, known, all, ignoresOthers, warnings, data, isOfUser, checker);
    }
}
