package dev.glomers.runner.init.api.openapi;

import dev.glomers.checkers.text.Cut;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The places in which projects keep their descriptions, and frameworks serve them. */
public final class DescriptionSearch {
    /** Where frameworks serve a description or its viewer, below the root or the API's prefix. */
    private static final List<String> ENDINGS = List.of(
            "/openapi.json",
            "/openapi.yaml",
            "/swagger.json",
            "/v3/api-docs",
            "/docs-json",
            "/api-docs",
            "/schema/",
            "/schema",
            "/docs.json",
            "/docs",
            "/doc",
            "/swagger",
            "/documentation",
            "/");

    private static final List<String> WHOLE_PATHS = List.of(
            "/swagger.v1.json",
            "/v2/api-docs",
            "/q/openapi",
            "/api-json",
            "/api-docs/openapi.json",
            "/api-docs/v1/swagger.yaml",
            "/apispec.json",
            "/apispec_1.json",
            "/docs/json",
            "/docs/api.json",
            "/docs/openapi.json",
            "/documentation/json",
            "/openapi/v1.json",
            "/v1/__api__",
            "/swagger/doc.json",
            "/swagger/v1/swagger.json",
            "/swagger/?format=openapi",
            "/swagger-ui.html");

    public static final List<String> USUAL_PATHS = Stream.concat(
                    Stream.of("", "/api", "/api/v1", "/v1")
                            .flatMap(prefix -> ENDINGS.stream().map(prefix::concat)),
                    WHOLE_PATHS.stream())
            .toList();

    /** A quoted URL in a viewer's page, script or configuration, which may have the description or lead to it. */
    private static final Pattern LEAD = Pattern.compile(
            "[\"']([\\w.:/?=-]{0,200}(?:\\.json|\\.ya?ml|api-docs|swagger-config|schema/?|swagger-(?:ui-init|initializer)\\.js))[\"']");

    private static final int MAX_LEADS = 4;
    private static final int MAX_VIEWER_LENGTH = 100_000;

    private static final int MAX_DEPTH = 3;

    private DescriptionSearch() {}

    /**
     * The paths to which a response leads, as Swagger UI and Redoc do to their description. The host of a URL is dropped,
     * since all requests go to the simulated service.
     */
    public static List<String> leads(String path, Optional<String> location, String text) {
        String directory = path.substring(0, path.lastIndexOf('/') + 1);
        return Stream.concat(
                        location.stream(),
                        LEAD.matcher(Cut.at(text, MAX_VIEWER_LENGTH).replace("\\/", "/"))
                                .results()
                                .map(match -> match.group(1)))
                .map(url -> url.replaceFirst("^(\\w+:)?//[^/]*|^\\./", ""))
                .map(url -> url.startsWith("/") ? url : directory + url)
                .filter(url -> url.matches("[\\w./?=&-]+"))
                .distinct()
                .limit(MAX_LEADS)
                .toList();
    }

    /** The description within the script of swagger-ui-express, which serves it nowhere else. Any other text stays as it is. */
    static String withoutViewer(String text) {
        String key = "\"swaggerDoc\":";
        int start = text.indexOf(key);
        int end = text.lastIndexOf('}', text.lastIndexOf("\"customOptions\":"));
        return start >= 0 && end > start
                ? text.substring(start + key.length(), end + 1).strip()
                : text;
    }

    /** The files whose names suggest a description, the nearest first. */
    public static List<Path> files(Path directory) {
        List<Path> files = new ArrayList<>();
        List<Path> level = List.of(directory);
        for (int depth = 0; depth < MAX_DEPTH; depth++) {
            List<Path> entries =
                    level.stream().flatMap(DescriptionSearch::entries).toList();
            entries.stream()
                    .filter(entry -> name(entry).matches("(?i)(.*(openapi|swagger).*|api|api-docs)\\.(json|ya?ml)"))
                    .filter(Files::isRegularFile)
                    .forEach(files::add);
            level = entries.stream()
                    .filter(entry ->
                            Files.isDirectory(entry) && !name(entry).matches("\\..*|node_modules|vendor|venv|results"))
                    .toList();
        }
        return files;
    }

    private static Stream<Path> entries(Path directory) {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.sorted().toList().stream();
        } catch (IOException e) {
            // The data directory of a database often belongs to another user.
            return Stream.empty();
        }
    }

    private static String name(Path path) {
        return String.valueOf(path.getFileName());
    }
}
