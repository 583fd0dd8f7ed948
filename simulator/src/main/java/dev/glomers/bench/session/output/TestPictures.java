package dev.glomers.bench.session.output;

import dev.glomers.bench.picture.LogLine;
import dev.glomers.bench.picture.MessageJournal;
import dev.glomers.bench.picture.Overflow;
import dev.glomers.bench.picture.Spacetime;
import dev.glomers.bench.support.store.Store;
import dev.glomers.checkers.CrashSafeChecker;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.picture.Finding;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.picture.TimePlots;
import dev.glomers.checkers.picture.Timeline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * As in Jepsen, drawing is a check: if a picture fails, its part has an {@code :error}, and a valid test becomes
 * unknown.
 */
record TestPictures(Scene scene, MessageJournal journal, Store store) {
    /** Pictures that another thread is writing into the store. */
    record Pending(CompletableFuture<Map<String, Verdict>> parts) {
        /** Waits until that thread has ended, even by an error. */
        void await() {
            parts.exceptionally(error -> Map.of()).join();
        }

        /** Waits for the pictures, and adds {@code :perf}, {@code :timeline} and {@code :net} to a verdict. */
        Verdict addTo(Verdict judged) {
            Map<Keyword, @Nullable Object> results = new LinkedHashMap<>(judged.results());
            Validity worst = judged.validity();
            for (Map.Entry<String, Verdict> part : parts.join().entrySet()) {
                results.merge(Keyword.of(part.getKey()), part.getValue().toEdn(), TestPictures::joined);
                worst = worst.and(part.getValue().validity());
            }
            return judged.with(worst, results);
        }
    }

    /** Begins to draw in the background. */
    Pending draw() {
        return new Pending(CompletableFuture.supplyAsync(this::drawAll));
    }

    /**
     * A failure only causes a warning, since Jepsen has no such check. Returns what happened to the values that the
     * errors name.
     */
    List<String> drawSpacetime(List<LogLine> lines, List<Finding> blames, Overflow overflow, Consumer<String> warn) {
        try {
            Spacetime run = new Spacetime(scene, journal, lines, blames, overflow);
            run.writeInto(store.directory());
            return run.stories();
        } catch (IOException | RuntimeException e) {
            warn.accept("spacetime.html could not be drawn: " + e);
            return List.of();
        }
    }

    private Map<String, Verdict> drawAll() {
        Map<String, Verdict> perf = new LinkedHashMap<>();
        perf.put("latency-graph", drawn(() -> {
            store.write("latency-raw.svg", TimePlots.latencies(scene));
            store.write("latency-quantiles.svg", TimePlots.quantiles(scene));
        }));
        perf.put("rate-graph", drawn(() -> store.write("rate.svg", TimePlots.rates(scene))));
        Map<String, Verdict> parts = new LinkedHashMap<>();
        parts.put("perf", Verdict.compose(perf));
        parts.put("timeline", drawn(() -> store.write("timeline.html", Timeline.html(scene))));
        parts.put("net", drawn(() -> store.write("messages.svg", Spacetime.messages(scene, journal))));
        return parts;
    }

    /** Adds the results of a picture to existing results with the same name, such as the counts of messages. */
    private static Object joined(Object before, Object drawn) {
        if (!(before instanceof Map<?, ?> known) || !(drawn instanceof Map<?, ?> added)) {
            return drawn;
        }
        Map<@Nullable Object, @Nullable Object> joined = new LinkedHashMap<>(known);
        joined.putAll(added);
        return joined;
    }

    private interface Drawing {
        void draw() throws IOException;
    }

    private Verdict drawn(Drawing drawing) {
        return new CrashSafeChecker(history -> {
                    try {
                        drawing.draw();
                        return Verdict.of(Validity.VALID);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                })
                .check(scene.history());
    }
}
