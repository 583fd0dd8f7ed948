package dev.glomers.bench.process.races;

import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Holds the next thread of a node that reaches an instruction, as if the kernel had taken its CPU. In a scenario, it is
 * {@code preempt n0 {:at "node+0x4a3f1", :ms 20, :skip 3, :order 17}}.
 *
 * @param location the name of a file and an address in it, only an address for generated code, or a line of Java such as
 *     {@code com.example.Ids.next:27}
 * @param millis how long the thread is held
 * @param skip how many times threads pass the instruction first. For a line of Java, only the passes within one
 *     step of the node count
 * @param order a seed for the order of the other threads meanwhile; with 0, they run in their usual order
 */
public record Preemption(String location, long millis, int skip, long order) {
    /** The function of a scenario's event. */
    public static final String F = "preempt";

    private static final Keyword AT = Keyword.of("at");
    private static final Keyword MS = Keyword.of("ms");
    private static final Keyword SKIP = Keyword.of("skip");
    private static final Keyword ORDER = Keyword.of("order");
    private static final Pattern LOCATION = Pattern.compile("([!-~]{1,127}\\+)?0x\\p{XDigit}{1,16}");
    private static final Pattern JAVA_LINE = Pattern.compile("[^\\p{Cntrl}]+\\.[^\\p{Cntrl}.]+:\\d{1,5}");
    private static final long MAX_NUMBER = 1_000_000;

    /** Explains what is wrong with the value of a scenario's event. Empty if it is correct. */
    public static Optional<String> problem(@Nullable Object value) {
        if (!(value instanceof Map<?, ?> map) || !map.containsKey(AT) || !map.containsKey(MS)) {
            return Optional.of(
                    F + " expects a node and a map such as {:at \"node+0x4a3f1\", :ms 20}, found " + Edn.write(value));
        }
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            String key = Edn.write(entry.getKey());
            String found = ", found " + Edn.write(entry.getValue());
            if (AT.equals(entry.getKey())) {
                if (!(entry.getValue() instanceof String text
                        && (LOCATION.matcher(text).matches() || isJavaLine(text)))) {
                    return Optional.of(key
                            + " expects a file and an address, such as \"node+0x4a3f1\", or a Java class, method and line, such as \"com.example.Ids.next:27\""
                            + found);
                }
            } else if (List.of(MS, SKIP, ORDER).stream().noneMatch(known -> known.equals(entry.getKey()))) {
                return Optional.of(F + " has no parameter " + key + "; it has :at, :ms, :skip, :order");
            } else if (!(entry.getValue() instanceof Long number && number >= 0 && number <= MAX_NUMBER)) {
                return Optional.of(key + " expects a whole number from 0 to " + MAX_NUMBER + found);
            }
        }
        return Optional.empty();
    }

    static boolean isJavaLine(String location) {
        return JAVA_LINE.matcher(location).matches();
    }

    /** Reads a value that has no {@link #problem}. */
    public static Preemption of(@Nullable Object value) {
        Map<?, ?> map = value instanceof Map<?, ?> entries ? entries : Map.of();
        return new Preemption(
                String.valueOf(map.get(AT)), number(map, MS), (int) number(map, SKIP), number(map, ORDER));
    }

    private static long number(Map<?, ?> map, Keyword key) {
        return map.get(key) instanceof Long number ? number : 0;
    }

    public Map<Keyword, @Nullable Object> toEdn() {
        Map<Keyword, @Nullable Object> map = Edn.map("at", location, "ms", millis);
        if (skip > 0) {
            map.put(SKIP, (long) skip);
        }
        if (order > 0) {
            map.put(ORDER, order);
        }
        return map;
    }

    public long nanos() {
        return millis * 1_000_000;
    }
}
