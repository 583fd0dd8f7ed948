package dev.glomers.bench.explain;

import dev.glomers.bench.support.Enumeration;
import dev.glomers.checkers.Anomaly;
import dev.glomers.checkers.AnomalyKind;
import dev.glomers.checkers.Checks;
import dev.glomers.checkers.CounterChecker;
import dev.glomers.checkers.EchoChecker;
import dev.glomers.checkers.Ranges;
import dev.glomers.checkers.ResultMap;
import dev.glomers.checkers.SetChecker;
import dev.glomers.checkers.SetFullChecker;
import dev.glomers.checkers.UniqueIdsChecker;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.elle.ElleKinds;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.linearizable.Linearizability;
import dev.glomers.checkers.linearizable.LinearizabilityError;
import dev.glomers.checkers.text.Cut;
import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.RoundedNumbers;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.checkers.workload.FailureSentences;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Summarizes the anomalies of a workload whose checker gives no sentence of its own, as with Maelstrom's workloads. The
 * kinds of the anomalies decide what is said, and the checker's results supply the totals.
 */
final class AnomalySummary {
    private static final int MAX_EXAMPLES = 5;
    private static final int MAX_EXAMPLE_LENGTH = 120;

    private final Map<?, ?> workload;
    private final Optional<History> history;
    private final List<Anomaly> anomalies;
    private final boolean omitsAdvice;

    /** @param omitsAdvice whether advice about the code of a node is left out, as for servers */
    AnomalySummary(Verdict verdict, Optional<History> history, boolean omitsAdvice) {
        this.workload = ResultMap.map(verdict.results(), Checks.WORKLOAD);
        this.history = history;
        this.omitsAdvice = omitsAdvice;
        this.anomalies = verdict.anomalies().stream()
                .filter(anomaly -> anomaly.part().equals(Checks.WORKLOAD))
                .toList();
    }

    /** @param haveRequestsFailed whether another sentence says that requests failed, and why */
    List<String> sentences(boolean haveRequestsFailed) {
        List<String> sentences = new ArrayList<>();
        if (has(SetChecker.LOST_ELEMENT)) {
            sentences.add(lostElements());
        }
        if (has(UniqueIdsChecker.DUPLICATE_ID) || has(SetFullChecker.DUPLICATE_VALUE)) {
            addDuplicates(sentences);
        }
        if (has(EchoChecker.WRONG_ECHO)) {
            addEchoes(sentences, haveRequestsFailed);
        }
        if (has(CounterChecker.WRONG_SUM)) {
            Collection<?> finalReads = items("final-reads");
            sentences.add("The final reads gave " + examples(finalReads) + "; acceptable is "
                    + Ranges.describe(items("acceptable")) + excess(finalReads) + ".");
        }
        addAnomalies(sentences, named(items("anomaly-types")), haveRequestsFailed);
        addAnomalies(sentences, named(items("bad-error-types")), haveRequestsFailed);
        if (has(Linearizability.NONLINEARIZABLE)) {
            addLinearizability(sentences);
        }
        if (sentences.isEmpty() && !anomalies.isEmpty()) {
            sentences.add(anomalies.get(0).explanation());
        }
        return sentences;
    }

    private Collection<?> items(String key) {
        return ResultMap.items(ResultMap.get(workload, key));
    }

    private long count(String key, int otherwise) {
        return ResultMap.get(workload, key) instanceof Number count ? count.longValue() : otherwise;
    }

    private boolean has(AnomalyKind kind) {
        return anomalies.stream().anyMatch(anomaly -> anomaly.kind().equals(kind));
    }

    private Sentences advice(String cause, String fixInNode) {
        return new Sentences(cause, omitsAdvice ? "" : fixInNode);
    }

    /** Points out sums that are larger than they ever can be; empty if there are none. */
    private String excess(Collection<?> sums) {
        long max = history.stream()
                .flatMap(History::clientOps)
                .mapToLong(op -> op.isInvocation("add") && op.value() instanceof Long it ? Math.max(0, it) : 0)
                .sum();
        return max > 0 && sums.stream().anyMatch(sum -> sum instanceof Long number && number > max)
                ? ", and all positive additions together are only " + max
                : "";
    }

    private String lostElements() {
        long lost = count("lost-count", items("lost").size());
        // The checker "set" writes them as Jepsen's does: "#{3 7..9}"
        String which = ResultMap.get(workload, "lost") instanceof String runs
                ? Cut.at(runs.replaceAll("[#{}]", "").replace(" ", ", "), MAX_EXAMPLE_LENGTH, "...")
                : examples(items("lost"));
        // An element whose add timed out is only known to have existed because a read showed it.
        Set<@Nullable Object> indeterminate = new LinkedHashSet<>();
        history.stream()
                .flatMap(History::clientOps)
                .filter(op -> op.type() == OpType.INFO)
                .forEach(op -> indeterminate.add(op.value()));
        String known = !items("lost").isEmpty() && indeterminate.containsAll(items("lost")) ? "read" : "acknowledged";
        return lost + (lost == 1 ? " element was " : " elements were ") + known + " and then lost: " + which + "."
                + beyondLastRead(lost);
    }

    /** Jepsen's {@code set-full} forgives a node that lacks an element, if the node that happens to be read last has it. */
    private String beyondLastRead(long counted) {
        if (history.isEmpty() || ResultMap.get(workload, "stable-count") == null) {
            return "";
        }
        Verdict ofEachRead = SetFullChecker.ofMaelstrom(history.get().has("broadcast") ? "broadcast" : "add")
                .withEachFinalRead()
                .check(history.get());
        return ResultMap.get(ofEachRead.results(), "lost-count") instanceof Long lost && lost > counted
                ? " Jepsen counts only those that the very last read lacks; " + lost
                        + " are missing in the final read of some node."
                : "";
    }

    private void addDuplicates(List<String> sentences) {
        Map<?, ?> duplicated = ResultMap.map(workload, "duplicated");
        if (duplicated.isEmpty()) {
            return;
        }
        long number = count("duplicated-count", duplicated.size());
        String examples = examples(
                duplicated.entrySet(), entry -> show(entry.getKey()) + " (" + show(entry.getValue()) + " times)");
        String were = number + (number == 1 ? " value was" : " values were");
        if (has(SetFullChecker.DUPLICATE_VALUE)) {
            sentences.add(advice(
                            were + " shown more than once by one read: " + examples,
                            "keep values in a set, not in a list")
                    .text());
            return;
        }
        Optional<String> withinNode = history.flatMap(AnomalySummary::repeatedByOneNode);
        Optional<String> betweenNodes = history.flatMap(AnomalySummary::sharedByNodes);
        String origin =
                withinNode.or(() -> betweenNodes).map(fact -> ". " + fact).orElse("");
        // The node's id helps only if different nodes gave out the same id, and no node repeated one of its own.
        boolean lacksNodeId = betweenNodes.isPresent() && withinNode.isEmpty() && !omitsAdvice;
        String hint = RoundedNumbers.hint(duplicated.keySet())
                .orElse(lacksNodeId ? "put the node's own id into each id" : "");
        sentences.add(Sentences.withHint(were + " given out more than once: " + examples + origin, hint)
                .text());
    }

    /** A sentence about the first id that two nodes gave out. */
    private static Optional<String> sharedByNodes(History history) {
        Map<@Nullable Object, String> firstNodes = new LinkedHashMap<>();
        for (Op op : history) {
            if (op.isOk("generate") && history.node(op).isPresent()) {
                String node = history.node(op).orElseThrow();
                String first = firstNodes.computeIfAbsent(op.value(), id -> node);
                if (!first.equals(node)) {
                    return Optional.of(
                            "Different nodes, " + first + " and " + node + ", both gave out " + show(op.value()) + ".");
                }
            }
        }
        return Optional.empty();
    }

    /** A sentence about the first id that a single node gave out twice. */
    private static Optional<String> repeatedByOneNode(History history) {
        Set<List<@Nullable Object>> given = new LinkedHashSet<>();
        return history.clientOps()
                .filter(op -> op.isOk("generate") && history.node(op).isPresent())
                .filter(op -> !given.add(Arrays.asList(history.node(op).orElseThrow(), op.value())))
                .findFirst()
                .map(op -> history.node(op).orElseThrow() + " alone gave out " + show(op.value()) + " twice.");
    }

    private void addEchoes(List<String> sentences, boolean haveRequestsFailed) {
        Collection<?> errors = items("errors");
        if (!(errors.stream().findFirst().orElse(null) instanceof List<?> echo) || echo.size() != 4) {
            return;
        }
        // The checker compares an op without a good answer with what was sent.
        Optional<String> failure =
                Objects.equals(echo.get(1), echo.get(3)) ? new FailedOps(history).commonest("echo") : Optional.empty();
        if (failure.isEmpty()) {
            String cause = errors.size() + (errors.size() == 1 ? " response was" : " responses were")
                    + " not the echo of what was sent: sent " + show(echo.get(1)) + ", got "
                    + show(Edn.at(echo.get(3), "echo"));
            sentences.add(
                    advice(cause, "send the value of echo back as it came").text());
        } else {
            // If none succeeded, another sentence has said so.
            sentences.add(
                    haveRequestsFailed
                            ? ""
                            : Plural.of(errors.size(), "echo request") + " failed: " + failure.get() + ".");
        }
    }

    /** Adds what happened to clients. The names of the anomalies come last, for those who want to look them up. */
    private void addAnomalies(List<String> sentences, List<String> found, boolean haveRequestsFailed) {
        List<String> names = found.stream()
                .filter(name -> !name.equals(ElleKinds.EMPTY_TRANSACTION_GRAPH.storedName()))
                .toList();
        if (names.isEmpty() && !found.isEmpty()) {
            sentences.add(haveRequestsFailed ? "" : UnknownVerdict.NO_DEPENDENCIES);
        }
        if (!names.isEmpty()) {
            if (history.isPresent()) {
                FailureSentences.simplestExplanation(anomalies).ifPresent(sentences::add);
            }
            List<String> ruledOut = named(items("not"));
            sentences.add("Anomalies: " + String.join(", ", names) + "."
                    + (ruledOut.isEmpty() ? "" : " The history is " + Enumeration.none(ruledOut) + "."));
        }
    }

    private void addLinearizability(List<String> sentences) {
        Collection<?> failures = items("failures");
        if (failures.isEmpty()) {
            return;
        }
        Object first = failures.iterator().next();
        Object result = ResultMap.map(workload, "results").get(first);
        String why = history.flatMap(
                        ops -> new LinearizabilityError.Finder(ops).find(first, Edn.at(result, "linearizable")))
                .map(register -> (first == null ? "" : "Key " + show(first) + ": ") + register.words() + " ")
                .orElse("");
        sentences.add(why + "Not linearizable: the keys " + examples(failures) + ".");
    }

    private static List<String> named(Collection<?> things) {
        return things.stream()
                .map(thing -> thing instanceof Keyword name ? name.name() : show(thing))
                .sorted()
                .toList();
    }

    private static String examples(Collection<?> values) {
        return examples(values, AnomalySummary::show);
    }

    private static <T> String examples(Collection<T> values, Function<T, String> show) {
        String shown = values.stream().limit(MAX_EXAMPLES).map(show).collect(Collectors.joining(", "));
        return values.size() > MAX_EXAMPLES ? shown + " and others" : shown;
    }

    /** A value as EDN, or its beginning. */
    static String show(@Nullable Object value) {
        // A value can be as long as the file, so only its beginning is written.
        return Cut.at(Edn.excerpt(value, MAX_EXAMPLE_LENGTH), MAX_EXAMPLE_LENGTH, "...");
    }
}
