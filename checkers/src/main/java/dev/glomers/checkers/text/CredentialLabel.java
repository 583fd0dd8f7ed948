package dev.glomers.checkers.text;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognizes the positions in a program's output that show a word to be a credential. */
final class CredentialLabel {
    private static final int MAX_LENGTH = 120;

    /** A name with the separator of a variable, an option, JSON, YAML or a sentence. */
    private static final Pattern NAME = Pattern.compile("(?<![\\w.-])([\\w.-]++)(?: is)?[\\s\"'\\\\:=>(]++\\z");

    private static final Pattern USER_IN_URL = Pattern.compile("://[^\\s:/@]*+:\\z");

    private CredentialLabel() {}

    /** Whether this part of a text is a whole word that follows the name of a credential, or is the password of a URL. */
    static boolean marks(String text, int start, int end) {
        String before = text.substring(Math.max(0, start - MAX_LENGTH), start);
        if (text.startsWith("@", end) && USER_IN_URL.matcher(before).find()) {
            return true;
        }
        boolean endsWord = end == text.length() || !Character.isLetterOrDigit(text.charAt(end));
        Matcher name = NAME.matcher(before);
        return endsWord && name.find() && Secret.isCredential(name.group(1));
    }
}
