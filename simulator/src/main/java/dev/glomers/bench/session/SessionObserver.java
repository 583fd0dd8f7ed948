package dev.glomers.bench.session;

import dev.glomers.bench.sim.NetworkLog;
import dev.glomers.bench.sim.TestNode.NodeLog;
import dev.glomers.bench.workload.generator.Interpreter.OpLog;
import dev.glomers.checkers.Anomaly;
import dev.glomers.checkers.Observation;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.text.Warning;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * Follows a test while {@link Session#run} runs it, as the store, the message journal and the debugger do. A test may
 * need several attempts. Each begins with {@link #prepare}, and only the last one counts.
 */
public interface SessionObserver extends OpLog, NetworkLog {
    /** Called before each attempt. The observer forgets the earlier attempts, and says what it needs of this one. */
    default void prepare(SessionSetup setup) throws IOException {}

    /** Called before the nodes of an attempt start. The session can still be asked after the test has ended. */
    default void begins(Session session) throws IOException {}

    /** Called when all nodes are ready, and the time of the history begins. */
    default void timeBegins() {}

    /** Asked again and again until it agrees: whether the random ops and faults should end early, at this time of the history. */
    default boolean windsDownAt(double seconds) {
        return false;
    }

    /** Whether episodes should ration their restarts, now that the start of a node has taken so much CPU time. */
    default boolean acceptsStartCost(int seconds) {
        return false;
    }

    /** Takes the CPU time of a start of one node of a cluster, as measured or as the plan names it. */
    default void startCosts(Duration cpuTime) {}

    @Override
    default void op(Op op) {}

    @Override
    default void line(String line) {}

    default void info(String line) {}

    /** @param node the node that this line of the log is about; may be empty */
    default void warn(String node, String line) {}

    /** Shows a warning to the user, behind its time: {@code "At 3.2 s: "}. The log already contains it. */
    default void show(Warning warning, String at) {}

    /** Called as soon as a test with the check {@code serial} has confirmed a failure. The test then goes on. */
    default void found(Anomaly anomaly) {}

    /** Called after each trial of such a test, with all that would count if the test were cut off now. */
    default void observed(List<Observation> soFar) {}

    /** Returns where the lines of a node's log go. Called once for each node, before any starts. */
    default NodeLog nodeLog(String id) throws IOException {
        return line -> {};
    }

    /** Called after the last operation, while the nodes still run. */
    default void history(History history) throws IOException {}

    /** Called after the nodes have stopped without a crash, and before the checkers run. */
    default void checkingBegins(Scene scene) throws IOException {}
}
