package dev.glomers.bench.nemesis;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/**
 * How often earlier tests have struck each point and each group of points with each fault. This is part of a test's
 * plan, so it has hashes in place of names, and fits into a command. A collision only delays a strike.
 */
public record StrikeCounts(SortedMap<String, Long> byHash) {
    public static final StrikeCounts NONE = new StrikeCounts(new TreeMap<>());

    private static final int HASH_LENGTH = 4;
    private static final int LETTERS = 26;
    private static final Pattern COUNT = Pattern.compile("\\G([a-z]{" + HASH_LENGTH + "})([0-9]{1,9})");

    /** Linux limits the length of an argument. The pairs beyond this number count as untried. */
    private static final int MAX_PAIRS = 4_000;

    public StrikeCounts {
        byHash = Collections.unmodifiableSortedMap(new TreeMap<>(byHash));
    }

    static StrikeCounts of(List<PointLedger.Entry> entries) {
        SortedMap<String, Long> counts = new TreeMap<>();
        entries.stream()
                .filter(entry -> entry.struck() > 0)
                .sorted(Comparator.comparingLong(PointLedger.Entry::struck).reversed())
                .limit(MAX_PAIRS)
                .forEach(entry -> {
                    counts.merge(hash(entry.point(), entry.fault()), entry.struck(), Long::sum);
                    counts.merge(hash(entry.group(), entry.fault()), entry.struck(), Long::sum);
                });
        return new StrikeCounts(counts);
    }

    /** Reads a {@link #text}. Empty if it is malformed. */
    public static Optional<StrikeCounts> parse(String text) {
        SortedMap<String, Long> counts = new TreeMap<>();
        Matcher count = COUNT.matcher(text);
        int end = 0;
        while (count.find()) {
            counts.put(count.group(1), Long.parseLong(count.group(2)));
            end = count.end();
        }
        return end == text.length() ? Optional.of(new StrikeCounts(counts)) : Optional.empty();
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
        return hash(fault.label() + " " + name);
    }

    /** A few letters that stand for a text, and are the same on every machine. */
    static String hash(String text) {
        CRC32 checksum = new CRC32();
        checksum.update(text.getBytes(StandardCharsets.UTF_8));
        StringBuilder letters = new StringBuilder();
        for (long rest = checksum.getValue(); letters.length() < HASH_LENGTH; rest /= LETTERS) {
            letters.append((char) ('a' + rest % LETTERS));
        }
        return letters.toString();
    }
}
