package dev.glomers.bench.explain;

import dev.glomers.bench.workload.Timeouts;
import dev.glomers.checkers.ResultMap;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.LocalOps;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.text.Cut;
import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.warning.MalformedReplies;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Explains why all requests of a kind failed, and why clients could not use some answers. */
public final class FailedOps {
    private static final int MAX_KINDS = 5;
    private static final int MAX_TEXT = 160;

    private static final String MALFORMED = "with a malformed response";
    private static final int MAX_ERROR = 120;
    /** If there are more kinds, they only differ in their text. */
    private static final int MAX_ERRORS = 1_000;

    private final Optional<History> history;
    /** The errors by function and kind. */
    private final Map<String, Map<String, Tally>> byFunction = new TreeMap<>();

    /** Errors of one kind, such as {@code without an answer in time}, and the first text of one. */
    private record Tally(String kind, int count, String example) {
        private static Tally of(Op op) {
            Optional<String> malformed = MalformedReplies.reason(op);
            if (malformed.isPresent()) {
                return new Tally(MALFORMED, 1, malformed.get());
            }
            // An error is [:temporarily-unavailable "not a leader"], or a client's exception.
            Object error = op.extra().get(Keyword.of("error"));
            Object exception = op.extra().get(Keyword.of("exception"));
            Object data = Edn.at(exception, "data");
            List<?> parts = error instanceof List<?> list ? list : List.of();
            Object name = parts.isEmpty() ? Edn.at(data, "name") : parts.get(0);
            boolean isTimeout = Timeouts.timedOut(op);
            String kind = isTimeout
                    ? "without a response in time"
                    : name instanceof Keyword keyword
                            ? "with the error " + keyword.name()
                            : exception == null ? "" : "with a response that the client could not use";
            return new Tally(kind, 1, text(error, data, isTimeout || name instanceof Keyword));
        }

        private static String text(@Nullable Object error, @Nullable Object data, boolean isNamed) {
            if (error instanceof List<?> parts && parts.size() > 1 && parts.get(1) != null) {
                return Edn.excerpt(parts.get(1), MAX_ERROR);
            }
            if (isNamed) {
                return Edn.at(data, "body", "text") instanceof String said ? Edn.excerpt(said, MAX_ERROR) : "";
            }
            return error instanceof String said
                    ? Cut.at(said, MAX_ERROR)
                    : error == null ? "" : Edn.excerpt(error, MAX_ERROR);
        }
    }

    FailedOps(Optional<History> history) {
        this.history = history;
        history.ifPresent(ops -> ops.clientOps()
                .filter(op -> op.type() == OpType.INFO || op.type() == OpType.FAIL)
                .forEach(op -> {
                    Map<String, Tally> kinds = byFunction.computeIfAbsent(op.f(), first -> new TreeMap<>());
                    Tally one = Tally.of(op);
                    if (kinds.size() < MAX_ERRORS || kinds.containsKey(one.kind)) {
                        kinds.merge(
                                one.kind,
                                one,
                                (all, next) -> new Tally(
                                        all.kind, all.count + 1, all.example.isEmpty() ? next.example : all.example));
                    }
                }));
    }

    /** How one op failed: {@code with the error abort: "no leader"}. Empty if the history does not say. */
    public static String outcome(Op completion) {
        Tally tally = Tally.of(completion);
        return tally.kind.isEmpty() || tally.example.isEmpty() ? tally.kind : tally.kind + ": " + tally.example;
    }

    /** {@code all ended without an answer in time}; empty if no op failed, or if {@link MalformedReplies} says why. */
    Optional<String> commonest(String f) {
        Collection<Tally> kinds = byFunction.getOrDefault(f, Map.of()).values();
        int all = kinds.stream().mapToInt(Tally::count).sum();
        return kinds.stream()
                .max(Comparator.comparingInt(Tally::count))
                .filter(most -> !most.kind.isEmpty() && !most.kind.equals(MALFORMED))
                .map(most -> (most.count < all ? most.count + " of them" : all == 1 ? "it" : "all") + " ended "
                        + most.kind + (most.example.isEmpty() ? "" : ": " + most.example));
    }

    /** A sentence for each function without a successful op, with its most common error. */
    List<String> noneSucceeded(Map<?, ?> stats) {
        List<String> sentences = new ArrayList<>();
        int others = 0;
        for (Map.Entry<?, ?> entry : ResultMap.map(stats, "by-f").entrySet()) {
            Map<?, ?> byF = ResultMap.fields(entry.getValue());
            String name = ResultMap.name(entry.getKey());
            if (!VerdictText.isBad(byF) || LocalOps.NEVER_OK.contains(name)) {
                continue;
            }
            if (sentences.size() == MAX_KINDS) {
                others++;
                continue;
            }
            String count = AnomalySummary.show(ResultMap.get(byF, "count"));
            String none = count.equals("1")
                    ? "The one " + name + " request did not succeed"
                    : "None of " + count + " " + name + " requests succeeded";
            sentences.add(none + commonest(name).map(most -> ": " + most).orElse("") + ".");
        }
        if (others > 0) {
            sentences.add("Nor did any request of " + others + " other functions.");
        }
        return sentences;
    }

    /** Sentences about the answers that clients could not use. */
    List<String> unusable() {
        List<String> sentences = new ArrayList<>();
        if (history.isPresent()) {
            MalformedReplies.of(history.get()).ifPresent(sentences::add);
            sentences.addAll(thrown(history.get()));
        }
        return sentences;
    }

    /** Exceptions in clients that are not about malformed answers, timeouts or errors from nodes. */
    private static List<String> thrown(History history) {
        Map<String, Integer> kinds = new LinkedHashMap<>();
        history.clientOps().forEach(op -> {
            Object exception = op.extra().get(Keyword.of("exception"));
            boolean isForeseen = Edn.at(exception, "data", "type") != null;
            String type = type(exception);
            if (!type.isEmpty() && !isForeseen && (kinds.size() < MAX_KINDS || kinds.containsKey(type))) {
                kinds.merge(type, 1, Integer::sum);
            }
        });
        List<String> sentences = new ArrayList<>();
        kinds.forEach((type, count) -> sentences.add(
                Plural.of(count, "answer") + " could not be used by the client, which threw " + type + "."));
        return sentences;
    }

    /** The class and the message of an exception as data, or an empty text. */
    private static String type(@Nullable Object exception) {
        Object type = Edn.at(exception, "via", 0, "type");
        if (type == null) {
            return "";
        }
        String message = Edn.at(exception, "via", 0, "message") instanceof String text ? ": " + text : "";
        return Cut.at((AnomalySummary.show(type) + message).lines().findFirst().orElse(""), MAX_TEXT);
    }
}
