package dev.glomers.runner.init;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Compares responses, apart from the values that follow the simulated clock. */
record Differences(Instant now) {
    /** Covers each time zone. */
    private static final Duration TOLERANCE = Duration.ofDays(1);

    private static final Pattern TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\d[T ][\\d:.]+");

    /** The pointers into {@link Response#content} at which two responses differ. */
    Set<List<String>> between(Response one, Response other) {
        Map<List<String>, Object> first = one.content();
        Map<List<String>, Object> second = other.content();
        Set<List<String>> pointers = new LinkedHashSet<>(first.keySet());
        pointers.addAll(second.keySet());
        pointers.removeIf(pointer -> Objects.equals(first.get(pointer), second.get(pointer))
                || followsClock(first.getOrDefault(pointer, ""), second.getOrDefault(pointer, ""), one.isPage()));
        return pointers;
    }

    private boolean followsClock(Object one, Object other, boolean isInPage) {
        boolean isSameLine = isInPage && withoutCurrentTimes(one).equals(withoutCurrentTimes(other));
        return isSameLine || isCurrentTime(one) && isCurrentTime(other);
    }

    /** A line of a page may say when its user was last seen. */
    private String withoutCurrentTimes(Object line) {
        return TIME.matcher(line.toString()).replaceAll(time -> isCurrentTime(time.group()) ? "" : time.group());
    }

    boolean exist(Response one, Response other) {
        return one.status() != other.status() || !between(one, other).isEmpty();
    }

    /** Recognizes ISO 8601, and the time since the epoch in units from seconds to nanoseconds. */
    boolean isCurrentTime(Object value) {
        if (value instanceof Number number) {
            return Stream.of(1.0, 1e3, 1e6, 1e9)
                    .anyMatch(unit ->
                            Math.abs(number.doubleValue() / unit - now.getEpochSecond()) < TOLERANCE.toSeconds());
        }
        return value.toString().matches("[\\d:.+TZ -]+")
                && Stream.of(now.minus(TOLERANCE), now, now.plus(TOLERANCE))
                        .anyMatch(time -> value.toString()
                                .startsWith(LocalDate.ofInstant(time, ZoneOffset.UTC)
                                        .toString()));
    }
}
