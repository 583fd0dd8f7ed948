package dev.glomers.bench.result;

import dev.glomers.bench.sim.NodeProblem;
import dev.glomers.bench.sim.QuotedOutput;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.wire.Json;
import dev.glomers.wire.Message;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Follows the requests of clients, to find those that got two responses, or none. */
final class ClientRequests {
    private final Map<String, Client> clients = new LinkedHashMap<>();

    private static final class Client {
        private final Map<Long, Request> requests = new LinkedHashMap<>();
        private long responses;
        private @Nullable NodeProblem secondResponse;
    }

    /** @param response the type of the first response; null while there is none */
    private record Request(
            String node, String type, @Nullable String response) {}

    void requested(Message request) {
        Client client = clients.computeIfAbsent(request.src(), first -> new Client());
        request.msgId().ifPresent(id -> client.requests.put(id, new Request(request.dest(), request.type(), null)));
    }

    void responded(Message response) {
        Client client = clients.get(response.dest());
        OptionalLong id = response.inReplyTo();
        Request request = client == null || id.isEmpty() ? null : client.requests.get(id.getAsLong());
        if (client == null || request == null) {
            return;
        }
        client.responses++;
        if (request.response == null) {
            client.requests.put(id.getAsLong(), new Request(request.node, request.type, response.type()));
        } else if (client.secondResponse == null) {
            client.secondResponse = describe(request, response);
        }
    }

    private static NodeProblem describe(Request request, Message second) {
        String sent = "It sent again: " + QuotedOutput.of(Json.encode(second));
        if (request.type.equals("init")) {
            Sentences advice = new Sentences(
                    "answered init twice. On the real clock, the second response comes after its client has left,"
                            + " and Maelstrom then mutes the node",
                    "send init_ok once. Maelstrom's library for Go sends it, so a handler for init must not",
                    sent);
            return new NodeProblem(NodeProblem.Type.SECOND_INIT_OK, second.src(), advice);
        }
        Sentences advice = new Sentences(
                "answered " + second.dest() + "'s " + request.type + " twice, first with " + request.response
                        + ". Maelstrom mutes a node whose second response comes after the client has left",
                "answer each request once",
                sent);
        return new NodeProblem(NodeProblem.Type.SECOND_REPLY, second.src(), advice);
    }

    /** A client without a surplus of responses may only have got one with a wrong {@code in_reply_to}. */
    List<NodeProblem> secondResponses(NodeProblem.Type type) {
        return clients.values().stream()
                .filter(client -> client.responses > client.requests.size())
                .flatMap(client -> Stream.ofNullable(client.secondResponse))
                .filter(problem -> problem.type() == type)
                .toList();
    }

    long unansweredBy(String node) {
        return clients.values().stream()
                .flatMap(client -> client.requests.values().stream())
                .filter(request -> request.response == null && request.node.equals(node))
                .count();
    }
}
