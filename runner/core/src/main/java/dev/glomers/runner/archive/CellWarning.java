package dev.glomers.runner.archive;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.EnumSet;
import java.util.List;

/** Something to know about a cell besides its verdict. Programs decide by its kind, and people read its text. */
public record CellWarning(Kind kind, @JsonValue String text) {
    /** warnings.txt describes each constant for users. */
    public enum Kind implements Labeled {
        BUSY_MACHINE,
        OTHER_VERDICT,
        NOT_JUDGED,
        WEAK_WORKLOAD,
        NONDETERMINISM,
        UNFINISHED_SEARCH,
        UNTESTED_FAULT,
        BUSY_NODE,
        SLOW_START,
        SECOND_REPLY,
        ENDLESS_RETRY,
        STRICTER,
        @JsonEnumDefaultValue
        OTHER;

        /** Whether the plain Maelstrom on the real clock may come to another result for a test with this warning. */
        public boolean mayDifferOnMaelstrom() {
            return EnumSet.of(BUSY_NODE, SLOW_START, SECOND_REPLY, ENDLESS_RETRY, STRICTER)
                    .contains(this);
        }
    }

    public static CellWarning other(String text) {
        return new CellWarning(Kind.OTHER, text);
    }

    public static List<String> texts(List<CellWarning> warnings) {
        return warnings.stream().map(CellWarning::text).toList();
    }
}
