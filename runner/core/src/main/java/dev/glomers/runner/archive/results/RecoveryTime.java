package dev.glomers.runner.archive.results;

import dev.glomers.bench.explain.ActiveFaults;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.LocalOps;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.picture.Operation;
import dev.glomers.checkers.picture.Scene;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How long the nodes take to answer every client again after the faults have changed: the time until the last request
 * that gets no answer. An error is an answer, except for a timeout, an indefinite error, and
 * {@code temporarily-unavailable}.
 *
 * <p>The ops of the nemesis divide a test into windows in which the faults stay as they are. Two kinds of windows
 * count: without any fault, and with a majority of nodes that run and reach each other, while the others are cut off,
 * killed or paused. There, only the clients of the majority count. A request counts if it also ended in its window, so
 * that the next fault can't be its problem.
 *
 * @param all the longest time after the end of all faults; zero if each request got an answer, and empty if none counts
 * @param majority the longest time while a minority is broken; zero or empty likewise
 */
record RecoveryTime(Optional<Duration> all, Optional<Duration> majority) {
    private static final Set<String> NO_ANSWERS = Set.of("net-timeout", "temporarily-unavailable");

    /** @param nodes empty if the clients of all nodes count */
    private record Window(long fromNanos, long toNanos, Set<String> nodes) {}

    static RecoveryTime of(Scene scene) {
        History history = scene.history();
        NavigableMap<Long, Window> windows = windows(history, scene.nodes());
        Stream.Builder<Duration> all = Stream.builder();
        Stream.Builder<Duration> majority = Stream.builder();
        for (Op asked : history) {
            Map.Entry<Long, Window> entry = windows.floorEntry(asked.timeNanos());

            boolean isRequest = asked.isClient() && asked.type() == OpType.INVOKE && !LocalOps.isLocal(asked);
            if (entry == null || !isRequest) {
                continue;
            }
            Window window = entry.getValue();
            Op ended = history.completion(asked).orElse(null);
            boolean isInTime = asked.timeNanos() <= window.toNanos
                    && (window.toNanos == Long.MAX_VALUE || ended != null && ended.timeNanos() <= window.toNanos);
            if (!isInTime) {
                continue;
            }
            Duration unanswered =
                    isAnswer(ended) ? Duration.ZERO : Duration.ofNanos(asked.timeNanos() - window.fromNanos);
            if (window.nodes.isEmpty()) {
                all.add(unanswered);
            } else if (scene.node(asked.process()).stream().anyMatch(window.nodes::contains)) {
                majority.add(unanswered);
            }
        }
        return new RecoveryTime(
                all.build().max(Duration::compareTo), majority.build().max(Duration::compareTo));
    }

    /** The periods from the end of all faults to the next fault. */
    static List<Period> afterFaults(Scene scene) {
        return windows(scene.history(), scene.nodes()).values().stream()
                .filter(window -> window.nodes.isEmpty())
                .map(window -> new Period(window.fromNanos, window.toNanos))
                .toList();
    }

    private static boolean isAnswer(@Nullable Op ended) {
        if (ended == null || ended.type() == OpType.INFO) {
            return false;
        }
        Object error = ended.extra().get(Keyword.of("error"));
        Object name = error instanceof List<?> nameAndText && !nameAndText.isEmpty() ? nameAndText.get(0) : error;
        return ended.type() == OpType.OK || !(name instanceof Keyword keyword && NO_ANSWERS.contains(keyword.name()));
    }

    /** The windows that count, by their beginning. Before the first fault, there is nothing to recover from. */
    private static NavigableMap<Long, Window> windows(History history, List<String> nodes) {
        NavigableMap<Long, Window> windows = new TreeMap<>();
        ActiveFaults faults = new ActiveFaults();
        @Nullable Window open = null;
        for (Operation each : Operation.ofNemesis(history)) {
            String before = faults.toString();
            each.completion().ifPresent(faults::apply);
            // Ending a fault that has already ended changes nothing.
            if (!faults.toString().equals(before)) {
                if (open != null) {
                    long endNanos = each.invocation().timeNanos();
                    windows.put(open.fromNanos, new Window(open.fromNanos, endNanos, open.nodes));
                }
                Set<String> majority = faults.areNone() ? Set.of() : faults.majority(nodes);
                open = faults.areNone() || !majority.isEmpty()
                        ? new Window(each.last().timeNanos(), Long.MAX_VALUE, majority)
                        : null;
            }
        }
        if (open != null) {
            windows.put(open.fromNanos, open);
        }
        return windows;
    }
}
