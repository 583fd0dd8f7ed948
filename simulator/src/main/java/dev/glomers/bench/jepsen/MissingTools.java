package dev.glomers.bench.jepsen;

import dev.glomers.bench.support.Enumeration;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether gnuplot or graphviz was missing. Jepsen draws with them, and if that fails, the verdict is unknown.
 *
 * @see <a
 *     href="https://github.com/jepsen-io/jepsen/blob/v0.3.7/jepsen/src/jepsen/checker/perf.clj">jepsen.checker.perf,
 *     plot!</a>
 * @see <a href="https://github.com/ztellman/rhizome/blob/master/src/rhizome/viz.clj">rhizome.viz, which Elle draws
 *     with</a>
 */
final class MissingTools {
    private static final Pattern NO_GRAPHVIZ =
            Pattern.compile("Couldn't find `dot` executable|Cannot run program \\\\?\"dot\\\\?\"");
    private static final Pattern NO_GNUPLOT =
            Pattern.compile("verify gnuplot is installed|Cannot run program \\\\?\"gnuplot\\\\?\"");
    /** How many characters of an exception to search. Its message comes before its stack. */
    private static final int MAX_ERROR = 4_000;

    private static final int MAX_DEPTH = 4;
    private static final int MAX_NAMES = 10;

    private MissingTools() {}

    /** The missing tool, and its effect on the verdict; empty if none was missing. */
    static Optional<String> describe(EdnMap results) {
        if (says(results.map("workload"), NO_GRAPHVIZ, 0)) {
            // An anomaly was found that could not be drawn.
            return Optional.of(
                    "The analysis found an anomaly and could not draw it, since graphviz (dot) is missing where it"
                            + " ran. So the verdict is unknown instead of invalid: install graphviz, and run it again.");
        }
        if (!says(results.map("perf"), NO_GNUPLOT, 0) && !says(results.map("workload"), NO_GNUPLOT, 0)) {
            return Optional.empty();
        }
        String unknown = results.valid().isPresent()
                ? ""
                : ", and the verdict is unknown for that" + (isOnlyPerf(results) ? " alone" : "");
        return Optional.of("gnuplot is missing where the analysis ran, so the plots could not be drawn" + unknown
                + ": install gnuplot, and run it again.");
    }

    /** The results without the errors of their checkers, which the missing tool explains. */
    static Map<?, ?> withoutErrors(EdnMap results) {
        Map<Object, @Nullable Object> rest = new LinkedHashMap<>(results.entries());
        rest.remove(Keyword.of("error"));
        rest.replaceAll((key, part) -> part instanceof Map<?, ?> ? withoutErrors(EdnMap.of(part)) : part);
        return rest;
    }

    /** A sentence with the anomalies that Elle had written before the drawing failed, or an empty text. */
    static String written(EdnMap results, Optional<Path> store) {
        if (store.isEmpty() || !says(results.map("workload"), NO_GRAPHVIZ, 0)) {
            return "";
        }
        String[] files = store.get().resolve("elle").toFile().list();
        if (files == null) {
            // There is no such directory. Our own checkers report the anomalies, too.
            return "";
        }
        List<String> names = Stream.of(files)
                .filter(file -> file.endsWith(".txt"))
                .map(file -> file.substring(0, file.lastIndexOf('.')))
                .sorted()
                .limit(MAX_NAMES)
                .toList();
        return names.isEmpty() ? "" : " It found " + Enumeration.and(names) + ": see store/elle/.";
    }

    private static boolean isOnlyPerf(EdnMap results) {
        return results.entries().entrySet().stream()
                .filter(part -> part.getValue() instanceof Map<?, ?>)
                .filter(part -> !results.map("perf").entries().equals(part.getValue()))
                .allMatch(part -> EdnMap.of(part.getValue()).valid().orElse(false));
    }

    /** Whether a result, or a part of it, has an error with these words. */
    private static boolean says(EdnMap result, Pattern words, int depth) {
        Object error = result.get("error");
        return error != null && words.matcher(Edn.excerpt(error, MAX_ERROR)).find()
                || depth <= MAX_DEPTH
                        && result.entries().values().stream()
                                .filter(part -> part instanceof Map<?, ?>)
                                .anyMatch(part -> says(EdnMap.of(part), words, depth + 1));
    }
}
