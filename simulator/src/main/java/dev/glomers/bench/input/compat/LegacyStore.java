package dev.glomers.bench.input.compat;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.support.store.TestMap;
import dev.glomers.checkers.edn.Keyword;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads the test of a store that has no plan.json because an earlier release wrote it. Such a store describes its test
 * only with Jepsen's keys, at the beginning of jepsen.log.
 */
public final class LegacyStore {
    /** The options that these stores do not save under their own names. */
    private static final EnumSet<TestOption> UNDER_OTHER_KEYS =
            EnumSet.of(TestOption.NODE_COUNT, TestOption.CONCURRENCY, TestOption.LATENCY_DIST);

    private LegacyStore() {}

    /**
     * Rebuilds the flags of the test in a store, or in a directory that contains one as {@code store/}.
     *
     * @param name the directory's name in messages
     * @throws IllegalArgumentException if there is no store, or if it does not say how to reproduce its test
     */
    public static List<String> flags(String name, Path directory) {
        return flags(name, read(name, directory));
    }

    private static TestMap read(String name, Path directory) {
        try {
            for (Path store : List.of(directory, directory.resolve("store"))) {
                Optional<TestMap> test = TestMap.read(store);
                if (test.isPresent()) {
                    return test.get();
                }
            }
        } catch (IOException e) {
            throw new IllegalArgumentException(name + ": the store can't be read: " + e.getMessage());
        }
        throw new IllegalArgumentException(
                name + ": expected the store of a test, found a directory without jepsen.log and test.jepsen; name one"
                        + " such as store/latest, or a test's directory");
    }

    private static List<String> flags(String name, TestMap stored) {
        Map<Keyword, @Nullable Object> test = stored.entries();
        if (test.get(Keyword.of("seed")) == null) {
            throw new IllegalArgumentException(name
                    + ": expected a test of the simulator, found one of Maelstrom, which has no seed to reproduce it;"
                    + " run it in the simulator first");
        }
        List<String> flags = new ArrayList<>();
        Object workload = test.get(Keyword.of("workload"));
        add(flags, "workload", workload instanceof String file ? stored.file().resolveSibling(file) : workload);
        List<Object> command = new ArrayList<>();
        if (test.get(Keyword.of("program")) instanceof List<?> program && !program.isEmpty()) {
            add(flags, "program", program.get(0));
            command.addAll(program.subList(1, program.size()));
        } else {
            add(flags, "bin", test.get(Keyword.of("bin")));
            command.addAll(test.get(Keyword.of("args")) instanceof List<?> arguments ? arguments : List.of());
        }
        for (String each : List.of("nodes", "concurrency", "seed", "clock", "scenario")) {
            add(flags, each, test.get(Keyword.of(each)));
        }
        for (TestOption option : EnumSet.complementOf(UNDER_OTHER_KEYS)) {
            Object value = test.get(Keyword.of(option.label()));
            if (option.isSwitch()) {
                flags.addAll(Boolean.TRUE.equals(value) ? List.of("--" + option.label()) : List.of());
                option.negatedFlag().filter(any -> Boolean.FALSE.equals(value)).ifPresent(flags::add);
            } else if (value instanceof Map<?, ?> latency) {
                add(flags, option.label(), latency.get(Keyword.of("mean")));
                add(flags, TestOption.LATENCY_DIST.label(), latency.get(Keyword.of("dist")));
            } else {
                add(flags, option.label(), value);
            }
        }
        if (!command.isEmpty()) {
            flags.add("--");
            command.forEach(word -> flags.add(String.valueOf(word)));
        }
        return flags;
    }

    private static void add(List<String> flags, String name, @Nullable Object value) {
        String text = value instanceof List<?> list
                ? String.join(",", list.stream().map(LegacyStore::text).toList())
                : text(value);
        if (!text.isEmpty()) {
            flags.addAll(List.of("--" + name, text));
        }
    }

    private static String text(@Nullable Object value) {
        return value instanceof Keyword keyword ? keyword.name() : Objects.toString(value, "");
    }
}
