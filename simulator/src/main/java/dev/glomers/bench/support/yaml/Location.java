package dev.glomers.bench.support.yaml;

/** A location in an experiment file. Lines and columns count from 1. */
public record Location(int line, int column) implements Comparable<Location> {
    public static final Location START = new Location(1, 1);

    public static final Location WHOLE_FILE = new Location(0, 0);

    /** @param index of a character */
    public static Location of(String text, int index) {
        String before = text.substring(0, index);
        int lineStart = before.lastIndexOf('\n') + 1;
        return new Location(1 + (int) before.chars().filter(c -> c == '\n').count(), 1 + index - lineStart);
    }

    @Override
    public int compareTo(Location other) {
        return line != other.line ? Integer.compare(line, other.line) : Integer.compare(column, other.column);
    }
}
