package dev.glomers.bench.explain;

import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.text.Secrets;
import java.util.List;
import java.util.Optional;

/**
 * One reason why a test did not pass, or one fact that helps to understand the failure.
 *
 * @param node the node to blame; empty if there is no single one
 * @param text whole sentences, with a fix on the second line if one is known
 * @param output the last output of a node that crashed, to append to the text; may be empty
 * @param key what identifies this reason in another run: the label of a gap in the evidence or of a warning, the name of
 *     a fault, or the source line of a hang; may be empty
 * @param ops the operations that show it; may be empty
 * @param signature that of the failure, if this explains a crash, a hang, or an anomaly of a test that ended early
 */
public record Explanation(
        Kind kind, String node, String text, String output, String key, List<Op> ops, Optional<Signature> signature) {
    /** The kinds, in the order in which a result lists them. */
    public enum Kind {
        /** The test ended early, because a node crashed or could not begin. */
        CRASH,
        /** The test ended early, because a node did not become ready in time. A busy machine can cause this. */
        LATE_START,
        /** A node stopped answering for good: its threads are blocked, or it computes without end. */
        HANG,
        /** A Java protocol threw an exception, which may also be the cause of other anomalies. */
        EXCEPTION,
        /** The checkers found no error, but a warning proves a violation. */
        VIOLATION,
        /** The checkers found no error, but the test gave them too little to check. */
        MISSING_EVIDENCE,
        /** The checkers found no error, but a requested fault never affected a node. */
        MISSED_FAULT,
        /** The checkers found no error, but a warning says that the test has shown less than its pass would claim. */
        DOUBT,
        /** What the checkers found, or why they could not decide. */
        VERDICT,
        /** The cause that the messages show, such as one that was lost and never sent again. */
        TRACE,
        /** What else may have caused the failure, such as a race between threads. */
        CAUSE,
        /** Describes one anomaly, and names its picture in the store. */
        PICTURE,
        /** What happened to a value that an anomaly names. */
        STORY
    }

    public Explanation {
        text = Secrets.mask(text);
        output = Secrets.mask(output);
        ops = List.copyOf(ops);
    }

    public Explanation(Kind kind, String node, String text, String output, String key, List<Op> ops) {
        this(kind, node, text, output, key, ops, Optional.empty());
    }

    public Explanation(Kind kind, String node, String text, String key, List<Op> ops) {
        this(kind, node, text, "", key, ops);
    }

    public Explanation(Kind kind, String text) {
        this(kind, "", text, "", List.of());
    }

    public static Explanation ofMissedFault(String name, String text) {
        return new Explanation(Kind.MISSED_FAULT, "", text, name, List.of());
    }

    public Explanation with(Signature ofFailure) {
        return new Explanation(kind, node, text, output, key, ops, Optional.of(ofFailure));
    }

    /** The text, followed by the node's last output. */
    public String fullText() {
        return text + output;
    }
}
