package dev.glomers.runner.support;

import dev.glomers.bench.support.WordWrap;
import dev.glomers.checkers.text.Listing;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Breaks lines that are wider than the screen, so that paths and commands can still be pasted. */
public record Folding(int columns) {
    /** A backslash and a line break mean nothing to a shell outside of single quotes. */
    private static final Pattern SHELL_PIECE = Pattern.compile("(?:\\\\.|'[^']*'|[^ /,])++[ /,]?|.");

    /** Only a path stays wider than the screen. The rows of a listing keep their blanks. */
    public List<String> text(String text, String indent) {
        if (Listing.isLine(text)) {
            return broken(indent + text);
        }
        return WordWrap.lines(text, indent, columns).stream()
                .flatMap(line -> line.contains("/") ? Stream.of(line) : broken(line).stream())
                .toList();
    }

    private List<String> broken(String line) {
        return filled(line.codePoints().mapToObj(Character::toString).toList(), "");
    }

    public List<String> command(String line) {
        return DisplayWidth.width(line) <= columns
                ? List.of(line)
                : filled(
                        SHELL_PIECE
                                .matcher(line)
                                .results()
                                .map(MatchResult::group)
                                .toList(),
                        "\\");
    }

    private List<String> filled(List<String> pieces, String continuation) {
        List<String> lines = new ArrayList<>();
        StringBuilder line = new StringBuilder();
        for (String piece : pieces) {
            if (!line.isEmpty() && DisplayWidth.width(line + piece + continuation) > columns) {
                lines.add(line + continuation);
                line.setLength(0);
            }
            line.append(piece);
        }
        lines.add(line.toString());
        return lines;
    }
}
