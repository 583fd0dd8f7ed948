package dev.glomers.runner.report.serve;

import com.sun.net.httpserver.HttpExchange;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** The path is relative to the archive. */
record Request(String path, Map<String, String> query) {
    static Request of(HttpExchange exchange) {
        URI address = exchange.getRequestURI();
        Map<String, String> query = new TreeMap<>();
        for (String parameter :
                Objects.requireNonNullElse(address.getRawQuery(), "").split("&", -1)) {
            String[] parts = parameter.split("=", 2);
            query.put(decoded(parts[0]), parts.length == 1 ? "" : decoded(parts[1]));
        }
        return new Request(Objects.requireNonNullElse(address.getPath(), ""), query);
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
}
