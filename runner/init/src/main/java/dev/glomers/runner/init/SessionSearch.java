package dev.glomers.runner.init;

import dev.glomers.runner.init.api.LoginNames;
import dev.glomers.runner.init.api.Operation;
import dev.glomers.runner.init.api.Placeholder;
import dev.glomers.runner.init.api.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds out how a request names its session. The right way is the one with which a request works that fails without a user. */
final class SessionSearch {
    static final String AUTHORIZATION = "Authorization";

    private static final int MAX_PROBES = 12;
    private static final int MAX_PRIVATE_REQUESTS = 4;
    private static final int MAX_TOKENS = 3;
    private static final int MIN_TOKEN_LENGTH = 16;
    private static final String TOKEN = "(\\w+ )?[!-~]+";
    /** What may precede a token. */
    private static final List<String> SCHEMES = List.of("Bearer ", "Token ", "", "JWT ");

    private static final List<String> TOKEN_HEADERS = List.of("X-Access-Token", "X-Auth-Token");

    private final Target anonymous;
    private final Draft draft;
    /** Some requests that the service denies without a user. */
    private final List<Request> denied = new ArrayList<>();

    /** Those that got 401, so that a 403 shows that the service has recognized a user. */
    private final Set<Request> unauthenticated = new LinkedHashSet<>();

    /** The client must not have registered yet, since it keeps its cookies. */
    SessionSearch(Target anonymous, Writes writes) {
        this.anonymous = anonymous;
        this.draft = anonymous.draft();
        Catalog catalog = anonymous.catalog();
        Stream<Operation> reads = catalog.plainReads()
                .sorted(Comparator.comparing(each -> !each.pattern().matches(".*/(me|user|profile|current)")))
                .limit(MAX_PROBES);
        Stream<Operation> creations =
                catalog.plainPosts().filter(catalog::isCreation).limit(MAX_PROBES);
        for (Operation operation : Stream.concat(reads, creations).toList()) {
            if (denied.size() < MAX_PRIVATE_REQUESTS) {
                tryWithoutUser(writes.inputsOf(anonymous.bare(operation)).minimal());
            }
        }
    }

    private void tryWithoutUser(Request request) {
        if (request.hasPassword()) {
            return;
        }
        Response response = draft.newRound().send(request);
        if (response.status() == 401) {
            unauthenticated.add(request);
        }
        if (response.isDenied()) {
            denied.add(request);
        }
    }

    boolean isAnythingDenied() {
        return !denied.isEmpty();
    }

    /** @param requests the registration, and the login if one has worked */
    Optional<Account> find(List<Request> requests) {
        Request session = requests.get(requests.size() - 1);
        Round round = draft.newRound();
        List<Account> guesses = headers(requests.get(0), session, round.setUp(session)).stream()
                .distinct()
                .map(headers -> new Account(requests, headers, Optional.empty()))
                .toList();
        Optional<Account> admitted = Optional.empty();
        Optional<Account> recognized = Optional.empty();
        for (Account guess : guesses) {
            for (Request request : denied) {
                Request signed = guess.signed(request);
                Response response = round.send(signed);
                if (response.isOk()) {
                    // A logout works only once.
                    Optional<Request> privateRead =
                            signed.isRead() ? round.firstAccepted(List.of(signed)) : Optional.empty();
                    return Optional.of(new Account(requests, guess.headers(), privateRead));
                }
                if (admitted.isEmpty() && !response.isDenied() && response.status() / 100 == 4) {
                    admitted = Optional.of(guess);
                }
                if (recognized.isEmpty() && response.status() == 403 && unauthenticated.contains(request)) {
                    recognized = Optional.of(guess);
                }
            }
        }
        // All of these requests may be an administrator's.
        return Stream.of(admitted, recognized, guesses.stream().findFirst().filter(any -> requests.size() > 1))
                .flatMap(Optional::stream)
                .findFirst();
    }

    /** The likeliest come first. Without headers, the session is a cookie. */
    private List<Map<String, Object>> headers(Request user, Request session, Response response) {
        Map<List<String>, Object> texts = Trees.scalars(response.body());
        texts.entrySet()
                .removeIf(field -> !Templates.canName(field.getKey())
                        || !(field.getValue() instanceof String text && text.matches(TOKEN)));
        List<Map<String, Object>> guesses = new ArrayList<>();
        texts.keySet().stream()
                .filter(pointer -> LoginNames.isTokenField(Trees.field(pointer)))
                .limit(MAX_TOKENS)
                .forEach(pointer -> guesses.addAll(withEachScheme(Templates.variable(session.name(), pointer))));
        Map<Boolean, List<String>> headersByLikelihood =
                Trees.children(response.variables().get("headers")).entrySet().stream()
                        .filter(header -> Templates.canName(List.of(header.getKey()))
                                && header.getValue().toString().matches(TOKEN))
                        .map(Map.Entry::getKey)
                        .collect(Collectors.partitioningBy(name -> Words.endsWith(name, "authorization|token")));
        headersByLikelihood
                .getOrDefault(true, List.of())
                .forEach(name -> guesses.addAll(withTokenOfHeader(session, name)));
        guesses.add(Map.of());
        texts.entrySet().stream()
                .filter(field -> field.getValue().toString().length() >= MIN_TOKEN_LENGTH)
                .sorted(Comparator.comparing(
                        field -> -field.getValue().toString().length()))
                .limit(MAX_TOKENS)
                .forEach(field -> guesses.addAll(withEachScheme(Templates.variable(session.name(), field.getKey()))));
        new Credentials(user, draft).basicHeaders().forEach(header -> guesses.add(Map.of(AUTHORIZATION, header)));
        headersByLikelihood.getOrDefault(false, List.of()).stream()
                .filter(name -> response.header(name).orElse("").length() > MIN_TOKEN_LENGTH)
                .limit(MAX_TOKENS)
                .forEach(name -> guesses.addAll(withTokenOfHeader(session, name)));
        return guesses;
    }

    private List<Map<String, Object>> withTokenOfHeader(Request session, String name) {
        String token = draft.capture(session, "token", "${headers." + name + "}");
        return Stream.concat(Stream.of(Map.<String, Object>of(name, token)), withEachScheme(token).stream())
                .toList();
    }

    /** Begins with the headers that the description or the recording has. */
    private List<Map<String, Object>> withEachScheme(String token) {
        Object described = Trees.mapTexts(
                anonymous.selection().api().login().headers(),
                text -> text.replaceFirst("\\$.*|" + Placeholder.TOKEN, Matcher.quoteReplacement(token)));
        List<Map<String, Object>> guesses = new ArrayList<>();
        if (Templates.refers(described)) {
            guesses.add(Trees.children(described));
        }
        // A description has no place for the scheme in a header of the application's own.
        Stream.concat(Trees.children(described).keySet().stream(), Stream.of(AUTHORIZATION))
                .forEach(header -> SCHEMES.forEach(scheme -> guesses.add(Map.of(header, scheme + token))));
        TOKEN_HEADERS.forEach(header -> guesses.add(Map.of(header, token)));
        return guesses;
    }
}
