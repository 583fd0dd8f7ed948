package dev.glomers.runner.init;

import dev.glomers.bench.input.workload.HttpProbe;
import dev.glomers.runner.init.api.Operation;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Sends single requests to the simulated service, with the user's login, cookies and headers. It outlives restarts. */
final class Probe {
    /** As in a test, the values of {@code $unique} have seven digits. */
    static final long FIRST_UNIQUE = 1_000_000;

    /** A limit on a single operation, such as the reset of a password, leaves the others to test. */
    private static final int MAX_THROTTLED = 4;

    private static final Duration LONG_WAIT = Duration.ofMinutes(3);

    private final Set<Operation> throttled = new LinkedHashSet<>();
    private final Set<String> headers;
    private final Consumer<String> progress;
    private final boolean isVerbose;
    private boolean hasReportedWait;
    private @Nullable Connection connection;
    private long unique = FIRST_UNIQUE;
    private int renewedLogins;
    private boolean hasCookies;
    private Optional<Operation> lastSent = Optional.empty();

    /**
     * @param headers the names of those that the workload adds
     * @param isVerbose whether the progress includes each request with its response
     */
    Probe(Set<String> headers, Consumer<String> progress, boolean isVerbose) {
        this.headers = headers;
        this.progress = progress;
        this.isVerbose = isVerbose;
    }

    void connect(Connection started) {
        connection = started;
        lastSent = Optional.empty();
    }

    Connection connection() {
        return Objects.requireNonNull(connection);
    }

    boolean sendsHeader(String name) {
        return headers.stream().anyMatch(name::equalsIgnoreCase);
    }

    Optional<Operation> lastSent() {
        return lastSent;
    }

    /** Whether a value has a number that this probe has made up, and so did not exist when the system started. */
    boolean hasMadeUp(Object value) {
        return Pattern.compile("(?<=[a-z])\\d{7}\\b")
                .matcher(value.toString())
                .results()
                .map(number -> Long.parseLong(number.group()))
                .anyMatch(number -> number >= FIRST_UNIQUE && number < unique);
    }

    Response get(String path) {
        return send(
                new Request(Operation.of("GET", path), Templates.literal(path).toString(), Map.of()),
                Map.of(),
                nextUnique(),
                0);
    }

    long nextUnique() {
        return unique++;
    }

    /** Whether the service may have a database server, whose replies a hunt can read. */
    boolean hasSeveralNodes() {
        return connection().nodeCount() > 1;
    }

    /** Whether the service has set a cookie so far. */
    boolean hasCookies() {
        return hasCookies;
    }

    /** How often the client has found its session ended, and has logged in again. */
    int renewedLogins() {
        return renewedLogins;
    }

    /** Compares responses by the simulated clock of this moment. */
    Differences differences() {
        return new Differences(connection().now());
    }

    /**
     * @param known the results and captures of the round
     * @param number the value of {@code $unique}
     * @param choice which value of each choice and range to take
     */
    Response send(Request request, Map<String, Object> known, long number, int choice) {
        Map<String, Object> keys = request.keys();
        keys.put(Request.READ_ONLY, request.isRead());
        lastSent = Optional.of(request.operation());

        Instant start = connection().now();
        HttpProbe.Answer answer = connection().send(Trees.json(keys), Trees.json(known), number, choice);
        renewedLogins += answer.hasLoggedInAgain() ? 1 : 0;
        Response response = new Response(
                answer.status(), answer.isOk(), answer.text(), Trees.children(Trees.of(answer.variables())));
        hasCookies |= !Trees.children(response.variables().get("cookies")).isEmpty();
        if (isVerbose) {
            progress.accept("  " + answer.request() + " " + response);
        }
        reportWait(request, Duration.between(start, connection().now()));
        if (answer.status() == 429) {
            throttled.add(request.operation());
            if (throttled.size() >= MAX_THROTTLED) {
                throw new RateLimited(request.operation(), response);
            }
        }
        // GraphQL's specification has this field in place of a status.
        boolean hasErrors = request.operation().isGraphQl()
                && Trees.at(response.body(), List.of("errors", "0")).isPresent();
        return hasErrors ? response.asRefusal() : response;
    }

    private void reportWait(Request request, Duration time) {
        if (!hasReportedWait && time.compareTo(LONG_WAIT) > 0) {
            hasReportedWait = true;
            progress.accept(
                    "The client waited " + time.toMinutes() + " minutes of virtual time for " + request.operation()
                            + ". If the service has a rate limit, raise it to make init and hunts faster.");
        }
    }
}
