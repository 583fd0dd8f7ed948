package dev.glomers.bench.session;

import dev.glomers.bench.explain.Timeouts;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.process.inspection.StoppedProcess;
import dev.glomers.bench.process.tracer.TracedNode;
import dev.glomers.bench.sim.NodeNames;
import dev.glomers.bench.sim.TestNode;
import dev.glomers.bench.sim.TestNode.NodeFailure;
import dev.glomers.bench.stacks.Stacks;
import dev.glomers.bench.stacks.Suspects;
import dev.glomers.checkers.advice.Advice;
import dev.glomers.checkers.advice.Warning;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.picture.Scene;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Explains with their stacks why nodes do not answer. It looks at them when the test is over but they still exist, so
 * it changes neither the history nor the verdict.
 */
final class Hangs {
    // These two limits bound the time that the explanation takes.
    private static final int MAX_NODES = 8;
    private static final int MAX_PROCESSES = 64;

    private final Cluster cluster;
    private final SessionRecorder recorder;
    private int inspectedNodes;

    /** @param sentences name the node and its suspects */
    private record Hang(String node, String sentences, Suspects suspects, String whereStacksAre) {}

    Hangs(Cluster cluster, SessionRecorder recorder) {
        this.cluster = cluster;
        this.recorder = recorder;
    }

    /** Warns of the nodes that hang at the end of this history. */
    void report(History history) throws IOException {
        TestPlan plan = cluster.plan();
        if (!plan.hasProcesses() || history.clientOps().noneMatch(Timeouts::timedOut)) {
            return;
        }
        Scene scene = new Scene(plan.workload().name(), "", plan.nodes(), plan.clients(), Fault.kinds(), history);
        List<UnansweredRequests> silences = UnansweredRequests.in(scene).stream()
                .filter(silence -> isResponsible(cluster.node(silence.node())))
                .toList();
        List<Hang> hangs = new ArrayList<>();
        for (UnansweredRequests silence : silences) {
            explain(silence).ifPresent(hangs::add);
        }
        if (hangs.isEmpty() && !silences.isEmpty()) {
            // A node may wait for one that serves no client, such as its database.
            for (String other : plan.nodes()) {
                if (silences.stream().noneMatch(silence -> silence.node().equals(other))) {
                    explainByOther(silences.get(0), other).ifPresent(hangs::add);
                }
            }
        }
        warn(hangs, remainingFault(scene));
    }

    /** The stacks are from the end of the test, when a thread may be waiting only because of a fault. */
    private static String remainingFault(Scene scene) {
        return scene.faultIntervals().stream()
                .filter(interval -> interval.stop().isEmpty())
                .findFirst()
                .map(interval -> "The fault " + interval.fault().name() + " was active when the stacks were read.")
                .orElse("");
    }

    /** A node that is paused, muted or down has another reason for its silence. */
    private static boolean isResponsible(TestNode node) {
        return node.isRunning() && node.canSend() && !node.isPaused();
    }

    private Optional<Hang> explain(UnansweredRequests silence) throws IOException {
        Stacks stacks = stacksOf(silence.node());
        String sentences = silence.sentence();
        Suspects suspects = Suspects.blockedOrRunning(stacks);
        boolean isWhollySilent = silence.function().isEmpty();
        if (suspects.isEmpty() && isWhollySilent && stacks.processes().size() < MAX_PROCESSES) {
            sentences += " None of its threads waits for input.";
            suspects = Suspects.notListening(stacks);
        }
        String where = isWhollySilent || !suspects.isEmpty() ? keep(silence.node(), stacks) : "";
        return suspects.isEmpty()
                ? Optional.empty()
                : Optional.of(new Hang(silence.node(), sentences + " " + suspects.sentences(), suspects, where));
    }

    private Optional<Hang> explainByOther(UnansweredRequests silence, String other) throws IOException {
        Stacks stacks = stacksOf(other);
        Suspects suspects = Suspects.blocked(stacks);
        String sentences = silence.sentence() + " On " + other + ": " + suspects.sentences();
        return suspects.isEmpty()
                ? Optional.empty()
                : Optional.of(new Hang(other, sentences, suspects, keep(other, stacks)));
    }

    /** Nodes that hang in the same places share a warning. */
    private void warn(List<Hang> hangs, String remainingFault) {
        List<Hang> remaining = new ArrayList<>(hangs);
        while (!remaining.isEmpty()) {
            Hang first = remaining.remove(0);
            List<Hang> alike = remaining.stream()
                    .filter(hang -> hang.suspects.isLike(first.suspects))
                    .toList();
            remaining.removeAll(alike);
            String others = alike.isEmpty()
                    ? ""
                    : NodeNames.subject(alike.stream().map(Hang::node).toList())
                            + (alike.size() == 1 ? " stands" : " stand") + " at the same lines.";
            Advice advice = new Advice(
                    first.sentences, "", Advice.more(Advice.more(others, remainingFault), first.whereStacksAre));
            cluster.warnings().acceptAfterEnd(new Warning(Warning.Kind.HANG, first.node, advice));
        }
    }

    /** Adds the suspects to the failure of a node that did not become ready. */
    NodeFailure explain(NodeFailure failure) throws IOException {
        Warning warning = failure.warning();
        Stacks stacks = stacksOf(warning.node());
        Suspects suspects = Suspects.blockedOrRunning(stacks);
        if (suspects.isEmpty()) {
            return failure;
        }
        Advice advice = warning.advice();
        String cause = Advice.sentence(advice.cause()) + " " + suspects.sentences();
        // The usual fixes are for a node that has read the request.
        String fix = Suspects.notListening(stacks).isEmpty() ? advice.fix() : "";
        String evidence = Advice.more(advice.evidence(), keep(warning.node(), stacks));
        return failure.with(new Warning(warning.kind(), warning.node(), new Advice(cause, fix, evidence)));
    }

    /** Adds where a node computes without end. */
    EndlessNodes explain(EndlessNodes endless) throws IOException {
        Stacks stacks = stacksOf(endless.node());
        Suspects suspects = Suspects.running(stacks);
        return suspects.isEmpty() ? endless : endless.with(suspects.sentences(), stacks, keep(endless.node(), stacks));
    }

    /** Has no processes if the node does not run under the tracer. */
    private Stacks stacksOf(String id) {
        List<StoppedProcess> processes = Optional.ofNullable(cluster.nodes().get(id))
                .filter(node -> isResponsible(node) && !Thread.currentThread().isInterrupted())
                .flatMap(TestNode::running)
                .filter(node -> node instanceof TracedNode && ++inspectedNodes <= MAX_NODES)
                .map(node -> ((TracedNode) node).inspect())
                .orElse(List.of());
        return Stacks.read(processes.stream().limit(MAX_PROCESSES).toList());
    }

    /** Returns a sentence that says where the stacks are, or an empty text if the test has no store. */
    private String keep(String node, Stacks stacks) throws IOException {
        return stacks.processes().isEmpty()
                ? ""
                : recorder.keepStacks(node, stacks)
                        .map(file -> "All stacks are in " + file + " in the test's store.")
                        .orElse("");
    }
}
