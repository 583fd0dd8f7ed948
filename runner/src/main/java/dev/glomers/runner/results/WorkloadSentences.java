package dev.glomers.runner.results;

import dev.glomers.checkers.Anomaly;
import dev.glomers.checkers.AnomalyKind;
import dev.glomers.checkers.Checks;
import dev.glomers.checkers.CounterChecker;
import dev.glomers.checkers.EchoChecker;
import dev.glomers.checkers.Ranges;
import dev.glomers.checkers.SetChecker;
import dev.glomers.checkers.SetFullChecker;
import dev.glomers.checkers.UniqueIdsChecker;
import dev.glomers.checkers.advice.Advice;
import dev.glomers.checkers.advice.Cut;
import dev.glomers.checkers.advice.Plural;
import dev.glomers.checkers.advice.RoundedNumbers;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.elle.ElleKinds;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.linearizable.Linearizability;
import dev.glomers.checkers.linearizable.LinearizabilityError;
import dev.glomers.checkers.stored.StoredResults;
import dev.glomers.checkers.workload.FailureSentences;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Summarizes the anomalies of a workload whose results have no explanation of their own, as with Maelstrom's workloads.
 * The kinds of the anomalies decide what is said, and the results supply the totals.
 */
final class WorkloadSentences {
    private static final int MAX_EXAMPLES = 5;

    private final EdnMap results;
    private final EdnMap workload;
    private final Optional<History> history;
    private final List<Anomaly> anomalies;
    private final boolean areServers;

    /** @param areServers whether the nodes are servers, to which advice about the code of a node does not apply */
    WorkloadSentences(EdnMap results, Optional<History> history, boolean areServers) {
        this.results = results;
        this.workload = results.map(Checks.WORKLOAD);
        this.history = history;
        this.areServers = areServers;
        this.anomalies = StoredResults.anomalies(
                Edn.map(Checks.WORKLOAD, workload.entries()), Map.of(), history.orElse(new History(List.of())));
    }

    List<String> sentences() {
        List<String> sentences = new ArrayList<>();
        if (has(SetChecker.LOST_ELEMENT)) {
            sentences.add(lostElements());
        }
        if (has(UniqueIdsChecker.DUPLICATE_ID) || has(SetFullChecker.DUPLICATE_VALUE)) {
            addDuplicates(sentences);
        }
        if (has(EchoChecker.WRONG_ECHO)) {
            addEchoes(sentences);
        }
        if (has(CounterChecker.WRONG_SUM)) {
            Collection<?> finalReads = workload.items("final-reads");
            sentences.add("The final reads gave " + examples(finalReads) + "; acceptable is "
                    + Ranges.describe(workload.items("acceptable")) + excess(finalReads) + ".");
        }
        // Elle also names kinds in a verdict that is unknown, and therefore has no anomalies.
        addAnomalies(sentences, named(workload.items("anomaly-types")));
        addAnomalies(sentences, named(workload.items("bad-error-types")));
        if (has(Linearizability.NONLINEARIZABLE)) {
            addLinearizability(sentences);
        }
        return sentences;
    }

    private boolean has(AnomalyKind kind) {
        return anomalies.stream().anyMatch(anomaly -> anomaly.kind().equals(kind));
    }

    /** Leaves out the fix if the nodes are servers. */
    private Advice advice(String cause, String fixInNode) {
        return new Advice(cause, areServers ? "" : fixInNode);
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

    /** What to say if there is no other sentence. */
    String withoutDetails() {
        if (history.isPresent() && !anomalies.isEmpty() && !has(AnomalyKind.UNNAMED)) {
            return anomalies.get(0).explanation();
        }
        if (workload.number("attempt-count").isPresent()
                && workload.number("stable-count").orElse(0) == 0) {
            return "No read returned any element, so the checker can't tell whether elements were lost.";
        }
        return "The workload's checker " + (workload.valid().isPresent() ? "rejects the history." : "could not tell.");
    }

    private String lostElements() {
        long lost = Math.round(
                workload.number("lost-count").orElse(workload.items("lost").size()));
        // The checker "set" writes them as Jepsen's does: "#{3 7..9}"
        String which = workload.get("lost") instanceof String runs
                ? Cut.at(runs.replaceAll("[#{}]", "").replace(" ", ", "), Explanation.MAX_EXAMPLE_LENGTH, "...")
                : examples(workload.items("lost"));
        return lost + (lost == 1 ? " element was " : " elements were ") + "acknowledged and then lost: " + which + ".";
    }

    private void addDuplicates(List<String> sentences) {
        Map<?, ?> duplicated = workload.map("duplicated").entries();
        if (duplicated.isEmpty()) {
            return;
        }
        long number = Math.round(workload.number("duplicated-count").orElse(duplicated.size()));
        String examples = examples(
                duplicated.entrySet(),
                entry -> Explanation.show(entry.getKey()) + " (" + Explanation.show(entry.getValue()) + " times)");
        String were = number + (number == 1 ? " value was" : " values were");
        if (has(SetFullChecker.DUPLICATE_VALUE)) {
            sentences.add(advice(
                            were + " shown more than once by one read: " + examples,
                            "keep values in a set, not in a list")
                    .text());
            return;
        }
        String cause = were + " given out more than once";
        String fix = "give out each only once on all nodes together, for example with the node's id in it";
        // The node's id would not make these ids unique.
        Optional<Advice> withinNode = history.flatMap(WorkloadSentences::repeatedByOneNode)
                .map(fact -> new Advice(cause + ": " + examples + ". " + fact, ""));
        sentences.add(RoundedNumbers.advice(duplicated.keySet(), cause, examples)
                .or(() -> withinNode)
                .orElseGet(() -> advice(cause + ": " + examples, fix))
                .text());
    }

    /** A sentence about the first id that a single node gave out twice. */
    private static Optional<String> repeatedByOneNode(History history) {
        Set<List<@Nullable Object>> given = new HashSet<>();
        return history.clientOps()
                .filter(op -> op.isOk("generate") && history.node(op).isPresent())
                .filter(op -> !given.add(Arrays.asList(history.node(op).orElseThrow(), op.value())))
                .findFirst()
                .map(op ->
                        history.node(op).orElseThrow() + " alone gave out " + Explanation.show(op.value()) + " twice.");
    }

    private void addEchoes(List<String> sentences) {
        Collection<?> errors = workload.items("errors");
        if (!(errors.stream().findFirst().orElse(null) instanceof List<?> echo) || echo.size() != 4) {
            return;
        }
        // The checker compares an op without a good answer with what was sent.
        Optional<String> failure =
                Objects.equals(echo.get(1), echo.get(3)) ? new FailedOps(history).commonest("echo") : Optional.empty();
        if (failure.isEmpty()) {
            String cause = errors.size() + (errors.size() == 1 ? " response was" : " responses were")
                    + " not the echo of what was sent: sent " + Explanation.show(echo.get(1)) + ", got "
                    + Explanation.show(EdnMap.of(echo.get(3)).get("echo"));
            sentences.add(
                    advice(cause, "send the value of echo back as it came").text());
        } else {
            // If none succeeded, another sentence has said so.
            sentences.add(
                    Explanation.isBad(results.map("stats"))
                            ? ""
                            : Plural.of(errors.size(), "echo request") + " failed: " + failure.get() + ".");
        }
    }

    /** Adds what happened to clients. The names of the anomalies come last, for those who want to look them up. */
    private void addAnomalies(List<String> sentences, List<String> found) {
        List<String> names = found.stream()
                .filter(name -> !name.equals(ElleKinds.EMPTY_TRANSACTION_GRAPH.storedName()))
                .toList();
        if (names.isEmpty() && !found.isEmpty()) {
            // If requests failed, another sentence has given the reason.
            boolean isTold = Explanation.isBad(results.map("stats")) || Explanation.isBad(results.map("availability"));
            sentences.add(isTold ? "" : "No transaction depended on another one, so the checker had nothing to judge.");
        }
        if (!names.isEmpty()) {
            if (history.isPresent()) {
                FailureSentences.simplestExplanation(anomalies).ifPresent(sentences::add);
            }
            List<String> ruledOut = named(workload.items("not"));
            sentences.add("Anomalies: " + String.join(", ", names) + "."
                    + (ruledOut.isEmpty() ? "" : " The history is " + Enumeration.none(ruledOut) + "."));
        }
    }

    private void addLinearizability(List<String> sentences) {
        Collection<?> failures = workload.items("failures");
        if (failures.isEmpty()) {
            return;
        }
        Object first = failures.iterator().next();
        Object result = workload.map("results").entries().get(first);
        String why = history.flatMap(ops -> new LinearizabilityError.Finder(ops)
                        .find(first, EdnMap.of(result).get("linearizable")))
                .map(register ->
                        (first == null ? "" : "Key " + Explanation.show(first) + ": ") + register.words() + " ")
                .orElse("");
        sentences.add(why + "Not linearizable: the keys " + examples(failures) + ".");
    }

    private static List<String> named(Collection<?> things) {
        return things.stream().map(EdnMap::name).sorted().toList();
    }

    private static String examples(Collection<?> values) {
        return examples(values, Explanation::show);
    }

    private static <T> String examples(Collection<T> values, Function<T, String> show) {
        String shown = values.stream().limit(MAX_EXAMPLES).map(show).collect(Collectors.joining(", "));
        return values.size() > MAX_EXAMPLES ? shown + " and others" : shown;
    }
}
