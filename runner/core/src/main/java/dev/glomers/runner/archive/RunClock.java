package dev.glomers.runner.archive;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;

/** The clock on which the tests of a run ran. */
public enum RunClock implements Labeled {
    VIRTUAL("in virtual time"),
    REAL("on the real clock"),
    /** Imported tests don't record their clock, and neither do some runs of early versions. */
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
        RunClock recorded = run.clock();
        return recorded != null ? recorded : ofEarlierRun(run);
    }

    /** Earlier versions named the clock only in the text of {@code engineReason}, and the first ones not at all. */
    private static RunClock ofEarlierRun(RunManifest run) {
        if (run.engineReason().contains(", " + REAL.phrase)) {
            return REAL;
        }
        if (run.engineReason().contains(", " + VIRTUAL.phrase)) {
            return VIRTUAL;
        }
        if (run.engine().equals(RunManifest.IMPORTED)) {
            return UNKNOWN;
        }
        // Before runs recorded their clock, only our own programs on the embedded engine had virtual time.
        if (!isOfBench(run)) {
            return REAL;
        }
        boolean hasProcesses = run.provenance().keySet().stream().anyMatch(fact -> fact.startsWith("node "));
        return run.engine().equals("embedded") && !hasProcesses ? VIRTUAL : UNKNOWN;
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
