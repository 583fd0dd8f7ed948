package dev.glomers.protocol.replicated;

import dev.glomers.node.Fields;
import dev.glomers.node.Node;
import dev.glomers.protocol.replicated.RaftNode.Leadership;
import dev.glomers.service.Alarm;
import dev.glomers.service.ClientReply;
import dev.glomers.wire.ErrorCode;
import dev.glomers.wire.Json;
import dev.glomers.wire.Message;
import dev.glomers.wire.RpcError;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Routes the requests of this node's clients to the leader, and queues them while there is no leader.
 *
 * <p>If another node leads, it gets them in batches: {@code {type: "forward", term, life, number, requests: [command,
 * ...]}} is answered with {@code {type: "forwarded", life, number, answers: [[position in requests, body], ...]}}. An
 * answer may contain only some of the requests. A body {@code null} means that the request was refused.
 *
 * <p>The follower never resends a batch. Only reads go to the next leader if the old one is gone, since it does no harm
 * to execute them twice.
 */
final class ClientRequests {
    static final String TYPE = "forward";
    static final String ANSWER_TYPE = "forwarded";

    /** How long to wait for the answer, from the beginning. */
    private static final Duration TIMEOUT = Duration.ofMillis(2500);

    private final Node node;
    private final RaftNode raftNode;
    private final Duration batchDelay;
    private final Duration leaderTimeout;
    private final long life;
    private final Alarm nextBatch;
    private final Map<Long, Batch> unanswered = new TreeMap<>();
    private List<ClientRequest> waiting = new ArrayList<>();
    private List<ClientRequest> unsent = new ArrayList<>();
    private long number;
    private long refusedTerm;

    /** @param requests null where a request has its answer */
    private record Batch(long term, String leader, long sentNanos, List<@Nullable ClientRequest> requests) {}

    /** @param batchDelay how long a request for another node waits for others */
    ClientRequests(Node node, RaftNode raftNode, Duration batchDelay, Duration leaderTimeout) {
        this.node = node;
        this.raftNode = raftNode;
        this.batchDelay = batchDelay;
        this.leaderTimeout = leaderTimeout;
        this.life = node.newLife();
        this.nextBatch = new Alarm(node, this::sendBatch);
        node.on(ANSWER_TYPE, this::receiveAnswer);
        raftNode.onLeaderChange(() -> {
            repeatReads();
            List<ClientRequest> requests = waiting;
            waiting = new ArrayList<>();
            requests.forEach(this::route);
        });
    }

    void receive(Message request, JsonNode command) {
        route(new ClientRequest(request, command));
    }

    private void route(ClientRequest request) {
        if (request.reply.isSent()) {
            return;
        }
        Leadership leadership = raftNode.leadership();
        boolean leads = raftNode.leads(leadership.term());
        request.isWithLeader = leads || canForward(leadership);
        if (leads) {
            raftNode.execute(request.command, request);
        } else if (request.isWithLeader) {
            unsent.add(request);
            nextBatch.setIfUnset(batchDelay);
        } else {
            waiting.add(request);
        }
    }

    /** Whether another node leads, and has not refused a request of this term. */
    private boolean canForward(Leadership leadership) {
        return leadership.leader() != null && !leadership.leader().equals(node.id()) && leadership.term() > refusedTerm;
    }

    private void sendBatch() {
        List<ClientRequest> batch = unsent;
        unsent = new ArrayList<>();
        Leadership leadership = raftNode.leadership();
        String leader = leadership.leader();
        if (leader == null || !canForward(leadership)) {
            batch.forEach(each -> each.done(null));
            return;
        }
        number++;
        ObjectNode body = Json.body(TYPE).put("term", leadership.term());
        ArrayNode commands = body.put("life", life).put("number", number).putArray("requests");
        batch.forEach(each -> commands.add(each.command));
        long now = node.nowNanos();
        unanswered.values().removeIf(each -> now - each.sentNanos >= TIMEOUT.toNanos());
        unanswered.put(number, new Batch(leadership.term(), leader, now, new ArrayList<>(batch)));
        node.send(leader, body);
    }

    /** Sends unanswered reads to the new leader, if there is one. */
    private void repeatReads() {
        long term = raftNode.leadership().term();
        List<ClientRequest> reads = new ArrayList<>();
        for (Batch batch : unanswered.values()) {
            for (int i = 0; i < batch.requests.size() && batch.term < term; i++) {
                ClientRequest request = batch.requests.get(i);
                if (request != null && raftNode.isRead(request.command)) {
                    batch.requests.set(i, null);
                    reads.add(request);
                }
            }
        }
        reads.forEach(each -> each.done(null));
    }

    private void receiveAnswer(Message message) {
        long answeredNumber = Fields.integer(message, "number");
        boolean isOfThisLife = Fields.integer(message, "life") == life;
        ArrayNode answers = Fields.array(message, "answers");
        for (JsonNode each : answers) {
            JsonNode body = each.path(1);
            boolean isBody =
                    body.isNull() || body.isObject() && body.path("type").isString();
            if (each.size() != 2 || !each.path(0).isInt() || !isBody) {
                throw Fields.malformed(message, "answers", "pairs of a position and a body", each);
            }
        }
        Batch batch = unanswered.get(answeredNumber);
        if (!isOfThisLife || batch == null || !batch.leader.equals(message.src())) {
            return;
        }
        for (JsonNode each : answers) {
            answer(batch, each.path(0).intValue(), each.path(1));
        }
        if (batch.requests.stream().allMatch(each -> each == null)) {
            unanswered.remove(answeredNumber);
        }
    }

    private void answer(Batch batch, int position, JsonNode body) {
        boolean isKnown = position >= 0 && position < batch.requests.size();
        ClientRequest request = isKnown ? batch.requests.set(position, null) : null;
        if (request == null) {
            return;
        }
        if (body instanceof ObjectNode answer) {
            request.done(answer.deepCopy());
        } else {
            refusedTerm = Math.max(refusedTerm, batch.term);
            request.done(null);
        }
    }

    /**
     * A request, until it gets its reply. If no leader accepts it in time, the client gets error 11: the request was
     * not executed. If a leader has it and does not answer in time, the client gets error 0, timeout, and the result is
     * indeterminate.
     */
    private final class ClientRequest implements RaftNode.Answer {
        private final JsonNode command;
        private final ClientReply reply;
        private final long startNanos = node.nowNanos();
        /** Whether a leader has the request, so that it may be executed. */
        private boolean isWithLeader;

        ClientRequest(Message request, JsonNode command) {
            this.command = command;
            this.reply = new ClientReply(node, request, TIMEOUT);
            node.after(leaderTimeout, () -> {
                if (!isWithLeader) {
                    refuse();
                }
            });
        }

        /** If a leader has refused the request, another one may accept it. */
        @Override
        public void done(@Nullable ObjectNode body) {
            if (body != null) {
                reply.send(body);
                return;
            }
            isWithLeader = false;
            if (node.nowNanos() - startNanos >= leaderTimeout.toNanos()) {
                refuse();
            } else {
                route(this);
            }
        }

        private void refuse() {
            reply.send(new RpcError(ErrorCode.TEMPORARILY_UNAVAILABLE, "no leader can be reached").toBody());
        }
    }
}
