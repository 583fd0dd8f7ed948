package dev.glomers.runner.programs.fate;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/** What became of a program. If parts of a run disagree, the earlier constant holds. */
public enum Fate {
    /** It was not built, does not start, or is a node that no test can take. It fails the run. */
    BROKEN,
    /** Its tests decide whether it passes. */
    TESTED,
    /** The user's command or experiment asks for none of its challenges. */
    LEFT_OUT,
    /** It is a tool or a library. */
    NO_NODE;

    /** The name in files, such as {@code left-out}. */
    @JsonValue
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public String words() {
        return label().replace('-', ' ');
    }
}
