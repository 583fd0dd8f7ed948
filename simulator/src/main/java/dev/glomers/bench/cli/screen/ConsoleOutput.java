package dev.glomers.bench.cli.screen;

import dev.glomers.checkers.text.ControlCharacters;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/**
 * The stream through which all commands of the bench print. It escapes {@link ControlCharacters}, so that no text of a
 * node, a server or a file can control the user's terminal, whichever message quotes that text.
 */
public final class ConsoleOutput extends PrintStream {
    private final PrintStream target;

    public ConsoleOutput(PrintStream target) {
        super(new EscapedLines(target), false, StandardCharsets.UTF_8);
        this.target = target;
    }

    /** The stream below this one, for the bench's help, which has colours of its own. */
    public PrintStream unescaped() {
        flush();
        return target;
    }

    /** Collects the bytes of a line before it escapes them, since one character can have several bytes. */
    private static final class EscapedLines extends OutputStream {
        private final ByteArrayOutputStream line = new ByteArrayOutputStream();
        private final PrintStream target;

        EscapedLines(PrintStream target) {
            this.target = target;
        }

        @Override
        public void write(int next) {
            line.write(next);
            if (next == '\n') {
                passOn();
            }
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            line.write(bytes, offset, length);
            if (length > 0 && bytes[offset + length - 1] == '\n') {
                passOn();
            }
        }

        @Override
        public void flush() {
            passOn();
            target.flush();
        }

        private void passOn() {
            String text = line.toString(StandardCharsets.UTF_8);
            line.reset();
            // On Windows, the carriage return of a line separator is not a node's.
            String escaped = ControlCharacters.escaped(text.replace(System.lineSeparator(), "\n"));
            target.print(escaped.replace("\n", System.lineSeparator()));
        }
    }
}
