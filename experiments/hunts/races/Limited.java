import com.netflix.concurrency.limits.Limiter;
import com.netflix.concurrency.limits.limit.FixedLimit;
import com.netflix.concurrency.limits.limiter.SimpleLimiter;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * A node for unique-ids that relies on Netflix's concurrency-limits to admit one request at a time. In 0.3.6, two threads
 * can both see the free place before either takes it (https://github.com/Netflix/concurrency-limits/issues/140).
 */
final class Limited {
    private static final long WORK_NANOS = 2_000_000;
    private static final Limiter<Void> LIMITER =
            SimpleLimiter.newBuilder().limit(FixedLimit.of(1)).build();

    private static long counter;

    private static long next() {
        Optional<Limiter.Listener> admitted = LIMITER.acquire(null);
        while (admitted.isEmpty()) {
            LockSupport.parkNanos(WORK_NANOS);
            admitted = LIMITER.acquire(null);
        }
        long id = counter;
        LockSupport.parkNanos(WORK_NANOS);
        counter = id + 1;
        admitted.get().onSuccess();
        return id;
    }

    public static void main(String[] arguments) throws IOException {
        Ids.serve(Limited::next);
    }
}
