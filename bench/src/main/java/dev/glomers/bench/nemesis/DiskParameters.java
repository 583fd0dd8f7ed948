package dev.glomers.bench.nemesis;

import dev.glomers.bench.random.Seed;
import dev.glomers.bench.sim.DiskMoment;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The details of a kill or of a fault of disks. The value of the op that begins such a fault is a target, or a pair of a target and
 * these parameters: {@code [:one {:during-sync 2, :seed 17}]}. Since the op has all of them, a scenario can replay the
 * fault, and the fault keeps its meaning while the shrinker moves and removes other events.
 */
public record DiskParameters(Map<?, ?> values) {
    public static final DiskParameters NONE = new DiskParameters(Map.of());

    private static final int MAX_DRAWN_SEED = 9999;

    /** The shrinker tries to aim a fault at one of this many first moments. */
    private static final int MAX_SIMPLER_NUMBER = 8;

    /** A commit can take several syncs, and the first one after a random instant is usually the first of a commit. */
    private static final List<Long> SYNC_NUMBERS = List.of(1L, 1L, 1L, 2L, 2L, 3L, 4L, 5L);

    /** Most updates take two to five calls. The first call after a random instant is usually the first of an update. */
    private static final List<Long> CHANGE_NUMBERS = List.of(1L, 1L, 2L, 2L, 2L, 3L, 3L, 4L, 4L, 5L);

    /** Some kills reach further, into long updates such as a checkpoint or a recovery. */
    private static final int MAX_DRAWN_CHANGE = 24;

    private static final List<Long> ERROR_PERCENTS = List.of(10L, 50L, 100L);

    /** These are a busy disk, a throttled volume, and a stall that is longer than most election timeouts. */
    private static final List<Long> DELAY_MILLIS = List.of(50L, 500L, 3000L);

    public enum Key {
        DURING_SYNC("during-sync", 1, 1_000_000),
        BEFORE_CHANGE("before-change", 1, 1_000_000),
        SKIP_WRITES("skip-writes", 0, 0),
        RESTART("restart", 0, 0),
        SEED("seed", 1, Integer.MAX_VALUE),
        WRITE_PERCENT("write-percent", 0, 100),
        SYNC_PERCENT("sync-percent", 0, 100),
        DELAY_MS("delay-ms", 1, 600_000),
        FILE("file", 0, 0),
        OFFSET("offset", 0, Long.MAX_VALUE);

        private final Keyword keyword;
        private final long min;
        private final long max;

        Key(String name, long min, long max) {
            this.keyword = Keyword.of(name);
            this.min = min;
            this.max = max;
        }

        private boolean accepts(@Nullable Object value) {
            return switch (this) {
                case FILE -> value instanceof String;
                case SKIP_WRITES, RESTART -> value instanceof Boolean;
                default -> value instanceof Long n && n >= min && n <= max;
            };
        }

        private String expected() {
            return switch (this) {
                case FILE -> "a path in double quotes, relative to the storage directory";
                case SKIP_WRITES, RESTART -> "true or false";
                default -> "a whole number from " + min + (max == Long.MAX_VALUE ? " on" : " to " + max);
            };
        }
    }

    private static List<Key> keys(Fault fault) {
        return switch (fault) {
            case KILL -> List.of(Key.BEFORE_CHANGE, Key.SKIP_WRITES, Key.RESTART);
            case POWER_FAILURE -> List.of(Key.DURING_SYNC, Key.SEED);
            case DISK_ERROR -> List.of(Key.WRITE_PERCENT, Key.SYNC_PERCENT);
            case DISK_SLOW -> List.of(Key.DELAY_MS);
            case BIT_FLIP, TRUNCATION -> List.of(Key.FILE, Key.OFFSET, Key.SEED);
            default -> List.of();
        };
    }

    /** Whether this fault has parameters. */
    public static boolean existFor(Fault fault) {
        return !keys(fault).isEmpty();
    }

    /** Whether a random fault gets parameters. A kill would wait in vain for nodes that keep nothing in files. */
    static boolean areWorthDrawing(Fault fault, DiskControl disks, Victims victims) {
        return fault == Fault.KILL ? disks.changeFiles(victims.of(fault)) : existFor(fault);
    }

    /** The parameters in the value of an op. */
    public static DiskParameters of(@Nullable Object value) {
        return isPair(value) && Edn.at(value, 1) instanceof Map<?, ?> map ? new DiskParameters(map) : NONE;
    }

    /** The target in the value of an op. */
    public static @Nullable Object target(@Nullable Object value) {
        return isPair(value) ? Edn.at(value, 0) : value;
    }

    private static boolean isPair(@Nullable Object value) {
        return value instanceof List<?> pair && pair.size() == 2 && pair.get(1) instanceof Map;
    }

    /** The value of an op with this target. */
    public @Nullable Object valueFor(@Nullable Object target) {
        return values.isEmpty() ? target : Collections.unmodifiableList(Arrays.asList(target, values));
    }

    static DiskParameters draw(Fault fault, Seed seed) {
        Seed first = seed.fork("first");
        Seed second = seed.fork("second");
        DiskParameters seeded = NONE.with(Key.SEED, 1 + seed.fork("seed").below(MAX_DRAWN_SEED));
        return switch (fault) {
            case KILL -> drawKill(first, second);
            case POWER_FAILURE -> {
                // A random instant seldom falls into a sync, so two thirds are aimed. A third lose all unsynced data.
                DiskParameters losses = first.below(3) == 0 ? NONE : seeded;
                yield second.below(3) == 0 ? losses : losses.with(Key.DURING_SYNC, oneOf(SYNC_NUMBERS, second.next()));
            }
            case DISK_ERROR -> {
                // Most programs stop at a failed write, which would hide how they treat a failed sync.
                Key calls = first.below(3) == 0 ? Key.WRITE_PERCENT : Key.SYNC_PERCENT;
                yield NONE.with(calls, oneOf(ERROR_PERCENTS, second));
            }
            case DISK_SLOW -> NONE.with(Key.DELAY_MS, oneOf(DELAY_MILLIS, first));
            default -> seeded;
        };
    }

    /** A third of the kills are not aimed, because the moments that the schedule chooses find bugs of protocols. */
    private static DiskParameters drawKill(Seed kind, Seed number) {
        long change =
                number.below(6) == 0 ? 1 + number.next().below(MAX_DRAWN_CHANGE) : oneOf(CHANGE_NUMBERS, number.next());
        return switch (kind.below(12)) {
            case 0, 1, 2 -> NONE.with(Key.BEFORE_CHANGE, change);
            // Among the many appends to a log, no other kill would hit the rare compaction.
            case 3, 4, 5, 6 -> NONE.with(Key.BEFORE_CHANGE, Math.max(2, change)).changed(Key.SKIP_WRITES, true);
            case 7 -> NONE.with(Key.BEFORE_CHANGE, change).changed(Key.RESTART, true);
            default -> NONE;
        };
    }

    private static long oneOf(List<Long> choices, Seed seed) {
        return choices.get(seed.below(choices.size()));
    }

    public OptionalLong number(Key key) {
        return values.get(key.keyword) instanceof Long number ? OptionalLong.of(number) : OptionalLong.empty();
    }

    public boolean isSet(Key key) {
        return Boolean.TRUE.equals(values.get(key.keyword));
    }

    /** The moment for which the fault waits. Empty if it strikes at once. */
    public Optional<DiskMoment> moment() {
        if (number(Key.DURING_SYNC).isPresent()) {
            return Optional.of(new DiskMoment.Sync());
        }
        OptionalLong change = number(Key.BEFORE_CHANGE);
        return change.isPresent()
                ? Optional.of(new DiskMoment.Change(change.getAsLong(), isSet(Key.SKIP_WRITES)))
                : Optional.empty();
    }

    /** The key whose number says at which of the fault's moments it strikes. */
    public static Key counter(Fault fault) {
        return fault == Fault.KILL ? Key.BEFORE_CHANGE : Key.DURING_SYNC;
    }

    public Optional<String> file() {
        return values.get(Key.FILE.keyword) instanceof String path ? Optional.of(path) : Optional.empty();
    }

    public DiskParameters with(Key key, long number) {
        return changed(key, number);
    }

    public DiskParameters withFile(String path) {
        return changed(Key.FILE, path);
    }

    private DiskParameters changed(Key key, @Nullable Object value) {
        Map<Keyword, Object> changed = new LinkedHashMap<>();
        for (Key each : Key.values()) {
            Object kept = each == key ? value : values.get(each.keyword);
            if (kept != null) {
                changed.put(each.keyword, kept);
            }
        }
        return new DiskParameters(changed);
    }

    /** Variants of a kill, a power failure or an I/O error that are easier to understand, and need fewer ops. */
    public List<DiskParameters> simpler(Fault fault) {
        List<DiskParameters> simpler = new ArrayList<>();
        if (fault == Fault.POWER_FAILURE) {
            simpler.addAll(List.of(NONE, changed(Key.DURING_SYNC, null), changed(Key.SEED, null)));
        } else if (fault == Fault.KILL) {
            simpler.addAll(List.of(NONE, changed(Key.RESTART, null), changed(Key.SKIP_WRITES, null)));
        }
        Key counter = counter(fault);
        for (long earlier = 1; earlier < number(counter).orElse(0) && earlier <= MAX_SIMPLER_NUMBER; earlier++) {
            simpler.add(with(counter, earlier));
        }
        for (Key key : List.of(Key.WRITE_PERCENT, Key.SYNC_PERCENT)) {
            if (number(key).orElse(0) > 0) {
                simpler.add(with(key, key.max));
            }
        }
        return simpler.stream().filter(other -> !other.equals(this)).distinct().toList();
    }

    /** Explains what is wrong with these parameters of a fault. Empty if they are correct. */
    Optional<String> problem(Fault fault) {
        for (Map.Entry<?, ?> entry : values.entrySet()) {
            Optional<Key> key = keys(fault).stream()
                    .filter(known -> known.keyword.equals(entry.getKey()))
                    .findFirst();
            if (key.isEmpty()) {
                String known = keys(fault).stream()
                        .map(each -> Edn.write(each.keyword))
                        .collect(Collectors.joining(", "));
                return Optional.of(
                        fault.begins() + " has no parameter " + Edn.write(entry.getKey()) + "; it has " + known);
            }
            if (!key.get().accepts(entry.getValue())) {
                return Optional.of(Edn.write(entry.getKey()) + " expects "
                        + key.get().expected() + ", found " + Edn.write(entry.getValue()));
            }
        }
        if (fault == Fault.KILL && !values.isEmpty() && moment().isEmpty()) {
            return Optional.of("the parameters of kill need :before-change, as in {:before-change 2, :restart true}");
        }
        return Optional.empty();
    }
}
