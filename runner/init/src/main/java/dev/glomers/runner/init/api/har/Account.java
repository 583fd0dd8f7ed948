package dev.glomers.runner.init.api.har;

import dev.glomers.runner.init.api.LoginNames;
import dev.glomers.runner.init.api.Placeholder;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The requests with which a recorded user has signed up and logged in. Of several users, it is the one who has done the most.
 *
 * @param login the sign-up itself, if that has started the session
 */
record Account(Optional<Exchange> registration, Optional<Exchange> login, Sessions sessions) {
    /** @param exchanges the application's successful ones */
    static Account in(List<Exchange> exchanges) {
        Sessions sessions = new Sessions(exchanges);
        List<Exchange> writes =
                exchanges.stream().filter(each -> !each.isRead()).toList();
        Optional<Exchange> start = sessions.busiest().or(() -> byNames(writes));
        Optional<Exchange> registration = start.flatMap(found -> registration(found, writes, sessions));
        // If the sign-up has started the session, a later login shows how to start another.
        Optional<Exchange> login = start.filter(found ->
                        registration.filter(own -> own.index() == found.index()).isPresent())
                .flatMap(signUp -> writes.stream()
                        .filter(each -> isNamedLogin(each) && !each.action().equals(signUp.action()))
                        .findFirst())
                .or(() -> start);
        return new Account(registration, login, sessions);
    }

    /** For a recording without cookies and tokens, and for tests that make their tokens themselves. */
    private static Optional<Exchange> byNames(List<Exchange> writes) {
        return writes.stream()
                .filter(Account::isNamedLogin)
                .min(Comparator.comparing(each -> Sessions.password(each).isEmpty()))
                .or(() -> writes.stream()
                        .filter(each -> Sessions.password(each).isPresent())
                        .limit(1)
                        .filter(each -> startsSession(each, writes))
                        .findFirst())
                .map(first -> lastAttempt(first, writes));
    }

    /** The first request with the user's name and password, unless that is a login, or only other users send such requests. */
    private static Optional<Exchange> registration(Exchange start, List<Exchange> writes, Sessions sessions) {
        return writes.stream()
                .filter(each -> each.index() <= start.index() && hasCredentialsOf(start, each))
                .filter(each -> differsFromLogin(each, start, writes) && isOpenToVisitors(each, writes, sessions))
                .findFirst();
    }

    private static boolean hasCredentialsOf(Exchange start, Exchange write) {
        Optional<String> password = Sessions.password(write);
        return password.isPresent() && password.equals(Sessions.password(start)) && Sessions.areOfOneUser(write, start);
    }

    private static boolean differsFromLogin(Exchange write, Exchange start, List<Exchange> writes) {
        boolean startsSessions = write.action().equals(start.action());
        boolean isLoginElsewhere = !isNamedLogin(write) && writes.stream().anyMatch(Account::isNamedLogin);
        return LoginNames.isRegistrationPath(write.action()) || !startsSessions || isLoginElsewhere;
    }

    private static boolean isOpenToVisitors(Exchange write, List<Exchange> writes, Sessions sessions) {
        boolean hasToken = !write.request().header("Authorization").isEmpty();
        boolean occursWithoutSession = writes.stream()
                .anyMatch(any ->
                        any.kind().equals(write.kind()) && sessions.startOf(any).isEmpty());
        return occursWithoutSession || LoginNames.isRegistrationPath(write.action()) && !hasToken;
    }

    /** Without a password, a path such as /sessions or /token may as well create ordinary data. */
    private static boolean isNamedLogin(Exchange write) {
        if (!LoginNames.isLoginPath(write.action())) {
            return false;
        }
        boolean isUnambiguous = write.action().matches("(?i).*(log|sign)[_-]?in/?");
        boolean hasCredential = write.fields().stream().anyMatch(field -> Names.isCredential(field.name()))
                || write.request().header("Authorization").startsWith("Basic ");
        return isUnambiguous
                || Sessions.password(write).isPresent()
                || hasCredential && token(write).isPresent();
    }

    private static boolean startsSession(Exchange write, List<Exchange> writes) {
        boolean isFirst = write.index() == writes.get(0).index();
        boolean setsCookie = !write.response().cookies().isEmpty();
        boolean hasWordOfLogin = write.action().matches("(?i).*(auth|log.?in|sign|regist).*");
        return token(write).isPresent() || isFirst && (setsCookie || hasWordOfLogin);
    }

    /** A form answers a wrong password with status 200, and the user tries again. */
    private static Exchange lastAttempt(Exchange first, List<Exchange> writes) {
        return writes.stream()
                .filter(each -> each.index() >= first.index())
                .takeWhile(each ->
                        each.method().equals(first.method()) && each.action().equals(first.action()))
                .reduce(first, (earlier, later) -> later);
    }

    /** The field of the response that has a token, by its name. */
    static Optional<Leaf> token(Exchange exchange) {
        return Leaf.all(exchange.response().body()).stream()
                .filter(field -> LoginNames.isTokenField(field.name()))
                .findFirst();
    }

    private Stream<Exchange> requests() {
        return Stream.concat(registration.stream(), login.stream());
    }

    /** The user's name and address, each with the word that replaces it. */
    Map<String, Placeholder> names() {
        Map<String, Placeholder> names = new LinkedHashMap<>();
        requests()
                .flatMap(each -> Sessions.names(each).stream())
                .forEach(name -> names.put(name, name.contains("@") ? Placeholder.EMAIL : Placeholder.USER));
        return names;
    }

    /** -1 if the recording has no login. */
    int loginIndex() {
        return login.map(Exchange::index).orElse(-1);
    }

    /** Whether the request belongs to the sign-up or the login of any user. */
    boolean manages(Exchange exchange) {
        return requests()
                .filter(own -> own.action().equals(exchange.action()))
                .anyMatch(own -> own.method().equals(exchange.method()) || isFormOf(own, exchange));
    }

    private static boolean isFormOf(Exchange entry, Exchange page) {
        return page.isPage() && (page.index() < entry.index() || LoginNames.isLoginPath(entry.path()));
    }

    boolean isLogin(Exchange exchange) {
        return login.filter(own ->
                        own.method().equals(exchange.method()) && own.action().equals(exchange.action()))
                .isPresent();
    }

    /** Whether the application has sent the client to its login page. */
    boolean hasDenied(Exchange exchange) {
        return Sessions.password(exchange).isEmpty()
                && !manages(exchange)
                && login.filter(own -> !own.path().equals("/")
                                && own.variant().isEmpty()
                                && own.path().equals(exchange.redirectPath()))
                        .isPresent();
    }

    /** Whether a sign-up or a login is that of the user who has sent a request. */
    boolean isOfSender(Exchange entry, Exchange request) {
        return sessions.startOf(request)
                .or(() -> login)
                .filter(start -> Sessions.areOfOneUser(entry, start))
                .isPresent();
    }
}
