package dev.glomers.checkers.text;

import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the credentials in a command by the names of their options, as in {@code --password x}, {@code --token=x} and
 * {@code API_KEY=x make}. Their position identifies them, so they can be hidden however short or common they are.
 */
public final class CredentialOptions {
    /** Stands between the words of a command, since no word can contain it. */
    private static final String BETWEEN_WORDS = "\0";

    /** A name with its separator. The first group is that of an option, and the second that of a variable. */
    private static final Pattern NAME =
            Pattern.compile("(?<![^\\s\\x00])(?:--?([\\w.-]++)(?:[=\\x00]| ++)|([A-Za-z_]\\w*+)=)");

    private static final Pattern REST_OF_WORD = Pattern.compile("([^\\x00]+)");
    private static final Pattern WORD_OF_SCRIPT = Pattern.compile("\"([^\"\\x00]+)\"|'([^'\\x00]+)'|([^\\s\\x00;&|]+)");

    /** An option, a variable, a relative path, a file's name, a switch, a small number, or a value that is already hidden. */
    private static final Pattern NO_CREDENTIAL = Pattern.compile(
            "(?s)(--|\\$|\\.{1,2}/|~/|\\[secret:|\\[hidden]).*|-\\w|[\\w/.-]*\\.[a-z]{3,4}|true|false|yes|no|on|off|\\d{1,3}");

    private CredentialOptions() {}

    /**
     * The value of an option or a variable.
     *
     * @param start its index in the words, once they are joined
     */
    public record Credential(String option, String value, int start) {}

    /** Whether an option or a variable with this name and this value is a credential. */
    public static boolean isOne(String name, String value) {
        // Options such as max-writes-per-key have numbers.
        boolean isCount = name.endsWith("-key") && value.matches("\\d{1,9}");
        return Secret.isCredential(name) && !isCount && canBeOne(value);
    }

    static boolean canBeOne(String value) {
        return !value.isEmpty() && !NO_CREDENTIAL.matcher(value).matches() && !isAbsolutePath(value);
    }

    /** One key in 64 begins with a slash in Base64, so a text is a path only if its first directory exists. */
    public static boolean isAbsolutePath(String value) {
        return value.startsWith("/") && new File("/" + value.split("[/:]", -1)[1]).exists();
    }

    /** @param words a word may also be a whole script */
    public static List<Credential> in(List<String> words) {
        String text = String.join(BETWEEN_WORDS, words);
        List<Credential> found = new ArrayList<>();
        Matcher name = NAME.matcher(text);
        int next = 0;
        while (name.find(next)) {
            next = name.end();
            String option = Objects.requireNonNullElse(name.group(1), name.group(2));
            boolean beginsWord = name.start() == 0 || text.startsWith(BETWEEN_WORDS, name.start() - 1);
            boolean takesWord =
                    name.group(1) != null && beginsWord && !name.group().endsWith(" ");
            Matcher value = (takesWord ? REST_OF_WORD : WORD_OF_SCRIPT).matcher(text);
            if (value.region(name.end(), text.length()).lookingAt()) {
                int group = firstMatchedGroup(value);
                if (isOne(option, value.group(group))) {
                    found.add(new Credential(option, value.group(group), value.start(group)));
                    next = value.end();
                }
            }
        }
        return found;
    }

    private static int firstMatchedGroup(Matcher match) {
        int group = 1;
        while (match.group(group) == null) {
            group++;
        }
        return group;
    }

    /** Replaces the value of each credential, unless it is that of an axis, by which reports tell tests apart. */
    public static List<String> replace(List<String> words, Function<Credential, String> replacement) {
        List<Credential> found = in(words);
        if (found.isEmpty()) {
            return words;
        }
        String text = String.join(BETWEEN_WORDS, words);
        StringBuilder replaced = new StringBuilder();
        int copied = 0;
        for (Credential credential : found) {
            if (!Secrets.isExempt(credential.value())) {
                replaced.append(text, copied, credential.start()).append(replacement.apply(credential));
                copied = credential.start() + credential.value().length();
            }
        }
        return List.of(replaced.append(text, copied, text.length()).toString().split(BETWEEN_WORDS, -1));
    }
}
