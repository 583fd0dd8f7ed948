package dev.glomers.bench.process.races;

/**
 * An instruction before which a preemption may show a race.
 *
 * @param location as in {@link Preemption}
 * @param hits how often a thread has passed the instruction in one turn, at least
 */
public record Site(Kind kind, int hits, String location) {
    public enum Kind {
        /** The instruction writes to memory that threads may share, or follows such a write. */
        WRITE,
        /** The instruction is atomic, as in a lock or a channel, or follows an atomic one. */
        ATOMIC,
        /** The instruction follows a syscall. */
        SYSCALL
    }
}
