package dev.glomers.checkers.text;

/**
 * What went wrong, how to fix it, and what shows it. Its text has a line for each, so terminals can print them below
 * each other. Where there is room for one line only, {@link #onOneLine} joins them.
 *
 * @param cause may have a beginning that the caller adds to the text: {@code it printed "up" to stdout}
 * @param fix what to do, without "Fix:"; may be empty
 * @param evidence such as a message of a node; may be empty
 * @param isGuess whether the fix may be wrong, because the evidence allows several causes. It is then shown as "Hint:"
 */
public record Sentences(String cause, String fix, String evidence, boolean isGuess) {
    /** The most lines of a text. */
    public static final int LINES = 3;

    public Sentences {
        cause = Secrets.mask(cause);
        fix = Secrets.mask(fix);
        evidence = Secrets.mask(evidence);
    }

    /** Use this only for a fix that certainly applies, and {@link #withHint} for any other. */
    public Sentences(String cause, String fix, String evidence) {
        this(cause, fix, evidence, false);
    }

    public Sentences(String cause, String fix) {
        this(cause, fix, "");
    }

    /** With advice that may not apply. */
    public static Sentences withHint(String cause, String hint, String evidence) {
        return new Sentences(cause, hint, evidence, true);
    }

    public static Sentences withHint(String cause, String hint) {
        return withHint(cause, hint, "");
    }

    public Sentences withCause(String other) {
        return new Sentences(other, fix, evidence, isGuess);
    }

    public Sentences withEvidence(String other) {
        return new Sentences(cause, fix, other, isGuess);
    }

    /** The same with a beginning for its cause. */
    public Sentences after(String beginning) {
        return withCause(beginning + cause);
    }

    /** The cause on the first line, the fix on the second, and the evidence on the third. */
    public String text() {
        String label = isGuess ? "\nHint: " : "\nFix: ";
        String advice = fix.isEmpty() ? sentence(cause) : sentence(cause) + label + sentence(fix);
        return evidence.isEmpty() ? advice : more(advice, evidence);
    }

    public static String firstSentence(String text) {
        return text.replaceFirst("(?s)(?<=\\.)\\s.*", "");
    }

    /** Adds sentences to a text, below its cause and its fix. */
    public static String more(String text, String sentences) {
        if (text.isEmpty() || sentences.isEmpty()) {
            return text + sentences;
        }
        if (Listing.ends(text)) {
            return text + "\n" + onOneLine(sentences);
        }
        boolean endsWithFix = text.lines().count() == LINES - 1;
        return sentence(text) + (endsWithFix ? "\n" : " ") + onOneLine(sentences);
    }

    /** The same text for a table, a log or a page. */
    public static String onOneLine(String text) {
        return Listing.without(text).replace('\n', ' ');
    }

    /** The same text for a terminal, with all lines after the first one indented. */
    public static String indented(String text) {
        return text.replace("\n", "\n  ");
    }

    /** The text, with a full stop if it has none. */
    public static String sentence(String text) {
        return text.isEmpty() || Listing.ends(text) || ".!?".indexOf(text.charAt(text.length() - 1)) >= 0
                ? text
                : text + ".";
    }
}
