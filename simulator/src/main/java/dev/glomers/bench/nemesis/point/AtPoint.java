package dev.glomers.bench.nemesis.point;

import dev.glomers.bench.nemesis.DiskMoments;
import dev.glomers.bench.nemesis.FaultParameters;
import dev.glomers.bench.nemesis.FaultParameters.Parameter;
import dev.glomers.bench.nemesis.targeting.FaultTarget;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Op;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The point for which a fault of a scenario waits, as in {@code kill n0 {:at "deletes merged"}}. The fault's op enters
 * the history only when it begins, and its completion names the point.
 *
 * @param event the name of a {@link Point} without its role
 * @param nodes those that may reach it; empty for all
 * @param waitNanos the fault begins after this time at the latest
 */
public record AtPoint(String event, List<String> nodes, long waitNanos) {
    private static final Parameter AT = new Parameter(
            Keyword.of("at"),
            "the name of an injection point, such as \"deletes data.db\"",
            value -> value instanceof String name && !name.isBlank());

    /** In a history, the time from which a scenario must wait to inject the fault at the same visit. */
    private static final Keyword SINCE = Keyword.of("since");

    private static final List<Parameter> PARAMETERS = List.of(AT, DiskMoments.WAIT_MS);
    private static final long NANOS_PER_MILLI = 1_000_000;

    /** The point in the entries of a fault's event, if there is one. */
    public static Optional<AtPoint> of(Map<Keyword, @Nullable Object> entries, @Nullable FaultTarget target) {
        long waitMs = new FaultParameters(entries).number(DiskMoments.WAIT_MS).orElse(DiskMoments.DEFAULT_WAIT_MS);
        List<String> nodes = target instanceof FaultTarget.Nodes named ? named.ids() : List.of();
        return eventIn(entries).map(event -> new AtPoint(event, nodes, waitMs * NANOS_PER_MILLI));
    }

    private static Optional<String> eventIn(Map<Keyword, @Nullable Object> entries) {
        return entries.get(AT.keyword()) instanceof String event ? Optional.of(event) : Optional.empty();
    }

    /** Those of these parameters that describe a point. */
    public static Map<Keyword, @Nullable Object> entriesIn(Map<?, ?> parameters) {
        Map<Keyword, @Nullable Object> entries = new LinkedHashMap<>();
        if (parameters.containsKey(AT.keyword())) {
            PARAMETERS.stream()
                    .map(Parameter::keyword)
                    .filter(parameters::containsKey)
                    .forEach(key -> entries.put(key, parameters.get(key)));
        }
        return entries;
    }

    /** Explains what is wrong with these entries of the op {@code f}. Empty if they are correct. */
    public static Optional<String> problem(String f, Map<Keyword, @Nullable Object> entries) {
        return new FaultParameters(entries).problem(f, PARAMETERS);
    }

    static Map<Keyword, @Nullable Object> entriesOfCompletion(Point point, long sinceNanos) {
        return Edn.map(AT.keyword().name(), point.event(), SINCE.name(), sinceNanos);
    }

    /** When a scenario must begin to wait to repeat this completed fault. Empty if it had no point. */
    public static Optional<Long> sinceNanos(Op done) {
        return eventIn(done.extra()).isPresent() && done.extra().get(SINCE) instanceof Long nanos
                ? Optional.of(nanos)
                : Optional.empty();
    }

    /** The entries of that scenario's event. It waits longer than needed, since the shrinker moves events. */
    public static Map<Keyword, @Nullable Object> entriesToRepeat(Op done, long sinceNanos) {
        Map<Keyword, @Nullable Object> entries = entriesIn(done.extra());
        long waitMs = 2 * (done.timeNanos() - sinceNanos) / NANOS_PER_MILLI;
        if (waitMs > DiskMoments.DEFAULT_WAIT_MS) {
            entries.put(DiskMoments.WAIT_MS.keyword(), Math.min(waitMs, DiskMoments.MAX_WAIT_MS));
        }
        return entries;
    }
}
