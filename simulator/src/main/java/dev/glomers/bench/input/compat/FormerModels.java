package dev.glomers.bench.input.compat;

/** What a saved test means if it states no fault model. Every release after 1.5 states it. */
final class FormerModels {
    /** The last model that a release has left unstated. */
    static final String UNSTATED = "3";

    /** Releases up to 1.3 began all tests at this date, and did not save it. */
    static final String FIRST_DATE = "2023-11-14T22:13:20Z";

    private FormerModels() {}
}
