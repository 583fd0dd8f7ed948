package dev.glomers.checkers.drawing;

import dev.glomers.checkers.text.Cut;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Estimates the width of text, from that of a letter, in pixels: rather too wide than too narrow, as the reader's fonts
 * are unknown.
 */
public record TextWidth(double letter) {
    /** Sentences at 12 px. */
    public static final TextWidth PROSE = new TextWidth(6.6);
    /** Monospace text at 12 px. */
    public static final TextWidth CODE = new TextWidth(7.3);

    /** The distance between two {@link #lines} of a label. */
    static final int LINE_HEIGHT = 14;

    private static final int MAX_LINES = 3;

    /** The minimal length of a shortened text, since fewer letters would tell nothing. */
    private static final int MIN_LETTERS = 4;

    private static final double ROUNDING = 0.01;

    public double of(String text) {
        return text.codePoints()
                .mapToDouble(each -> isWide(each) ? 2 * letter : letter)
                .sum();
    }

    /** The width of the widest text; 0 if there is none. */
    public double widest(Stream<String> texts) {
        return texts.mapToDouble(this::of).max().orElse(0);
    }

    /** Chinese, Japanese and Korean letters, and emoji. */
    private static boolean isWide(int codePoint) {
        return codePoint >= 0x2e80 || codePoint >= 0x1100 && codePoint < 0x1200;
    }

    private int letters(double room) {
        return (int) (room / letter + ROUNDING);
    }

    /** Cuts the end of a text that is too long. Empty if there is room for less than four letters. */
    public String cut(String text, double room) {
        int letters = letters(room);
        return text.length() > letters && letters < MIN_LETTERS ? "" : Cut.within(text, letters);
    }

    /** Cuts the middle of a text that is too long, since labels of cells can differ at both ends. */
    public String cutInside(String text, double room) {
        if (of(text) <= room) {
            return text;
        }
        int[] letters = text.codePoints().toArray();
        for (int kept = letters.length - 2; kept > 1; kept--) {
            int tail = kept / 3;
            String cut = new String(letters, 0, kept - tail) + "…" + new String(letters, letters.length - tail, tail);
            if (of(cut) <= room) {
                return cut;
            }
        }
        return "…";
    }

    /** The lines of a label. Only a label that needs more than three lines is cut, in its last one. */
    List<String> lines(String label, double room) {
        if (of(label) <= room) {
            return List.of(label);
        }
        // Wide letters leave room for fewer of them.
        List<String> lines = wrap(label, room * Math.min(1, label.length() * letter / of(label)));
        int last = Math.min(MAX_LINES, lines.size()) - 1;
        List<String> kept = new ArrayList<>(lines.subList(0, last));
        kept.add(String.join(" ", lines.subList(last, lines.size())));
        return kept.stream().map(line -> cutInside(line, room)).toList();
    }

    /**
     * Splits a text into lines between words. Splits a word only if at least half of a line would otherwise stay empty.
     */
    public List<String> wrap(String text, double room) {
        int letters = Math.max(1, letters(room));
        List<String> lines = new ArrayList<>();
        String rest = text;
        while (rest.length() > letters) {
            int blank = rest.lastIndexOf(' ', letters);
            int end = blank > letters / 2 ? blank : letters;
            lines.add(rest.substring(0, end));
            rest = rest.substring(end).strip();
        }
        lines.add(rest);
        return lines;
    }
}
