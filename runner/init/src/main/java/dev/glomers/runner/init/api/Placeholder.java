package dev.glomers.runner.init.api;

import java.util.Optional;
import java.util.regex.Pattern;

/** A word in a {@link Login} that the user replaces with a credential of the system under test. */
public enum Placeholder {
    USER,
    EMAIL,
    PASSWORD,
    TOKEN,
    /** {@code USER:PASSWORD} in Base64. */
    CREDENTIALS;

    private static final Pattern PASSWORD_FIELD =
            Pattern.compile("(?i).*(passw(or)?d|passphrase).*|(.*[_.\\[-])?(pass|pwd?)\\d?]?");
    private static final Pattern EMAIL_FIELD = Pattern.compile("(?i).*e-?mail(_?address)?]?");
    private static final Pattern USER_FIELD =
            Pattern.compile("(?i)(.*[_.\\[-])?(user[_-]?(name)?|usr|login(_?(id|name))?|identity|identifier)]?");

    /** The word for a field of a login or a registration, such as {@code user[email]}. */
    public static Optional<Placeholder> ofField(String name) {
        if (PASSWORD_FIELD.matcher(name).matches()) {
            return Optional.of(PASSWORD);
        }
        if (EMAIL_FIELD.matcher(name).matches()) {
            return Optional.of(EMAIL);
        }
        return USER_FIELD.matcher(name).matches() ? Optional.of(USER) : Optional.empty();
    }
}
