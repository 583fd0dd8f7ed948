package dev.glomers.bench.plan;

import java.nio.file.Path;
import java.util.List;

/**
 * The experiment from which a plan was made. It does not affect the test. {@code SavedOrigin} describes the components that a stored plan has.
 *
 * @param settings those from which the roles were made, since the files may be edited before the plan is stored
 */
public record Origin(
        Path experiment,
        String cell,
        boolean hasServices,
        List<String> arguments,
        String build,
        ServiceSettings settings) {
    public Origin {
        arguments = List.copyOf(arguments);
    }
}
