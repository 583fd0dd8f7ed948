package dev.glomers.bench.client;

import dev.glomers.checkers.text.Sentences;
import java.util.Optional;
import java.util.function.Consumer;

/** Asks the servers of one role whether they are ready. */
public interface ServerProbe {
    /** Tells the user how to change the readiness check, which depends on where the check is written. */
    interface Fixes {
        /** @param port the port at which the server listens; empty if it is unknown */
        String changePort(Optional<Integer> port);

        String changeRequest();
    }

    /**
     * Probes a node once, with the same client each time.
     *
     * @param done takes the reason why the node is not ready, which is empty if it is ready
     */
    void probe(Client client, String node, Consumer<Optional<Sentences>> done);
}
