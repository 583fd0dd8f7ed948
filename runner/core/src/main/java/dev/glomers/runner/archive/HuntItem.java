package dev.glomers.runner.archive;

import dev.glomers.checkers.Obligation;
import java.util.Locale;
import java.util.Objects;

/**
 * An entry of a hunt's checklist: an obligation of a cell, and what all tests together have shown about it.
 *
 * @param kind the label of the obligation's kind
 * @param reason a clause, or the signatures of failures
 * @param advice what to do about an item that is not tested, as a clause; may be empty
 * @param isOwed whether the hunt can only pass if the item is passed or known
 */
public record HuntItem(
        String cell, String kind, String subject, Status status, String reason, String advice, boolean isOwed) {
    /** Those that need attention come first. */
    public enum Status implements Labeled {
        FAILED,
        NOT_TESTED,
        KNOWN,
        PASSED;

        public String words() {
            return label().replace('-', ' ');
        }
    }

    public HuntItem {
        Objects.requireNonNull(cell);
        Objects.requireNonNull(subject);
        Objects.requireNonNull(status);
        Objects.requireNonNull(kindOf(kind));
    }

    /** The item of a hunt that begins. */
    public static HuntItem open(String cell, Obligation obligation) {
        return new HuntItem(
                cell, obligation.kind().label(), obligation.subject(), Status.NOT_TESTED, "", "", obligation.isOwed());
    }

    HuntItem as(Status newStatus, String newReason, String newAdvice) {
        return new HuntItem(cell, kind, subject, newStatus, newReason, newAdvice, isOwed);
    }

    HuntItem asOwed() {
        return new HuntItem(cell, kind, subject, status, reason, advice, true);
    }

    public Obligation obligation() {
        return new Obligation(kindOf(kind), subject);
    }

    private static Obligation.Kind kindOf(String label) {
        return Obligation.Kind.valueOf(label.toUpperCase(Locale.ROOT).replace('-', '_'));
    }

    /** Whether it stands for the cell as a whole. */
    public boolean standsForCell() {
        return obligation().equals(Obligation.VERDICT);
    }
}
