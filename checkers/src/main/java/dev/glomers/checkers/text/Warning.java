package dev.glomers.checkers.text;

import java.util.EnumSet;
import java.util.Set;

/**
 * A warning about a test, which does not change its verdict. The node is empty if the warning is not about one node.
 */
public record Warning(Kind kind, String node, Sentences advice) {
    /** The kinds, beginning with those that can explain the others. */
    public enum Kind {
        /** The test ran on the wall clock, because its nodes were never at rest. */
        REAL_CLOCK,
        /** The test ended early: a node crashed, or could not begin. */
        CRASH,
        /** The test ended early, and a busy machine can be the cause: a node did not respond in time. */
        LATE_START,
        /** A node has stopped answering, and its stacks show where its threads stand. */
        HANG,
        /** A node violated the protocol, and everything that it prints later is ignored. */
        MUTED,
        /** A node violated the protocol in another way. */
        MISTAKE,
        /** An uncaught exception ended a thread of a node, and the node kept running. */
        ENDED_THREAD,
        /** A node wrote an error of its runtime to stderr, and kept running. */
        LOGGED_ERROR,
        /** A node left requests unanswered, and nothing shows why. */
        UNANSWERED,
        OTHER,
        /** The checks of the workload cannot detect lost or stale data. */
        WEAK_WORKLOAD,
        /** The nodes reached programs outside the test, or tried to. */
        ISOLATION,
        /** Some nodes served no client. */
        IDLE_NODES,
        /** The history shows anomalies that the workload's checker does not look for. */
        UNCHECKED_ANOMALY,
        /** Other programs kept the machine busy during a test on the wall clock. */
        BUSY_MACHINE,
        /** A node needed more CPU time than a wall clock would have given it. */
        NODE_CPU,
        /** The start of a node needed more CPU time than the limit for {@code init}. */
        SLOW_START,
        /** A node answered a request of a client twice. */
        SECOND_REPLY,
        /** A node kept repeating a request that was refused each time. */
        ENDLESS_RETRY,
        /** A requested fault met nothing. */
        UNTESTED_FAULT,
        /** Responses arrived after their clients had timed out. */
        LATE_RESPONSES,
        /** The test left pairs of requests to the tests of other seeds. */
        DEFERRED_PAIRS,
        /** A remark on the history, the workload or the scenario, which does not affect the verdict. */
        REMARK,
        /** The bench itself has no memory left. */
        OUT_OF_MEMORY
    }

    /** The kinds that arrive as finished texts, to which no full stop is added. */
    private static final Set<Kind> WHOLE_TEXTS = EnumSet.range(Kind.ISOLATION, Kind.REMARK);

    public Warning(Kind kind, String node, String sentence) {
        this(kind, node, new Sentences(sentence, ""));
    }

    public String text() {
        boolean isWholeText = WHOLE_TEXTS.contains(kind)
                && advice.fix().isEmpty()
                && advice.evidence().isEmpty();
        return isWholeText ? advice.cause() : advice.text();
    }
}
