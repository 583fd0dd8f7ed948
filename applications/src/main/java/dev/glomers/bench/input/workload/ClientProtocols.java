package dev.glomers.bench.input.workload;

import dev.glomers.bench.client.ClientProtocol;
import dev.glomers.bench.client.function.FunctionProtocol;
import dev.glomers.bench.client.http.HttpProtocol;
import dev.glomers.bench.client.message.MessageProtocol;
import dev.glomers.bench.client.redis.RedisProtocol;
import dev.glomers.bench.client.sql.SqlProtocol;
import dev.glomers.bench.support.yaml.Yaml;
import java.util.List;
import java.util.Optional;

/** The protocols in which the requests of a workload file can be written. */
public final class ClientProtocols {
    /** The protocol of a workload in which no request selects another one. */
    static final ClientProtocol<?> MESSAGES = new MessageProtocol();

    /** A workload cannot mix this protocol with others. */
    static final ClientProtocol<?> FUNCTIONS = new FunctionProtocol();

    /** The protocols of servers. A workload can mix them. */
    public static final List<ClientProtocol<?>> OF_SERVERS =
            List.of(new HttpProtocol(), new RedisProtocol(), new SqlProtocol());

    private ClientProtocols() {}

    /** The protocol of a server whose key a request has. */
    static Optional<ClientProtocol<?>> selectedBy(Yaml.Mapping request) {
        return OF_SERVERS.stream()
                .filter(protocol -> request.has(protocol.key()))
                .findFirst();
    }
}
