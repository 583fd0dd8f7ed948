package dev.glomers.runner.archive;

/** Whether a test meets its expectations. grades.txt describes each constant for users. */
public enum Grade implements Labeled {
    MET,
    MISSED,
    DISTURBED,
    NONE
}
