package dev.glomers.bench.process.nodelog;

import dev.glomers.checkers.text.WordTable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** How a runtime reports a panic. The forms and the meaning of their fields are in {@code panics.txt}. */
record PanicForm(
        String language,
        String needed,
        Pattern head,
        Pattern gate,
        Pattern message,
        Pattern more,
        Pattern cause,
        Pattern frame,
        Pattern filler,
        boolean needsFrames,
        boolean isInnermostLast,
        boolean isBehindMessage,
        boolean goesOn) {
    private static final char ASCII = 128;

    /** Matches no line. */
    static final Pattern NOTHING = Pattern.compile("(?!)");

    /** All forms, in the order in which they are tried. */
    private static final List<PanicForm> ALL = readAll();

    /** The forms that may begin with each ASCII character. */
    private static final List<List<PanicForm>> BY_FIRST_CHARACTER = IntStream.range(0, ASCII)
            .mapToObj(first ->
                    ALL.stream().filter(form -> form.mayBeginWith((char) first)).toList())
            .toList();

    private static final Pattern JAVA_FRAME =
            Pattern.compile("at .*\\((?:.*\\.\\w+(?::\\d+)?|Native Method|Unknown Source|<generated>)\\).*");
    private static final Pattern SCRIPT_FRAME =
            Pattern.compile("at (?:.*:\\d+:\\d+\\)?(?: \\{)?|.*\\(<anonymous>\\)|async .*)");

    private static List<PanicForm> readAll() {
        String text = WordTable.text(PanicForm.class, "panics.txt").replaceAll("(?m)^#.*\n", "");
        return Stream.of(text.strip().split("\n\n", -1)).map(PanicForm::read).toList();
    }

    private static PanicForm read(String block) {
        Map<String, String> fields = new TreeMap<>();
        block.lines().map(line -> line.split(": ", 2)).forEach(field -> fields.put(field[0], field[1]));
        Pattern head = pattern(fields.get("head"));
        return new PanicForm(
                fields.getOrDefault("language", ""),
                fields.getOrDefault("needed", ""),
                head,
                pattern(fields.get("gate")),
                pattern(fields.get("message")),
                pattern(fields.get("more")),
                pattern(fields.get("cause")),
                pattern(fields.get("frame")),
                pattern(fields.get("filler")),
                fields.containsKey("frames"),
                fields.containsKey("innermost"),
                fields.containsKey("behind"),
                fields.containsKey("afterwards"));
    }

    private static Pattern pattern(@Nullable String pattern) {
        return pattern == null ? NOTHING : Pattern.compile(pattern);
    }

    private boolean mayBeginWith(char first) {
        Matcher matcher = head.matcher(String.valueOf(first));
        return matcher.matches() || matcher.hitEnd();
    }

    /** The forms whose first line this may be. Nodes log a lot, so this is fast. */
    static List<PanicForm> thatMayBegin(String line) {
        return line.isEmpty() || line.charAt(0) >= ASCII ? ALL : BY_FIRST_CHARACTER.get(line.charAt(0));
    }

    /** @param before the last line before it that was not blank */
    boolean begins(String line, String before) {
        return line.contains(needed)
                && head.matcher(line).matches()
                && (!isBehindMessage || message.matcher(before).matches());
    }

    /** The language of the panic. If several languages use this form, the frames decide. */
    String language(List<String> frames) {
        if (!language.isEmpty() || frames.isEmpty()) {
            return language;
        }
        String first = frames.get(0);
        boolean isJava = JAVA_FRAME.matcher(first).matches();
        return SCRIPT_FRAME.matcher(first).matches() ? "Node.js" : isJava ? "Java" : ".NET";
    }

    /** The group of this name; null if there is none, or the line does not match. */
    static @Nullable String group(Matcher matcher, String name) {
        return matcher.pattern().pattern().contains("(?<" + name + ">") && matcher.matches()
                ? matcher.group(name)
                : null;
    }

    /** The frame that the first line names, if it does. */
    Optional<StackFrame> frameInHead(String line) {
        Matcher matcher = head.matcher(line);
        return Optional.ofNullable(group(matcher, "file")).map(file -> StackFrame.of(file, matcher.group("line")));
    }
}
