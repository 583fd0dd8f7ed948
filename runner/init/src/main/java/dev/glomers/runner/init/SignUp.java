package dev.glomers.runner.init;

import dev.glomers.runner.init.api.Body;
import dev.glomers.runner.init.api.Login;
import dev.glomers.runner.init.api.LoginNames;
import dev.glomers.runner.init.api.Operation;
import dev.glomers.runner.init.api.Placeholder;
import dev.glomers.runner.init.api.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Searches for a way to get an {@link Account}: a registration that needs no credentials, and a login that takes what the
 * registration has sent. {@link SessionSearch} then finds out how requests prove that they are this user's.
 */
final class SignUp {
    private static final int MAX_CANDIDATES = 3;
    static final Map<String, String> INVENTED = Map.of(
            Placeholder.USER.name(), "user${unique}",
            Placeholder.EMAIL.name(), "user${unique}@example.com",
            Placeholder.PASSWORD.name(), Texts.PASSWORDS.get(0));

    private final Target anonymous;
    private final Draft draft;
    private final Login described;
    private final Writes writes;
    private Optional<String> obstacle = Optional.empty();

    /** @param anonymous has no account */
    SignUp(Target anonymous) {
        this.anonymous = anonymous;
        this.draft = anonymous.draft();
        this.described = anonymous.selection().api().login();
        this.writes = new Writes(anonymous, new LockOuts(anonymous));
        // No other write is tried without a user.
        writes.search(List.of(), operation -> {});
    }

    /** Returns {@link Account#NONE} unless anybody can register and log in. */
    Account find() {
        List<Operation> registrations =
                candidates(described.registration(), this::mayRegister, LoginNames::isRegistrationPath);
        if (registrations.isEmpty()) {
            return Account.NONE;
        }
        SessionSearch sessions = new SessionSearch(anonymous, writes);
        if (!sessions.isAnythingDenied()
                && (described.requests().isEmpty() || draft.users().hasGivenLogin())) {
            return Account.NONE;
        }
        if (!described.isPlain() && registrations.get(0).recorded().isPresent()) {
            return new FormSignUp(anonymous)
                    .find(described)
                    .flatMap(requests -> sessions.isAnythingDenied()
                            ? sessions.find(requests).filter(Account::usesCookie)
                            : Optional.of(new Account(requests, Map.of(), Optional.empty())))
                    .orElse(Account.NONE);
        }
        return registrations.stream()
                .flatMap(operation -> register(operation).stream())
                .flatMap(user -> logIn(user)
                        .flatMap(session -> sessions.find(List.of(user, session)))
                        .or(() -> sessions.find(List.of(user)))
                        .stream())
                .findFirst()
                .orElse(Account.NONE);
    }

    /** The first registration or login that the service has refused, with its response. */
    Optional<String> obstacle() {
        return obstacle;
    }

    private List<Operation> candidates(
            List<Map<String, Object>> known, Predicate<Operation> isPossible, Predicate<String> hasUsualPath) {
        Catalog catalog = anonymous.catalog();
        return Stream.concat(
                        known.stream().flatMap(request -> catalog.operationOf(request).stream()),
                        catalog.plainPosts()
                                .filter(isPossible)
                                .sorted(Comparator.comparing((Operation each) -> !hasUsualPath.test(each.route()))
                                        .thenComparing(each ->
                                                !Words.has(each.route(), "register|sign-?up|log-?in|sign-?in"))))
                .distinct()
                .limit(MAX_CANDIDATES)
                .toList();
    }

    private boolean mayRegister(Operation operation) {
        if (fields(operation).isEmpty()) {
            return LoginNames.isRegistrationPath(operation.route());
        }
        return !LoginNames.isLoginPath(operation.route())
                && (hasPassword(operation)
                        || anonymous.catalog().plainPosts().anyMatch(login -> takesFieldsOf(operation, login)));
    }

    private static boolean mayLogIn(Operation login, Operation registration) {
        return !login.equals(registration)
                && (takesFieldsOf(registration, login) || LoginNames.isLoginPath(login.route()));
    }

    /** Whatever their names, a login has a user and a secret, which are fields of the registration. */
    private static boolean takesFieldsOf(Operation registration, Operation login) {
        List<String> names = fields(login).stream().map(Field::name).toList();
        return !login.equals(registration)
                && names.size() == 2
                && fields(registration).stream().map(Field::name).toList().containsAll(names);
    }

    private static boolean hasPassword(Operation operation) {
        return fields(operation).stream().anyMatch(Field::isPassword);
    }

    /** Those of the body, or of its wrapper. */
    private static List<Field> fields(Operation operation) {
        return Field.body(operation).properties().stream()
                .flatMap(field -> field.schema().is("object") ? field.properties().stream() : Stream.of(field))
                .toList();
    }

    private Optional<Request> register(Operation operation) {
        Inputs inputs = writes.inputsOf(anonymous.bare(operation));
        List<Request> starts = new ArrayList<>();
        if (fields(operation).isEmpty() && !inputs.isGiven(Field.body(operation))) {
            Map<String, String> usual = new TreeMap<>(Map.of(
                    "email",
                    Placeholder.EMAIL.name(),
                    "password",
                    Placeholder.PASSWORD.name(),
                    "username",
                    Placeholder.USER.name()));
            starts.add(invented(inputs.minimal().withBody(usual)));
            FirstGuesses.wrapped(starts.get(0)).ifPresent(starts::add);
        }
        if (operation.recorded().isPresent()) {
            asDescribed(described.registration(), operation).ifPresent(starts::add);
        }
        starts.add(inputs.minimal());
        InputSearch search = new InputSearch(inputs, request -> {
            // Each round must be able to register.
            Response first = draft.newRound().send(request);
            return first.isOk() ? draft.newRound().send(request) : first;
        });
        Optional<Request> found = search.fromAny(
                        Stream.concat(starts.stream(), new FirstGuesses(anonymous, inputs).stream()))
                .or(search::wrapped)
                .or(search::blindly);
        if (found.isEmpty()) {
            obstacle = obstacle.or(
                    () -> Optional.of(operation + " " + search.furthest().response()));
        }
        return found.map(draft::add);
    }

    private Optional<Request> asDescribed(List<Map<String, Object>> requests, Operation operation) {
        return requests.stream()
                .filter(keys -> anonymous.catalog().operationOf(keys).equals(Optional.of(operation)))
                .findFirst()
                .map(keys -> invented(anonymous.bare(operation).withInput(inputOf(keys, operation))));
    }

    /** The headers and the body of a request of a {@link Login}. */
    static Object inputOf(Map<String, Object> keys, Operation operation) {
        Map<String, Object> input = new LinkedHashMap<>(keys);
        input.keySet()
                .retainAll(
                        operation.body().filter(Body::isMultipart).isPresent()
                                ? List.of(Request.BODY)
                                : List.of(Request.HEADERS, Request.BODY));
        return input;
    }

    private static Request invented(Request request) {
        return request.withInput(Trees.mapTexts(request.input(), text -> INVENTED.getOrDefault(text, text)));
    }

    private Optional<Request> logIn(Request user) {
        Round round = draft.newRound();
        for (Operation operation :
                candidates(described.requests(), each -> mayLogIn(each, user.operation()), LoginNames::isLoginPath)) {
            for (Request attempt : logins(operation, new Credentials(user, draft))) {
                Response response = round.send(attempt);
                if (response.isOk()) {
                    return Optional.of(draft.add(attempt, List.of("session")));
                }
                obstacle = obstacle.or(() -> Optional.of(operation + " " + response));
            }
        }
        return Optional.empty();
    }

    /** The ways to send the credentials, the likeliest first. */
    private List<Request> logins(Operation operation, Credentials credentials) {
        Request form = asDescribed(described.requests(), operation)
                .orElseGet(() -> writes.inputsOf(anonymous.bare(operation)).minimal());
        List<Request> logins = new ArrayList<>(credentials.filledInto(form));
        credentials.bodies().forEach(body -> logins.add(form.withBody(body)));
        credentials
                .basicHeaders()
                .forEach(header -> logins.add(
                        anonymous.bare(operation).with(List.of(Request.HEADERS, SessionSearch.AUTHORIZATION), header)));
        return logins.stream()
                .filter(each -> Templates.refers(each.input()))
                .distinct()
                .toList();
    }
}
