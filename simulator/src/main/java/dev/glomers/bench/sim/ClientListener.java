package dev.glomers.bench.sim;

/** Follows a node whose program is a client of the system under test. Such a program may exit. */
public interface ClientListener {
    /** A life of the node begins. */
    void started();

    /** Takes a line of stdout. Returns whether it was meant for the test, and does not belong in the node's log. */
    boolean printed(String line);

    /** Takes a line of the node's log. */
    void logged(String line);

    void exited(int status);

    /** The life has ended, and the program had not exited. */
    void killed();

    /** Whether the program was killed, and has not been started since. */
    boolean isDown();
}
