package dev.glomers.bench.input.compose;

import dev.glomers.bench.support.yaml.Yaml;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Splits a command that is written as a string, as Compose does: with quotes and backslashes, but without a shell. */
final class CommandWords {
    private static final String OPERATORS = ";&|<>";

    private final List<Yaml> words = new ArrayList<>();
    private final Yaml.Scalar line;
    private @Nullable StringBuilder word;

    private CommandWords(Yaml.Scalar line) {
        this.line = line;
    }

    /** Returns the list of a command's words. */
    static Yaml of(Yaml command) {
        return command instanceof Yaml.Scalar line ? new CommandWords(line).split() : command;
    }

    private Yaml split() {
        String text = line.text();
        char quote = 0;
        int i = 0;
        while (i < text.length()) {
            char c = text.charAt(i++);
            if (c == '\\' && quote != '\'' && i < text.length()) {
                word().append(unescaped(text.charAt(i++)));
            } else if (quote != 0 && c == quote) {
                quote = 0;
            } else if (quote != 0) {
                word().append(c);
            } else if (c == '\'' || c == '"') {
                quote = c;
                word();
            } else if (c == '`' || text.startsWith("$(", i - 1)) {
                // Nothing is substituted, but the whole substitution stays in one word.
                int end = text.indexOf(c == '`' ? '`' : ')', i);
                end = end < 0 ? i : end + 1;
                word().append(text, i - 1, end);
                i = end;
            } else if (Character.isWhitespace(c)) {
                endWord();
            } else if (OPERATORS.indexOf(c) >= 0) {
                dropRest(c);
                break;
            } else {
                word().append(c);
            }
        }
        if (quote != 0) {
            line.refuse("a quote that does not end", "a second " + quote, "");
        }
        endWord();
        return new Yaml.Sequence(line.position(), words);
    }

    private static char unescaped(char c) {
        return switch (c) {
            case 'n' -> '\n';
            case 't' -> '\t';
            default -> c;
        };
    }

    private void dropRest(char operator) {
        line.position()
                .warn(
                        "the shell's operator " + operator + ", at which Compose ends the command",
                        "to run all of it, write sh -c '...'");
        // The number of a file descriptor, as in 2>&1, belongs to the operator.
        if (operator == '>' && word != null && word.toString().matches("\\d.*")) {
            word = null;
        }
    }

    private StringBuilder word() {
        if (word == null) {
            word = new StringBuilder();
        }
        return word;
    }

    private void endWord() {
        if (word != null) {
            words.add(Trees.text(line.position(), word.toString()));
            word = null;
        }
    }
}
