package dev.glomers.bench.check.standin;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * What is wrong with a stand-in. Both defects are permanent, so that even an eventually consistent system must not have
 * them.
 */
public enum Defect {
    /** The service acknowledges changes, but handles each request as if it were the first. */
    FORGETS {
        @Override
        StandIn inflictOn(Supplier<StandIn> correct, Predicate<Call> isRead) {
            return call -> correct.get().handle(call);
        }
    },

    /**
     * The service keeps all changes, but reads come from a cache that is filled early in the test and never
     * invalidated.
     */
    STALE {
        @Override
        StandIn inflictOn(Supplier<StandIn> correct, Predicate<Call> isRead) {
            return new StaleReads(correct, isRead);
        }
    };

    /** @param correct creates an empty service that has no defect */
    abstract StandIn inflictOn(Supplier<StandIn> correct, Predicate<Call> isRead);

    /**
     * The first read that finds any data fills the cache. Since a workload may only read at the end, a few writes fill
     * it too.
     */
    private static final class StaleReads implements StandIn {
        private static final int MAX_CACHED_WRITES = 2;

        private final Supplier<StandIn> correct;
        private final Predicate<Call> isRead;
        private final StandIn current;

        /** The requests that led to the cached state. */
        private final List<Call> cached = new ArrayList<>();

        private int writes;
        private boolean isCacheFull;

        StaleReads(Supplier<StandIn> correct, Predicate<Call> isRead) {
            this.correct = correct;
            this.isRead = isRead;
            this.current = correct.get();
        }

        @Override
        public Response handle(Call call) {
            Response fresh = current.handle(call);
            if (isCacheFull) {
                return isRead.test(call) ? fromCache(call) : fresh;
            }
            if (isRead.test(call) && fresh.isOk() && !fresh.equals(correct.get().handle(call))) {
                isCacheFull = true;
                return fresh;
            }
            cached.add(call);
            if (!isRead.test(call) && fresh.isOk()) {
                isCacheFull = ++writes == MAX_CACHED_WRITES;
            }
            return fresh;
        }

        /** Restores the cached state for each read, since some reads, such as a dequeue, change the state. */
        private Response fromCache(Call read) {
            StandIn old = correct.get();
            cached.forEach(old::handle);
            return old.handle(read);
        }
    }
}
