package dev.glomers.bench.nemesis.coverage;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.point.ShortHash;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How often earlier tests have tried each point and each group of points with each fault. This is part of a test's
 * plan, so it has hashes in place of names, and fits into a command. A collision only delays a fault.
 */
public record InjectionCounts(SortedMap<String, Long> byHash) {
    public static final InjectionCounts NONE = new InjectionCounts(new TreeMap<>());

    private static final Pattern COUNT = Pattern.compile("\\G([a-z]{" + ShortHash.LENGTH + "})([0-9]{1,9})");

    /** Linux limits the length of an argument. The entries beyond this number count as untried. */
    private static final int MAX_ENTRIES = 4_000;

    public InjectionCounts {
        byHash = Collections.unmodifiableSortedMap(new TreeMap<>(byHash));
    }

    static InjectionCounts of(List<PointLedger.Entry> entries) {
        SortedMap<String, Long> counts = new TreeMap<>();
        entries.stream()
                .filter(entry -> entry.injected() > 0)
                .sorted(Comparator.comparingLong(PointLedger.Entry::injected).reversed())
                .limit(MAX_ENTRIES)
                .forEach(entry -> {
                    counts.merge(hash(entry.point(), entry.fault()), entry.injected(), Long::sum);
                    counts.merge(hash(entry.group(), entry.fault()), entry.injected(), Long::sum);
                });
        return new InjectionCounts(counts);
    }

    /** Reads a {@link #text}. Empty if it is malformed. */
    public static Optional<InjectionCounts> parse(String text) {
        SortedMap<String, Long> counts = new TreeMap<>();
        Matcher count = COUNT.matcher(text);
        int end = 0;
        while (count.find()) {
            counts.put(count.group(1), Long.parseLong(count.group(2)));
            end = count.end();
        }
        return end == text.length() ? Optional.of(new InjectionCounts(counts)) : Optional.empty();
    }

    /** One word in which each hash is followed by its count, such as {@code bxkq2mmza1}. */
    public String text() {
        StringBuilder text = new StringBuilder();
        byHash.forEach((hash, count) -> text.append(hash).append(count));
        return text.toString();
    }

    /** @param name that of a point or of a group */
    long count(String name, Fault fault) {
        return byHash.getOrDefault(hash(name, fault), 0L);
    }

    private static String hash(String name, Fault fault) {
        return ShortHash.of(fault.label() + " " + name);
    }
}
