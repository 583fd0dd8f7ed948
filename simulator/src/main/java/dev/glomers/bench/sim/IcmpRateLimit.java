package dev.glomers.bench.sim;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** Limits ICMP errors as Linux does by default: a machine sends another one a burst of six, and then one a second. */
final class IcmpRateLimit {
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final int BURST = 6;

    /** When any two machines may send a whole burst again. */
    private final Map<String, Long> refilledNanos = new TreeMap<>();

    /** Returns whether the error may be sent now, and if so, counts it. */
    boolean allows(String src, String dest, long nowNanos) {
        String link = src + " " + dest;
        long refilled = Math.max(refilledNanos.getOrDefault(link, nowNanos), nowNanos) + INTERVAL_NANOS;
        boolean isAllowed = refilled - nowNanos <= BURST * INTERVAL_NANOS;
        if (isAllowed) {
            refilledNanos.put(link, refilled);
        }
        return isAllowed;
    }
}
