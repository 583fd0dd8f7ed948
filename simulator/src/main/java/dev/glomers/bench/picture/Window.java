package dev.glomers.bench.picture;

import dev.glomers.checkers.text.UnitFormat;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Of any number of events, which come in the order of their times, keeps those around one time and those that are needed. */
final class Window<T> {
    private final int size;
    private final long focusNanos;
    private final ToLongFunction<T> timeNanos;
    private final Predicate<T> isNeeded;
    private final List<T> neededBefore = new ArrayList<>();
    private final Deque<T> around = new ArrayDeque<>();
    private final List<T> neededAfter = new ArrayList<>();
    private long count;
    private long countSinceFocus;

    Window(int size, long focusNanos, ToLongFunction<T> timeNanos, Predicate<T> isNeeded) {
        this.size = size;
        this.focusNanos = focusNanos;
        this.timeNanos = timeNanos;
        this.isNeeded = isNeeded;
    }

    void add(T event) {
        count++;
        if (isClosed()) {
            keepIfNeeded(event, neededAfter);
            return;
        }
        if (around.size() == size) {
            keepIfNeeded(around.remove(), neededBefore);
        }
        around.add(event);
        countSinceFocus += timeNanos.applyAsLong(event) >= focusNanos ? 1 : 0;
    }

    private void keepIfNeeded(T event, List<T> needed) {
        if (isNeeded.test(event)) {
            needed.add(event);
        }
    }

    /** Whether it has moved to its place, so that all further events lie behind it. */
    boolean isClosed() {
        return around.size() == size && countSinceFocus >= size / 2;
    }

    List<T> events() {
        return Stream.of(neededBefore.stream(), around.stream(), neededAfter.stream())
                .flatMap(part -> part)
                .toList();
    }

    /** {@code 20,000 of 56,498 messages are shown: those from 3 s to 11 s.} Empty if it has all. */
    Optional<String> describe(String what) {
        if (count <= size) {
            return Optional.empty();
        }
        return Optional.of("%s of %s %s are shown: those from %s to %s."
                .formatted(
                        UnitFormat.count(size),
                        UnitFormat.count(count),
                        what,
                        UnitFormat.seconds(timeNanos.applyAsLong(around.getFirst())),
                        UnitFormat.seconds(timeNanos.applyAsLong(around.getLast()))));
    }
}
