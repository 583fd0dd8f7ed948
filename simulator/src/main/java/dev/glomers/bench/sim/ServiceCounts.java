package dev.glomers.bench.sim;

import dev.glomers.wire.ErrorCode;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Counts the requests that Maelstrom's services have answered, by service, type and outcome. */
public final class ServiceCounts {
    private final SortedMap<String, SortedMap<String, SortedMap<String, Long>>> counts = new TreeMap<>();

    /** @param errorCode that of the response; null if the request succeeded */
    public void add(String service, String type, @Nullable Long errorCode) {
        String outcome = errorCode == null
                ? "ok"
                : ErrorCode.of(errorCode).map(ErrorCode::label).orElse("error " + errorCode);
        ofType(service, type).merge(outcome, 1L, Long::sum);
    }

    void addAll(ServiceCounts other) {
        other.counts.forEach((service, types) -> types.forEach((type, outcomes) ->
                outcomes.forEach((outcome, count) -> ofType(service, type).merge(outcome, count, Long::sum))));
    }

    private Map<String, Long> ofType(String service, String type) {
        return counts.computeIfAbsent(service, first -> new TreeMap<>())
                .computeIfAbsent(type, first -> new TreeMap<>());
    }

    /** The entry {@code :services} of the results {@code :net}: {@code {"lin-kv" {"cas" {"ok" 7}}}}. Empty without requests. */
    public Map<?, ?> toEdn() {
        return counts;
    }

    /** The number of all requests in such an entry of the results, or in a part of it. */
    public static long total(@Nullable Object entry) {
        if (entry instanceof Map<?, ?> parts) {
            return parts.values().stream().mapToLong(ServiceCounts::total).sum();
        }
        return entry instanceof Number count ? count.longValue() : 0;
    }
}
