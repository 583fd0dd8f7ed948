package dev.glomers.bench.input.workload;

import dev.glomers.bench.client.Client;
import dev.glomers.bench.client.ClientProtocol;
import dev.glomers.bench.client.Mistakes;
import dev.glomers.bench.client.Reply;
import dev.glomers.bench.client.RequestSource;
import dev.glomers.bench.client.RequestSpec;
import dev.glomers.bench.client.Response;
import dev.glomers.bench.client.Transport;
import dev.glomers.bench.client.http.HttpTransport;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/** The requests that a workload has in one protocol. Others refer to them by number, and so need not know the protocol's types. */
final class ProtocolRequests<Q extends RequestSpec> {
    private final ClientProtocol<Q> protocol;
    private final List<Q> requests = new ArrayList<>();

    ProtocolRequests(ClientProtocol<Q> protocol) {
        this.protocol = protocol;
    }

    /** Adds a request, unless it has a mistake. */
    Optional<RequestForm.Sent> read(RequestSource source) {
        Optional<Q> request = protocol.read(source);
        if (request.isEmpty()) {
            return Optional.empty();
        }
        requests.add(request.get());
        return Optional.of(new RequestForm.Sent(protocol, requests.size() - 1, request.get()));
    }

    /** The transport of one client, which takes the number of a request. */
    record Channel<Q>(Transport<Q> transport, List<Q> requests) {
        void send(String node, int number, JsonNode values, Consumer<Reply<Response>> done) {
            transport.send(node, requests.get(number), values, done);
        }

        Optional<HttpTransport> http() {
            return transport instanceof HttpTransport http ? Optional.of(http) : Optional.empty();
        }
    }

    /** As {@link ClientProtocol#start}. */
    Function<Client, Channel<?>> start(Mistakes mistakes) {
        return protocol.start(mistakes).andThen(transport -> new Channel<>(transport, requests));
    }
}
