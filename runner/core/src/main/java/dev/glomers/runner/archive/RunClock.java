package dev.glomers.runner.archive;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import java.util.Objects;

/** The clock on which the tests of a run ran. */
public enum RunClock implements Labeled {
    VIRTUAL("in virtual time"),
    REAL("on the real clock"),
    /** The run does not record its clock, as with imported tests. */
    @JsonEnumDefaultValue
    UNKNOWN("");

    private final String phrase;

    RunClock(String phrase) {
        this.phrase = phrase;
    }

    /** The words for this clock in a sentence, such as {@code in virtual time}. */
    public String phrase() {
        return phrase;
    }

    public static RunClock of(RunManifest run) {
        return Objects.requireNonNullElse(run.clock(), UNKNOWN);
    }

    public static boolean isOfBench(RunManifest run) {
        return HarnessKind.of(run.harness()) == HarnessKind.SIMULATOR;
    }

    /**
     * The harness and the clock: {@code Maelstrom 0.2.4, in virtual time},
     * {@code simulator 1.1.0, on the real clock}.
     */
    public static String withHarness(RunManifest run) {
        String harness = HarnessKind.shown(run.harness());
        RunClock clock = of(run);
        return clock == UNKNOWN ? harness : harness + ", " + clock.phrase;
    }
}
