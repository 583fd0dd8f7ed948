package dev.glomers.bench.hunt.shrink;

import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.scenario.Event;
import dev.glomers.bench.scenario.MessageRule;
import dev.glomers.bench.session.Status;
import dev.glomers.bench.session.TestResult;
import dev.glomers.bench.session.recording.Recording;
import dev.glomers.checkers.history.ClientAssignment;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.RepeatedReads;
import dev.glomers.checkers.picture.Finding;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** What the run before any shrinking says about its failure: which ops prove it, and which messages were late. */
record OriginalRun(TestPlan plan, TestResult result, Recording recording) {
    /** The rule for all messages that need no special delay: they take half a millisecond. */
    static final MessageRule PROMPT = MessageRule.forAll(500_000);

    /** A message that takes longer than this counts as late. */
    static final long LATE_NANOS = 50_000_000;

    /** Whether a node crashed or hangs, so that the requests to that node may be enough. */
    boolean hasLostNode() {
        return result.status() == Status.CRASHED || result.status() == Status.HUNG;
    }

    /** The ops of each finding that has some, the clearest finding first. */
    List<List<Op>> blamed() {
        return result.blamed().stream()
                .map(Finding::ops)
                .filter(ops -> !ops.isEmpty())
                .toList();
    }

    /** Whether an event, which still has its original client and time, began one of these ops. */
    boolean isBegunBy(Event event, Collection<Op> ops) {
        ClientAssignment clients = plan.clients();
        History history = result.historyOrEmpty();
        return ops.stream()
                .filter(op -> event.client() == clients.clientOf(op.process()))
                .anyMatch(op -> RepeatedReads.isRepetition(op)
                        ? event.f().equals(op.f()) && RepeatedReads.isFinal(event.extra())
                        : event.timeNanos() == history.invocation(op).orElse(op).timeNanos());
    }

    /** Rules that select the messages with at least this delay by their times, and make all others prompt. */
    List<MessageRule> late(long slackNanos, long minNanos) {
        List<MessageRule> rules = new ArrayList<>(recording.lateMessages(minNanos, slackNanos));
        rules.add(PROMPT);
        return rules;
    }
}
