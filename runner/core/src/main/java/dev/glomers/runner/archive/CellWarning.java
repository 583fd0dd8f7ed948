package dev.glomers.runner.archive;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.List;

/** Something to know about a cell besides its verdict. Programs decide by its kind, and people read its text. */
public record CellWarning(Kind kind, @JsonValue String text) {
    /** The manual shows the comments of the constants. */
    public enum Kind implements Labeled {
        /**
         * Other programs kept the machine busy during a test on the real clock, so latencies and rates may be worse
         * than the nodes' own.
         */
        BUSY_MACHINE,
        /**
         * The checkers of Glomers judged a history of Maelstrom again, and came to another verdict. The test keeps
         * Maelstrom's verdict.
         */
        OTHER_VERDICT,
        /** The checkers of Glomers could not judge a history of Maelstrom, so there is no second opinion. */
        NOT_JUDGED,
        /** The workload's checks cannot detect lost or stale data, so a valid verdict says little. */
        WEAK_WORKLOAD,
        /** A second run with the same seed had another history or verdict, or its nodes behaved differently. */
        NONDETERMINISM,
        /** The warning has no kind of its own, or has a kind that only a later release of Glomers knows. */
        @JsonEnumDefaultValue
        OTHER;

        /** Finds the kind of a warning of an earlier version, which stored only texts. */
        static Kind ofEarlier(String text) {
            if (text.contains("the machine was busy with other things")) {
                return BUSY_MACHINE;
            }
            if (text.startsWith("Our checkers come to another verdict")) {
                return OTHER_VERDICT;
            }
            return text.startsWith("Our checkers did not judge this test: ") ? NOT_JUDGED : OTHER;
        }
    }

    public static CellWarning other(String text) {
        return new CellWarning(Kind.OTHER, text);
    }

    public static List<String> texts(List<CellWarning> warnings) {
        return warnings.stream().map(CellWarning::text).toList();
    }
}
