package dev.glomers.runner.init;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Makes a short text for a schema's regular expression. It ignores lookarounds, so the caller must test the result. */
final class PatternSample {
    private static final int MAX_LENGTH = 1000;
    private static final int MAX_STEPS = 100_000;
    private static final String CHARACTERS =
            "aA1bcdefghijklmnopqrstuvwxyzBCDEFGHIJKLMNOPQRSTUVWXYZ234567890-_.:/@#+ ()*,=$!?";
    private static final Pattern ATOM =
            Pattern.compile("(?s)\\((\\?(<?[=!]|<\\w+>|\\w*:?))?|\\[(\\\\.|[^]])*+]|\\\\p\\{\\w+}|\\\\.|.");
    private static final Pattern QUANTIFIER = Pattern.compile("([*+?]|\\{(\\d{1,3})(,\\d*)?})[?+]?");

    private final String pattern;
    private int position;

    private PatternSample(String pattern) {
        this.pattern = pattern;
    }

    static String of(String pattern) {
        return pattern.length() > MAX_LENGTH ? "" : new PatternSample(pattern).group();
    }

    /** Reads to the end of the current group, and returns a text for its first alternative. */
    private String group() {
        StringBuilder text = new StringBuilder();
        boolean isFirstAlternative = true;
        Matcher atom = ATOM.matcher(pattern);
        while (atom.find(position)) {
            position = atom.end();
            String token = atom.group();
            if (token.equals(")")) {
                break;
            }
            isFirstAlternative &= !token.equals("|");
            String part = (token.startsWith("(") ? group() : character(token)).repeat(repetitions());
            if (isFirstAlternative && !token.matches("\\(\\?<?[=!]") && text.length() + part.length() <= MAX_LENGTH) {
                text.append(part);
            }
        }
        return text.toString();
    }

    private int repetitions() {
        Matcher quantifier = QUANTIFIER.matcher(pattern).region(position, pattern.length());
        if (!quantifier.lookingAt()) {
            return 1;
        }
        position = quantifier.end();
        if (quantifier.group(2) != null) {
            return Integer.parseInt(quantifier.group(2));
        }
        return quantifier.group(1).equals("?") ? 0 : 1;
    }

    private static String character(String token) {
        return CHARACTERS
                .chars()
                .mapToObj(Character::toString)
                .filter(each -> allows("^(?:" + token + ")$", each))
                .findFirst()
                .orElse("");
    }

    /** If Java cannot read the pattern, or backtracks for too long, the service must decide. */
    static boolean allows(String pattern, String text) {
        try {
            return Pattern.compile(pattern).matcher(new MeteredText(text)).find();
        } catch (IllegalArgumentException | StackOverflowError e) {
            return true;
        }
    }

    /** Ends a match that reads too many characters. */
    private static final class MeteredText implements CharSequence {
        private final String text;
        private int steps;

        MeteredText(String text) {
            this.text = text;
        }

        @Override
        public char charAt(int index) {
            if (++steps > MAX_STEPS) {
                throw new IllegalArgumentException("The pattern backtracks too much.");
            }
            return text.charAt(index);
        }

        @Override
        public int length() {
            return text.length();
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.subSequence(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
