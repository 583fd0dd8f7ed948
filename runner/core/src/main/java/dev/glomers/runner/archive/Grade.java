package dev.glomers.runner.archive;

/** Whether a test meets its expectations. The manual shows the comments of the constants. */
public enum Grade implements Labeled {
    /** The test has the expected verdict, and is within all of its limits. */
    MET,
    /** The test has another status than expected, or missed a limit. */
    MISSED,
    /**
     * On the real clock, the test missed a limit or a node started too late, but other programs kept the machine busy
     * enough to explain that. The test is not judged.
     */
    DISTURBED,
    /** The test has no expectations, or it was imported, not run or not handed in. */
    NONE
}
