package dev.glomers.bench.input.secret;

import dev.glomers.bench.process.program.ShellSecrets;
import dev.glomers.bench.support.PrivateChecksums;
import dev.glomers.checkers.text.CredentialOptions;
import dev.glomers.checkers.text.Secret;
import java.util.List;
import java.util.Optional;
import org.apache.commons.codec.digest.DigestUtils;

/** Sixteen bits that show whether a value has changed. Those of secrets are {@link PrivateChecksums}. */
public final class Checksum {
    private static final List<String> WITH_NAME_OF_USER = List.of("USER", "LOGNAME", "HOME");

    private Checksum() {}

    /** For a value that results may show, or that nobody can guess. */
    public static String of(String value) {
        return DigestUtils.sha256Hex(value).substring(0, 4);
    }

    public static String ofSecret(String value) {
        return PrivateChecksums.mark(of(value));
    }

    /** For an exported variable. Its checksum is private if its name or its value looks confidential. */
    public static String ofExported(String name, String value) {
        boolean isSecret = !CredentialOptions.isAbsolutePath(value)
                && ShellSecrets.ofVariable(name, value).looksConfidential();
        return isSecret || WITH_NAME_OF_USER.contains(name) ? ofSecret(value) : of(value);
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
        return stored.equals(of(value)) || PrivateChecksums.mayBeEqual(stored, ofSecret(value));
    }
}
