package dev.glomers.bench.input.workload;

import dev.glomers.bench.client.http.HtmlPage;
import dev.glomers.bench.client.http.HttpMessage;
import dev.glomers.bench.client.http.RoundTrip;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Learns from the responses of a test how its service answers a client whose session has ended. */
final class LoginSigns {
    /** Beside the standard's two, those of Laravel and IIS. */
    private static final List<Integer> DENIALS = List.of(401, 403, 419, 440);

    /** Flask and Rails refuse a stale CSRF token as they refuse any invalid input. */
    private static final List<Integer> INVALID_INPUT = List.of(400, 422);

    /** What a response says about the session. With any sign, it acknowledges nothing, even if it matches {@code ok}. */
    enum Sign {
        NONE,
        /** A redirect that the request has not had before. The session may have ended, or the request may have had its effect. */
        REDIRECT,
        /** A status with which servers refuse a request without a valid session, and others too. */
        DENIAL,
        /** The login page, or a redirect to it. */
        LOGIN_PAGE
    }

    private final boolean hasLogin;
    private final Set<String> loginPaths = new TreeSet<>();

    /** The names of the controls on the page that asks for the password. Empty if the login fetches no such page. */
    private List<String> loginForm = List.of();

    /** The requests that have succeeded without leading to the login page, unlike a registration or a logout. */
    private final Set<String> working = new TreeSet<>();

    /** The number of {@link #loginSteps} when each request first led to the login page, without ever having worked. */
    private final Map<String, Integer> doubted = new TreeMap<>();

    /** The requests that lead to the login page even in a new session. */
    private final Set<String> leadingToLogin = new TreeSet<>();

    private int loginSteps;

    LoginSigns(Preparation login) {
        this.hasLogin = !login.requests().isEmpty();
    }

    /** Takes a successful request of the login, and returns its number among those of all clients. */
    int learn(RoundTrip trip) {
        List<String> form = passwordForm(trip);
        if (!form.isEmpty() && trip.request().isGetRequest()) {
            loginForm = form;
        }
        if (!form.isEmpty() || !trip.request().isGetRequest()) {
            loginPaths.add(trip.request().path());
        }
        return ++loginSteps;
    }

    /** Believes that the login page is a request's own result, unless it has had another one. */
    void believe(Request request) {
        leadingToLogin.add(request.name());
    }

    /**
     * Takes the response to an op.
     *
     * @param loginStep what {@link #learn} has last returned to this client
     */
    Sign observe(Request request, RoundTrip trip, boolean isAcknowledged, int loginStep) {
        boolean hasWorked = working.contains(request.name());
        boolean leadsToLogin = trip.redirect()
                .map(next -> loginPaths.contains(next.path()))
                .orElseGet(() -> !loginForm.isEmpty() && loginForm.equals(passwordForm(trip)));
        boolean leadsBack = leadsBack(trip);
        // A request that has had its effect can show any one of the three.
        if (leadsToLogin && leadsBack || hasWorked && (leadsToLogin || leadsBack)) {
            return Sign.LOGIN_PAGE;
        }
        if (isAcknowledged && leadsToLogin && !leadingToLogin.contains(request.name())) {
            if (loginStep <= doubted.computeIfAbsent(request.name(), first -> loginSteps)) {
                return Sign.REDIRECT;
            }
            believe(request);
        }
        if (isAcknowledged) {
            if (!leadsToLogin && !leadsBack) {
                working.add(request.name());
            }
            return Sign.NONE;
        }
        // Only a session in a cookie needs protection against CSRF.
        boolean mayBeStaleToken = hasLogin
                && hasWorked
                && INVALID_INPUT.contains(trip.status())
                && !trip.request().header("cookie").isEmpty();
        if (DENIALS.contains(trip.status()) && !trip.isRateLimited() || mayBeStaleToken) {
            return Sign.DENIAL;
        }
        return trip.redirect().isPresent() && (hasWorked || leadsToLogin) ? Sign.REDIRECT : Sign.NONE;
    }

    /** Whether a redirect remembers the request for later, as {@code /login?next=/notes} does. */
    private static boolean leadsBack(RoundTrip trip) {
        String query = trip.redirect().map(HttpMessage::query).orElse("").replaceAll("(?i)%2F", "/");
        return (query + "&").contains("=" + trip.request().path() + "&");
    }

    private static List<String> passwordForm(RoundTrip trip) {
        String body = trip.response().body();
        // Most pages need not be parsed.
        List<HtmlPage.Control> controls = HtmlPage.isPage(body) && body.contains("password")
                ? HtmlPage.of(body).controls()
                : List.of();
        return controls.stream().anyMatch(control -> control.type().equals("password"))
                ? controls.stream().map(HtmlPage.Control::name).toList()
                : List.of();
    }
}
