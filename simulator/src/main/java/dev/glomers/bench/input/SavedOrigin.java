package dev.glomers.bench.input;

import dev.glomers.bench.plan.Origin;
import dev.glomers.bench.plan.ServiceSettings;
import java.nio.file.Path;
import java.util.List;

/**
 * The experiment from which a plan was made. It does not affect the test.
 *
 * @param experiment the absolute path of the experiment's file
 * @param cell the id of the cell; may be empty
 * @param hasServices whether the roles are the {@code services} or the {@code compose} project of that file
 * @param arguments pairs that have changed those services, such as {@code --app.count} and {@code 2}
 * @param build the script that builds the node; empty if it has none
 */
record SavedOrigin(Path experiment, String cell, boolean hasServices, List<String> arguments, String build) {
    static SavedOrigin of(Origin origin) {
        return new SavedOrigin(
                origin.experiment(), origin.cell(), origin.hasServices(), origin.arguments(), origin.build());
    }

    Origin restore(ServiceSettings settings) {
        return new Origin(experiment, cell, hasServices, arguments, build, settings);
    }
}
