package dev.glomers.runner.init;

import dev.glomers.runner.init.api.Login;
import dev.glomers.runner.init.api.Operation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Gives each round a user through the recorded forms of the sign-up and the login, with the pages that have their tokens. */
final class FormSignUp {
    private static final List<String> COOKIE = List.of(Request.HEADERS, "Cookie");

    private final Target anonymous;
    private final Draft draft;
    /** The template for each capture of the recorded steps. */
    private final Map<String, String> captures = new TreeMap<>();

    FormSignUp(Target anonymous) {
        this.anonymous = anonymous;
        this.draft = anonymous.draft();
    }

    /** The registration and, if it does not start the session itself, the login. Empty unless both work in two rounds. */
    Optional<List<Request>> find(Login recorded) {
        Optional<Request> user = add(recorded.registration(), "user", List.of(), SignUp.INVENTED);
        if (user.isEmpty() || recorded.requests().equals(recorded.registration())) {
            return user.map(List::of);
        }
        Map<String, String> sent = new TreeMap<>(SignUp.INVENTED);
        sent.replaceAll((word, value) -> Templates.isUnique(value)
                ? draft.capture(user.get(), value.contains("@") ? "email" : "name", value)
                : value);
        return add(recorded.requests(), "session", List.of(user.get().name()), sent)
                .map(session -> List.of(user.get(), session));
    }

    /** Adds some pages and then one form to the draft, and returns the form if it works. */
    private Optional<Request> add(
            List<Map<String, Object>> steps, String name, List<String> before, Map<String, String> words) {
        List<String> after = before;
        for (int index = 0; index < steps.size(); index++) {
            Map<String, Object> step = steps.get(index);
            boolean isLast = index == steps.size() - 1;
            Optional<Request> found = request(step, words).filter(each -> each.isRead() != isLast);
            if (found.isEmpty()) {
                break;
            }
            // Most applications turn away a visitor who still has the cookie of the previous round's user.
            Request visit = index == 0 ? found.get().with(COOKIE, "") : found.get();
            Request added = draft.add(visit.following(after), List.of(isLast ? name : name + "-form"));
            Trees.children(step.get("capture"))
                    .forEach((variable, part) -> captures.put(
                            "${" + variable + "}", draft.capture(added, variable.replaceFirst("\\w+-", ""), part)));
            if (isLast) {
                return tryInTwoRounds(added);
            }
            after = List.of(added.name());
        }
        return Optional.empty();
    }

    private Optional<Request> request(Map<String, Object> step, Map<String, String> words) {
        String http = String.valueOf(step.get("http"));
        String target = http.substring(http.indexOf(' ') + 1);
        Optional<Operation> operation = http.startsWith("GET ")
                ? Optional.of(Operation.of("GET", target))
                : anonymous.catalog().operationOf(step);
        return operation.map(each -> new Request(
                each,
                target,
                Trees.mapTexts(
                        SignUp.inputOf(step, each),
                        text -> words.getOrDefault(text, captures.getOrDefault(text, text)))));
    }

    private Optional<Request> tryInTwoRounds(Request form) {
        for (int round = 0; round < 2; round++) {
            Response response = draft.newRound().send(form);
            if (!response.isOk() || Trial.redirectsElsewhere(form, response)) {
                return Optional.empty();
            }
        }
        return Optional.of(form);
    }
}
