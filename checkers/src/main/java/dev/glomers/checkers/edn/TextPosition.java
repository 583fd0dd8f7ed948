package dev.glomers.checkers.edn;

/**
 * A position in an input, which has a name, such as a file's path. Lines and columns count from 1, and columns in
 * UTF-16 units.
 */
public record TextPosition(String source, int line, int column) {
    /** The format of compilers: {@code history.edn:12:5}. */
    @Override
    public String toString() {
        return source + ":" + line + ":" + column;
    }
}
