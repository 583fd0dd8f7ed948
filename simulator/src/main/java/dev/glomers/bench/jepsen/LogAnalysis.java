package dev.glomers.bench.jepsen;

import dev.glomers.bench.explain.LoggedErrors;
import dev.glomers.bench.explain.SilentNodes;
import dev.glomers.bench.result.TestEvidence;
import dev.glomers.bench.sim.NodeProblem;
import dev.glomers.bench.support.store.WarningsFile;
import dev.glomers.bench.workload.Timeouts;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.checkers.text.Warning;
import dev.glomers.checkers.text.Warning.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the warnings about nodes in the logs of a store. */
final class LogAnalysis {
    private static final Keyword INIT_FAILED = Keyword.of("init-failed");

    private final TestLogs logs;
    private final HarnessLog log;

    /** The warnings that our bench wrote to the store. Maelstrom writes none. */
    private final List<Warning> events;

    LogAnalysis(TestLogs logs) {
        this.logs = logs;
        this.log = logs.harness();
        this.events = logs.store().flatMap(WarningsFile::read).orElseGet(log::warningsOfEarlierBench);
    }

    /** The warnings that can explain others come first. */
    List<Warning> warnings(TestEvidence evidence) {
        List<Warning> all = new ArrayList<>(events);
        log.trouble().ifPresent(trouble -> all.add(new Warning(Kind.CRASH, "", trouble)));
        Set<String> crashed = new LinkedHashSet<>(nodesWith(events, EnumSet.of(Kind.CRASH, Kind.LATE_START)));
        for (Crash crash : log.crashes()) {
            all.add(new Warning(
                    crash.isLateStart(logs) ? Kind.LATE_START : Kind.CRASH, crash.node(), crash.explain(logs)));
            if (crash.isAboutTheLog(logs)) {
                crashed.add(crash.node());
            }
        }
        all.addAll(mutings());
        all.addAll(failedRestarts(crashed));
        List<String> unmatched = unmatchedReplies();
        unmatched.forEach(text -> all.add(new Warning(Kind.MISTAKE, "", text)));
        all.addAll(LoggedErrors.of(logs.nodes().panics(), crashed, evidence.areServers()));
        if (unmatched.isEmpty() && logs.scene().isPresent()) {
            Set<String> known = new LinkedHashSet<>(nodesWith(all, EnumSet.range(Kind.REAL_CLOCK, Kind.TIMEOUTS)));
            known.addAll(mutedNodes());
            known.addAll(evidence.muted());
            known.addAll(logs.nodes().panics().keySet());
            all.addAll(SilentNodes.of(
                    logs.scene().get(), known, log.has(HarnessLog.Fact.OF_BENCH), evidence.areServers()));
        }
        all.removeIf(warning -> warning.text().isEmpty() || warning.kind() == Kind.OUT_OF_MEMORY);
        all.sort(Comparator.comparing(Warning::kind));
        return all;
    }

    boolean isOutOfMemory() {
        return log.has(HarnessLog.Fact.OUT_OF_MEMORY)
                || !nodesWith(events, EnumSet.of(Kind.OUT_OF_MEMORY)).isEmpty();
    }

    List<String> mutedNodes() {
        return muted(muting -> true);
    }

    List<String> nodesWithBadLines() {
        return muted(MutedNode::isForBadLine);
    }

    private List<String> muted(Predicate<MutedNode> isWanted) {
        Stream<String> byMaelstrom = log.mutings().stream().filter(isWanted).map(MutedNode::node);
        return Stream.concat(nodesWith(events, EnumSet.of(Kind.MUTED)).stream(), byMaelstrom)
                .distinct()
                .toList();
    }

    private static List<String> nodesWith(List<Warning> warnings, Set<Kind> kinds) {
        return warnings.stream()
                .filter(warning -> kinds.contains(warning.kind()))
                .map(Warning::node)
                .toList();
    }

    private List<String> unmatchedReplies() {
        boolean hasTimedOut =
                logs.history().stream().flatMap(History::clientOps).anyMatch(Timeouts::timedOut);
        boolean hasFaults = logs.history().stream().anyMatch(History::hasEffectiveFaults);
        return hasTimedOut ? UnmatchedReplies.describe(logs::readSent, hasFaults) : List.of();
    }

    /** Our patch records these only in the history. The bench writes warnings of its own. */
    private List<Warning> failedRestarts(Set<String> crashed) {
        if (log.has(HarnessLog.Fact.OF_BENCH)) {
            return List.of();
        }
        Sentences cause = new Sentences("it did not answer init with init_ok, so it was killed again", "");
        List<NodeProblem> problems = logs.history().stream()
                .flatMap(history -> history.nemesisOps().stream())
                .flatMap(op -> EdnMap.of(op.value()).entries().entrySet().stream())
                .filter(result -> INIT_FAILED.equals(result.getValue()))
                .map(result -> String.valueOf(result.getKey()))
                .filter(node -> !crashed.contains(node))
                .map(node -> new NodeProblem(NodeProblem.Type.RESTART_FAILED, node, cause))
                .toList();
        return NodeProblem.groups(problems).stream()
                .map(group -> NodeProblem.warning(group))
                .toList();
    }

    /** One warning for each mistake for which Maelstrom muted nodes. */
    private List<Warning> mutings() {
        Map<NodeProblem, MutedNode> muted = new LinkedHashMap<>();
        for (MutedNode logged : log.mutings()) {
            MutedNode explained = logs.scene()
                    .map(scene -> new LateReplies(scene).explained(logged, log.secondsOfTest(logged.seconds())))
                    .orElse(logged);
            muted.put(explained.problem(), explained);
        }
        List<Warning> all = new ArrayList<>();
        for (List<NodeProblem> group : NodeProblem.groups(List.copyOf(muted.keySet()))) {
            MutedNode first = Objects.requireNonNull(muted.get(group.get(0)));
            String text = group.size() == 1
                    ? first.describe(when(first))
                    : NodeProblem.warning(group).text();
            all.add(new Warning(Kind.MUTED, first.node(), text));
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
