package dev.glomers.runner.report.serve;

import com.sun.net.httpserver.HttpExchange;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The path is relative to the archive. Browsers of readers want a page, programs such as {@code curl} the file itself.
 */
record Request(String path, Map<String, String> query, boolean isOfReader) {
    static Request of(HttpExchange exchange) {
        URI address = exchange.getRequestURI();
        Map<String, String> query = new TreeMap<>();
        for (String parameter :
                Objects.requireNonNullElse(address.getRawQuery(), "").split("&", -1)) {
            String[] parts = parameter.split("=", 2);
            query.put(decoded(parts[0]), parts.length == 1 ? "" : decoded(parts[1]));
        }
        String accepted = String.valueOf(exchange.getRequestHeaders().getFirst("Accept"));
        boolean isOfReader = accepted.contains("text/html") && !query.containsKey("raw");
        return new Request(Objects.requireNonNullElse(address.getPath(), ""), query, isOfReader);
    }

    private static String decoded(String text) {
        try {
            return URLDecoder.decode(text, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            // A percent sign without a code.
            return text;
        }
    }

    /** Empty if the parameter is missing. */
    String parameter(String name) {
        return query.getOrDefault(name, "");
    }

    /** 0 if the parameter is missing or no number. */
    long number(String name) {
        String digits = parameter(name);
        return digits.matches("\\d{1,18}") ? Long.parseLong(digits) : 0;
    }
}
