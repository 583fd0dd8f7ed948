package dev.glomers.bench.session;

import dev.glomers.bench.sim.EventLoop;
import dev.glomers.bench.workload.Workload;
import dev.glomers.bench.workload.generator.Interpreter.OpLog;
import dev.glomers.bench.workload.generator.Interpreter.Worker;
import dev.glomers.checkers.history.History;
import java.util.List;

/**
 * Decides the operations and faults of a session while it runs, in place of the workload's generator or a scenario. The
 * session starts the nodes, calls the driver once, and then stops the nodes and checks the history.
 */
public interface Driver {

    /** Runs the event loop until the test is over, and returns the history. */
    History drive(Controls controls) throws InterruptedException;

    /**
     * The parts of a session whose nodes are ready.
     *
     * @param startNanos the time on the event loop that is 0 in the history
     * @param workers one worker for each client, followed by the nemesis, which can inject every kind of fault
     * @param log must be told each operation of the history
     */
    record Controls(EventLoop loop, long startNanos, List<Worker> workers, OpLog log, Workload workload) {
        public Controls {
            workers = List.copyOf(workers);
        }
    }
}
