package dev.glomers.bench.input.workload;

/** When a request is sent, which decides whether its client may wait, and may send it again. */
enum Occasion {
    /** Among the random ops of a test. Waiting would prolong the faults, and the next op is a new attempt anyway. */
    RANDOM_OP,
    /** Before or after the random ops, in the setup or a final request. */
    QUIET,
    /**
     * With the check {@code serial}, and in {@code init}. Only here is a write sent again on the strength of its status
     * alone, since the check discards a round with such a write.
     */
    ROUND
}
