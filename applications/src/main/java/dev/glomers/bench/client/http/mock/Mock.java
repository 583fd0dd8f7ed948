package dev.glomers.bench.client.http.mock;

import dev.glomers.bench.client.http.HttpMessage;
import dev.glomers.bench.client.template.Template;
import dev.glomers.bench.support.EdnJson;
import dev.glomers.wire.Json;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a mocked server does for one kind of request.
 *
 * @param server the host name by which nodes know the server
 * @param keepsAlive whether that server keeps a connection open for later requests
 * @param name the name of the op that reads the effects
 * @param value the effect that a request has
 * @param sameFor requests for which this has the same value have one effect and get one response; if it is empty, each
 *     request has its own effect
 */
public record Mock(
        String server,
        boolean keepsAlive,
        String name,
        MockRoute route,
        Template value,
        Optional<Template> sameFor,
        Optional<Undo> undoes,
        Response response) {
    public static final String SILENT = "silent";
    public static final String LATE = "late";
    static final String QUERY = "query";
    static final String BODY = "body";

    /** @param sometimes the faults of the mock: {@link #SILENT}, {@link #LATE}, or a status */
    public record Response(int status, Template body, Duration delay, List<String> sometimes) {}

    /**
     * Says which effect a call takes back, as a refund does with a charge.
     *
     * @param route the name of the mock that had the effect
     * @param replyPath the part of that mock's reply that the call's value names; if it is empty, the value names the
     *     effect itself
     */
    public record Undo(String route, List<String> replyPath) {}

    static HttpMessage response(int status, @Nullable Object body) {
        return new HttpMessage(
                status + (status < 400 ? " OK" : " Error"),
                Map.of("content-type", "application/json"),
                body == null ? "" : Json.text(EdnJson.of(body)));
    }
}
