package dev.glomers.bench.workload;

import java.time.Duration;
import java.util.Optional;

/**
 * What a workload accepts from a system beside its checks.
 *
 * @param recoveryLimit how long the system may need to settle after the last op or fault; empty for the default
 */
public record Tolerance(Optional<Duration> recoveryLimit, OnServerError onServerError) {
    public static final Tolerance DEFAULT = new Tolerance(Optional.empty(), OnServerError.WARN);

    /** What a response with a 5xx status means if no fault explains it. One that never ends fails the test, unless it is ignored. */
    public enum OnServerError {
        FAIL,
        WARN,
        IGNORE
    }
}
