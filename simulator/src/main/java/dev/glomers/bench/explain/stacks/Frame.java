package dev.glomers.bench.explain.stacks;

/**
 * A call of a function that has not returned. An inlined call has a frame too.
 *
 * @param function its name, or else the binary and an offset in it
 * @param file the source file, or else the binary. It may be empty
 * @param line 0 if it is unknown
 */
public record Frame(String function, String file, int line, Origin origin) {
    /** Whose code a function is, beginning with what a user most wants to see. */
    public enum Origin {
        PROGRAM,
        /** An installed package. */
        LIBRARY,
        /** The runtime or the standard library of the language. */
        RUNTIME
    }

    /** Such as {@code main.go:52}, or the function if the line is unknown. */
    public String place() {
        String fileName = file.substring(file.lastIndexOf('/') + 1);
        if (line > 0) {
            return fileName + ":" + line;
        }
        return function.startsWith(fileName) ? function : function + " (" + fileName + ")";
    }

    String text() {
        return file.isEmpty() ? function : function + " at " + file + (line > 0 ? ":" + line : "");
    }
}
