package dev.glomers.bench.workload.generator;

import dev.glomers.bench.support.Seed;
import dev.glomers.checkers.history.Op;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Which op a client can begin after its last one. A workload's generators make no others, but a scenario can name them:
 * somebody wrote it, or it was shrunk. A checker may blame the nodes for such an op, so it is left out.
 */
@FunctionalInterface
public interface OpRule {
    /** Clients can begin any op at any time. */
    OpRule ANY_ORDER = (last, next) -> Optional.empty();

    /**
     * Why a client can't begin an op, to be read after its name; empty if it can. The last one is the completion of the
     * client's last op; null if there is none. After one with an unknown result, the client is a new process.
     */
    Optional<String> problem(@Nullable Op last, Plan next);

    /**
     * The final reads that reach no node, such as those of a mock's effects. They belong to the check, so a scenario gets
     * them even if it does not name them.
     */
    default List<Plan> readsForCheck() {
        return List.of();
    }

    /** The requests that the generators can send. Empty if only their ops tell. */
    default List<String> requestNames() {
        return List.of();
    }

    /** Those of them that no test can send, because the request that they follow is never sent before the end. */
    default List<String> unreachableRequests() {
        return List.of();
    }

    /** Those of them that a client sends again to a server that has restarted. */
    default List<String> retriedWrites() {
        return List.of();
    }

    /** Whether this is one of the {@link #requestNames}, and no read on which a check depends. */
    default boolean isWrite(String f) {
        return false;
    }

    /** Whether the workload gives each op one of its active keys, and replaces these over time. */
    default boolean isKeyed() {
        return false;
    }

    /** Whether a client may send this final op again, because a repetition writes nothing new. */
    default boolean isRepeatable(String f) {
        return false;
    }

    /** Another op like this invocation, whose value is drawn again with this number as its unique part. */
    default Plan withNewValue(Op invocation, int client, Seed seed, long unique) {
        return Plan.invoke(invocation.f(), invocation.value());
    }

    /** The op as this client makes it, since the value may name its client. */
    default Plan sentBy(int client, Plan op) {
        return op;
    }
}
