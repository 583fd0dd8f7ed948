package dev.glomers.bench.nemesis;

import dev.glomers.bench.support.Seed;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Op;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The details of a fault. The value of the op that begins a fault is a target, or a tuple of a target and these
 * parameters: {@code [:one {:during-sync 2, :seed 17}]}. Since the op has all of them, a scenario can replay the fault,
 * and the fault keeps its meaning while the shrinker moves and removes other events.
 */
public record FaultParameters(Map<?, ?> values) {
    public static final FaultParameters NONE = new FaultParameters(Map.of());

    /** Decides the random details of a fault. */
    public static final Parameter SEED = Parameter.number("seed", 1, Integer.MAX_VALUE);

    /** A crash leaves a write partly done. */
    public static final Parameter TORN = Parameter.flag("torn");

    /** The targets that the fault leaves alone when its moment has come. */
    public static final Parameter SPARE = Parameter.names("spare", "n0,n1");

    /** The entry of a completion that has the fault's parameters, if they differ from those of its invocation. */
    static final Keyword AMENDED = Keyword.of("amended");

    /** The tracer has room for no more. */
    private static final int MAX_NAMES_LENGTH = 1000;

    private static final int MAX_DRAWN_SEED = 9999;

    /** @param expected describes the values that it accepts, for errors */
    public record Parameter(Keyword keyword, String expected, Predicate<@Nullable Object> accepts) {
        static Parameter number(String name, long min, long max) {
            String expected = "a whole number from " + min + (max == Long.MAX_VALUE ? " on" : " to " + max);
            return new Parameter(Keyword.of(name), expected, value -> value instanceof Long n && n >= min && n <= max);
        }

        static Parameter names(String name, String example) {
            return new Parameter(
                    Keyword.of(name),
                    "up to " + MAX_NAMES_LENGTH + " ASCII characters, such as \"" + example + "\"",
                    value -> value instanceof String text && text.matches("[ -~]{1," + MAX_NAMES_LENGTH + "}"));
        }

        static Parameter flag(String name) {
            return new Parameter(Keyword.of(name), "true or false", Boolean.class::isInstance);
        }
    }

    /** The parameters in the value of an op. */
    public static FaultParameters of(@Nullable Object value) {
        return isTuple(value) && Edn.at(value, 1) instanceof Map<?, ?> map ? new FaultParameters(map) : NONE;
    }

    /** The value of an op that repeats this fault as it has happened. */
    public static @Nullable Object valueToRepeat(Op begun, Op done) {
        return done.extra().get(AMENDED) instanceof Map<?, ?> amended
                ? new FaultParameters(amended).valueFor(target(begun.value()))
                : begun.value();
    }

    /** The target in the value of an op. */
    public static @Nullable Object target(@Nullable Object value) {
        return isTuple(value) ? Edn.at(value, 0) : value;
    }

    private static boolean isTuple(@Nullable Object value) {
        return value instanceof List<?> tuple && tuple.size() == 2 && tuple.get(1) instanceof Map;
    }

    /** The value of an op with this target. */
    public @Nullable Object valueFor(@Nullable Object target) {
        return values.isEmpty() ? target : Collections.unmodifiableList(Arrays.asList(target, values));
    }

    public FaultParameters withDrawnSeed(Seed seed) {
        return with(SEED, 1 + seed.fork("seed").below(MAX_DRAWN_SEED));
    }

    public OptionalLong number(Parameter key) {
        return get(key) instanceof Long number ? OptionalLong.of(number) : OptionalLong.empty();
    }

    public boolean isSet(Parameter key) {
        return Boolean.TRUE.equals(get(key));
    }

    @Nullable
    Object get(Parameter key) {
        return values.get(key.keyword);
    }

    public FaultParameters with(Parameter key, long number) {
        return with(key, (Object) number);
    }

    public FaultParameters with(Parameter key, Object value) {
        Map<Object, Object> changed = new LinkedHashMap<>(values);
        changed.put(key.keyword, value);
        return new FaultParameters(changed);
    }

    /** The names with commas between them; empty if there are none. */
    String names(Parameter key) {
        return get(key) instanceof String text ? text : "";
    }

    boolean spares(String node) {
        return List.of(names(SPARE).split(",", -1)).contains(node);
    }

    /** Adds as many of these names as the parameter has room for. */
    public FaultParameters withNames(Parameter key, List<String> names) {
        FaultParameters all = this;
        for (String name : names) {
            String longer = all.names(key).isEmpty() ? name : all.names(key) + "," + name;
            all = key.accepts.test(longer) ? all.with(key, longer) : all;
        }
        return all;
    }

    public FaultParameters without(Parameter key) {
        Map<Object, Object> changed = new LinkedHashMap<>(values);
        changed.remove(key.keyword);
        return new FaultParameters(changed);
    }

    /** The same crash, but no write survives in part. A power failure then loses all unsynced changes. */
    public FaultParameters withoutTear() {
        return without(SEED).without(TORN);
    }

    /** Explains what is wrong with these parameters of the op {@code f}. Empty if they are correct. */
    public Optional<String> problem(String f, List<Parameter> known) {
        for (Map.Entry<?, ?> entry : values.entrySet()) {
            Parameter key = known.stream()
                    .filter(each -> each.keyword.equals(entry.getKey()))
                    .findFirst()
                    .orElse(null);
            if (key == null) {
                String names =
                        known.stream().map(each -> Edn.write(each.keyword)).collect(Collectors.joining(", "));
                return Optional.of(f + " has no parameter " + Edn.write(entry.getKey()) + "; it has " + names);
            }
            if (!key.accepts.test(entry.getValue())) {
                return Optional.of(Edn.write(entry.getKey()) + " expects " + key.expected + ", found "
                        + Edn.write(entry.getValue()));
            }
        }
        return Optional.empty();
    }
}
