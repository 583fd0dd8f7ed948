package dev.glomers.runner.archive;

/** Whether a test meets its expectations so far. To learn whether it has passed, ask its {@link Outcome}. */
public enum Grade implements Labeled {
    MET,
    MISSED,
    DISTURBED,
    NONE
}
