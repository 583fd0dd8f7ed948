package dev.glomers.bench.input.compose;

import dev.glomers.bench.support.yaml.Location;
import dev.glomers.bench.support.yaml.Problems;
import dev.glomers.bench.support.yaml.Yaml;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses {@code .env}, and the files that {@code env_file} names. */
final class EnvFile {
    private static final Pattern IGNORED = Pattern.compile("\\s+|#.*");
    private static final Pattern NAME =
            Pattern.compile("(?:export[ \\t]+)?([\\p{L}\\p{N}_.\\[\\]-]+)[ \\t]*(?:([=:])[ \\t]*|(?=\n|\\z))");
    private static final Pattern ESCAPE = Pattern.compile("\\\\([abfnrtv\\\\\"$])");
    private static final String ESCAPED = "abfnrtv";
    private static final String UNESCAPED = "\007\b\f\n\r\t\013";

    private final String text;
    private final Problems problems;
    private final Variables variables;
    private final Map<String, Yaml.Scalar> values = new LinkedHashMap<>();

    /** The same values, to which later lines can refer. */
    private final Map<String, String> texts = new TreeMap<>();

    private int position;

    /** The line breaks before this index have been counted. */
    private int counted;

    private int line = 1;
    private int lineStart;

    private EnvFile(String text, Problems problems, Variables variables) {
        this.text = text.replaceAll("\r\n?", "\n");
        this.problems = problems;
        this.variables = variables;
    }

    /**
     * Returns the values of a file. They can refer to the variables, and then to the earlier lines.
     *
     * @param isRaw whether quotes, comments behind a value and dollar signs are part of the value
     */
    static Map<String, Yaml.Scalar> parse(String text, Problems problems, Variables variables, boolean isRaw) {
        EnvFile file = new EnvFile(text, problems, variables);
        while (file.position < file.text.length()) {
            if (file.next(IGNORED).isEmpty()) {
                file.readEntry(isRaw);
            }
        }
        return file.values;
    }

    static Map<String, String> texts(Map<String, Yaml.Scalar> values) {
        Map<String, String> texts = new TreeMap<>();
        values.forEach((name, value) -> texts.put(name, value.text()));
        return texts;
    }

    private Optional<Matcher> next(Pattern pattern) {
        Matcher matcher = pattern.matcher(text).region(position, text.length());
        if (!matcher.lookingAt()) {
            return Optional.empty();
        }
        position = matcher.end();
        return Optional.of(matcher);
    }

    private String restOfLine() {
        int start = position;
        int end = text.indexOf('\n', start);
        position = end < 0 ? text.length() : end;
        return text.substring(start, position);
    }

    private Location location() {
        for (; counted < position; counted++) {
            if (text.charAt(counted) == '\n') {
                line++;
                lineStart = counted + 1;
            }
        }
        return new Location(line, 1 + position - lineStart);
    }

    private void readEntry(boolean isRaw) {
        Location at = location();
        variables.expansion().addValue("", new Yaml.Position(problems, at, ""));
        Optional<Matcher> start = next(NAME);
        if (start.isEmpty()) {
            // The message does not quote the line, which may have a secret.
            new Yaml.Position(problems, at, "").refuse("a line that does not start with a name", "NAME=value", "");
            restOfLine();
            return;
        }
        String name = start.get().group(1);
        Yaml.Position position = new Yaml.Position(problems, at, name);
        Optional<String> value = start.get().group(2) == null
                ? variables.get(name, position)
                : Optional.of(isRaw ? restOfLine() : readValue(position));
        value.ifPresent(known -> {
            values.put(name, Trees.text(position, known));
            texts.put(name, known);
        });
    }

    private String readValue(Yaml.Position where) {
        if (text.startsWith("'", position)) {
            return readQuoted('\'', where).replace("\\'", "'");
        }
        String value = text.startsWith("\"", position)
                ? ESCAPE.matcher(readQuoted('"', where))
                        .replaceAll(escape -> Matcher.quoteReplacement(unescaped(escape.group(1))))
                : restOfLine().split(" #", 2)[0].strip();
        return value.contains("$") ? variables.over(texts).interpolate(value, where) : value;
    }

    private static String unescaped(String letter) {
        int index = ESCAPED.indexOf(letter);
        return index >= 0 ? UNESCAPED.substring(index, index + 1) : letter.replace("$", "$$");
    }

    private String readQuoted(char quote, Yaml.Position where) {
        int start = position + 1;
        int end = start;
        while (end < text.length() && text.charAt(end) != quote) {
            end += text.charAt(end) == '\\' ? 2 : 1;
        }
        position = Math.min(end + 1, text.length());
        if (end >= text.length()) {
            where.refuse("a quote that does not end", "a second " + quote, "");
            return "";
        }
        return text.substring(start, end);
    }
}
