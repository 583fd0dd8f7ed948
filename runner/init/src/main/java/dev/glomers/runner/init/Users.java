package dev.glomers.runner.init;

import dev.glomers.bench.input.workload.HttpProbe;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Knows which of a round's users sends a request, and keeps their cookies and tokens apart from each other, and from those of
 * the workload's own login.
 */
final class Users {
    /** The first user of a round. */
    static final String USER = "user";

    /** The user of each step of a sign-up or a login, by the name of that request. */
    private final Map<String, String> users = new TreeMap<>();

    /** The workload's headers with credentials; empty if the workload has no login. */
    private final Optional<Set<String>> loginHeaders;

    private boolean isSigningUp;
    private boolean hasCookies;

    Users(Optional<Set<String>> loginHeaders) {
        this.loginHeaders = loginHeaders;
    }

    boolean hasGivenLogin() {
        return loginHeaders.isPresent();
    }

    /** Runs the search for an account, in which no request has the workload's login. */
    Account signUp(Supplier<Account> search) {
        isSigningUp = true;
        Account account = search.get();
        isSigningUp = false;
        return account;
    }

    /** Notes that the service sets cookies, so that each user needs a jar. */
    void recordCookies() {
        hasCookies = true;
    }

    void recordStep(Request step, String user) {
        users.put(step.name(), user);
    }

    boolean isStep(Request request) {
        return users.containsKey(request.name());
    }

    /** Empty for a request that only has the workload's login, or none. A request follows its session, or has its token. */
    Optional<String> userOf(Request request, Draft draft) {
        return Stream.of(List.of(request), draft.sourcesOf(request.headers()), draft.ownersOf(request.after()))
                .flatMap(List::stream)
                .filter(this::isStep)
                .findFirst()
                .map(step -> users.get(step.name()));
    }

    /** The request with its user's cookie jar, and without the credentials of the workload's login. */
    Request isolated(Request request, Draft draft) {
        Optional<String> user = isSigningUp ? Optional.of(USER) : userOf(request, draft);
        if (user.isEmpty() || user.get().equals(USER) && !hasGivenLogin()) {
            return request;
        }
        Request isolated = hasCookies || isSigningUp ? request.handled(HttpProbe.COOKIE_JAR, user.get()) : request;
        for (String header : loginHeaders.orElse(Set.of())) {
            if (request.headers().keySet().stream().noneMatch(header::equalsIgnoreCase)) {
                isolated = isolated.with(List.of(Request.HEADERS, header), Trees.NULL);
            }
        }
        return isolated;
    }
}
