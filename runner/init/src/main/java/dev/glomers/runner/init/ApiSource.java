package dev.glomers.runner.init;

import dev.glomers.runner.init.api.Api;
import dev.glomers.runner.init.api.openapi.DescriptionSearch;
import dev.glomers.runner.init.api.openapi.OpenApiReader;
import dev.glomers.runner.support.UserError;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Where the operations of a service are described.
 *
 * @param openapi a file, a path of the service, or {@link #NONE}; without it, the usual places are searched
 * @param recordings HAR files, zips, or directories with these
 */
public record ApiSource(Optional<String> openapi, List<Path> recordings) {
    public static final String NONE = "none";

    boolean isNamed() {
        return openapi.isPresent() || !recordings.isEmpty();
    }

    /** The description, if a file has it. */
    Optional<Api> read(Path directory, Consumer<String> progress) {
        if (paths().isEmpty()) {
            return Optional.empty();
        }
        if (openapi.isPresent()) {
            Optional<Path> file = openapi.map(Path::of).filter(Files::isRegularFile);
            UserError.require(
                    file.isPresent() || openapi.get().matches("/[\\w./?=&~-]*"),
                    "--openapi",
                    openapi.get(),
                    "a file, or a path of the service such as /openapi.json");
            return file.map(OpenApiReader::read);
        }
        for (Path file : DescriptionSearch.files(directory)) {
            Optional<Api> api = OpenApiReader.readIfDescription(file);
            if (api.isPresent()) {
                progress.accept("Found an OpenAPI description in " + directory.relativize(file) + ".");
                return api;
            }
        }
        return Optional.empty();
    }

    /** Where to ask the service. */
    List<String> paths() {
        return openapi.map(path -> path.equals(NONE) ? List.<String>of() : List.of(path))
                .orElse(DescriptionSearch.USUAL_PATHS);
    }
}
