package dev.glomers.runner.init;

import dev.glomers.runner.init.api.Login;
import dev.glomers.runner.init.api.Placeholder;
import dev.glomers.runner.init.api.Words;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A user whom each round registers and logs in, so that what belongs to a user, such as a cart, is fresh too.
 *
 * @param requests the registration, and the login if it needs one; empty if rounds have no user of their own
 * @param privateRead a read that is known to work only with the session
 */
record Account(List<Request> requests, Map<String, Object> headers, Optional<Request> privateRead) {
    /** Its requests have the workload's own login, if there is one. */
    static final Account NONE = new Account(List.of(), Map.of(), Optional.empty());

    private static final int MAX_OTHER_ROLES = 3;

    boolean exists() {
        return !requests.isEmpty();
    }

    /** The request that begins the session. */
    Request session() {
        return requests.get(requests.size() - 1);
    }

    boolean usesCookie() {
        return exists() && headers.isEmpty();
    }

    /** The same way to log in for a user whose credentials the experiment has. Empty if no login has worked. */
    Optional<Login> asLogin(Draft draft) {
        if (requests.size() < 2 || Templates.refers(session().headers())) {
            return Optional.empty();
        }
        Request user = requests.get(0);
        Map<String, Object> request = withPlaceholders(draft.asSent(session()), draft.capturesOf(user));
        Map<String, Object> captures = draft.capturesOf(session());
        captures.keySet().retainAll(Templates.variables(headers));
        if (!captures.isEmpty()) {
            request.put("capture", captures);
        } else if (!usesCookie()) {
            request.put("result", "${reply}");
        }
        Object renamed =
                Templates.renamed(headers, name -> name.equals(session().name()) ? "login" : name);
        return Optional.of(new Login(List.of(), List.of(request), Trees.children(renamed)));
    }

    private static Map<String, Object> withPlaceholders(Request login, Map<String, Object> sent) {
        return login.withInput(Trees.mapTexts(login.input(), text -> {
                    if (Texts.PASSWORDS.contains(text)) {
                        return Placeholder.PASSWORD.name();
                    }
                    return Templates.variables(text).stream()
                            .filter(sent::containsKey)
                            .findFirst()
                            .map(name -> (String.valueOf(sent.get(name)).contains("@")
                                            ? Placeholder.EMAIL
                                            : Placeholder.USER)
                                    .name())
                            .orElse(text);
                }))
                .keys();
    }

    /** The request as this user sends it. */
    Request signed(Request request) {
        Request signed = request;
        for (Map.Entry<String, Object> header : headers.entrySet()) {
            signed = signed.with(List.of(Request.HEADERS, header.getKey()), header.getValue());
        }
        return usesCookie() ? signed.following(List.of(session().name())) : signed;
    }

    /** The opposite of {@link #signed}. */
    Request unsigned(Request request) {
        Map<String, Object> others =
                Trees.children(Trees.children(request.input()).get(Request.HEADERS));
        others.keySet().removeAll(headers.keySet());
        Request unsigned = request.with(List.of(Request.HEADERS), others.isEmpty() ? null : others);
        return usesCookie() ? unsigned.notFollowing(session().name()) : unsigned;
    }

    /** Its requests, and the pages with their forms. */
    List<Request> steps(Draft draft) {
        return exists()
                ? Stream.concat(draft.setUpOf(session()).stream(), Stream.of(session()))
                        .toList()
                : List.of();
    }

    /** A user for each other value of an enumeration or a flag in the registration, which may be a role. */
    List<Account> otherRoles(Draft draft) {
        if (!exists()) {
            return List.of();
        }
        Request user = requests.get(0);
        return Field.in(user).stream()
                .sorted(Comparator.comparing(field -> !Words.has(field.name(), "role|type|is")))
                .flatMap(field -> (field.schema().is("boolean")
                                ? List.<Object>of(true)
                                : field.schema().choices())
                        .stream()
                                .map(Templates::literal)
                                .filter(value -> !field.valueIn(user).equals(Optional.of(value)))
                                .map(value -> registeredBy(
                                        user.with(field.pointer(), value),
                                        Words.of(value instanceof String word ? word : field.name()),
                                        draft)))
                .limit(MAX_OTHER_ROLES)
                .toList();
    }

    private Account registeredBy(Request registration, String role, Draft draft) {
        Map<String, Request> copies = new LinkedHashMap<>();
        for (Request step : steps(draft)) {
            Request changed = draft.redirected(step.name().equals(registration.name()) ? registration : step, copies);
            Request copy = draft.addVariant(changed, role + "-" + step.name());
            draft.users().recordStep(copy, role + "-" + Users.USER);
            copies.put(step.name(), copy);
        }
        return new Account(
                requests.stream()
                        .map(each -> copies.getOrDefault(each.name(), each))
                        .toList(),
                Trees.children(Templates.renamed(headers, name -> draft.redirected(name, copies))),
                Optional.empty());
    }
}
