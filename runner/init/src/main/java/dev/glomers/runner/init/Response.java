package dev.glomers.runner.init;

import dev.glomers.bench.client.http.HtmlPage;
import dev.glomers.bench.input.workload.HttpProbe;
import dev.glomers.checkers.text.Cut;
import dev.glomers.checkers.text.Secrets;
import dev.glomers.runner.init.api.UrlText;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * How a request has ended.
 *
 * @param status {@link #NONE} or {@link #NOT_SENT} if there was no response, and then the text says why
 * @param variables what a capture can use, such as {@code reply}, {@code headers} and {@code unique}
 */
record Response(int status, boolean isOk, String text, Map<String, Object> variables) {
    static final int NONE = HttpProbe.NONE;
    static final int NOT_SENT = HttpProbe.NOT_SENT;

    private static final int MAX_QUOTED = 200;

    static Response notSent(String why) {
        return new Response(NOT_SENT, false, why, Map.of());
    }

    /** The JSON value, or else the text. */
    Object body() {
        return variables.getOrDefault("reply", "");
    }

    /** The value of {@code $unique} in its request. */
    long unique() {
        return (Long) variables.getOrDefault("unique", Probe.FIRST_UNIQUE);
    }

    Response asRefusal() {
        return new Response(status, false, text, variables);
    }

    /** Whether it looks like a response that is known to be a success. A refusal does not, whatever its status. */
    boolean isLike(Response success) {
        return isOk && outline().equals(success.outline());
    }

    /** Where it redirects to, and which of its outermost fields have a value. */
    private List<Object> outline() {
        Map<String, Object> fields = Trees.children(body() instanceof Map ? body() : null);
        fields.values().removeIf(value -> value.equals(Trees.NULL) || value.equals(false));
        return List.of(header("location").map(UrlText::shape), fields.keySet());
    }

    /** The values of JSON, or else the lines of the text. */
    Map<List<String>, Object> content() {
        return Trees.scalars(body() instanceof String ? visibleText().lines().toList() : body());
    }

    Optional<String> header(String lowerCaseName) {
        return Trees.at(variables, List.of("headers", lowerCaseName)).map(Object::toString);
    }

    /** An application with sessions redirects to its login page. */
    boolean isDenied() {
        return !isOk && List.of(302, 401, 403).contains(status);
    }

    boolean isAbsent() {
        return status == 404 || status == 410;
    }

    boolean hasFailed() {
        return status == NONE || status >= 500;
    }

    boolean isPage() {
        return header("content-type").orElse("").contains("html")
                && text.strip().startsWith("<");
    }

    /** The text, without the markup of a page. */
    String visibleText() {
        return isPage() ? String.join("\n", HtmlPage.of(text).lines()) : text;
    }

    /** Follows the name of a request. */
    @Override
    public String toString() {
        String line = Secrets.mask(visibleText()).strip().replaceAll("\\s+", " ");
        return switch (status) {
            case NOT_SENT -> "was not sent, since " + line;
            case NONE -> "failed: " + line;
            default ->
                "got status " + status
                        + header("location")
                                .filter(any -> status / 100 == 3)
                                .map(url -> " to " + Secrets.mask(url))
                                .orElse("")
                        + (line.isEmpty() ? "" : ": " + Cut.at(line, MAX_QUOTED));
        };
    }
}
