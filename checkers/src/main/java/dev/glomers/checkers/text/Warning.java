package dev.glomers.checkers.text;

import static dev.glomers.checkers.text.Warning.Consequence.FAILURE;
import static dev.glomers.checkers.text.Warning.Consequence.REMARK;
import static dev.glomers.checkers.text.Warning.Consequence.UNDECIDED;

import java.util.Locale;
import java.util.stream.Stream;

/**
 * An observation about a test beside the verdict of its checkers. Its kind decides what it means for the test. The node is
 * empty if the warning is not about one node.
 */
public record Warning(Kind kind, String node, Sentences advice) {
    /** What a warning means for a test that would otherwise pass. */
    public enum Consequence {
        /** The warning proves a violation. */
        FAILURE,
        /** The test has shown less than its pass would claim. */
        UNDECIDED,
        /** The warning changes no result. */
        REMARK
    }

    /** The runner's {@code warnings.txt} describes each kind. Those that can explain the others come first. */
    public enum Kind {
        // What can explain a failure.
        REAL_CLOCK(REMARK),
        CRASH(FAILURE),
        LATE_START(FAILURE),
        HANG(FAILURE),
        SUSPECTED_HANG(REMARK),
        MUTED(UNDECIDED),
        MISTAKE(FAILURE),
        ENDED_THREAD(REMARK),
        LOGGED_ERROR(REMARK),
        UNANSWERED(UNDECIDED),
        TIMEOUTS(REMARK),

        // What else happens during a test.
        NODE_EXIT(REMARK),
        SLOW_NODE(REMARK),
        MISPLACED_DATA(REMARK),
        NONDETERMINISM(REMARK),
        ENVIRONMENT(REMARK),
        WEAK_WORKLOAD(REMARK),

        // What is said about a whole test.
        ISOLATION(REMARK),
        BREAKS_MAELSTROM(FAILURE),
        MALFORMED_RESPONSE(FAILURE),
        UNDONE_TASK(UNDECIDED),
        FEW_RESULTS(UNDECIDED),
        WEAKER_MODEL(UNDECIDED),
        LARGE_OFFSETS(UNDECIDED),
        SLOW_START(UNDECIDED),
        ENDLESS_RETRY(UNDECIDED),
        UNTESTED_FAULT(UNDECIDED),
        OTHER_VERDICT(UNDECIDED),
        UNFINISHED_SEARCH(UNDECIDED),
        UNCONFIRMED_FAILURE(UNDECIDED),
        IDLE_NODES(REMARK),
        UNCHECKED_ANOMALY(REMARK),
        BUSY_MACHINE(REMARK),
        BUSY_NODE(REMARK),
        SECOND_REPLY(REMARK),
        LATE_RESPONSES(REMARK),
        FAILED_REQUESTS(REMARK),
        DEFERRED_PAIRS(REMARK),
        HIGHER_LOAD(REMARK),
        NOT_JUDGED(REMARK),
        STRICTER(REMARK),
        NOTE(REMARK),
        OUT_OF_MEMORY(FAILURE);

        private final Consequence consequence;

        Kind(Consequence consequence) {
            this.consequence = consequence;
        }

        public Consequence consequence() {
            return consequence;
        }

        /** The name in files: {@code slow-start}. */
        public String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        /** The kind with this label. A warning of another release's kind is a note. */
        public static Kind labeled(String label) {
            return Stream.of(values())
                    .filter(kind -> kind.label().equals(label))
                    .findFirst()
                    .orElse(NOTE);
        }

        public boolean canExplainFailure() {
            return compareTo(TIMEOUTS) <= 0;
        }

        /** Whether such a warning sums up a test, and is not an event at some time of it. */
        public boolean isAboutWholeTest() {
            return compareTo(ISOLATION) >= 0;
        }

        /** Whether the plain Maelstrom on the real clock may come to another result for a test with such a warning. */
        public boolean mayDifferOnMaelstrom() {
            return Stream.of(
                            BREAKS_MAELSTROM,
                            BUSY_NODE,
                            SLOW_START,
                            SECOND_REPLY,
                            ENDLESS_RETRY,
                            LARGE_OFFSETS,
                            STRICTER)
                    .anyMatch(this::equals);
        }
    }

    public Warning(Kind kind, String node, String sentence) {
        this(kind, node, new Sentences(sentence, ""));
    }

    /** A warning that is not about one node. */
    public Warning(Kind kind, String text) {
        this(kind, "", text);
    }

    /** Warnings about a whole test arrive as finished texts, to which no full stop is added. */
    public String text() {
        boolean isFinished = kind.isAboutWholeTest()
                && advice.fix().isEmpty()
                && advice.evidence().isEmpty();
        return isFinished ? advice.cause() : advice.text();
    }
}
