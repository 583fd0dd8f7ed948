package dev.glomers.bench.process.nodelog;

import dev.glomers.checkers.text.Secrets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reduces a log line or an error response to the text that the program's source has. A {@code #} stands for what
 * differs between tests: numbers, addresses, ids, quoted values and lists.
 */
public final class ConstantText {
    /** Stands between the place of an error and the words of its message. */
    public static final String SAYING = ", saying: ";

    private static final int MAX_LENGTH = 500;

    /** The message of a structured log line, in JSON or logfmt. */
    private static final Pattern MESSAGE = Pattern.compile("\\b(?:msg|message)\"?[:=] ?\"((?:[^\"\\\\]|\\\\.)+)\"");

    private static final Pattern TIMESTAMP = Pattern.compile("^.{0,40}?\\d\\d:\\d\\d:\\d\\d\\S*");

    /** Tags of HTML, colours, and asterisks, which would be wildcards in a signature that the user has copied. */
    private static final Pattern MARKUP = Pattern.compile("</?[A-Za-z!][^<>]*>|\\e\\[[0-9;]*m|\\*");

    /** The alternatives are a source line, which stays, a quoted value, a list, a word with a digit, and a hash. */
    private static final Pattern VARYING = Pattern.compile("(?:[\\w.@-]*/)*+(?<source>[\\w-]+\\.[a-z]{1,5}:\\d+)"
            + "|(?<!\\w)(?:\"[^\"]*\"|'[^']*')"
            + "|\\[[^\\[\\]]*[\\d,][^\\[\\]]*]|\\[]"
            + "|[\\w./@+-]*\\d[\\w./@+-]*"
            + "|\\b[a-f]{8,}\\b");

    private static final Pattern SERIES = Pattern.compile("#(?:[\\s,:;=]*#)+");

    /** A string, which may have been cut off, with the key that it has in JSON or logfmt. A key alone is no string. */
    private static final Pattern STRING = Pattern.compile(
            "(?:\"?(?<key>[\\w.-]++)\"? ?[:=] ?\\[?)?" + "\"(?<text>(?:[^\"\\\\]++|\\\\.)*+)(?:\"(?<colon> ?:)?|$)");

    /** The keys under which frameworks put the name or the message of an error. */
    private static final Pattern ERROR_KEY = Pattern.compile(
            "(?i)err|exception|message|msg|detail|title|reason|cause|description|^(?:code|type|kind|status)$");

    private static final Pattern PHRASE = Pattern.compile("\\p{L}:? \\p{L}");

    /** Whatever surrounds a word, such as a comma or a bracket. */
    private static final Pattern PUNCTUATION = Pattern.compile("^\\P{L}+|\\P{L}+$");

    private ConstantText() {}

    /** Like {@link #of}, followed by the words of the error messages that are quoted in the line, as in a JSON body. */
    public static String ofError(String line) {
        return saying(of(line), quotedMessages(line));
    }

    /** The place of an exception, followed by the words of its message. */
    static String ofError(String place, String message) {
        List<String> messages = new ArrayList<>(List.of(message));
        messages.addAll(quotedMessages(message));
        return saying(place, messages);
    }

    /** The strings that are phrases, or have the key of an error. Other strings are most likely data. */
    private static List<String> quotedMessages(String line) {
        List<String> messages = new ArrayList<>();
        Matcher string = STRING.matcher(beginning(line));
        while (string.find()) {
            String key = Objects.requireNonNullElse(string.group("key"), "");
            String text = string.group("text").replace("\\\"", "\"").replaceAll("\\\\[nrt]", " ");
            if (string.group("colon") == null
                    && (ERROR_KEY.matcher(key).find() || PHRASE.matcher(text).find())) {
                // Where a long response was cut depends on its numbers, so the last word may be a part of one.
                messages.add(text.replaceFirst("\\S*\\.\\.\\.$", ""));
            }
        }
        return messages;
    }

    /** Appends the words of those messages that the place does not have yet. */
    private static String saying(String place, List<String> messages) {
        String said = wordsOf(place);
        String words = messages.stream()
                .map(message -> wordsOf(of(message)))
                .filter(each -> !said.contains(each))
                .distinct()
                .collect(Collectors.joining("; "));
        return words.isEmpty() ? place : place + SAYING + words;
    }

    private static String wordsOf(String constant) {
        String words = Stream.of(constant.split(" ", -1))
                .map(word ->
                        word.contains("#") ? "#" : PUNCTUATION.matcher(word).replaceAll(""))
                .filter(word -> !word.isEmpty())
                .collect(Collectors.joining(" "));
        return SERIES.matcher(words).replaceAll("#").replaceFirst("^# ?", "");
    }

    /** A secret becomes a digit, since it varies as any id does. */
    private static String beginning(String line) {
        String masked = Secrets.maskWith("0", line);
        return masked.substring(0, Math.min(masked.length(), MAX_LENGTH));
    }

    public static String of(String line) {
        String text = beginning(line).strip();
        Matcher message = MESSAGE.matcher(text);
        if (message.find()) {
            text = message.group(1).replace("\\\"", "\"");
        } else if (text.startsWith("{")) {
            // The strings of JSON are its text, but those inside of them are values.
            text = text.replace("\\\"", "'").replace("\"", "");
        } else {
            text = TIMESTAMP.matcher(text).replaceFirst("");
        }
        text = VARYING.matcher(MARKUP.matcher(text).replaceAll(" "))
                .replaceAll(found -> found.group(1) == null ? "#" : "$1");
        return SERIES.matcher(text)
                .replaceAll("#")
                .replaceAll("\\s+", " ")
                .replaceFirst("^[#:\\s]+", "")
                .strip();
    }
}
