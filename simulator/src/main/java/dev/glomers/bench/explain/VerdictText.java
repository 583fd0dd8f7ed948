package dev.glomers.bench.explain;

import dev.glomers.checkers.Checks;
import dev.glomers.checkers.Explained;
import dev.glomers.checkers.ResultMap;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.text.Cut;
import dev.glomers.checkers.text.Listing;
import dev.glomers.checkers.warning.HistoryWarnings;
import dev.glomers.checkers.warning.UnsentValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Explains in words why a verdict is not valid. */
public final class VerdictText {
    /** The functions of workloads whose nodes do not have to communicate. */
    private static final List<String> ALONE = List.of("echo", "generate");

    private static final int MAX_LENGTH = 4_000;

    private final Verdict verdict;
    private final Map<?, ?> workload;
    private final Optional<Scene> scene;
    private final Optional<History> history;
    private final boolean omitsAdvice;

    private VerdictText(Verdict verdict, Optional<Scene> scene, boolean omitsAdvice) {
        this.verdict = verdict;
        this.workload = part(Checks.WORKLOAD);
        this.scene = scene;
        this.history = scene.map(Scene::historyWithNodes);
        this.omitsAdvice = omitsAdvice;
    }

    /**
     * The sentences that the checkers give, then the causes, and then a text for each further mistake. The list is
     * empty for a valid verdict.
     *
     * @param causes what the nodes' logs and messages show
     * @param areServers whether the nodes are servers or adapters, to which advice about a node's code does not apply
     */
    public static List<String> of(Verdict verdict, Optional<Scene> scene, List<String> causes, boolean areServers) {
        VerdictText text = new VerdictText(verdict, scene, areServers);
        return text.joined(() -> Stream.of(text.headlines(), causes, text.details()));
    }

    /**
     * The same if the messages have shown the cause. Only a sentence of the workload's own checker comes before it, and the
     * details give no advice, which could contradict it.
     */
    public static List<String> ofTraced(Verdict verdict, Optional<Scene> scene, List<String> causes) {
        VerdictText text = new VerdictText(verdict, scene, true);
        List<String> ofWorkload = Explained.of(text.workload).filter(any -> isBad(text.workload)).stream()
                .toList();
        return text.joined(() -> Stream.of(ofWorkload, causes, text.headlines(), text.details()));
    }

    /** Whether the results say that the nodes sent nothing to each other or to a service. */
    public static boolean hasNoServerMessages(Map<?, ?> results) {
        return Edn.at(results, "net", "servers", "msg-count") instanceof Number count && count.doubleValue() == 0;
    }

    private List<String> joined(Supplier<Stream<List<String>>> parts) {
        if (verdict.validity() == Validity.VALID) {
            return List.of();
        }
        List<String> all = parts.get()
                .flatMap(List::stream)
                .filter(sentence -> !sentence.isEmpty())
                .distinct()
                .map(sentence -> Cut.at(sentence, Listing.in(sentence).isEmpty() ? MAX_LENGTH : 2 * MAX_LENGTH, "..."))
                .toList();
        return all.isEmpty() ? List.of(withoutDetails()) : all;
    }

    /** What the checkers say themselves, beginning with the one that has the worst verdict. */
    private List<String> headlines() {
        List<String> headlines = new ArrayList<>();
        if (isBad(workload)) {
            Explained.of(workload).ifPresent(headlines::add);
        }
        if (isBad(part(Checks.AVAILABILITY))) {
            headlines.add(ResultMap.isInvalid(workload) ? headlines.size() : 0, availability());
        }
        Explained.of(part(Checks.SERVER_ERRORS))
                .ifPresent(errors -> headlines.add(ResultMap.isInvalid(workload) ? headlines.size() : 0, errors));
        Explained.of(part(Checks.STATS)).ifPresent(headlines::add);
        return headlines.isEmpty() ? Explained.of(verdict.results()).stream().toList() : headlines;
    }

    private String availability() {
        return scene.flatMap(MissedAvailability::describe)
                .orElseGet(() -> "The fraction of requests that succeeded is "
                        + AnomalySummary.show(Edn.at(part(Checks.AVAILABILITY), "ok-fraction"))
                        + ", which is less than the test requires.");
    }

    private List<String> details() {
        FailedOps failedOps = new FailedOps(history);
        List<String> details = new ArrayList<>(failedOps.unusable());
        boolean isSaidByAvailability =
                isZero(Checks.STATS, "ok-count") && isBad(part(Checks.AVAILABILITY)) && scene.isPresent();
        if (!isSaidByAvailability) {
            details.addAll(failedOps.noneSucceeded(part(Checks.STATS)));
        }
        if (!isBad(workload)) {
            return details;
        }
        // Values that came back in another form explain why others seem to be lost.
        history.flatMap(ops -> UnsentValues.remark(ops).or(() -> HistoryWarnings.onMismatchedAnswers(ops)))
                .ifPresent(details::add);
        if (details.isEmpty() && ResultMap.isInvalid(workload) && hasSilentNetwork()) {
            details.add(silentNetwork());
        }
        if (Explained.of(workload).isPresent()) {
            return details;
        }
        boolean haveRequestsFailed = isBad(part(Checks.STATS)) || isBad(part(Checks.AVAILABILITY));
        if (ResultMap.isInvalid(workload)) {
            details.addAll(new AnomalySummary(verdict, history, omitsAdvice).sentences(haveRequestsFailed));
        } else if (!haveRequestsFailed || Edn.at(workload, "error") != null) {
            // Otherwise, the failed requests are the reason why there is nothing to judge.
            UnknownVerdict.reason(workload).ifPresent(details::add);
        }
        return details;
    }

    private String withoutDetails() {
        return verdict.anomalies().isEmpty()
                ? UnknownVerdict.explain(verdict)
                : verdict.anomalies().get(0).explanation();
    }

    /** Whether nodes that had to know of each other sent nothing, not even to a service. */
    private boolean hasSilentNetwork() {
        return scene.isPresent()
                && scene.get().nodes().size() > 1
                && hasNoServerMessages(verdict.results())
                && ALONE.stream().noneMatch(scene.get().history()::has);
    }

    /** Only in virtual time does the harness see all ways in which nodes can communicate. */
    private String silentNetwork() {
        String cause = "The " + scene.orElseThrow().nodes().size() + " nodes exchanged no messages";
        boolean isVirtual = Keyword.of("virtual").equals(Edn.at(part("bench"), "clock"));
        return cause + (isVirtual ? "." : " through the engine, which does not see their sockets.");
    }

    private Map<?, ?> part(String checker) {
        return ResultMap.map(verdict.results(), checker);
    }

    private boolean isZero(Object... path) {
        return Edn.at(verdict.results(), path) instanceof Number count && count.doubleValue() == 0;
    }

    static boolean isBad(Map<?, ?> results) {
        return !results.isEmpty() && !Boolean.TRUE.equals(ResultMap.get(results, "valid?"));
    }
}
