package dev.glomers.runner.init.api.openapi;

import dev.glomers.runner.init.api.Operation;
import dev.glomers.runner.init.api.UrlText;
import dev.glomers.runner.init.api.Values;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * An operation as the description has it, with the references to it resolved.
 *
 * @param key its key below {@code paths}; some authors add a query or a fragment, to declare a path twice
 * @param item the path item that contains it
 */
record DeclaredOperation(String method, String key, JsonNode item, JsonNode node) {
    /** A parameter in braces, perhaps with a router's pattern as in {@code {id:\d{3}}}, or in the style of Express. */
    private static final Pattern PARAMETER =
            Pattern.compile("\\{[+*]*+([^{}/:=*?]++)(?:[^{}]++|\\{[^{}]*+}){0,20}+}|(?<=/):([A-Za-z_]\\w*+)");

    /** The path in the form of {@link Operation#path}. */
    String path() {
        String written = withPlainParameters().split("[?#]", 2)[0].replaceFirst("\\{$", "");
        StringBuilder path = new StringBuilder(written.startsWith("/") ? "" : "/");
        Matcher parameter = Operation.PARAMETER.matcher(written);
        int end = 0;
        while (parameter.find()) {
            path.append(UrlText.encodedPath(written.substring(end, parameter.start())))
                    .append(parameter.group());
            end = parameter.end();
        }
        return path + UrlText.encodedPath(written.substring(end));
    }

    private String withPlainParameters() {
        return PARAMETER
                .matcher(key.strip())
                .replaceAll(found -> Matcher.quoteReplacement(
                        "{" + Objects.requireNonNullElse(found.group(1), found.group(2)) + "}"));
    }

    /** The constant fields of a query in the key. */
    List<Map.Entry<String, String>> query() {
        String[] parts = withPlainParameters().split("#", 2)[0].split("\\?", 2);
        return UrlText.fields(parts.length > 1 ? parts[1] : "").stream()
                .filter(field ->
                        !field.getKey().contains("}") && !field.getValue().contains("}"))
                .toList();
    }

    String id() {
        return Values.text(node.path("operationId"));
    }

    /**
     * Whether it declares that it needs credentials. An empty requirement makes them optional. The requirements of the whole
     * description do not count, because authors often forget to exempt the registration from those.
     */
    boolean needsCredentials() {
        JsonNode requirements = node.path("security");
        return !requirements.isEmpty() && requirements.valueStream().noneMatch(JsonNode::isEmpty);
    }

    /** The base path that replaces those of the whole description. */
    Optional<String> ownBasePath() {
        return Stream.of(node, item)
                .flatMap(owner -> BasePaths.of(owner).stream())
                .findFirst();
    }
}
