package dev.glomers.runner.init.api;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Percent-encoding that tolerates the malformed URLs of descriptions and recordings. */
public final class UrlText {
    private static final Pattern LONE_PERCENT = Pattern.compile("%(?!\\p{XDigit}{2})");
    private static final Pattern NOT_IN_PATHS = Pattern.compile(LONE_PERCENT + "|[^\\w/.~!$&'()*+,;=:@%-]+");

    private UrlText() {}

    /** Encodes only the characters that a path cannot have. */
    public static String encodedPath(String path) {
        return NOT_IN_PATHS.matcher(path).replaceAll(found -> encoded(found.group()));
    }

    public static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** A plus sign stays as it is. */
    public static String decoded(String text) {
        return URLDecoder.decode(
                LONE_PERCENT.matcher(text).replaceAll("%25").replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    /** The path and the names in the query, with {@code {}} for each segment that has a digit. */
    public static String shape(String url) {
        return url.replaceAll("^\\w+://[^/]*|#.*|=[^&]*", "").replaceAll("(?<=/)[^/?\\d]*+\\d[^/?]*", "{}");
    }

    /** The decoded names and values of a query or a form. */
    public static List<Map.Entry<String, String>> fields(String query) {
        return Stream.of(query.replace('+', ' ').split("&", -1))
                .filter(field -> !field.isEmpty())
                .map(field -> field.split("=", 2))
                .map(parts -> Map.entry(decoded(parts[0]), parts.length > 1 ? decoded(parts[1]) : ""))
                .toList();
    }
}
