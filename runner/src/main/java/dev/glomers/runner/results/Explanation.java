package dev.glomers.runner.results;

import dev.glomers.bench.session.TestEvidence;
import dev.glomers.checkers.Explained;
import dev.glomers.checkers.advice.Advice;
import dev.glomers.checkers.advice.Cut;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.remark.Remarks;
import dev.glomers.checkers.remark.UnsentValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Explains in words why the results of a test are not valid. */
final class Explanation {
    /** The functions of workloads whose nodes do not have to communicate. */
    private static final List<String> ALONE = List.of("echo", "generate");

    private static final int MAX_LENGTH = 4_000;
    static final int MAX_EXAMPLE_LENGTH = 120;

    private final EdnMap results;
    private final EdnMap workload;
    private final Optional<Scene> scene;
    private final Optional<History> history;
    private final FailedOps failedOps;
    private final int nodes;
    /**
     * Whether the nodes are known to be servers or adapters, to which advice about the code of a node does not apply.
     */
    private final boolean areServers;

    /** @param nodes the number of nodes; the largest integer if it is unknown */
    Explanation(EdnMap results, Optional<Scene> scene, int nodes) {
        this.results = results;
        this.workload = results.map("workload");
        this.scene = scene;
        this.history = scene.map(known -> known.history().withClients(known.clients()));
        this.failedOps = new FailedOps(history);
        this.nodes = nodes;
        this.areServers =
                TestEvidence.in(results.entries()).orElse(TestEvidence.NONE).areServers();
    }

    /**
     * A sentence for each mistake; empty for a valid test. The sentence that a checker gives comes first.
     *
     * @param causes what the logs and the messages show, which comes next; may be empty
     */
    String text(String causes) {
        if (results.valid().orElse(false)) {
            return "";
        }
        String headline = headline().orElse("");
        String details = Cut.at(sentences(!headline.isEmpty()).stream().reduce("", Advice::more), MAX_LENGTH, "...");
        String rest = Advice.more(causes, details);
        // A headline without a fix of its own leaves the second line to the fix that follows.
        boolean isOneLine =
                !headline.isEmpty() && !rest.isEmpty() && headline.lines().count() == 1;
        return isOneLine ? Advice.sentence(headline) + " " + rest : Advice.more(headline, rest);
    }

    /** What the checker with the worst verdict says about it. */
    private Optional<String> headline() {
        Optional<String> ofWorkload = isBad(workload) ? Explained.of(workload.entries()) : Optional.empty();
        Optional<String> ofAvailability =
                isBad(results.map("availability")) ? Optional.of(availability()) : Optional.empty();
        Optional<String> ofStats = Explained.of(results.map("stats").entries());
        Stream<Optional<String>> all = workload.valid().isPresent()
                ? Stream.of(ofWorkload, ofAvailability, ofStats)
                : Stream.of(ofAvailability, ofWorkload, ofStats);
        String text = all.flatMap(Optional::stream).reduce("", Advice::more);
        return text.isEmpty() ? Explained.of(results.entries()) : Optional.of(Cut.at(text, MAX_LENGTH, "..."));
    }

    private String availability() {
        return scene.flatMap(MissedAvailability::describe)
                .orElseGet(() -> "The fraction of requests that succeeded is "
                        + show(results.map("availability").get("ok-fraction"))
                        + ", which is less than the test requires.");
    }

    private List<String> sentences(boolean hasHeadline) {
        List<String> sentences = new ArrayList<>();
        Optional<String> missing = MissingTools.describe(results);
        missing.ifPresent(sentences::add);
        sentences.addAll(failedOps.unusable(results));
        boolean isNoneOk = results.map("stats").number("ok-count").orElse(1) == 0;
        if (!isNoneOk || !isBad(results.map("availability")) || scene.isEmpty()) {
            sentences.addAll(failedOps.noneSucceeded(results.map("stats")));
        }
        if (isBad(workload)) {
            // Values that came back in another form explain why others seem to be lost.
            history.flatMap(ops -> UnsentValues.remark(ops).or(() -> Remarks.onMismatchedAnswers(ops)))
                    .ifPresent(sentences::add);
            if (sentences.isEmpty() && workload.valid().isPresent() && hasSilentNetwork()) {
                sentences.add(silentNetwork());
            }
            if (Explained.of(workload.entries()).isEmpty()) {
                sentences.addAll(workload(missing.isPresent()));
            }
        }
        error(results).ifPresent(sentences::add);
        if (sentences.isEmpty() && !hasHeadline) {
            // If nothing else is known, name the invalid parts.
            String names = results.entries().entrySet().stream()
                    .filter(entry -> entry.getValue() instanceof Map<?, ?>)
                    .filter(entry -> !EdnMap.of(entry.getValue()).valid().orElse(false))
                    .map(entry -> EdnMap.name(entry.getKey()))
                    .sorted()
                    .collect(Collectors.joining(", "));
            sentences.add(names.isEmpty() ? "The results do not say why." : "Not valid: " + names + ".");
        }
        return sentences;
    }

    /** Only in virtual time does the harness see all ways in which nodes can communicate. */
    private String silentNetwork() {
        String cause = "The " + nodes + " nodes exchanged no messages";
        if (!Keyword.of("virtual").equals(results.map("bench").get("clock"))) {
            return cause + " through the harness, which does not see their sockets.";
        }
        String fix = areServers ? "" : "tell the other nodes, or keep the data in an auxiliary node such as lin-kv";
        return new Advice(cause, fix).text();
    }

    /** Whether nodes that had to know of each other sent nothing, not even to a service. */
    private boolean hasSilentNetwork() {
        return nodes > 1
                && nodes < Integer.MAX_VALUE
                && results.map("net").map("servers").number("msg-count").orElse(1) == 0
                && history.filter(ops -> ALONE.stream().noneMatch(ops::has)).isPresent();
    }

    static boolean isBad(EdnMap result) {
        return !result.entries().isEmpty() && !result.valid().orElse(false);
    }

    /** @param isExplained whether a missing tool explains errors of the checker */
    private List<String> workload(boolean isExplained) {
        WorkloadSentences ofAnomalies = new WorkloadSentences(results, history, areServers);
        List<String> sentences = new ArrayList<>(ofAnomalies.sentences());
        if (!isExplained) {
            error(workload).or(this::errorOfAKey).ifPresent(sentences::add);
            if (sentences.isEmpty()) {
                sentences.add(ofAnomalies.withoutDetails());
            }
        }
        return sentences;
    }

    /** For a workload with a result for each key: {@code :results {2 {:linearizable {:error ...}}}}. */
    private Optional<String> errorOfAKey() {
        return workload.map("results").entries().values().stream()
                .flatMap(key -> EdnMap.of(key).entries().values().stream())
                .flatMap(checker -> error(EdnMap.of(checker)).stream())
                .findFirst();
    }

    private static Optional<String> error(EdnMap results) {
        return Optional.ofNullable(results.get("error"))
                .filter(error -> !error.equals(results.get(Explained.KEY)))
                // Our checkers add no trace if the history is the reason. Jepsen's add one, or write a text.
                .map(error -> (error instanceof Map<?, ?> && !EdnMap.of(error).has("trace")
                                ? "The history can't be judged: "
                                : "The checker failed: ")
                        + Advice.sentence(firstLine(error)));
    }

    /** The first line of a text, or of an exception as data: its message, or its class. */
    private static String firstLine(Object error) {
        EdnMap exception = EdnMap.of(error);
        String text = error instanceof String string
                ? string
                : exception.get("cause") instanceof String cause && !cause.isBlank()
                        ? cause
                        : exception.ofException("type").map(Explanation::show).orElseGet(() -> show(error));
        return text.lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .findFirst()
                .orElse("no reason given");
    }

    /** A value as EDN, or its beginning. */
    static String show(@Nullable Object value) {
        // A value can be as long as the file, so only its beginning is written.
        return Cut.at(Edn.excerpt(value, MAX_EXAMPLE_LENGTH), MAX_EXAMPLE_LENGTH, "...");
    }
}
