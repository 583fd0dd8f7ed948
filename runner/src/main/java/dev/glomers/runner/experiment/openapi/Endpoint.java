package dev.glomers.runner.experiment.openapi;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An operation of the description.
 *
 * @param base the path of the server, which precedes all paths
 * @param path with its parameters in braces
 * @param query the parameters of the query, by name
 * @param isForm whether the body is a URL-encoded form, and not JSON
 * @param response the body of a successful response
 */
record Endpoint(
        String method,
        String base,
        String path,
        List<String> tags,
        Map<String, Shape> query,
        Optional<String> idempotencyHeader,
        Shape body,
        boolean isForm,
        Shape response) {
    static final Pattern PARAMETER = Pattern.compile("\\{([^{}/]+)}");

    /** The path without the names of its parameters and without a slash at its end, for comparisons. */
    String pattern() {
        return PARAMETER.matcher(path).replaceAll("{}").replaceFirst("/$", "");
    }

    List<String> parameters() {
        return PARAMETER.matcher(path).results().map(match -> match.group(1)).toList();
    }

    /** The method and the whole path, with the first of these arguments in place of the parameters. */
    String line(List<String> arguments) {
        Iterator<String> next = arguments.iterator();
        return method + " " + base + PARAMETER.matcher(path).replaceAll(match -> Matcher.quoteReplacement(next.next()));
    }

    /** The headers that it needs besides those of the workload. */
    Map<String, Object> headers(String idempotencyKey) {
        Map<String, Object> headers = new LinkedHashMap<>();
        if (isForm) {
            headers.put("Content-Type", Description.FORM);
        }
        idempotencyHeader.ifPresent(name -> headers.put(name, idempotencyKey));
        return headers;
    }

    @Override
    public String toString() {
        return method + " " + base + path;
    }
}
