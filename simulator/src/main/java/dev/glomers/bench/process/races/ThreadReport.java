package dev.glomers.bench.process.races;

/** What the tracer or the Java agent reports about the threads of its node. An id is that of a preemption. */
public sealed interface ThreadReport {
    /** A process of the node has several threads. */
    record HasThreads() implements ThreadReport {}

    /** A survey has found a site, or has seen a known one more often. */
    record Found(Site site) implements ThreadReport {}

    /** This thread is held now. */
    record Preempted(int id, int thread) implements ThreadReport {}

    /** This is the next frame of the held thread, from the innermost one outwards. */
    record Frame(int id, CodeAddress code) implements ThreadReport {}

    /** The same for a thread that the Java agent holds. */
    record JavaFrame(int id, StackTraceElement frame) implements ThreadReport {}

    /** Another thread has reached the instruction before which the first one is held. */
    record Overtaken(int id, int thread) implements ThreadReport {}
}
