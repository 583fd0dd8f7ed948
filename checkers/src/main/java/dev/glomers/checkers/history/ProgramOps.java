package dev.glomers.checkers.history;

import dev.glomers.checkers.edn.Keyword;
import java.util.List;

/**
 * The history of a test whose clients are programs of the user. Beside the operations that the programs report, it has
 * two for each program, which take no time and always succeed.
 */
public final class ProgramOps {
    /** Starts a program. It is the only op of a client that a scenario can decide. */
    public static final String RUN = "run";

    /** Its result is the program's exit status, or {@link #TIMEOUT}. */
    public static final String EXIT = "exit";

    public static final List<String> RESERVED = List.of(RUN, EXIT);

    /** The result of {@link #EXIT} for a program that was still running when the test ended. */
    public static final Keyword TIMEOUT = Keyword.of("timeout");

    /** Each op that a program has decided, which is any but {@link #RUN}, names the program's node in this entry. */
    public static final Keyword NODE = Keyword.of("reported-by");

    /** A successful op names in this entry the node that ran its function, if that node is no part of the system. */
    public static final Keyword CALLED_IN = Keyword.of("called-in");

    /** After a failure, this entry of {@link #EXIT} has the program's last lines. */
    public static final Keyword OUTPUT = Keyword.of("output");

    private ProgramOps() {}

    public static boolean isReported(Op op) {
        return op.isMarked(NODE);
    }

    /** Returns the fix for a history that lacks final operations: the given one, unless programs decide them. */
    public static String fixForFinalOps(History history, String forRequests) {
        return history.clientOps().anyMatch(ProgramOps::isReported)
                ? "let the client print {\"type\": \"heal\"}, wait for a line on stdin, and then do its final reads"
                : forRequests;
    }
}
