package dev.glomers.runner.storereader;

import dev.glomers.bench.explain.Timeouts;
import dev.glomers.bench.sim.NodeProblem;
import dev.glomers.checkers.advice.Advice;
import dev.glomers.checkers.history.History;
import dev.glomers.runner.results.FailureCauses;
import dev.glomers.runner.results.LoggedCauses;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Finds the {@link LoggedCauses} in the logs of a store. */
final class LogAnalysis {
    private final TestLogs logs;
    private final HarnessLog log;

    LogAnalysis(TestLogs logs) {
        this.logs = logs;
        this.log = logs.harness();
    }

    LoggedCauses causes() {
        List<String> earlyEnds = new ArrayList<>(log.trouble().stream().toList());
        List<String> crashedNodes = new ArrayList<>();
        Set<String> explainedPanics = new LinkedHashSet<>();
        for (Crash crash : log.crashes()) {
            earlyEnds.add(crash.explain(logs));
            crashedNodes.add(crash.node());
            if (crash.isAboutTheLog(logs)) {
                explainedPanics.add(crash.node());
            }
        }
        LoggedCauses.Mutings mutings = new LoggedCauses.Mutings(
                mutings(),
                log.mutings().stream().map(MutedNode::node).toList(),
                log.mutings().stream()
                        .filter(MutedNode::isForBadLine)
                        .map(MutedNode::node)
                        .toList());
        boolean isLateStart =
                !log.crashes().isEmpty() && log.crashes().stream().allMatch(crash -> crash.isLateStart(logs));
        return new LoggedCauses(
                earlyEnds,
                crashedNodes,
                mutings,
                unmatchedReplies(),
                explainedPanics,
                isLateStart,
                log.has(HarnessLog.Fact.OF_BENCH));
    }

    private List<String> unmatchedReplies() {
        boolean hasTimedOut =
                logs.history().stream().flatMap(History::clientOps).anyMatch(Timeouts::timedOut);
        return hasTimedOut ? UnmatchedReplies.describe(logs.journal()) : List.of();
    }

    /** One warning for each mistake for which Maelstrom muted nodes. */
    private List<String> mutings() {
        Map<NodeProblem, MutedNode> muted = new LinkedHashMap<>();
        for (MutedNode logged : log.mutings()) {
            MutedNode explained = logs.scene()
                    .map(scene -> new LateReplies(scene).explained(logged, log.secondsOfTest(logged.seconds())))
                    .orElse(logged);
            muted.put(explained.problem(), explained);
        }
        List<String> all = new ArrayList<>();
        for (List<NodeProblem> group : NodeProblem.groups(List.copyOf(muted.keySet()))) {
            MutedNode first = Objects.requireNonNull(muted.get(group.get(0)));
            all.add(
                    group.size() == 1
                            ? first.describe(when(first))
                            : Advice.more(NodeProblem.warning(group).text(), FailureCauses.MUTING_CONSEQUENCE));
        }
        return all;
    }

    private String when(MutedNode muted) {
        boolean isSilent = log.crashes().stream()
                .anyMatch(crash ->
                        crash.kind() == Crash.Kind.NO_INIT && crash.node().equals(muted.node()));
        return isSilent ? " before it answered init" : log.when(muted.seconds());
    }
}
