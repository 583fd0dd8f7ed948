package dev.glomers.runner.init;

import dev.glomers.runner.init.api.Placeholder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** What a registration has sent, in the forms in which a login may take it. */
record Credentials(Request registration, Draft draft) {
    private static final int MAX_IDENTITIES = 3;

    /** The fields that may name the user, the likeliest first. */
    private List<Field> identities() {
        return sent().filter(field ->
                        Templates.isInvented(field.valueIn(registration).orElseThrow()))
                .sorted(Comparator.comparing(
                        field -> Placeholder.ofField(field.name()).isEmpty()))
                .limit(MAX_IDENTITIES)
                .toList();
    }

    private Optional<Field> password() {
        return sent().filter(Field::isPassword)
                .min(Comparator.comparing(field -> field.name().length()));
    }

    private Stream<Field> sent() {
        return Field.in(registration).stream()
                .filter(field -> !field.isIn(Request.HEADERS)
                        && field.valueIn(registration).filter(Trees::isScalar).isPresent());
    }

    /** The template with which a later request sends the same value. */
    private Object valueOf(Field field) {
        Object value = field.valueIn(registration).orElseThrow();
        return Templates.isInvented(value) ? draft.capture(registration, field.name(), value) : value;
    }

    /** First matches the fields by their names, and then tries each identity, since OAuth's username often is the email address. */
    List<Request> filledInto(Request login) {
        List<Request> logins = new ArrayList<>();
        logins.add(filledInto(
                login,
                field -> sent().filter(each -> each.name().equals(field.name())).findFirst()));
        identities().forEach(identity -> logins.add(filledInto(login, field -> Optional.of(identity))));
        return logins;
    }

    private Request filledInto(Request login, Function<Field, Optional<Field>> sources) {
        Request filled = login;
        for (Field field : Field.in(login)) {
            if (field.valueIn(login).orElse(0) instanceof String guess
                    && (field.isPassword() || Templates.isInvented(guess))) {
                filled = filled.with(
                        field.pointer(),
                        (field.isPassword() ? password() : sources.apply(field))
                                .map(this::valueOf)
                                .orElse(guess));
            }
        }
        return filled;
    }

    /** For a login whose description is wrong or missing: one identity and the password, where the registration has them. */
    List<Object> bodies() {
        return password().stream()
                .flatMap(password -> identities().stream()
                        .map(identity -> registration
                                .withInput(Map.of())
                                .with(identity.pointer(), valueOf(identity))
                                .with(password.pointer(), valueOf(password))
                                .fields()))
                .toList();
    }

    /** The values of the header for HTTP's Basic authentication. */
    List<String> basicHeaders() {
        return password().stream()
                .flatMap(password -> identities().stream()
                        .map(identity -> identity.valueIn(registration).orElseThrow() + ":" + valueOf(password)))
                .map(pair -> "Basic "
                        + draft.capture(registration, "credentials", pair).replace("}", ".to-base64}"))
                .toList();
    }
}
