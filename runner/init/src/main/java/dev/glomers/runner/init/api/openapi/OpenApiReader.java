package dev.glomers.runner.init.api.openapi;

import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.init.api.Api;
import dev.glomers.runner.init.api.Documents;
import dev.glomers.runner.init.api.Login;
import dev.glomers.runner.init.api.Operation;
import dev.glomers.runner.init.api.Values;
import dev.glomers.runner.support.UserError;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Reads a description in JSON or YAML. A syntax error or an exceeded limit is a {@link UserError} that names the file. */
public final class OpenApiReader {
    private static final int MAX_OPERATIONS = 20_000;
    private static final int MAX_PATH_LENGTH = 2_000;
    private static final String EXPECTED = "a description in Swagger 2 or OpenAPI 3.0 to 3.2";
    /** Shows that a text is meant to be a description, even if it cannot be parsed. */
    private static final Pattern VERSION = Pattern.compile("(?:openapi|swagger)[\"']?\\h*+:[\\h\\s]*+[\"']?\\d");

    private final String name;
    private final References references;
    private final List<String> notes = new ArrayList<>();

    private OpenApiReader(String name, Optional<Path> file, String text) {
        this.name = name;
        references = new References(name, file, text);
    }

    /** Reads a file that the user has named, and the files that it refers to. */
    public static Api read(Path file) {
        String name = Documents.name(file);
        return new OpenApiReader(name, Optional.of(file), Documents.text(file, References.MAX_MEBIBYTES))
                .api(List.of())
                .orElseThrow(() -> UserError.badValue(name, "no key openapi or swagger with a version", EXPECTED));
    }

    /** Empty if the file is something else, such as the configuration of a generator or a library of schemas. */
    public static Optional<Api> readIfDescription(Path file) {
        String text = Files.isReadable(file) ? Documents.text(file, References.MAX_MEBIBYTES) : "";
        return isDescription(text)
                ? new OpenApiReader(Documents.name(file), Optional.of(file), text)
                        .api(List.of())
                        .filter(api -> !api.operations().isEmpty())
                : Optional.empty();
    }

    /** Reads what the service has sent for this path, and follows no references to files. Empty if it is something else. */
    public static Optional<Api> parse(String path, String served) {
        String text = DescriptionSearch.withoutViewer(served);
        // An application that is mounted below a prefix often does not declare it.
        String directory = path.substring(0, Math.max(0, path.split("\\?", 2)[0].lastIndexOf('/')));
        return isDescription(text)
                ? new OpenApiReader(path, Optional.empty(), text.startsWith("\ufeff") ? text.substring(1) : text)
                        .api(Stream.iterate(
                                        directory,
                                        each -> !each.isEmpty(),
                                        each -> each.substring(0, Math.max(0, each.lastIndexOf('/'))))
                                .toList())
                : Optional.empty();
    }

    private static boolean isDescription(String text) {
        return !text.stripLeading().startsWith("<") && VERSION.matcher(text).find();
    }

    private Optional<Api> api(List<String> otherBasePaths) {
        JsonNode root = references.root();
        String version = Values.text(root.has("openapi") ? root.get("openapi") : root.path("swagger"));
        if (version.isEmpty()) {
            return Optional.empty();
        }
        UserError.require(version.matches("[23](\\..*)?"), name, "the version " + Documents.quoted(version), EXPECTED);

        List<DeclaredOperation> declared = declaredOperations();
        List<String> basePaths = Stream.of(BasePaths.of(root), List.of(""), otherBasePaths)
                .flatMap(List::stream)
                .distinct()
                .toList();
        String base = basePaths.get(0);
        // If the operations have different base paths, each gets its whole path.
        boolean isShared = declared.stream()
                .allMatch(each -> each.ownBasePath().orElse(base).equals(base));
        Function<DeclaredOperation, String> paths =
                each -> (isShared ? "" : each.ownBasePath().orElse(base)) + each.path();

        OperationReader reader = new OperationReader(name, references);
        declared.forEach(each -> reader.addLinks(each, paths.apply(each)));
        List<Operation> operations = BodyLimit.apply(
                name,
                declared.stream()
                        .map(each -> reader.read(each, paths.apply(each)))
                        .toList(),
                notes);
        Set<String> restrictedPaths = declared.stream()
                .filter(each -> each.method().equals("POST") && each.needsCredentials())
                .map(paths)
                .collect(Collectors.toSet());
        Login login = new DescribedLogin(references, isShared ? base : "", operations, restrictedPaths).login();
        notes.addAll(references.notes());
        if (operations.isEmpty() && !notes.isEmpty()) {
            throw new UserError(name + ": found no operation. " + String.join(" ", notes));
        }
        return Optional.of(new Api(isShared ? basePaths : List.of(""), operations, login, List.copyOf(notes)));
    }

    private List<DeclaredOperation> declaredOperations() {
        List<DeclaredOperation> declared = new ArrayList<>();
        int unsupported = 0;
        for (Map.Entry<String, JsonNode> path :
                references.resolve(references.root().path("paths")).properties()) {
            if (path.getKey().startsWith("x-")) {
                continue;
            }
            JsonNode item = references.resolve(path.getValue());
            unsupported += item.path("additionalOperations").size();
            for (Map.Entry<String, JsonNode> entry : item.properties()) {
                String method = entry.getKey().toUpperCase(Locale.ROOT);
                if (Operation.METHODS.contains(method)) {
                    declared.add(
                            new DeclaredOperation(method, path.getKey(), item, references.resolve(entry.getValue())));
                } else if (method.equals("QUERY") || method.equals("TRACE")) {
                    unsupported++;
                }
            }
            if (declared.size() > MAX_OPERATIONS || path.getKey().length() > MAX_PATH_LENGTH) {
                throw UserError.badValue(
                        name,
                        "that " + Documents.quoted(path.getKey()) + " exceeds a limit",
                        "at most " + Plural.of(MAX_OPERATIONS, "operation") + ", with paths of at most "
                                + Plural.of(MAX_PATH_LENGTH, "character"));
            }
        }
        if (unsupported > 0) {
            notes.add(
                    "Left out " + Plural.of(unsupported, "operation") + " with a method that a workload cannot send.");
        }
        return declared;
    }
}
