package dev.glomers.checkers;

import java.util.Locale;

/**
 * One thing that an experiment promises to test. Only an {@link Observation} can show that it holds.
 *
 * @param subject the name of a fault, a request, a metric or a pair; empty if the kind has only one obligation
 */
public record Obligation(Kind kind, String subject) {
    public static final Obligation VERDICT = new Obligation(Kind.VERDICT, "");
    public static final Obligation FINAL_READ = new Obligation(Kind.FINAL_READ, "");

    public enum Kind {
        /** The checks have accepted a test. */
        VERDICT,
        /** A fault has affected a node. */
        FAULT,
        /** A request has succeeded. */
        REQUEST,
        /** The final reads have succeeded after all faults had ended. */
        FINAL_READ,
        /** A test has measured a metric that has a limit. It is listed from the first test to which the limit applies. */
        METRIC,
        /** A write has overlapped with itself, and has ended as a serial order does. */
        SELF_RACE,
        /** An acknowledged write has survived a restart. */
        RESTART,

        /** A request with {@code twice} was sent before a crash, and again after the restart. */
        RETRY,
        /** Any other pair has ended as a serial order does. */
        PAIR,
        /** A writing operation of the API. It is only listed if the workload lacks it, and the user has not skipped it. */
        OPERATION,
        /** A field of a response. It is only listed if the check has ignored it. */
        FIELD;

        /** The name in files, such as {@code self-race}. */
        public String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** Whether a hunt needs it to pass. Other pairs are only counted, since a large application has thousands. */
    public boolean isOwed() {
        return kind != Kind.PAIR && kind != Kind.FIELD;
    }

    /** A phrase such as {@code the fault kill}. */
    @Override
    public String toString() {
        return switch (kind) {
            case VERDICT -> "the checks";
            case FAULT -> "the fault " + subject;
            case REQUEST -> "the request " + subject;
            case FINAL_READ -> "the final read";
            case METRIC -> "the metric " + subject;
            case SELF_RACE -> subject + " against itself";
            case RESTART -> subject + " across a restart";
            case RETRY -> "a retry of " + subject + " after a restart";
            case PAIR -> "the pair " + subject;
            case OPERATION -> "the operation " + subject;
            case FIELD -> "the field " + subject;
        };
    }
}
