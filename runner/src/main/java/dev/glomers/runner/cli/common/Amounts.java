package dev.glomers.runner.cli.common;

import dev.glomers.checkers.text.Plural;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/** Formats sizes and ages. */
public final class Amounts {
    private static final List<String> UNITS = List.of("B", "kB", "MB", "GB", "TB", "PB", "EB");

    private Amounts() {}

    /** {@code 812 B}, {@code 1.2 MB} */
    public static String bytes(long bytes) {
        double size = bytes;
        int unit = 0;
        while (size >= 999.5) {
            size /= 1000;
            unit++;
        }
        String format = unit == 0 || size >= 9.95 ? "%.0f %s" : "%.1f %s";
        return String.format(Locale.ROOT, format, size, UNITS.get(unit));
    }

    /** {@code 3 hours ago} */
    public static String ago(Instant then) {
        Duration age = Duration.between(then, Instant.now());
        String unit = age.toDays() > 0 ? "day" : age.toHours() > 0 ? "hour" : "minute";
        long count = age.toDays() > 0 ? age.toDays() : age.toHours() > 0 ? age.toHours() : age.toMinutes();
        return (count > 0 ? Plural.of(count, unit) : "less than a minute") + " ago";
    }
}
