package dev.glomers.bench.session;

import dev.glomers.bench.result.TestResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What follows an attempt at a test: its result, or another attempt from the beginning. */
sealed interface Next {
    record Result(TestResult result) implements Next {}

    /**
     * Has all that can differ between the attempts at a test.
     *
     * @param endless why an earlier attempt did not end in virtual time
     * @param spared the locations at which a preemption has made another thread spin
     */
    record Attempt(boolean hasLeftVirtualTime, Isolation isolation, Optional<EndlessNodes> endless, List<String> spared)
            implements Next {
        Attempt(boolean hasLeftVirtualTime, Isolation isolation, Optional<EndlessNodes> endless) {
            this(hasLeftVirtualTime, isolation, endless, List.of());
        }

        Attempt with(Isolation other) {
            return new Attempt(hasLeftVirtualTime, other, endless, spared);
        }

        Attempt sparing(String location) {
            List<String> more = new ArrayList<>(spared);
            more.add(location);
            return new Attempt(hasLeftVirtualTime, isolation, endless, more);
        }
    }
}
