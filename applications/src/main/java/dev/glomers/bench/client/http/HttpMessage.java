package dev.glomers.bench.client.http;

import dev.glomers.bench.sim.QuotedOutput;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/**
 * A request or a response of HTTP/1.1.
 *
 * @param start {@code PUT /items/7} or {@code 200 OK}
 * @param headers their names are in lower case. A line break separates the values of several {@code Set-Cookie} headers
 * @param body the content, after any decompression
 * @see <a href="https://www.rfc-editor.org/rfc/rfc9112">RFC 9112</a>
 */
public record HttpMessage(String start, Map<String, String> headers, String body) {
    /** The size limit of a body in MiB. It applies both before and after decompression. */
    public static final int MAX_BODY_MIB = 16;

    static final int MAX_BODY_BYTES = MAX_BODY_MIB << 20;

    private static final String CONTENT_LENGTH = "content-length";

    public HttpMessage {
        headers = Collections.unmodifiableMap(new LinkedHashMap<>(headers));
    }

    /** The status of a response. */
    public int status() {
        return Integer.parseInt(start.substring(0, 3));
    }

    /** The path of a request, without the query. */
    public String path() {
        int query = start.indexOf('?');
        return start.substring(start.indexOf(' ') + 1, query < 0 ? start.length() : query);
    }

    /** The query of a request, or an empty string. */
    public String query() {
        int query = start.indexOf('?');
        return query < 0 ? "" : start.substring(query + 1);
    }

    /** The value of a header, or an empty string. */
    public String header(String name) {
        return headers.getOrDefault(name, "");
    }

    /** Whether the {@code Content-Type} contains this word, such as {@code json}. */
    public boolean hasType(String word) {
        return header("content-type").toLowerCase(Locale.ROOT).contains(word);
    }

    public HttpMessage withHeader(String name, String value) {
        Map<String, String> all = new LinkedHashMap<>(headers);
        all.put(name, value);
        return new HttpMessage(start, all, body);
    }

    /** The first line for a message to the user, shortened and without control characters. */
    public String quotedStart() {
        return QuotedOutput.of(start);
    }

    /** The first line and the beginning of the body for a message to the user: {@code 409 Conflict: sold out}. */
    public String quoted() {
        // The beginning of a page's markup says nothing.
        String text = hasType("html") && HtmlPage.isPage(body)
                ? String.join(" ", HtmlPage.of(body).lines())
                : body.strip();
        return quotedStart() + (text.isEmpty() ? "" : ": " + QuotedOutput.of(text));
    }

    public boolean isGetRequest() {
        return start.startsWith("GET ");
    }

    boolean isHeadRequest() {
        return start.startsWith("HEAD ");
    }

    /** The message as it is sent, with a character for each byte. */
    String bytes() {
        String content = inUtf8(body);
        boolean isResponse = Character.isDigit(start.charAt(0));
        StringBuilder text = new StringBuilder(isResponse ? "HTTP/1.1 " + start : start + " HTTP/1.1").append("\r\n");
        headers.forEach((name, value) -> {
            if (!name.equals(CONTENT_LENGTH)) {
                // A line break in the value of a variable must not begin another header.
                String line = (name + ": " + value).replace('\r', ' ').replace('\n', ' ');
                // Headers are in Latin-1, so that a value from a response goes back unchanged. It lacks most letters.
                boolean fits = StandardCharsets.ISO_8859_1.newEncoder().canEncode(line);
                text.append(fits ? line : inUtf8(line)).append("\r\n");
            }
        });
        // POST, PUT and PATCH state a length even if they have no content.
        if (isResponse || !content.isEmpty() || start.startsWith("P")) {
            text.append(CONTENT_LENGTH).append(": ").append(content.length()).append("\r\n");
        }
        return text.append("\r\n").append(content).toString();
    }

    private static String inUtf8(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }
}
