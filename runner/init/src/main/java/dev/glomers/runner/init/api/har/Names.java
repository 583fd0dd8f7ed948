package dev.glomers.runner.init.api.har;

import dev.glomers.checkers.text.Secret;
import dev.glomers.runner.init.api.Placeholder;
import dev.glomers.runner.init.api.Words;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** What the names of fields and headers, and the looks of values, say about their meaning. */
final class Names {
    private static final Pattern BROWSER_HEADER = Pattern.compile(
            "(?i)(accept|content|sec|proxy|access-control|x-forwarded|x-b3|x-datadog|upgrade)(-.*)?|host|connection|keep-alive|cookie|origin"
                    + "|referer|user-agent|cache-control|pragma|priority|purpose|dnt|te|range|alt-used|transfer-encoding|expect"
                    + "|if-(none-match|modified-since|range)|trace(parent|state)|baggage|sentry-trace|hx-current-url|postman-token");
    private static final Pattern CSRF = Pattern.compile(
            "(?i)[cx]srf|authenticity|verificationtoken|antiforgery|requesttoken|nonce|\\b_token|sesskey|form_key");
    private static final Pattern SENSITIVE = Pattern.compile(
            "(^|-)(auth|authentication|secret|token|jwt|session-?id|sid|signature|t?otp|pin|cv[vc]|iban|ssn|card-number"
                    + "|(api|access|private|license|subscription|session)-key|(mfa|recovery|verification|security)-codes?)(-(?!type|name|mode|method)|$)");
    private static final Pattern ID =
            Pattern.compile("(^|-)(i?id|uu?id|guid|pk|slug|key|code|number|sku|ref|handle|name|username)s?$");
    private static final Pattern VERSION = Pattern.compile("(^|-)(version|rev|revision|etag|if-match|updated-at)$");
    private static final Pattern UUID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
    private static final Pattern GENERATED =
            Pattern.compile("\\d++|[A-Za-z]++[-_]\\d++|(?!v\\d)(?=(\\D*+\\d){3})[\\w:.-]{6,}+");
    private static final Pattern LONG_WORD = Pattern.compile("[A-Za-z\\d]{16,}+");

    private Names() {}

    /** The thing that a name is about: {@code category} for {@code categories} and {@code categoryId}. */
    static String noun(String name) {
        String rest = ID.matcher(Words.of(name)).replaceFirst("");
        return Words.singular(rest.substring(rest.lastIndexOf('-') + 1));
    }

    static boolean isBrowserHeader(String name) {
        return BROWSER_HEADER.matcher(name).matches();
    }

    static boolean isCsrf(String name) {
        return CSRF.matcher(name).find();
    }

    static boolean isPassword(String name) {
        return Placeholder.ofField(name).equals(Optional.of(Placeholder.PASSWORD));
    }

    /** Most keys in a body are ids, as that of a project. */
    static boolean isCredential(String name) {
        String words = Words.of(name);
        return !words.contains("idempoten")
                && (isCsrf(name)
                        || isPassword(name)
                        || SENSITIVE.matcher(words).find()
                        || Secret.isCredential(words) && !words.endsWith("-key"));
    }

    static boolean isCredentialHeader(String name) {
        return isCredential(name) || name.matches("(?i)(?!.*idempoten).*(key|session)");
    }

    static boolean isId(String name) {
        return ID.matcher(Words.of(name)).find();
    }

    /** Unlike a name or a code, a user does not type such a value. */
    static boolean isPlainId(String name) {
        return Words.of(name).matches("(.*-)?(uu)?ids?");
    }

    static boolean isVersion(String name) {
        return VERSION.matcher(Words.of(name)).find();
    }

    static boolean isUuid(String value) {
        return UUID.matcher(value).matches();
    }

    /** Whether the value is like an id that a program has made. */
    static boolean looksGenerated(String value) {
        return GENERATED.matcher(value).matches() || looksRandom(value);
    }

    /** Whether the value has a part that nobody could guess, and that may therefore grant access. */
    static boolean looksRandom(String value) {
        return UUID.matcher(value).find()
                || LONG_WORD.matcher(value).results().map(MatchResult::group).anyMatch(Names::isMixed);
    }

    /** A name in camel case has few capitals and digits. */
    private static boolean isMixed(String word) {
        long digits = word.chars().filter(Character::isDigit).count();
        long capitals = word.chars().filter(Character::isUpperCase).count();
        return digits > 1 || capitals > word.length() / 4 && capitals < word.length();
    }
}
