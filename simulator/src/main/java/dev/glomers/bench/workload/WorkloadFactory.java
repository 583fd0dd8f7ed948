package dev.glomers.bench.workload;

import dev.glomers.checkers.linearizable.LinearizableRegisterChecker;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Creates Maelstrom's workloads from their names, and knows how many clients they need. */
public final class WorkloadFactory {
    private WorkloadFactory() {}

    private static Function<WorkloadOptions, Workload> builderOf(Workloads.OfMaelstrom workload) {
        return switch (workload) {
            case BROADCAST -> SimpleWorkloads::broadcast;
            case ECHO -> SimpleWorkloads::echo;
            case G_COUNTER -> SimpleWorkloads::growOnlyCounter;
            case G_SET -> SimpleWorkloads::growOnlySet;
            case KAFKA -> KafkaWorkload::create;
            case LIN_KV -> options -> RegisterWorkload.create(options, LinearizableRegisterChecker.withDefaults());
            case PN_COUNTER -> SimpleWorkloads::counter;
            case TXN_LIST_APPEND -> TxnWorkload::listAppend;
            case TXN_RW_REGISTER -> TxnWorkload::rwRegister;
            case UNIQUE_IDS -> options -> SimpleWorkloads.uniqueIds();
        };
    }

    public static Optional<NamedWorkload> find(String name) {
        return Stream.of(Workloads.OfMaelstrom.values())
                .filter(workload -> workload.label.equals(name))
                .findFirst()
                .map(workload -> new NamedWorkload(name, name, Optional.empty(), builderOf(workload)));
    }

    public static Optional<Workload> create(String name, WorkloadOptions options) {
        return find(name).map(workload -> workload.create(options));
    }

    /** The number of clients must be a multiple of this, also on Maelstrom. */
    public static int clientGroup(String name, int nodes) {
        return name.equals("lin-kv") ? RegisterWorkload.clientGroup(nodes) : 1;
    }

    /** Explains to the user why a workload can't run with this number of nodes and clients. Empty if it can. */
    public static Optional<String> problem(String name, int nodes, int clients) {
        return name.equals("lin-kv") ? RegisterWorkload.problem(nodes, clients) : Optional.empty();
    }
}
