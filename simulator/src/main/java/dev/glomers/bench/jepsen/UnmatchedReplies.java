package dev.glomers.bench.jepsen;

import dev.glomers.bench.check.StoredSpacetime;
import dev.glomers.bench.sim.NodeProblem;
import dev.glomers.bench.sim.Packet;
import dev.glomers.bench.sim.UnmatchedResponse;
import dev.glomers.bench.support.store.NetJournal.Sent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds answers that clients ignored. A client waits for its msg_id in in_reply_to, and ignores all other messages.
 * Only the journal of the network has such answers.
 *
 * @see <a href="https://github.com/jepsen-io/maelstrom/blob/v0.2.4/src/maelstrom/client.clj">maelstrom.client,
 *     recv!</a>
 */
final class UnmatchedReplies {

    private UnmatchedReplies() {}

    /**
     * Warnings about the first such answer of each node, unless it was only late, or another answer came.
     *
     * @param journal passes each message to its argument, in order
     */
    static List<String> describe(Consumer<Consumer<Sent>> journal, boolean hasFaults) {
        Map<String, Conversation> byClient = new LinkedHashMap<>();
        Map<String, NodeProblem> byNode = new LinkedHashMap<>();
        journal.accept(message -> {
            if (Packet.isClient(message.src())) {
                byClient.computeIfAbsent(message.src(), client -> new Conversation(byNode, hasFaults))
                        .asked(message);
            } else if (byClient.containsKey(message.dest())) {
                byClient.get(message.dest()).answered(message);
            }
        });
        byClient.values().forEach(Conversation::end);
        return NodeProblem.texts(List.copyOf(byNode.values()));
    }

    /** The requests of a client, which has one at a time. */
    private static final class Conversation {
        private final Map<String, NodeProblem> byNode;
        private final boolean hasFaults;
        private final Set<String> givenUp = new TreeSet<>();
        private @Nullable Sent request;
        private @Nullable Sent misfit;

        Conversation(Map<String, NodeProblem> byNode, boolean hasFaults) {
            this.byNode = byNode;
            this.hasFaults = hasFaults;
        }

        void asked(Sent next) {
            end();
            request = next;
        }

        void answered(Sent answer) {
            Sent asked = request;
            Object found = answer.get("in_reply_to");
            if (asked == null) {
                return;
            }
            if (found != null && found.equals(asked.get("msg_id"))) {
                request = null;
                misfit = null;
            } else if (misfit == null
                    && answer.src().equals(asked.dest())
                    && !givenUp.contains(String.valueOf(found))) {
                misfit = answer;
            }
        }

        /** Ends a request that was not answered, or nothing. */
        void end() {
            Sent asked = request;
            Sent wrong = misfit;
            if (asked != null) {
                givenUp.add(String.valueOf(asked.get("msg_id")));
            }
            if (asked != null && wrong != null) {
                String type = String.valueOf(asked.get("type"));
                UnmatchedResponse reply = new UnmatchedResponse(StoredSpacetime.message(wrong), type, msgId(asked));
                if (reply.isMistake(hasFaults)) {
                    byNode.putIfAbsent(wrong.src(), reply.problem());
                }
            }
            request = null;
            misfit = null;
        }
    }

    static long msgId(Sent request) {
        return request.get("msg_id") instanceof Long number ? number : 0;
    }
}
