package dev.glomers.bench.cli.common;

import dev.glomers.checkers.Validity;
import java.io.PrintStream;

/** Where {@code bench} and {@code glomers} print the summaries that they have in common. */
public interface Screen {
    /** Prints the line with the result. */
    void headline(Validity result, String text);

    /** Prints a sentence, which may be wrapped. */
    void text(String text);

    /** Prints an indented text, whose lines may be wrapped. */
    void paragraph(String text);

    /** Prints the indented content of a file, without wrapping it. */
    void listing(String text);

    void blankLine();

    /** A screen without colours and without a width. */
    record Plain(PrintStream out) implements Screen {
        @Override
        public void headline(Validity result, String text) {
            out.println(text);
        }

        @Override
        public void text(String text) {
            out.println(text);
        }

        @Override
        public void paragraph(String text) {
            listing(text);
        }

        @Override
        public void listing(String text) {
            text.lines().forEach(line -> out.println(line.isBlank() ? "" : "  " + line));
        }

        @Override
        public void blankLine() {
            out.println();
        }
    }
}
