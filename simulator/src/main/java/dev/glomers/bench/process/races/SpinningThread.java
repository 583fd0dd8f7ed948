package dev.glomers.bench.process.races;

/**
 * Ends an attempt at a test in which a thread has spun while it waited for a preempted one. Real time decides where the tracer
 * interrupts such a loop, so only an attempt without that preemption reproduces.
 */
public final class SpinningThread extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final String location;

    SpinningThread(String location) {
        super("a thread has spun while another one was held at " + location);
        this.location = location;
    }

    /** Where the other thread was held. */
    public String location() {
        return location;
    }
}
