package dev.glomers.bench.input.compose;

import dev.glomers.bench.support.yaml.Yaml;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads the durations of Compose files, which have Go's notation, such as {@code 1m30s}. */
final class GoDuration {
    private static final Pattern PART =
            Pattern.compile("(\\d{1,6}(?:\\.\\d{0,9})?|\\.\\d{1,9})(ns|us|µs|ms|s|m|h|d|w)");
    private static final Pattern WHOLE = Pattern.compile("0|(?:" + PART.pattern() + "){1,6}");

    private GoDuration() {}

    /** Empty if the key is missing or wrong. The result is rounded to milliseconds. */
    static Optional<Duration> at(Yaml.Mapping map, String key) {
        return Trees.get(map, key)
                .flatMap(value -> value.asParsed(
                        "a duration such as 1m30s", text -> Optional.of(text).filter(WHOLE.asMatchPredicate())))
                .map(text -> PART.matcher(text)
                        .results()
                        .mapToDouble(part -> Double.parseDouble(part.group(1)) * millisOf(part.group(2)))
                        .sum())
                .map(millis -> Duration.ofMillis(Math.round(millis)));
    }

    private static double millisOf(String unit) {
        return switch (unit) {
            case "w" -> 604_800_000;
            case "d" -> 86_400_000;
            case "h" -> 3_600_000;
            case "m" -> 60_000;
            case "s" -> 1_000;
            case "ms" -> 1;
            case "ns" -> 1e-6;
            default -> 1e-3;
        };
    }
}
