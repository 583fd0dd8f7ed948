package dev.glomers.bench.client.http;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.hc.client5.http.cookie.MalformedCookieException;
import org.apache.hc.client5.http.impl.cookie.BasicClientCookie;
import org.apache.hc.client5.http.impl.cookie.LaxExpiresHandler;

/**
 * The cookies of one client, which expire in virtual time. {@code Domain} and {@code Secure} are ignored, because the
 * nodes stand for one service behind a load balancer that ends TLS.
 *
 * @see <a href="https://www.rfc-editor.org/rfc/rfc6265#section-5">RFC 6265, section 5</a>
 */
public final class CookieJar {
    private static final long NANOS_PER_SECOND = 1_000_000_000;
    /** Longer than any test, and short enough for nanoseconds in a {@code long}. */
    private static final long MAX_AGE_SECONDS = 1_000_000_000;

    /** By name and path, in the order of creation. */
    private final Map<List<String>, Cookie> cookies = new LinkedHashMap<>();

    private final Map<String, CookieJar> ofOtherUsers = new TreeMap<>();
    private final Instant startDate;

    /** @param startDate what the wall clock of a node shows when the test begins */
    public CookieJar(Instant startDate) {
        this.startDate = startDate;
    }

    private record Cookie(String name, String value, String path, long expiryNanos) {
        boolean appliesTo(String requested) {
            return requested.equals(path) || requested.startsWith(path.endsWith("/") ? path : path + "/");
        }
    }

    /** The jar of a further user of this client. The empty name stands for this jar. */
    CookieJar named(String name) {
        return name.isEmpty() ? this : ofOtherUsers.computeIfAbsent(name, first -> new CookieJar(startDate));
    }

    /** The value of the {@code Cookie} header for a request to this path, or an empty string. */
    public String header(String path, long nowNanos) {
        cookies.values().removeIf(cookie -> cookie.expiryNanos <= nowNanos);
        return cookies.values().stream()
                .filter(cookie -> cookie.appliesTo(path))
                .sorted(Comparator.comparingInt(cookie -> -cookie.path.length()))
                .map(cookie -> cookie.name + "=" + cookie.value)
                .collect(Collectors.joining("; "));
    }

    /** The value of each cookie by its name, whatever its path is. */
    public Map<String, String> byName(long nowNanos) {
        Map<String, String> values = new LinkedHashMap<>();
        for (Cookie cookie : cookies.values()) {
            if (cookie.expiryNanos > nowNanos) {
                values.put(cookie.name, cookie.value);
            }
        }
        return values;
    }

    /** Stores the cookies that the response to a request for this path sets. */
    public void store(String requestPath, HttpMessage response, long nowNanos) {
        for (String line : response.header("set-cookie").lines().toList()) {
            store(line, requestPath, serverSeconds(response, nowNanos), nowNanos);
        }
    }

    /** The time on the server's clock, to which the dates of a response refer. A fault may have changed that clock. */
    long serverSeconds(HttpMessage response, long nowNanos) {
        return parseDate(response.header("date")).orElse(startDate.getEpochSecond() + nowNanos / NANOS_PER_SECOND);
    }

    /** Returns what puts the cookies of all users back as they are now. */
    public Runnable save() {
        Map<List<String>, Cookie> saved = new LinkedHashMap<>(cookies);
        List<Runnable> others =
                ofOtherUsers.values().stream().map(CookieJar::save).toList();
        return () -> {
            others.forEach(Runnable::run);
            cookies.clear();
            cookies.putAll(saved);
        };
    }

    public void clear() {
        cookies.clear();
    }

    private void store(String setCookie, String requestPath, long serverSeconds, long nowNanos) {
        String[] parts = setCookie.split(";", -1);
        String[] cookie = parts[0].split("=", 2);
        if (cookie.length < 2 || cookie[0].isBlank()) {
            return;
        }
        String defaultPath = requestPath.substring(0, Math.max(1, requestPath.lastIndexOf('/')));
        String path = defaultPath;
        OptionalLong maxAge = OptionalLong.empty();
        long untilExpires = MAX_AGE_SECONDS;
        for (int i = 1; i < parts.length; i++) {
            String[] attribute = parts[i].split("=", 2);
            String name = attribute[0].strip().toLowerCase(Locale.ROOT);
            String value = attribute.length < 2 ? "" : attribute[1].strip();
            if (name.equals("path")) {
                path = value.startsWith("/") ? value : defaultPath;
            } else if (name.equals("max-age") && value.matches("-?[0-9]+")) {
                maxAge = OptionalLong.of((long) Double.parseDouble(value));
            } else if (name.equals("expires")) {
                untilExpires = parseDate(value).orElse(serverSeconds + untilExpires) - serverSeconds;
            }
        }
        long seconds = Math.max(0, Math.min(maxAge.orElse(untilExpires), MAX_AGE_SECONDS));
        String name = cookie[0].strip();
        cookies.put(
                List.of(name, path), new Cookie(name, cookie[1].strip(), path, nowNanos + seconds * NANOS_PER_SECOND));
    }

    /**
     * The seconds since 1970. Like section 5.1.1, this accepts the parts of the date in any order and with any
     * separators.
     */
    static OptionalLong parseDate(String text) {
        BasicClientCookie cookie = new BasicClientCookie("date", "");
        try {
            LaxExpiresHandler.INSTANCE.parse(cookie, text);
        } catch (MalformedCookieException | DateTimeException e) {
            return OptionalLong.empty();
        }
        Instant date = cookie.getExpiryInstant();
        return date == null ? OptionalLong.empty() : OptionalLong.of(date.getEpochSecond());
    }
}
