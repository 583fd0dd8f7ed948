package dev.glomers.bench.input.workload;

import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.glomers.bench.client.Client;
import dev.glomers.bench.client.Clients;
import dev.glomers.bench.client.Exchange;
import dev.glomers.bench.client.OnError;
import dev.glomers.bench.client.TestClients;
import dev.glomers.bench.client.WorkloadClient;
import dev.glomers.bench.client.http.HttpMessage;
import dev.glomers.bench.client.http.HttpServer;
import dev.glomers.bench.input.lookup.WrittenWorkloads;
import dev.glomers.bench.sim.Network;
import dev.glomers.bench.sim.Networks;
import dev.glomers.bench.sim.VirtualEventLoop;
import dev.glomers.bench.support.Seed;
import dev.glomers.bench.workload.NamedWorkload;
import dev.glomers.bench.workload.RoundClient;
import dev.glomers.bench.workload.Workload;
import dev.glomers.bench.workload.WorkloadOptions;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Completion;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A workload file, and a scripted HTTP server as the nodes n0 and n1 to which its clients send their requests. */
final class WebService {
    final List<HttpMessage> requests = new ArrayList<>();
    final List<String> log = new ArrayList<>();
    final Workload workload;

    private final VirtualEventLoop loop = new VirtualEventLoop();
    private final Network network = Networks.withLatency(1, loop);
    final Clients clients = TestClients.on(loop, network, log::add);

    /** One client of the workload. */
    final class User {
        private final WorkloadClient logic = workload.client().get();
        private final Client client = clients.open();

        String setUp(String node) {
            return outcome(node, logic::setUp);
        }

        String invoke(String f) {
            return invoke(f, Map.of());
        }

        String invoke(String f, Map<Keyword, @Nullable Object> extra) {
            return outcome("n0", exchange -> logic.invoke(new Op(0, 0, OpType.INVOKE, 0, f, 7L, extra), exchange));
        }

        RoundClient inRounds() {
            return (RoundClient) logic;
        }

        /** Sends a request of the check serial, and adds what it captures to the round. */
        String send(String request, Map<String, @Nullable Object> round) {
            RoundClient.Call call = inRounds().prepare(request, new RoundClient.Values(1, 0), round);
            String outcome = outcome("n0", call.send());
            round.putAll(call.captured());
            return outcome;
        }

        /** The type of the completion, with its value or its error. */
        String outcome(String node, Consumer<Exchange> start) {
            List<Completion> ends = new ArrayList<>();
            start.accept(new Exchange(client, node, 7L, OnError.TRUST_CODE, 1_000_000_000, ends::add));
            try {
                loop.runUntil(() -> !ends.isEmpty());
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
            Completion end = ends.get(0);
            return end.type().label() + " "
                    + Edn.write(
                            end.type() == OpType.OK ? end.value() : end.extra().get(Keyword.of("error")));
        }
    }

    /** @param keys those of the workload, without its check unless that is serial */
    WebService(String keys, UnaryOperator<HttpMessage> server) {
        workload = load(keys).create(WorkloadOptions.defaults(List.of("n0", "n1"), new Seed(0)));
        for (int node = 0; node < 2; node++) {
            HttpServer.start(loop, network.connections(), "n" + node, "198.18.0." + (node + 1), true, request -> {
                requests.add(request);
                return new HttpServer.Answer(0, Optional.of(server.apply(request)));
            });
        }
    }

    static NamedWorkload load(String keys) {
        String check = keys.contains("check: serial") ? "" : "  check: unique-ids\n";
        return WrittenWorkloads.installed().ofText("w", "w.yaml", "workload:\n" + check + keys.indent(2), Path.of(""));
    }

    /** The error with which a workload is refused. */
    static String mistakeIn(String keys) {
        return String.valueOf(
                assertThrows(IllegalArgumentException.class, () -> load(keys)).getMessage());
    }

    /** @param headers names and values in turn */
    static HttpMessage response(int status, String body, String... headers) {
        Map<String, String> all = new LinkedHashMap<>();
        for (int i = 0; i < headers.length; i += 2) {
            all.put(headers[i], headers[i + 1]);
        }
        return new HttpMessage(status + " X", all, body);
    }

    long seconds() {
        return loop.nowNanos() / 1_000_000_000;
    }

    User user() {
        return new User();
    }

    List<String> starts() {
        return requests.stream().map(HttpMessage::start).toList();
    }

    String warnings() {
        return String.join("\n", workload.client().get().warnings());
    }
}
