package dev.glomers.bench.session;

import dev.glomers.bench.explain.Explanation;
import dev.glomers.bench.explain.Signature;
import dev.glomers.bench.process.nodelog.Panic;
import dev.glomers.bench.result.FailureKind;
import dev.glomers.bench.result.ObservedKinds;
import dev.glomers.bench.sim.QuotedOutput;
import dev.glomers.checkers.Anomaly;
import dev.glomers.checkers.Errors;
import dev.glomers.checkers.Explained;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.node.NodeLoop;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The exceptions that Java protocols in this JVM have not caught. The node keeps running, as it would in a process, but
 * each exception makes the test invalid.
 */
public final class UncaughtExceptions {
    /** The part of the results that lists the exceptions. */
    private static final String PART = ObservedKinds.UNCAUGHT_EXCEPTION.name();

    private static final int MAX_EXCEPTIONS = 8;
    private static final int MAX_FRAMES = 8;
    private static final int MAX_CAUSES = 2;

    /** The first exception with each signature. */
    private final Map<Signature, Explanation> thrown = new LinkedHashMap<>();

    private final Set<String> nodes = new TreeSet<>();

    /** @param activity such as {@code the handler of add} */
    void add(String node, String activity, RuntimeException exception) {
        nodes.add(node);
        // HotSpot omits the message and the stack of some exceptions in hot code, so the signature uses neither.
        Signature signature = new Signature(PART, "", exception.getClass().getSimpleName() + " in " + activity);
        if (thrown.size() < MAX_EXCEPTIONS && !thrown.containsKey(signature)) {
            String text = Sentences.sentence("Node " + node + " threw in " + activity + ": " + describe(exception));
            thrown.put(
                    signature,
                    new Explanation(Explanation.Kind.EXCEPTION, node, text, stackOf(exception), "", List.of())
                            .with(signature));
        }
    }

    private static String describe(Throwable exception) {
        return QuotedOutput.of(Sentences.onOneLine(exception.toString()), Panic.MAX_QUOTE);
    }

    private static String stackOf(Throwable exception) {
        StringBuilder stack = new StringBuilder(framesOf(exception));
        Throwable cause = exception.getCause();
        for (int i = 0; cause != null && i < MAX_CAUSES; i++) {
            stack.append("\nCaused by: ").append(describe(cause)).append(framesOf(cause));
            cause = cause.getCause();
        }
        return stack.toString();
    }

    /** The protocol's frames, without those of the event loop that has called it. */
    private static String framesOf(Throwable exception) {
        return Stream.of(exception.getStackTrace())
                .dropWhile(UncaughtExceptions::isOfEventLoop)
                .takeWhile(frame -> !isOfEventLoop(frame))
                .limit(MAX_FRAMES)
                .map(frame -> "\nat " + frame)
                .collect(Collectors.joining());
    }

    private static boolean isOfEventLoop(StackTraceElement frame) {
        return frame.getClassName().equals(NodeLoop.class.getName());
    }

    /** The nodes that have thrown. */
    Set<String> nodes() {
        return nodes;
    }

    /** One for each signature, with the stack as its output. */
    List<Explanation> explanations() {
        return List.copyOf(thrown.values());
    }

    Verdict addTo(Verdict verdict) {
        if (thrown.isEmpty()) {
            return verdict;
        }
        String text = thrown.values().stream().map(Explanation::text).collect(Collectors.joining("\n"));
        Map<Keyword, @Nullable Object> part = Edn.map("valid?", false, Explained.KEY, text);
        part.put(Errors.KINDS, List.of(Keyword.of(PART)));
        Map<Keyword, @Nullable Object> results = new LinkedHashMap<>(verdict.results());
        results.put(Keyword.of(PART), part);
        List<Anomaly> all = new ArrayList<>(verdict.anomalies());
        thrown.forEach(
                (signature, first) -> all.add(Anomaly.of(ObservedKinds.UNCAUGHT_EXCEPTION, first.text(), List.of())
                        .inPart(PART)
                        .withSubject(new FailureKind.Signed(List.of(signature)))));
        return verdict.with(Validity.INVALID, results).withAnomalies(all);
    }
}
