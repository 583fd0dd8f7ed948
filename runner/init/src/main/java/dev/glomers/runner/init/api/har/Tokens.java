package dev.glomers.runner.init.api.har;

import dev.glomers.runner.init.api.Documents;
import dev.glomers.runner.init.api.UrlText;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the response from which the browser got a token. */
final class Tokens {
    /** How many responses a search examines on each side of the login. */
    private static final int MAX_CANDIDATES = 100;

    private final Account account;
    /** The requests that a client can repeat in a new system, since they are about no recorded item. */
    private final List<Exchange> repeatable;

    private final Set<String> notes;

    record Origin(Exchange exchange, Object capture) {}

    /** @param notes gets the assumptions */
    Tokens(List<Exchange> exchanges, Account account, Credentials credentials, Set<String> notes) {
        this.account = account;
        this.notes = notes;
        repeatable = exchanges.stream()
                .filter(each -> each.status() >= 200 && each.status() < 400)
                .filter(each ->
                        each.index() == account.loginIndex() || mayIssueToken(each) && !namesItem(each, credentials))
                .toList();
    }

    private static boolean mayIssueToken(Exchange exchange) {
        boolean isAboutToken = exchange.action().matches("(?i).*(csrf|token|refresh|session|guest)s?/?");
        return exchange.isRead() || exchange.method().equals("POST") && isAboutToken;
    }

    private static boolean namesItem(Exchange exchange, Credentials credentials) {
        return exchange.segments().stream()
                .map(UrlText::decoded)
                .anyMatch(word -> Names.looksGenerated(word) || credentials.areIn(word));
    }

    /** The earlier responses: first those from the login on, since a login may replace a token, and then the latest others. */
    private List<Exchange> candidates(Exchange user) {
        List<Exchange> earlier =
                repeatable.stream().filter(each -> each.index() < user.index()).toList();
        return Stream.concat(
                        earlier.stream()
                                .filter(each -> each.index() >= account.loginIndex())
                                .limit(MAX_CANDIDATES),
                        earlier.stream()
                                .filter(each -> each.index() < account.loginIndex())
                                .sorted(Comparator.comparing(Exchange::index).reversed())
                                .limit(MAX_CANDIDATES))
                .toList();
    }

    /** @param user the request that sends the token */
    Optional<Origin> find(Exchange user, String token) {
        return candidates(user).stream()
                .flatMap(each ->
                        Captures.ofToken(each.response(), token).map(capture -> new Origin(each, capture)).stream())
                .findFirst();
    }

    /** Goes by the conventions of frameworks, for a CSRF token whose cookie or page the browser has not exported. */
    Optional<Origin> assume(Exchange user, Leaf token, boolean isHeader) {
        List<Exchange> candidates = candidates(user);
        Optional<Exchange> giver = candidates.stream()
                .filter(each -> Names.isCsrf(each.path()))
                .findFirst()
                .or(() -> candidates.stream().filter(Exchange::isPage).findFirst())
                .or(() -> candidates.stream().findFirst());
        return giver.map(page -> {
            Object capture = Captures.inCookies(user.request().cookies(), token.text())
                    .orElseGet(() -> isHeader ? usualCookie(token.name()) : Captures.variable("html", token.name()));
            notes.add("The recording does not show where " + Documents.quoted(token.name())
                    + " comes from, so the login assumes " + Documents.quoted(capture.toString()) + ".");
            // A login may replace the cookie, so a client reads it afterwards.
            boolean isReplaced = isHeader && page.index() < account.loginIndex() && account.loginIndex() < user.index();
            return new Origin(isReplaced ? account.login().orElseThrow() : page, capture);
        });
    }

    private static String usualCookie(String header) {
        return switch (header.toLowerCase(Locale.ROOT)) {
            case "x-csrftoken" -> "$cookies.csrftoken";
            case "x-xsrf-token" -> "$cookies.XSRF-TOKEN.from-url";
            case "x-csrf-token" -> "$cookies.csrf_token";
            default -> Captures.variable("cookies", header.replaceFirst("(?i)^x-", ""));
        };
    }
}
