package dev.glomers.runner.archive;

/** Whether a cell meets its expectations. The manual shows the comments of the constants. */
public enum Grade implements Labeled {
    /** The cell has the expected verdict, and is within all of its limits. */
    MET,
    /** The cell has another status than expected, or missed a limit. */
    MISSED,
    /**
     * On the real clock, the cell missed a limit or a node started too late, but other programs kept the machine busy
     * enough to explain that. The cell is not judged.
     */
    DISTURBED,
    /** The cell has no expectations, or it was imported, not run or not handed in. */
    NONE
}
