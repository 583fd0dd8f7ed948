package dev.glomers.bench.client.http;

import dev.glomers.bench.client.JsonEdn;
import dev.glomers.wire.Json;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * One request of a workload, with its variables filled in.
 *
 * @param fields the {@link #METHOD} and the {@link #PATH}, and optionally {@link #HEADERS} and a {@link #BODY}
 */
record HttpRequest(JsonNode fields) {
    static final String METHOD = "method";
    static final String PATH = "path";
    static final String HEADERS = "headers";
    static final String BODY = "body";

    /** The method and the path. */
    String start() {
        return fields.path(METHOD).stringValue() + " " + fields.path(PATH).stringValue();
    }

    /** The message to send, with the cookies that the client has for its path. */
    HttpMessage message(CookieJar cookies, long nowNanos) {
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put("accept", "application/json, */*");
        JsonNode body = fields.path(BODY);
        if (!body.isMissingNode()) {
            headers.put("content-type", "application/json");
        }
        fields.path(HEADERS)
                .forEachEntry((header, value) -> headers.put(header.toLowerCase(Locale.ROOT), value.asString("")));
        String start = start();
        HttpMessage head = new HttpMessage(start, headers, "");
        String stored = cookies.header(head.path(), nowNanos);
        if (!stored.isEmpty()) {
            headers.putIfAbsent("cookie", stored);
        }
        return new HttpMessage(start, headers, encode(body, head));
    }

    private static String encode(JsonNode body, HttpMessage head) {
        if (body.isMissingNode()) {
            return "";
        }
        if (head.hasType(UrlEncoding.FORM_TYPE) && JsonEdn.value(body) instanceof Map<?, ?> form) {
            return UrlEncoding.ofForm(form);
        }
        return body.isString() && !head.hasType("json") ? body.stringValue() : Json.text(body);
    }
}
