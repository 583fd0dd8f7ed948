package dev.glomers.bench.client.http;

import dev.glomers.bench.client.Response;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A request with its response, from which a client decides whether to wait or to log in again.
 *
 * @param isDeclaredRefusal whether the response matches {@code refused}
 * @param serverSeconds the time on the server's clock, since 1970
 * @param content the response as templates see it, whatever its status
 * @param excuse takes back the mistake of the workload as which the response has been counted, if any
 */
public record RoundTrip(
        HttpMessage request,
        HttpMessage response,
        boolean isDeclaredRefusal,
        long serverSeconds,
        Supplier<Response> content,
        Runnable excuse) {
    private static final String RETRY_AFTER = "retry-after";

    public int status() {
        return response.status();
    }

    public boolean isRateLimited() {
        return status() == 429 || status() == 403 && response.headers().containsKey(RETRY_AFTER);
    }

    /**
     * How long the server asks the client to wait. Zero if it does not say.
     *
     * @see <a href="https://www.rfc-editor.org/rfc/rfc9110#section-10.2.3">RFC 9110, Retry-After</a>
     */
    public Duration retryAfter() {
        String value = response.header(RETRY_AFTER).strip();
        long seconds = value.matches("\\d{1,9}(\\.\\d+)?")
                ? (long) Math.ceil(Double.parseDouble(value))
                : CookieJar.parseDate(value).orElse(serverSeconds) - serverSeconds;
        return Duration.ofSeconds(Math.max(0, seconds));
    }

    /** The request with which a browser would follow the response, if that is a redirect. */
    public Optional<HttpMessage> redirect() {
        return Optional.of(response.header("location"))
                .filter(location -> status() / 100 == 3 && !location.isEmpty())
                .map(location ->
                        new HttpMessage("GET " + UriReference.resolve(request.path(), location), Map.of(), ""));
    }
}
