package dev.glomers.bench.simulation;

import dev.glomers.bench.workload.generator.Plan;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.history.Op;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A client of a {@link RunningSimulation}. It sends the workload's requests to one node, one operation at a time. Its
 * operations become part of the history that the checker judges.
 */
public final class SimulatedClient {
    private final EventInjector injector;
    private final int index;
    private final String node;

    SimulatedClient(EventInjector injector, int index, String node) {
        this.injector = injector;
        this.index = index;
        this.node = node;
    }

    /** The node that receives this client's requests. */
    public String node() {
        return node;
    }

    /**
     * Invokes an operation of the workload, and runs the simulation until the operation is done. Write the operation as
     * it appears in history.edn: {@code call("cas", 0, List.of(1, 2))} is {@code :cas [0 [1 2]]}.
     *
     * @param function the operation's {@code :f} in the history, such as {@code write}
     * @param arguments the operation's {@code :value}. Several arguments form a list, so {@code call("write", 0, 1)}
     *     has the value {@code [0 1]}. Numbers, strings, booleans, null, keywords, and collections of these are allowed
     * @return the completion. Its type is {@code OK} if the operation succeeded, {@code FAIL} if it certainly had no
     *     effect, and {@code INFO} if it is indeterminate, for example after a timeout. Whole numbers in its value are
     *     {@link Long}s
     * @throws IllegalArgumentException if the workload has no such operation
     */
    public Op call(String function, @Nullable Object @Nullable ... arguments) {
        return invoke(function, arguments).await();
    }

    /**
     * Invokes an operation like {@link #call}, but returns as soon as the request is sent. Use this to make operations
     * concurrent, or to inject a fault while one is in flight. If the client is still busy, this first waits for its
     * previous operation.
     */
    public PendingOperation invoke(String function, @Nullable Object @Nullable ... arguments) {
        Object value = null;
        if (arguments != null && arguments.length > 0) {
            value = arguments.length == 1 ? arguments[0] : Arrays.asList(arguments);
        }
        // The round trip gives the value the types that a replay reads from the scenario, such as Long for Integer.
        return injector.invoke(index, Plan.invoke(function, Edn.read(Edn.write(value))));
    }

    @Override
    public String toString() {
        return "client " + index + " of " + node;
    }
}
