package dev.glomers.runner.archive.results;

/** A stretch of a test's time. */
record Period(long fromNanos, long toNanos) {
    long nanos() {
        return toNanos - fromNanos;
    }

    boolean touches(Period other) {
        return fromNanos <= other.toNanos && other.fromNanos <= toNanos;
    }

    boolean overlaps(Period other) {
        return fromNanos < other.toNanos && other.fromNanos < toNanos;
    }

    /** The shortest period that contains both. */
    Period joinedWith(Period other) {
        return new Period(Math.min(fromNanos, other.fromNanos), Math.max(toNanos, other.toNanos));
    }
}
