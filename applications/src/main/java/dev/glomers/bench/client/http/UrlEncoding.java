package dev.glomers.bench.client.http;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Percent-encoding for paths, queries and forms ({@code application/x-www-form-urlencoded}). */
public final class UrlEncoding {
    /** What {@link HttpMessage#hasType} finds in the content type of a form. */
    public static final String FORM_TYPE = "x-www-form-urlencoded";

    private static final String LONE_PERCENT = "%(?![0-9A-Fa-f]{2})";
    private static final Pattern NOT_IN_URLS = Pattern.compile(LONE_PERCENT + "|[^!$-;=?-\\[\\]_a-z~]");

    private UrlEncoding() {}

    /** Escapes a value, so that none of its characters has a meaning in a path or a query. */
    public static String ofValue(String value) {
        return URLEncoder.encode(value, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** Escapes only the characters that a request cannot contain. Separators and existing escapes stay. */
    public static String ofLiteral(String text) {
        return NOT_IN_URLS.matcher(text).replaceAll(found -> ofValue(found.group()));
    }

    /**
     * Encodes fields as a form. A list repeats its name, and the fields of a nested map are named {@code outer[inner]}.
     */
    public static String ofForm(Map<?, ?> fields) {
        List<String> encoded = new ArrayList<>();
        fields.forEach((name, value) -> addFields(String.valueOf(name), value == null ? "" : value, encoded));
        return String.join("&", encoded);
    }

    private static void addFields(String name, Object value, List<String> encoded) {
        if (value instanceof Map<?, ?> map) {
            map.forEach((inner, each) -> addFields(name + "[" + inner + "]", each == null ? "" : each, encoded));
        } else if (value instanceof Collection<?> list) {
            list.forEach(each -> addFields(name, each == null ? "" : each, encoded));
        } else {
            encoded.add(URLEncoder.encode(name, StandardCharsets.UTF_8) + "="
                    + URLEncoder.encode(value.toString(), StandardCharsets.UTF_8));
        }
    }

    /** Decodes a part of a path, in which a plus sign stands for itself. */
    public static String decodePath(String text) {
        return decode(text.replace("+", "%2B"));
    }

    /** Decodes a form or a query. The values of each name are in the order of the text. */
    public static Map<String, List<String>> decodeForm(String text) {
        Map<String, List<String>> fields = new LinkedHashMap<>();
        for (String field : text.split("&", -1)) {
            String[] parts = field.split("=", 2);
            if (!field.isEmpty()) {
                fields.computeIfAbsent(decode(parts[0]), name -> new ArrayList<>())
                        .add(parts.length < 2 ? "" : decode(parts[1]));
            }
        }
        return fields;
    }

    private static String decode(String text) {
        return URLDecoder.decode(text.replaceAll(LONE_PERCENT, "%25"), StandardCharsets.UTF_8);
    }
}
