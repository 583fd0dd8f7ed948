package dev.glomers.runner.init.api.openapi;

import dev.glomers.checkers.text.Cut;
import dev.glomers.runner.init.api.Operation;
import dev.glomers.runner.init.api.UrlText;
import dev.glomers.runner.init.api.Values;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Finds the paths of a description's servers. Their hosts only show which one is likely to be the developer's own. */
final class BasePaths {
    private static final int MAX_SERVERS = 20;
    private static final int MAX_URL_LENGTH = 2_000;
    /** A host with or without a scheme, or a variable that has no value and stands for both. */
    private static final Pattern ORIGIN =
            Pattern.compile("^(([^/]*:)?//|\\$?\\{|localhost|[\\w-]+(\\.[A-Za-z]|\\.\\d+\\.|:\\d))[^/]*");

    private static final Pattern LOCAL = Pattern.compile("localhost|127\\.0\\.0\\.1");

    private BasePaths() {}

    /** Those that a description, a path item or an operation declares, the likeliest first. */
    static List<String> of(JsonNode owner) {
        if (owner.has("basePath") && !owner.has("servers")) {
            return List.of(path(Values.text(owner.get("basePath"))));
        }
        return owner.path("servers")
                .valueStream()
                .limit(MAX_SERVERS)
                .sorted(Comparator.comparing(BasePaths::isMock)
                        .thenComparing(server -> !LOCAL.matcher(url(server)).find()))
                .map(server -> path(url(server)))
                .distinct()
                .toList();
    }

    private static boolean isMock(JsonNode server) {
        return (url(server) + bounded(server.path("description")))
                .toLowerCase(Locale.ROOT)
                .contains("mock");
    }

    private static String url(JsonNode server) {
        return Operation.PARAMETER.matcher(bounded(server.path("url"))).replaceAll(name -> {
            JsonNode variable = server.path("variables").path(name.group(1));
            JsonNode value = variable.has("default")
                    ? variable.get("default")
                    : variable.path("enum").path(0);
            return Matcher.quoteReplacement(value.isMissingNode() ? name.group() : bounded(value));
        });
    }

    private static String bounded(JsonNode text) {
        return Cut.at(Values.text(text), MAX_URL_LENGTH);
    }

    private static String path(String url) {
        String path = ORIGIN.matcher(url.strip()).replaceFirst("").split("[?#]", 2)[0];
        return Stream.of(path.split("/", -1))
                .filter(segment -> !segment.matches("\\.{0,2}") && !segment.contains("{"))
                .map(segment -> "/" + UrlText.encodedPath(segment))
                .collect(Collectors.joining());
    }
}
