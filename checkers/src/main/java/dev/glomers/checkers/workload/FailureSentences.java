package dev.glomers.checkers.workload;

import dev.glomers.checkers.Anomaly;
import dev.glomers.checkers.AnomalyKind;
import dev.glomers.checkers.AppendOnlyChecker;
import dev.glomers.checkers.Checker;
import dev.glomers.checkers.CheckerWrapper;
import dev.glomers.checkers.CounterChecker;
import dev.glomers.checkers.Errors;
import dev.glomers.checkers.Explained;
import dev.glomers.checkers.OpText;
import dev.glomers.checkers.Ranges;
import dev.glomers.checkers.ResultMap;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.elle.ElleAnomalies;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpEdn;
import dev.glomers.checkers.kafka.KafkaAnomalies;
import dev.glomers.checkers.linearizable.Linearizability;
import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.Sentences;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes the first anomaly of an invalid verdict into its results: the explanation, the stored name of the kind, and
 * the ops. The checkers of Jepsen and Maelstrom cannot do that themselves, because their results must equal those of
 * the originals. Each method takes a checker, and returns one that finds the same anomalies.
 */
public final class FailureSentences {
    private FailureSentences() {}

    /** For the checkers of queues, banks, long forks and causal reverse. */
    public static Checker explained(Checker checker) {
        return ifInvalid(checker, (verdict, history) -> {
            Anomaly first = verdict.anomalies().get(0);
            // The stored results of a queue in the wrong order have no :ops.
            boolean listsOps = !first.kind().equals(AppendOnlyChecker.REORDERED_ELEMENT);
            return written(verdict, first.kind(), first.explanation(), listsOps ? first.ops() : List.of());
        });
    }

    /** For the checkers of unique ids and echo, whose results list values instead of ops. */
    public static Checker explainedWithoutOps(Checker checker) {
        return ifInvalid(checker, (verdict, history) -> {
            Anomaly first = verdict.anomalies().get(0);
            return written(verdict, first.kind(), first.explanation(), List.of());
        });
    }

    /** For {@code SetFullChecker}. */
    public static Checker setFull(Checker checker) {
        return ifInvalid(checker, (verdict, history) -> {
            Collection<?> lost = items(verdict, "lost");
            String summary = lost.isEmpty() ? "" : Explained.elements(lost, "acknowledged and then lost") + " ";
            Anomaly first = verdict.anomalies().get(0);
            return written(verdict, first.kind(), summary + first.explanation(), List.of());
        });
    }

    /** For {@code CounterReadsChecker}. */
    public static Checker counterReads(Checker checker) {
        return ifInvalid(checker, (verdict, history) -> {
            Verdict ofBounds = new CounterBoundsChecker(false).check(history);
            Map<Keyword, @Nullable Object> results = new LinkedHashMap<>(verdict.results());
            results.putAll(ofBounds.results());
            return verdict.with(Validity.INVALID, results).withAnomalies(ofBounds.anomalies());
        });
    }

    /** For {@link CounterChecker}. */
    public static Checker finalSums(Checker checker) {
        return ifInvalid(checker, (verdict, history) -> {
            List<Anomaly> anomalies = new ArrayList<>(verdict.anomalies());
            Anomaly first = anomalies.get(0);
            Op read = first.ops().get(0);
            String problem = first.kind().equals(CounterChecker.WRONG_SUM)
                    ? ", but the final value had to be %s after %s."
                            .formatted(
                                    Ranges.describe(items(verdict, "acceptable")),
                                    Plural.of(Requirements.oks(history, "add").count(), "acknowledged add"))
                    : ", which does not fit the adds and the reads before it.";
            String explanation = OpText.read(read) + problem;
            anomalies.set(0, first.reworded(old -> explanation));
            return written(verdict, first.kind(), explanation, List.of(read)).withAnomalies(anomalies);
        });
    }

    /** For the checkers of transactions and logs, whose results already name their kinds. */
    public static Checker anomalies(Checker checker) {
        return ifInvalid(checker, (verdict, history) -> {
            String names = Stream.concat(
                            items(verdict, "anomaly-types").stream(), items(verdict, "bad-error-types").stream())
                    .map(JsonValues::name)
                    .collect(Collectors.joining(", "));
            String first = simplestExplanation(verdict.anomalies()).orElse("");
            Map<Keyword, @Nullable Object> results = new LinkedHashMap<>(verdict.results());
            results.put(Keyword.of(Explained.KEY), Sentences.more(first, "Anomalies: " + names + "."));
            return verdict.with(Validity.INVALID, results);
        });
    }

    /** The explanation to show first for anomalies of transactions or logs. It is empty if none has a short one. */
    public static Optional<String> simplestExplanation(List<Anomaly> anomalies) {
        if (!ElleAnomalies.withEntries(anomalies).isEmpty()) {
            return ElleAnomalies.simplestExplanation(anomalies);
        }
        return KafkaAnomalies.causesFirst(anomalies).stream().findFirst().map(Anomaly::explanation);
    }

    /** For {@link Linearizability}, whose results do not name the kind of their anomaly. */
    public static Checker linearizable(Checker checker) {
        return ifInvalid(checker, (verdict, history) -> {
            if (!(Edn.at(verdict.results(), "results") instanceof Map<?, ?> byKey)) {
                return verdict;
            }
            Map<@Nullable Object, @Nullable Object> explained = new LinkedHashMap<>(byKey);
            explained.replaceAll((key, results) -> results instanceof Map<?, ?> own ? withKind(own) : results);
            Map<Keyword, @Nullable Object> results = new LinkedHashMap<>(verdict.results());
            results.put(Keyword.of("results"), explained);
            return verdict.with(Validity.INVALID, results);
        });
    }

    private static Map<?, ?> withKind(Map<?, ?> results) {
        Map<@Nullable Object, @Nullable Object> explained = new LinkedHashMap<>(results);
        if (ResultMap.isInvalid(results)) {
            explained.put(Errors.KINDS, List.of(Keyword.of(Linearizability.NONLINEARIZABLE.storedName())));
        }
        return explained;
    }

    private static Checker ifInvalid(Checker checker, BiFunction<Verdict, History, Verdict> change) {
        return CheckerWrapper.around(checker, (inner, history) -> {
            Verdict verdict = inner.check(history);
            return verdict.validity() == Validity.INVALID ? change.apply(verdict, history) : verdict;
        });
    }

    private static Verdict written(Verdict verdict, AnomalyKind kind, String explanation, List<Op> ops) {
        Map<Keyword, @Nullable Object> results = new LinkedHashMap<>();
        // The pictures of a stored test mark the first ops in its results.
        if (!ops.isEmpty()) {
            results.put(Keyword.of("ops"), ops.stream().map(OpEdn::toTagged).toList());
        }
        results.putAll(verdict.results());
        results.put(Keyword.of(Explained.KEY), explanation);
        results.put(Errors.KINDS, List.of(Keyword.of(kind.storedName())));
        return verdict.with(Validity.INVALID, results);
    }

    private static Collection<?> items(Verdict verdict, String key) {
        return ResultMap.items(ResultMap.get(verdict.results(), key));
    }
}
