package dev.glomers.runner.support;

import java.text.Normalizer;
import java.util.regex.Pattern;

/** Compares names as people see them. */
public final class LookalikeNames {
    /** Joiners, marks of direction, byte order marks, and characters that change the look of the one before. */
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cf}\\p{Cntrl}\\u034f\\ufe00-\\ufe0f]+");

    private static final Pattern SPACES = Pattern.compile("[\\p{Z}\\s]+");

    private LookalikeNames() {}

    /** The visible characters, with composed letters, since macOS writes accents as characters of their own. */
    public static String of(String name) {
        String visible = INVISIBLE.matcher(SPACES.matcher(name).replaceAll(" ")).replaceAll("");
        return Normalizer.normalize(visible, Normalizer.Form.NFC).strip();
    }

    /** The name with its invisible characters as {@code \}{@code u200b}, and its separate accents, too. */
    public static String spelledOut(String name) {
        StringBuilder text = new StringBuilder();
        name.codePoints().forEach(letter -> {
            boolean isPlain = letter == ' '
                    || !LookalikeNames.of("a" + Character.toString(letter)).equals("a")
                            && Character.getType(letter) != Character.NON_SPACING_MARK
                            && Character.getType(letter) != Character.SPACE_SEPARATOR;
            text.append(isPlain ? Character.toString(letter) : "\\u%04x".formatted(letter));
        });
        return text.toString();
    }
}
