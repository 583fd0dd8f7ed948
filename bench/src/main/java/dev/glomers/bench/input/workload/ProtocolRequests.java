package dev.glomers.bench.input.workload;

import dev.glomers.bench.client.Client;
import dev.glomers.bench.client.ClientProtocol;
import dev.glomers.bench.client.Mistakes;
import dev.glomers.bench.client.RequestSource;
import dev.glomers.bench.client.RequestSpec;
import dev.glomers.bench.client.Transport;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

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

    /** As {@link ClientProtocol#start}, with transports that take the number of a request. */
    Function<Client, Transport<Integer>> start(Mistakes mistakes) {
        Function<Client, Transport<Q>> transports = protocol.start(mistakes);
        return client -> {
            Transport<Q> transport = transports.apply(client);
            return (node, number, values, done) -> transport.send(node, requests.get(number), values, done);
        };
    }
}
