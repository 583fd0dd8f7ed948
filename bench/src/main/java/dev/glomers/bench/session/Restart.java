package dev.glomers.bench.session;

import java.util.Optional;

/** Ends a session whose test has to start again from its beginning, with another isolation or on another clock. */
final class Restart extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final transient Conditions next;

    /**
     * What can differ between the attempts at a test.
     *
     * @param endless why an earlier attempt did not end in virtual time
     */
    record Conditions(boolean hasLeftVirtualTime, Isolation isolation, Optional<EndlessNodes> endless) {
        Conditions with(Isolation other) {
            return new Conditions(hasLeftVirtualTime, other, endless);
        }
    }

    Restart(Conditions next) {
        super("the test has to start again");
        this.next = next;
    }

    Conditions next() {
        return next;
    }
}
