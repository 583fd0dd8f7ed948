package dev.glomers.bench.jepsen;

import dev.glomers.bench.picture.Outage;
import dev.glomers.bench.sim.Network.LateReply;
import dev.glomers.bench.sim.Seconds;
import dev.glomers.bench.workload.Timeouts;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.text.Sentences;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Finds the request that a node answered after the client had stopped. Maelstrom replaces a client if its request times
 * out or gets a malformed answer.
 *
 * @see <a href="https://github.com/jepsen-io/maelstrom/blob/v0.2.4/src/maelstrom/client.clj">maelstrom.client</a>
 */
record LateReplies(Scene scene) {
    /** A request that timed out, with its position among the requests of its process, from 1. */
    private record GivenUp(Op invocation, Op completion, long number) {}

    /** Adds the request if an answer to a client that did not exist muted the node, at this second of the test. */
    MutedNode explained(MutedNode muted, double at) {
        if (muted.answer().isEmpty()) {
            return muted;
        }
        MutedNode.Answer answer = muted.answer().get();
        Object type = answer.body().get(Keyword.of("type"));
        Object number = answer.body().get(Keyword.of("in_reply_to"));
        // Some functions have other names than their requests, and some ops make several requests.
        List<GivenUp> ofItsKind =
                preferred(givenUp(muted.node(), at), each -> (each.invocation.f() + "_ok").equals(type));
        List<GivenUp> likely =
                preferred(ofItsKind, each -> Long.valueOf(each.number).equals(number));
        if (likely.isEmpty()) {
            return muted;
        }
        GivenUp last = likely.get(likely.size() - 1);
        long waitedNanos = last.completion.timeNanos() - last.invocation.timeNanos();
        String cause = likely.size() == 1
                ? new LateReply(
                                muted.node(),
                                answer.client(),
                                last.invocation.f(),
                                waitedNanos,
                                Math.round(at * 1e9) - last.completion.timeNanos(),
                                false)
                        .describe()
                : "it answered " + answer.client() + " after " + likely.size()
                        + " requests had reached their timeout of " + Seconds.shown(waitedNanos);
        String fix = wasDown(muted.node(), last)
                ? "after a pause or a restart, don't answer requests that have waited"
                : "answer within that time, if only with an error";
        return new MutedNode(muted.node(), muted.seconds(), new Sentences(cause, fix), muted.answer());
    }

    /** Whether the node was killed or paused while the client waited. */
    private boolean wasDown(String node, GivenUp request) {
        return Outage.of(scene).stream()
                .anyMatch(outage -> outage.node().equals(node)
                        && outage.fromNanos() <= request.completion.timeNanos()
                        && outage.toNanos() >= request.invocation.timeNanos());
    }

    private static List<GivenUp> preferred(List<GivenUp> all, Predicate<GivenUp> wanted) {
        List<GivenUp> some = all.stream().filter(wanted).toList();
        return some.isEmpty() ? all : some;
    }

    /** The requests to this node that had timed out by this time. */
    private List<GivenUp> givenUp(String node, double at) {
        List<GivenUp> all = new ArrayList<>();
        Map<Integer, Long> requests = new TreeMap<>();
        scene.history().clientOps().forEach(op -> {
            if (op.type() == OpType.INVOKE) {
                requests.merge(op.process(), 1L, Long::sum);
            } else if (Timeouts.timedOut(op)
                    && op.timeNanos() / 1e9 <= at
                    && scene.node(op.process()).orElse(node).equals(node)) {
                long number = requests.getOrDefault(op.process(), 0L);
                scene.history().invocation(op).ifPresent(asked -> all.add(new GivenUp(asked, op, number)));
            }
        });
        return all;
    }
}
