package dev.glomers.bench.serial;

/** How thoroughly a test tries each of its pairs. */
enum Depth {
    /** The first pass of a hunt: the likeliest holds and kills, and few reads. */
    QUICK,

    /** A scenario with a seed of the first pass. It holds at all points, since a fix may only have moved the race. */
    ALL_HOLDS,

    /** Later passes also send the reads that seem redundant, and kill where nothing suggests a bug. */
    FULL
}
