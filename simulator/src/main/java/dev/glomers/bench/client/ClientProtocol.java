package dev.glomers.bench.client;

import dev.glomers.bench.support.yaml.KeyTable;
import java.util.Optional;
import java.util.function.Function;

/**
 * A protocol in which the requests of a workload file can be written. It reads their YAML, and sends
 * them. Each has a package below this one, a table in {@code keys.txt}, and a line in {@code ClientProtocols}.
 *
 * @param <Q> what the protocol makes of a request's YAML
 */
public interface ClientProtocol<Q extends RequestSpec> {
    /** The key by which a request selects this protocol, such as {@code http}. */
    String key();

    /** All keys that such a request can have. */
    default KeyTable keys() {
        return WorkloadKeys.table(key() + "-request");
    }

    /** Returns empty if the request has a mistake, which it has reported. */
    Optional<Q> read(RequestSource source);

    /** Begins a test, and returns what opens the transport of each of its clients. */
    Function<Client, Transport<Q>> start(Mistakes mistakes);
}
