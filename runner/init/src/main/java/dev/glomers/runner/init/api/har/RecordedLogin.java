package dev.glomers.runner.init.api.har;

import dev.glomers.runner.init.api.Login;
import dev.glomers.runner.init.api.Placeholder;
import dev.glomers.runner.init.api.Source;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Derives how a client gets a session of its own. Clients keep cookies anyway, so only tokens need captures. */
final class RecordedLogin {
    private static final String AUTHORIZATION = "Authorization";

    private final Account account;
    private final Map<String, Placeholder> userNames;
    private final Credentials credentials;
    private final LoginSteps registration;
    private final LoginSteps steps;
    private final Map<String, Object> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    /** The variable for each field that has a token of the session. */
    private final Map<String, Optional<String>> fieldTokens = new LinkedHashMap<>();

    /**
     * @param own all requests to the application's host
     * @param tested those that become operations
     * @param notes gets the assumptions
     */
    RecordedLogin(
            List<Exchange> own, List<Exchange> tested, Account account, Credentials credentials, Set<String> notes) {
        this.account = account;
        this.userNames = account.names();
        this.credentials = credentials;
        Tokens tokens = new Tokens(own, account, credentials, notes);
        registration = new LoginSteps("signup", account, credentials, tokens);
        steps = new LoginSteps("login", account, credentials, tokens);
        account.registration()
                .filter(each -> each.index() != account.loginIndex())
                .ifPresent(registration::add);
        account.login().ifPresent(steps::add);
        addHeaders(tested, notes);
        // Chrome's default export has neither cookies nor this header.
        boolean maySendMore = own.stream()
                .map(Exchange::request)
                .allMatch(each ->
                        each.cookies().isEmpty() && each.header(AUTHORIZATION).isEmpty());
        account.login().ifPresentOrElse(login -> assumeBearerToken(login, maySendMore, notes), () -> {
            if (!headers.containsKey(AUTHORIZATION)) {
                notes.add(
                        "The recording has no login. If the application needs one, start to record before you log in.");
            }
        });
    }

    private void addHeaders(List<Exchange> tested, Set<String> notes) {
        Map<String, List<Exchange>> senders = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (Exchange exchange : tested) {
            Traffic.ownHeaders(exchange).forEach((name, value) -> {
                if (Names.isCredentialHeader(name) && !value.matches("(\\w+ )?(null|undefined)?")) {
                    senders.computeIfAbsent(name, key -> new ArrayList<>()).add(exchange);
                }
            });
        }
        int most = senders.values().stream().mapToInt(List::size).max().orElse(0);
        senders.forEach((name, exchanges) -> {
            // A few tests may be about another kind of credential, such as an API key.
            if (Names.isCsrf(name) || 2 * exchanges.size() >= most) {
                Exchange sender = Collections.min(
                        exchanges,
                        Comparator.comparing((Exchange each) -> !isInSession(each))
                                .thenComparing(each -> each.index() < account.loginIndex()));
                String template = steps.credentialHeader(sender, name);
                boolean isMain = senders.size() == 1 || name.equalsIgnoreCase(AUTHORIZATION);
                headers.put(
                        name,
                        isMain && template.endsWith(Placeholder.TOKEN.name())
                                ? withTokenOfLogin(template, notes)
                                : template);
            }
        });
    }

    private boolean isInSession(Exchange exchange) {
        return account.sessions()
                .startOf(exchange)
                .filter(start -> start.index() == account.loginIndex())
                .isPresent();
    }

    /** Tests often make their tokens themselves, and log in only to test the login. */
    private String withTokenOfLogin(String template, Set<String> notes) {
        Optional<String> capture = account.login().flatMap(Account::token).flatMap(Leaf::variable);
        if (capture.isEmpty()) {
            return template;
        }
        notes.add("No recorded request sends the token of the login. The workload assumes that it would work.");
        return template.replace(
                Placeholder.TOKEN.name(),
                "${" + steps.capture(new Tokens.Origin(account.login().orElseThrow(), capture.get()), "token") + "}");
    }

    private void assumeBearerToken(Exchange login, boolean maySendMore, Set<String> notes) {
        Optional<String> capture = Account.token(login).flatMap(Leaf::variable);
        if (capture.isPresent() && maySendMore && headers.keySet().stream().allMatch(Names::isCsrf)) {
            notes.add("The recording has no header Authorization, which Chrome exports only \"with sensitive data\"."
                    + " The login assumes a Bearer token.");
            headers.put(
                    AUTHORIZATION, "Bearer ${" + steps.capture(new Tokens.Origin(login, capture.get()), "token") + "}");
        }
    }

    /** A part of the response to the login, such as the user's id. */
    Source capture(Object capture, String word) {
        return new Source.Session(
                steps.capture(new Tokens.Origin(account.login().orElseThrow(), capture), word));
    }

    /** Present if the value is the name or the address with which the sender of the request has logged in. */
    Optional<Source> userName(Exchange request, String value) {
        return Optional.ofNullable(userNames.get(value))
                .filter(word -> credentials.areIn(value) && !account.manages(request))
                .filter(word -> account.isOfSender(
                        account.registration().or(account::login).orElseThrow(), request))
                // Only this form of a capture can have a constant.
                .map(word -> capture(
                        new TreeMap<>(Map.of("regex", ".+", "in", word.name())),
                        word.name().toLowerCase(Locale.ROOT)));
    }

    /** Present if the field has a token that the login can capture. */
    Optional<Source> token(Exchange user, Leaf field) {
        return Names.isCredential(field.name()) && !Names.isPassword(field.name())
                ? fieldTokens
                        .computeIfAbsent(field.name(), name -> steps.variable(user, field, false))
                        .map(Source.Session::new)
                : Optional.empty();
    }

    /** Has the captures for all sources that this has given out so far. */
    Login login() {
        LoginSteps signUp = account.registration().filter(account::isLogin).isPresent() ? steps : registration;
        return new Login(signUp.requests(headers), steps.requests(headers), new LinkedHashMap<>(headers));
    }
}
