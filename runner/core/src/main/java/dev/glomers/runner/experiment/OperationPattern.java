package dev.glomers.runner.experiment;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Names operations by a segment of their path, or by a path with an optional method, in which a star matches any text.
 * The names of parameters do not matter.
 */
public record OperationPattern(String text) {
    /**
     * @param operation such as {@code POST /orders/{id}}. A third word tells apart the operations of one path, as in GraphQL
     * @param basePath what the pattern may have before the operation's path
     */
    public boolean matches(String operation, String basePath) {
        String[] words = operation.split(" ", 3);
        if (text.equals(operation) || words.length < 2) {
            return text.equals(operation);
        }
        if (List.of(words[1].split("/", -1)).contains(text) && !text.isEmpty()) {
            return true;
        }
        String regex =
                Stream.of(plain(text).split("\\*+", -1)).map(Pattern::quote).collect(Collectors.joining(".*"));
        String method = text.contains(" ") ? words[0] + " " : "";
        return Stream.of("", basePath).anyMatch(base -> (method + base + plain(words[1])).matches(regex));
    }

    private static String plain(String path) {
        return path.replaceAll("\\{[^{}/]+}", "{}").replaceFirst("/$", "");
    }
}
