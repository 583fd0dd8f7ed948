package dev.glomers.bench.session.output;

/** The files that a test writes besides results, logs and history.edn. */
public enum StoreDetail {
    /** The files of Maelstrom, and spacetime.html. */
    ALL,
    /** Only spacetime.html for a valid test, and all files for any other test. */
    FEW_IF_VALID,
    /** The same for a test that has passed without its preemptions, so that no further run has to explain a failure. */
    OF_RACE,
    /** No pictures for a valid test, because the caller deletes them, and all files for any other test. */
    NONE_IF_VALID,
    /** No pictures in virtual time, where the seed repeats the test. */
    FOR_HUNT
}
