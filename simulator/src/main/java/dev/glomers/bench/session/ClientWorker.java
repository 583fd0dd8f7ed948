package dev.glomers.bench.session;

import dev.glomers.bench.client.Client;
import dev.glomers.bench.client.Clients;
import dev.glomers.bench.client.Exchange;
import dev.glomers.bench.client.OnError;
import dev.glomers.bench.client.WorkloadClient;
import dev.glomers.bench.workload.Workload;
import dev.glomers.bench.workload.generator.Interpreter.Worker;
import dev.glomers.checkers.history.Completion;
import dev.glomers.checkers.history.Op;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs the ops of one client on its node. A new process gets a new {@link Client} and a new {@link WorkloadClient}, unless
 * the workload's clients are reusable.
 */
final class ClientWorker implements Worker {
    private final String node;
    private final Workload workload;
    private final Clients clients;
    private @Nullable Connection connection;

    private record Connection(int process, Client client, WorkloadClient workloadClient) {}

    ClientWorker(String node, Workload workload, Clients clients) {
        this.node = node;
        this.workload = workload;
        this.clients = clients;
    }

    @Override
    public void invoke(Op op, Consumer<Completion> done) {
        Connection current = connection;
        if (current == null || current.process != op.process() && !workload.reusableClients()) {
            if (current != null) {
                current.client.close();
            }
            current = new Connection(
                    op.process(), clients.open(), workload.client().get());
            connection = current;
        }
        OnError onError = workload.onError().apply(op.f());
        long timeoutNanos = workload.timeout().toNanos();
        current.workloadClient.invoke(op, new Exchange(current.client, node, op.value(), onError, timeoutNanos, done));
    }
}
