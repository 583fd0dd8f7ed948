package dev.glomers.bench.support;

import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The one grammar of durations in files and flags: a number and a unit, such as {@code 1.5 s} or {@code 5m}. */
public final class TimeWithUnit {
    public static final String EXPECTED = "a time with its unit, such as 500 ms, 90 s, 5 min or 1 h";

    private static final Pattern FORM = Pattern.compile("([0-9]{1,6}(?:\\.[0-9]{1,3})?)\\s*(ms|s|m|min|h)");

    private TimeWithUnit() {}

    public static Optional<Duration> parse(String text) {
        Matcher time = FORM.matcher(text.strip());
        if (!time.matches()) {
            return Optional.empty();
        }
        double unitNanos = switch (time.group(2)) {
            case "ms" -> 1e6;
            case "s" -> 1e9;
            case "h" -> 3600e9;
            default -> 60e9;
        };
        return Optional.of(Duration.ofNanos(Math.round(Double.parseDouble(time.group(1)) * unitNanos)));
    }
}
