package dev.glomers.bench.support;

import java.util.ArrayList;
import java.util.List;

/** Wraps text at blanks. */
public final class WordWrap {
    private WordWrap() {}

    /**
     * @param indent the start of each line; all lines after the first get two more blanks
     * @param width including the indentation; longer words get their own line
     */
    public static List<String> lines(String text, String indent, int width) {
        List<String> lines = new ArrayList<>();
        StringBuilder line = new StringBuilder(indent);
        boolean isEmpty = true;
        for (String word : text.split(" ", -1)) {
            if (!isEmpty && line.length() + 1 + word.length() > width) {
                lines.add(line.toString());
                line = new StringBuilder(indent).append("  ");
                isEmpty = true;
            }
            line.append(isEmpty ? "" : " ").append(word);
            isEmpty = false;
        }
        lines.add(line.toString());
        return lines;
    }
}
