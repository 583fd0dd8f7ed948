package dev.glomers.runner.archive;

import dev.glomers.checkers.text.Plural;

/**
 * How much one or more tests of a hunt gave the checkers.
 *
 * @param testsWithoutEvidence those that neither failed nor passed, for example because faults let too few ops succeed
 * @param ops how many the clients invoked; 0 in older archives
 */
public record HuntEvidence(long testsWithoutEvidence, long ops, long okOps) {
    public static final HuntEvidence NONE = new HuntEvidence(0, 0, 0);

    HuntEvidence plus(HuntEvidence other) {
        return new HuntEvidence(
                testsWithoutEvidence + other.testsWithoutEvidence, ops + other.ops, okOps + other.okOps);
    }

    /** Such as {@code 47 %}, which is rounded down; a dash without ops. */
    public String okShare() {
        return ops == 0 ? "–" : 100 * okOps / ops + " %";
    }

    /** Whole sentences; empty if nothing was counted. */
    public String describe() {
        String without =
                testsWithoutEvidence == 0 ? "" : Plural.of(testsWithoutEvidence, "test") + " ended inconclusively. ";
        return (without + (ops == 0 ? "" : okShare() + " of all ops succeeded.")).strip();
    }
}
