package dev.glomers.bench.jepsen;

import dev.glomers.bench.check.Checkers;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.support.store.TestMap;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.edn.Tagged;
import dev.glomers.checkers.text.Cut;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What a store says about its test, whichever harness ran it.
 *
 * @param name what its author has called it; empty if the store does not say
 * @param parameters by the names that cells of an experiment have: {@code workload}, {@code node-count},
 *     {@code command}. Most options are missing if they have their default value
 * @param argv the harness's arguments, {@code test} first; empty if the store does not have them
 * @param harness with its version, as far as it is known: {@code maelstrom 0.2.4}
 * @param duration from the first line of its log to the last; zero without one
 * @param commit of the git repository in which Jepsen was started: seven digits, and a {@code +} if there were
 *     uncommitted changes; or empty
 * @param start when it began, if the store says so
 */
public record TestFacts(
        String name,
        SortedMap<String, String> parameters,
        List<String> argv,
        String harness,
        Duration duration,
        String commit,
        Optional<Instant> start) {
    private static final String WORKLOAD = "workload";
    private static final String NODE_COUNT = "node-count";
    private static final String NEMESIS = "--nemesis";
    private static final int MAX_VALUE = 80;
    private static final double MAX_WHOLE = 1e15;

    private static final Set<TestOption> ALWAYS_SHOWN = EnumSet.of(TestOption.RATE, TestOption.TIME_LIMIT);

    private static final Pattern VERSION_OF_TEST = Pattern.compile("Test version ([0-9a-f]{7})[0-9a-f]*( \\(plus .*)?");

    /** @param store {@code store/echo/20240126T112202.775+0530}, or a directory of another name */
    public static TestFacts of(Path store) throws IOException {
        EdnMap test = EdnMap.of(TestMap.read(store).map(TestMap::entries).orElse(Map.of()));
        Log log = new Log();
        LogEntry.read(store.resolve("jepsen.log"), log::take, line -> {});
        List<String> argv = words(test.get("argv"));
        return new TestFacts(
                Cut.at(text(test.get("name")), MAX_VALUE),
                parameters(store, test, argv),
                argv.stream().findFirst().filter("test"::equals).isPresent() ? argv : List.of(),
                harness(store, test),
                log.duration(),
                log.commit,
                start(test.get("start-time")));
    }

    /** Reads a time: {@code #object[org.joda.time.DateTime "0x1b131102" "2025-06-19T23:31:27.716+09:00"]}. */
    private static Optional<Instant> start(@Nullable Object time) {
        try {
            return time instanceof Tagged object && object.value() instanceof List<?> parts && !parts.isEmpty()
                    ? Optional.of(OffsetDateTime.parse(text(parts.get(parts.size() - 1)))
                            .toInstant())
                    : Optional.empty();
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    private static SortedMap<String, String> parameters(Path store, EdnMap test, List<String> argv) {
        SortedMap<String, String> parameters = new TreeMap<>();
        put(parameters, WORKLOAD, text(test.get(WORKLOAD)));
        // Jepsen names the directory above after the test, and Maelstrom the test after its workload.
        Path above = store.toAbsolutePath().normalize().getParent();
        String name = above == null ? "" : String.valueOf(above.getFileName());
        if (Checkers.workloads().contains(name)) {
            parameters.putIfAbsent(WORKLOAD, name);
        }
        if (test.get("nodes") instanceof List<?> nodes) {
            parameters.put(NODE_COUNT, Integer.toString(nodes.size()));
        }
        for (TestOption option : TestOption.values()) {
            String value = text(test.get(option.label()));
            boolean isShown = ALWAYS_SHOWN.contains(option) || !value.equals(option.defaultValue());
            put(parameters, option.label(), isShown ? value : "");
        }
        if (text(test.get("concurrency")).equals(parameters.get(NODE_COUNT))) {
            parameters.remove("concurrency");
        }
        if (test.get("latency") instanceof Map<?, ?>) {
            String distribution = text(test.map("latency").get("dist"));
            put(parameters, "latency", text(test.map("latency").get("mean")));
            put(parameters, "latency-dist", distribution.equals("constant") ? "" : distribution);
        }
        parameters.remove("nemesis");
        put(parameters, "nemesis", nemesis(test, argv));
        String command = text(test.get("bin"));
        put(parameters, "program", text(test.get("program")));
        put(parameters, "command", command.substring(command.lastIndexOf('/') + 1));
        put(parameters, "args", String.join(" ", words(test.get("args"))));
        return parameters;
    }

    private static void put(SortedMap<String, String> parameters, String name, String value) {
        if (!value.isEmpty()) {
            parameters.put(name, Cut.at(value, MAX_VALUE));
        }
    }

    /** The faults. Maelstrom's {@code :nemesis} is an object without their names, so they come from the arguments. */
    private static String nemesis(EdnMap test, List<String> argv) {
        for (int i = 0; i < argv.size(); i++) {
            if (argv.get(i).equals(NEMESIS) && i + 1 < argv.size()) {
                return argv.get(i + 1);
            }
            if (argv.get(i).startsWith(NEMESIS + "=")) {
                return argv.get(i).substring(NEMESIS.length() + 1);
            }
        }
        return isOfBench(test) ? text(test.get("nemesis")) : "";
    }

    private static boolean isOfBench(EdnMap test) {
        return test.has("clock");
    }

    private static List<String> words(@Nullable Object value) {
        return value instanceof List<?> list
                ? list.stream().map(TestFacts::text).toList()
                : List.of();
    }

    /** A name, number or text, or several of them; empty for anything else. */
    private static String text(@Nullable Object value) {
        if (value instanceof Number number) {
            double measurement = number.doubleValue();
            // 10.0 is 10, as the user wrote it.
            return measurement == Math.rint(measurement) && Math.abs(measurement) < MAX_WHOLE
                    ? Long.toString((long) measurement)
                    : Double.toString(measurement);
        }
        if (value instanceof List<?>) {
            return String.join(",", words(value));
        }
        return value instanceof Keyword keyword ? keyword.name() : value instanceof String text ? text : "";
    }

    /**
     * Maelstrom does not store its version, but the keys of a test show it: 0.2.1 added arguments for nodes, 0.2.2 the
     * availability, and 0.2.4 wraps the generator in an object. 0.2.2 and 0.2.3 can't be told apart.
     */
    private static String harness(Path store, EdnMap test) {
        Optional<String> bench = StoredRun.parsed(store.resolve("results.edn"))
                .map(results -> results.map("bench").get("version"))
                .map(Edn::display);
        if (bench.isPresent() || isOfBench(test)) {
            return "bench" + bench.map(version -> " " + version).orElse("");
        }
        if (!test.entries().isEmpty() && !test.has(WORKLOAD)) {
            return "jepsen";
        }
        if (!test.has("bin")) {
            // The log is missing or incomplete.
            return "maelstrom";
        }
        if (!test.has("availability")) {
            return test.has("args") ? "maelstrom 0.2.1" : "maelstrom 0.2.0";
        }
        Object generator = test.get("generator");
        if (generator == null) {
            // The test was read from test.jepsen, which has no generator.
            return "maelstrom 0.2.2 or later";
        }
        boolean isHidden = generator instanceof Tagged object
                && object.value() instanceof List<?> parts
                && !parts.isEmpty()
                && Objects.toString(parts.get(0)).equals("jepsen.util.Forgettable");
        return isHidden ? "maelstrom 0.2.4" : "maelstrom 0.2.2 or 0.2.3";
    }

    /** The times and the commit in jepsen.log. */
    private static final class Log {
        private double first = Double.NaN;
        private double last = Double.NaN;
        private String commit = "";

        private void take(LogEntry entry) {
            if (!Double.isNaN(entry.seconds())) {
                first = Double.isNaN(first) ? entry.seconds() : first;
                last = entry.seconds();
            }
            Matcher version = VERSION_OF_TEST.matcher(entry.message());
            if (commit.isEmpty() && version.matches()) {
                commit = version.group(1) + (version.group(2) == null ? "" : "+");
            }
        }

        /** Zero if the clock was set back meanwhile. */
        private Duration duration() {
            double seconds = last - first;
            return seconds > 0 ? Duration.ofMillis(Math.round(seconds * 1000)) : Duration.ZERO;
        }
    }
}
