package dev.glomers.bench.input.secret;

import dev.glomers.bench.support.PrivateChecksums;
import dev.glomers.checkers.text.CredentialOptions;
import dev.glomers.checkers.text.Secret;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.commons.codec.digest.DigestUtils;

/** The first 128 bits of a value's SHA-256, which show whether it has changed. Those of secrets are {@link PrivateChecksums}. */
public final class Checksum {
    private static final int DIGITS = 32;

    /** A checksum. Its group has the four digits that the releases up to 1.8 have stored. */
    private static final Pattern WITH_SHORT_FORM = Pattern.compile("(\\p{XDigit}{4})\\p{XDigit}{28}");

    private Checksum() {}

    /** For a value that results may show, or that nobody can guess. */
    public static String of(String value) {
        return DigestUtils.sha256Hex(value).substring(0, DIGITS);
    }

    /** For any other value. That includes each variable, since a weak password can have any name. */
    public static String ofSecret(String value) {
        return PrivateChecksums.mark(of(value));
    }

    /** For the words of a command or a script. The checksum is private if they have a credential or a key. */
    public static String ofCommand(List<String> words) {
        String text = String.join("\0", words);
        boolean hasSecret = !CredentialOptions.in(words).isEmpty()
                || words.stream()
                        .anyMatch(word -> new Secret("", word, Secret.Kind.TEXT, Optional.empty()).looksConfidential());
        return hasSecret ? ofSecret(text) : of(text);
    }

    /** False if a stored checksum shows that its value was another one. A private one that was left out shows nothing. */
    public static boolean mayBeOf(String stored, String value) {
        return storedForms(of(value)).contains(stored)
                || storedForms(ofSecret(value)).stream().anyMatch(form -> PrivateChecksums.mayBeEqual(stored, form));
    }

    /** A text with checksums as this release stores it, and as earlier ones did. */
    public static List<String> storedForms(String text) {
        return List.of(text, WITH_SHORT_FORM.matcher(text).replaceAll("$1"));
    }
}
