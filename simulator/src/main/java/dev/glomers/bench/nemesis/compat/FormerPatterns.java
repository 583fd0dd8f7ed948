package dev.glomers.bench.nemesis.compat;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the patterns of version 1.5, which wrote them in English. These words must never change. */
public final class FormerPatterns {
    private static final Pattern PHRASE = Pattern.compile("(\\S+) of (\\S+) (.*)");
    private static final List<Map.Entry<String, String>> KEYS = List.of(
            Map.entry("that may tear ", "tearing:"),
            Map.entry("that undoes changes of ", "undoing:"),
            Map.entry("with a step ", "variant:step-"),
            Map.entry("with failing ", "variant:failing-"),
            Map.entry("right after it ", "right-after:"),
            Map.entry("in the work after it ", "window:"),
            Map.entry("during ", "during:"),
            Map.entry("before it has ever served a request", "first-start"),
            Map.entry("before it serves requests after a start", "start"),
            Map.entry("at any time", "any-time"));

    private FormerPatterns() {}

    /** Returns any other text as it is. */
    public static String toKey(String text) {
        Matcher parts = PHRASE.matcher(text);
        for (Map.Entry<String, String> words : KEYS) {
            if (parts.matches() && parts.group(3).startsWith(words.getKey())) {
                String detail = parts.group(3).substring(words.getKey().length());
                return parts.group(1) + ":" + parts.group(2) + ":" + words.getValue() + detail;
            }
        }
        return text;
    }
}
