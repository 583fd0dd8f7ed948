package dev.glomers.bench.session;

import dev.glomers.bench.result.TestResult;
import java.util.Optional;

/** What follows an attempt at a test: its result, or another attempt from the beginning. */
sealed interface Next {
    record Result(TestResult result) implements Next {}

    /**
     * Has all that can differ between the attempts at a test.
     *
     * @param endless why an earlier attempt did not end in virtual time
     */
    record Attempt(boolean hasLeftVirtualTime, Isolation isolation, Optional<EndlessNodes> endless) implements Next {
        Attempt with(Isolation other) {
            return new Attempt(hasLeftVirtualTime, other, endless);
        }
    }
}
