package dev.glomers.bench.regression;

import dev.glomers.bench.explain.compat.FormerSignatures;
import dev.glomers.bench.result.FailureKind;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.scenario.Event;
import dev.glomers.bench.scenario.MessageRule;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.session.Session;
import dev.glomers.bench.session.SessionObserver;
import dev.glomers.bench.session.SessionSetup;
import dev.glomers.bench.session.recording.Recording;
import dev.glomers.bench.workload.Timeouts;
import dev.glomers.checkers.AnomalyKind;
import dev.glomers.checkers.FaultFreePeriods;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * One run of a kept scenario, or of a variation.
 *
 * @param effective the lines that had an effect; empty for a test with random ops
 */
record Trial(Variation test, TestResult outcome, Optional<Scenario> effective) {
    /** A fix may refuse a request on purpose. {@link #departures} warns of that in a way that the file can turn off. */
    static final SessionObserver OWN_WARNINGS = new SessionObserver() {
        @Override
        public void prepare(SessionSetup setup) {
            setup.ignoreUnservedRequests();
        }
    };

    static Trial of(Variation test) {
        Recording recording = new Recording().withAllWarnings();
        return of(test, Session.run(test.plan(), test.scenario(), recording, OWN_WARNINGS), recording);
    }

    static Trial of(Variation test, TestResult outcome, Recording recording) {
        return new Trial(test, outcome, test.scenario().map(given -> recording.effectiveScenario()));
    }

    FailureKind failure() {
        return FailureKind.of(outcome);
    }

    /** Whether the run has this failure, perhaps beside others. */
    boolean shows(String bug) {
        FailureKind failure = failure();
        List<String> kinds =
                failure.anomalies().keySet().stream().map(AnomalyKind::name).toList();
        return failure.signatures().stream().anyMatch(each -> each.isSameAfterEdits(bug))
                || FormerSignatures.names(bug, failure.toString(), kinds);
    }

    /** Whether a node crashed, hung or gave a wrong response. Missing responses only mean that a scenario did not play. */
    boolean hasFailed() {
        return failure().isFailure()
                && !failure().isOnlyMissingReplies()
                && !failure().isUnanswered();
    }

    /** The lines of the scenario whose ops succeeded. */
    SortedSet<Integer> succeeded() {
        History history = outcome.historyOrEmpty();
        Map<Integer, Deque<Op>> byClient = new TreeMap<>();
        history.clientOps().filter(op -> op.type() == OpType.INVOKE).forEach(op -> {
            byClient.computeIfAbsent(test.plan().clients().clientOf(op.process()), client -> new ArrayDeque<>())
                    .add(op);
        });
        SortedSet<Integer> lines = new TreeSet<>();
        // Each client invokes its events in their order.
        for (Event event : effective.map(Scenario::events).orElse(List.of())) {
            Op invocation =
                    byClient.getOrDefault(event.client(), new ArrayDeque<>()).poll();
            if (invocation != null && history.end(invocation) == OpType.OK) {
                lines.add(event.line());
            }
        }
        return lines;
    }

    /** The requests that have succeeded in these lines, and that now never do, although no fault or timeout explains it. */
    SortedSet<String> rejected(Set<Integer> succeededBefore) {
        History history = outcome.historyOrEmpty();
        SortedSet<String> requests = test.scenario().map(Scenario::events).orElse(List.of()).stream()
                .filter(event -> succeededBefore.contains(event.line()))
                .map(Event::f)
                .collect(Collectors.toCollection(TreeSet::new));
        requests.retainAll(FaultFreePeriods.functions(history));
        history.clientOps()
                .filter(op -> op.type() == OpType.OK || Timeouts.timedOut(op))
                .forEach(op -> requests.remove(op.f()));
        return requests;
    }

    /** The lines of the rules that matched no message. */
    SortedSet<Integer> idleRules() {
        SortedSet<Integer> lines = new TreeSet<>();
        test.scenario().ifPresent(script -> script.messages().forEach(rule -> lines.add(rule.line())));
        effective.ifPresent(
                script -> script.messages().stream().map(MessageRule::line).forEach(lines::remove));
        return lines;
    }

    /**
     * Says for each line that no longer does what it did, how it differs.
     *
     * @param succeededBefore the lines whose ops succeeded when the scenario was kept
     */
    SortedMap<Integer, String> departures(Set<Integer> succeededBefore) {
        SortedMap<Integer, String> departures = new TreeMap<>();
        Set<Integer> played = new TreeSet<>();
        effective.ifPresent(script -> script.events().forEach(event -> played.add(event.line())));
        Set<Integer> succeeded = succeeded();
        for (Event event : test.scenario().map(Scenario::events).orElse(List.of())) {
            String location = " in line " + event.line();
            if (!played.contains(event.line())) {
                departures.put(
                        event.line(),
                        event.isPreemption()
                                ? "the preemption" + location + " never happens"
                                : "the " + event.f() + location + " is left out");
            } else if (!event.isFault()
                    && succeededBefore.contains(event.line())
                    && !succeeded.contains(event.line())) {
                departures.put(event.line(), "the " + event.f() + location + " no longer succeeds");
            }
        }
        idleRules().forEach(line -> departures.put(line, "the rule in line " + line + " matches no message"));
        return departures;
    }
}
