package dev.glomers.checkers.picture;

import dev.glomers.checkers.history.ClientAssignment;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.LocalOps;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.ProgramOps;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The data of a test for its pictures.
 *
 * @param name the name of the workload
 * @param details describes the test in a few words
 * @param nodes the ids of the nodes, in order; empty if unknown
 * @param clients which client talks to which node
 * @param faults the kinds of faults that the test may contain
 */
public record Scene(
        String name,
        String details,
        List<String> nodes,
        ClientAssignment clients,
        List<FaultKind> faults,
        History history) {
    /** The scene of a test in which all nodes serve clients. */
    public Scene(
            String name, String details, List<String> nodes, int concurrency, List<FaultKind> faults, History history) {
        this(name, details, nodes, new ClientAssignment(nodes, concurrency), faults, history);
    }

    /** The number of clients. */
    public int concurrency() {
        return clients.concurrency();
    }

    /** The node that a process talks to, if the nodes are known. */
    public Optional<String> node(int process) {
        return clients.nodes().isEmpty() ? Optional.empty() : Optional.of(clients.nodeOfProcess(process));
    }

    /** The history with the node of each op. A client program chooses its nodes itself, so those stay unknown. */
    public History historyWithNodes() {
        return history.clientOps().anyMatch(ProgramOps::isReported) ? history : history.withClients(clients);
    }

    public List<FaultInterval> faultIntervals() {
        return FaultInterval.of(history, faults);
    }

    /** The intervals of those faults that can explain something, because they may have met a message or a request. */
    public List<FaultInterval> effectiveFaults() {
        return faultIntervals().stream()
                .filter(fault -> !history.isOfHarmlessFault(fault.start().invocation()))
                .toList();
    }

    public List<Operation> clientOperations() {
        return Operation.of(history).stream()
                .filter(each -> each.invocation().isClient())
                .toList();
    }

    /** The operations that reach a node.  */
    public List<Operation> requests() {
        return clientOperations().stream()
                .filter(each -> !LocalOps.isLocal(each.invocation()))
                .toList();
    }

    SortedMap<String, List<Operation>> completedOperations() {
        SortedMap<String, List<Operation>> operations = new TreeMap<>();
        clientOperations().stream()
                .filter(each -> each.completion().isPresent())
                .forEach(each -> operations
                        .computeIfAbsent(each.invocation().f(), key -> new ArrayList<>())
                        .add(each));
        return operations;
    }

    /** The time of the last op, in nanoseconds; 0 if there is none. */
    public long endNanos() {
        return history.ops().stream().mapToLong(Op::timeNanos).max().orElse(0);
    }
}
