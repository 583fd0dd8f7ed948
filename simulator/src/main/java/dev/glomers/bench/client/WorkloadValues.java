package dev.glomers.bench.client;

import dev.glomers.bench.support.TimeWithUnit;
import dev.glomers.bench.support.yaml.Yaml;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Reads the kinds of values that many keys of a workload have. Each method reports a mistake, and then returns empty or false. */
public final class WorkloadValues {
    private static final int MAX_PORT = 65_535;

    private WorkloadValues() {}

    public static Optional<String> oneOf(Yaml.Mapping map, String key, List<String> words) {
        return map.get(key)
                .flatMap(value -> value.asParsed(
                        String.join(" or ", words), text -> Optional.of(text).filter(words::contains)));
    }

    /** False without the key. */
    public static boolean isTrue(Yaml.Mapping map, String key) {
        return oneOf(map, key, List.of("true", "false")).equals(Optional.of("true"));
    }

    /** A time that may be zero. */
    public static Optional<Duration> duration(Yaml value) {
        return value.asParsed(TimeWithUnit.EXPECTED, TimeWithUnit::parse);
    }

    public static Optional<Integer> port(Yaml value) {
        return value.asNumber(1, MAX_PORT).map(Long::intValue);
    }
}
