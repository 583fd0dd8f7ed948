package dev.glomers.bench.process;

import dev.glomers.bench.process.nodelog.Panic;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.checkers.text.UnitFormat;
import dev.glomers.checkers.text.WordTable;
import java.util.Map;
import java.util.Optional;

/**
 * How the process of a node ended by itself.
 *
 * @param status the exit status: 128 plus the signal's number if a signal killed it
 * @param panic the last error that its runtime reported
 * @param lastLine the last line on stderr; may be empty
 * @param longestMessage the size of the longest message that it got, in bytes
 */
public record NodeEnd(int status, Optional<Panic> panic, String lastLine, int longestMessage) {
    /** The size of the buffer of Go's bufio.Scanner. */
    private static final int MAX_GO_LINE_BYTES = 64 << 10;

    public static final int KILLED = 137;
    private static final Map<String, String> MEANINGS = WordTable.read(NodeEnd.class, "endings.txt");

    private String said() {
        String said = panic.map(Panic::describe).orElse(lastLine);
        // Each JVM begins with this line if it gets options from JAVA_TOOL_OPTIONS.
        return said.isEmpty() || said.startsWith("Picked up ") ? "" : " It said: " + said;
    }

    /** Only an error in the log is evidence. A status of 0 is none, since a signal or an error can also end a loop that reads. */
    private String fix() {
        return panic.map(Panic::fix).orElseGet(() -> Panic.fixOf(lastLine));
    }

    /** {@code exit status 1. It said: no memory}. */
    Sentences describe() {
        // The hint needs an end without any error, after a line that is too long for that buffer.
        if (status == 0 && longestMessage >= MAX_GO_LINE_BYTES && panic.isEmpty()) {
            return Sentences.withHint(
                    "exit status 0 after a message of " + UnitFormat.count(longestMessage) + " bytes.",
                    "if it reads with Go's Scanner, which ends at a line of more than 64 KiB, call in.Buffer(nil, 16<<20)");
        }
        String meaning = MEANINGS.getOrDefault(Integer.toString(status), "");
        return new Sentences("exit status " + status + "." + (meaning.isEmpty() ? "" : " " + meaning) + said(), fix());
    }

    /**
     * Explains an end that ended a test: {@code crashed with exit status 1. ...}. The suspicion, why it can't run, may
     * be empty.
     */
    public Sentences crash(String suspicion, boolean hasSent) {
        Sentences why = suspicion.isEmpty()
                ? describe()
                : new Sentences("exit status " + status + ". " + suspicion + said(), "");
        String cause = hasSent ? why.cause() : Sentences.sentence(why.cause()) + " It had printed nothing to stdout.";
        return why.withCause("crashed with " + cause);
    }
}
