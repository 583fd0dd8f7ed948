package dev.glomers.checkers;

import dev.glomers.checkers.ElementTimelines.Outcome;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.EdnList;
import dev.glomers.checkers.edn.EdnOrder;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Checks a set whose reads return all elements: every element that is known to be in the set must be in all reads from
 * some time on. Invalid if an element was lost, unknown if none became stable.
 *
 * <p>This is {@code set-full} of Jepsen 0.3.7, including its quirks: it allows elements that a read returns twice or
 * that nobody added, and {@code :duplicated} is always empty. Jepsen's documentation explains the keys. Latencies are
 * in ms; {@code :stable-latencies} and {@code :lost-latencies} map quantiles to latencies, and are left out if empty.
 *
 * @param judgesEachFinalRead see {@link #withEachFinalRead}
 * @param isOfMaelstrom see {@link #ofMaelstrom}
 */
public record SetFullChecker(String addFunction, boolean isStrict, boolean judgesEachFinalRead, boolean isOfMaelstrom)
        implements Checker {
    public static final AnomalyKind DUPLICATE_VALUE = new AnomalyKind(
                    "duplicate-value", "Clients received an element more often than it was added.")
            .storedAs("duplicated");

    private static final int MAX_WORST_STALE = 8;
    /** 0 and 1 are integers in results.edn. */
    private static final List<Number> QUANTILES = List.of(0L, 0.5, 0.95, 0.99, 1L);

    public SetFullChecker(String addFunction, boolean isStrict) {
        this(addFunction, isStrict, isStrict, false);
    }

    /** @param addFunction the function that adds its value: {@code broadcast}, {@code add} */
    public static SetFullChecker of(String addFunction) {
        return new SetFullChecker(addFunction, false);
    }

    /**
     * The checker of Maelstrom's workloads. Their reads return a list whose values need not be distinct, and those of g-set
     * have no mark if they are final.
     */
    public static SetFullChecker ofMaelstrom(String addFunction) {
        return new SetFullChecker(addFunction, false, false, true);
    }

    /** Also calls an element lost if any final read lacks it, and not only the one that happened to begin last. */
    public SetFullChecker withEachFinalRead() {
        return new SetFullChecker(addFunction, isStrict, true, isOfMaelstrom);
    }

    /**
     * Also reports elements that a read returned before any add of them had begun, in {@code :unexpected-count} and
     * {@code :unexpected}, and those that a read returned more often than they were added, in {@code
     * :duplicated-count} and {@code :duplicated}, with the most times. Both make the history invalid. This includes
     * {@link #withEachFinalRead}.
     */
    @Override
    public SetFullChecker strict() {
        return new SetFullChecker(addFunction, true, true, isOfMaelstrom);
    }

    @Override
    public Verdict check(History history) {
        List<ElementTimeline> timelines =
                sortedIfPossible(ElementTimelines.of(history, addFunction), ElementTimeline::element);
        if (judgesEachFinalRead) {
            timelines = new FinalSetReads(history, isOfMaelstrom).judge(timelines);
        }
        List<ElementTimeline> stable = having(timelines, Outcome.STABLE);
        List<ElementTimeline> lost = having(timelines, Outcome.LOST);
        // A read missed these elements after they were known, though later ones return them.
        List<ElementTimeline> stale =
                stable.stream().filter(timeline -> timeline.latencyMs() > 0).toList();
        Map<Keyword, @Nullable Object> results = Edn.map("worst-stale", worst(stale), "duplicated-count", 0L);
        putElements(results, "lost", lost);
        results.put(Keyword.of("stable-count"), (long) stable.size());
        putElements(results, "stale", stale);
        putElements(results, "never-read", having(timelines, Outcome.NEVER_READ));
        results.put(Keyword.of("attempt-count"), (long) timelines.size());
        putLatencies(results, "stable-latencies", stable);
        putLatencies(results, "lost-latencies", lost);
        results.put(Keyword.of("duplicated"), Map.of());
        Validity validity = !lost.isEmpty() ? Validity.INVALID : stable.isEmpty() ? Validity.UNKNOWN : Validity.VALID;
        ElementAnomalies describe = new ElementAnomalies(history);
        List<Anomaly> anomalies = new ArrayList<>(
                describe.lost(lost.stream().map(ElementTimeline::element).toList()));
        // An element in another form is both lost and unexpected. That mistake keeps the name that it has on Maelstrom.
        if (isStrict && lost.isEmpty()) {
            List<@Nullable Object> unexpected = unexpected(history);
            Map<@Nullable Object, Long> repeated = isOfMaelstrom ? Map.of() : repeated(history);
            results.putAll(Edn.map(
                    "unexpected-count", unexpected.size(),
                    "unexpected", EdnList.copyOf(unexpected),
                    "duplicated-count", repeated.size(),
                    "duplicated", repeated));
            validity = unexpected.isEmpty() && repeated.isEmpty() ? validity : Validity.INVALID;
            anomalies.addAll(describe.unexpected(unexpected));
            anomalies.addAll(describe.duplicated(repeated.keySet()));
        }
        return new Verdict(validity, results).withAnomalies(anomalies);
    }

    private static List<ElementTimeline> having(List<ElementTimeline> timelines, Outcome outcome) {
        return timelines.stream()
                .filter(timeline -> timeline.outcome() == outcome)
                .toList();
    }

    private static void putElements(
            Map<Keyword, @Nullable Object> results, String name, List<ElementTimeline> timelines) {
        results.put(Keyword.of(name + "-count"), (long) timelines.size());
        results.put(
                Keyword.of(name),
                EdnList.copyOf(timelines.stream().map(ElementTimeline::element).toList()));
    }

    /**
     * The elements that took longest to become stable. Of equal ones the last, since Jepsen sorts in ascending order
     * and then reverses.
     */
    private static EdnList worst(List<ElementTimeline> stale) {
        List<ElementTimeline> worst = new ArrayList<>(stale);
        Collections.reverse(worst);
        worst.sort(Comparator.comparing(timeline -> -timeline.latencyMs()));
        return EdnList.copyOf(worst.stream()
                .limit(MAX_WORST_STALE)
                .map(ElementTimeline::toEdn)
                .toList());
    }

    private static void putLatencies(
            Map<Keyword, @Nullable Object> results, String name, List<ElementTimeline> timelines) {
        long[] sorted = timelines.stream()
                .mapToLong(ElementTimeline::latencyMs)
                .sorted()
                .toArray();
        if (sorted.length > 0) {
            results.put(Keyword.of(name), quantiles(sorted));
        }
    }

    /** The quantiles of these times that Jepsen reports, by its method. */
    public static Map<Number, Long> quantiles(long[] sorted) {
        Map<Number, Long> quantiles = new LinkedHashMap<>();
        for (Number quantile : sorted.length == 0 ? List.<Number>of() : QUANTILES) {
            int rank = (int) Math.floor(sorted.length * quantile.doubleValue());
            quantiles.put(quantile, sorted[Math.min(rank, sorted.length - 1)]);
        }
        return quantiles;
    }

    /** The elements that a read shows more often than clients have added them, each with the most times. */
    private Map<@Nullable Object, Long> repeated(History history) {
        Map<@Nullable Object, Long> adds = new LinkedHashMap<>();
        history.clientOps()
                .filter(op -> op.isInvocation(addFunction))
                .forEach(op -> adds.merge(op.value(), 1L, Long::sum));
        Map<@Nullable Object, Long> repeated =
                new LinkedHashMap<>(RepeatedElements.of(history).times());
        repeated.entrySet().removeIf(each -> each.getValue() <= adds.getOrDefault(each.getKey(), 0L));
        return repeated;
    }

    /** The elements that a read shows although no add of them had begun by its end; sorted, if they can be compared. */
    private List<@Nullable Object> unexpected(History history) {
        ElementIds known = new ElementIds();
        List<@Nullable Object> unexpected = new ArrayList<>();
        for (Op op : history) {
            if (op.isInvocation(addFunction)) {
                known.add(op.value());
            } else if (op.isOk("read") && op.value() instanceof Collection<?> read) {
                for (Object element : read) {
                    if (known.get(element) == ElementIds.NONE) {
                        known.add(element);
                        unexpected.add(element);
                    }
                }
            }
        }
        return sortedIfPossible(unexpected, element -> element);
    }

    /** Keeps the given order if the elements have none, such as maps, or numbers among strings. */
    private static <T extends @Nullable Object> List<T> sortedIfPossible(
            List<T> items, Function<T, @Nullable Object> element) {
        List<T> sorted = new ArrayList<>(items);
        try {
            sorted.sort((left, right) -> EdnOrder.INSTANCE.compare(element.apply(left), element.apply(right)));
            return sorted;
        } catch (ClassCastException e) {
            return items;
        }
    }
}
