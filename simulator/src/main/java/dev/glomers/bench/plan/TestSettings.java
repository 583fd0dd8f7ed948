package dev.glomers.bench.plan;

import dev.glomers.bench.sim.FaultModel;
import dev.glomers.bench.sim.Latency;
import dev.glomers.bench.sim.Machine;
import dev.glomers.bench.workload.Topology;
import dev.glomers.bench.workload.WorkloadOptions.Keys;
import dev.glomers.checkers.Availability;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;

/**
 * The settings of a test besides its roles and faults. Start with {@link #DEFAULT}. Each setting corresponds to a
 * {@link TestOption}, whose help explains it.
 */
public record TestSettings(Load load, Environment environment, Checking checking, Logging logging, Limits limits) {
    public static final TestSettings DEFAULT = OptionValues.DEFAULTS.settings();

    /**
     * What the clients send, and for how long.
     *
     * @param rate operations per second of all clients together; with 0, clients send only the final operations
     * @param topology the neighbours that workloads such as broadcast suggest to the nodes
     * @param hasBursts whether clients start their operations in groups
     */
    public record Load(double rate, long timeLimitSeconds, Topology topology, Keys keys, boolean hasBursts) {}

    /**
     * The simulated network and machines.
     *
     * @param user runs the processes whose launch names no user; if it is empty, they run as the current user
     * @param hasStaleReads whether the auxiliary nodes give the oldest answers that they may
     * @param splitsTcp whether nodes receive TCP data in other pieces than it was sent in
     * @param preempts whether the threads of processes are preempted at random
     * @param date what the wall clocks of processes show when a test in virtual time begins
     * @param hasPlainRuntimes whether JVMs and Python get none of the settings that make their starts cheaper
     */
    public record Environment(
            Latency latency,
            Machine machine,
            NetworkMode network,
            Optional<String> user,
            boolean hasStaleReads,
            boolean splitsTcp,
            boolean preempts,
            Instant date,
            boolean hasPlainRuntimes,
            FaultModel faultModel) {}

    /**
     * What the checkers require of a history.
     *
     * @param consistencyModels for transactions, by Elle's names
     * @param strict whether checkers also look for anomalies that Maelstrom's checkers miss
     * @param pollsFromCommitted whether the clients of kafka rely on the committed offsets, which puts those to the test
     */
    public record Checking(
            List<String> consistencyModels, boolean strict, boolean pollsFromCommitted, Availability availability) {
        public Checking {
            consistencyModels = List.copyOf(consistencyModels);
        }
    }

    /** Whether the test's log shows the nodes' STDERR, the messages that are sent, and those that are received. */
    public record Logging(boolean stderr, boolean sentMessages, boolean receivedMessages) {}

    /**
     * How long nodes may take. An empty limit has its default: see {@link TestPlan#startupTimeout} and
     * {@link TestPlan#computeLimit}.
     *
     * @param startupSeconds the time on the test's clock within which a node must answer init or become ready
     * @param computeSeconds the CPU time that a process may use while no virtual time passes
     * @param windDownSeconds the time of the history at which ops and faults end, if that is before the time limit
     * @param startCostSeconds the CPU time of a node's start, by which episodes ration their restarts
     */
    public record Limits(
            OptionalInt startupSeconds,
            OptionalInt computeSeconds,
            OptionalDouble windDownSeconds,
            OptionalInt startCostSeconds) {}

    public TestSettings withLoad(Load other) {
        return new TestSettings(other, environment, checking, logging, limits);
    }

    public TestSettings withRate(double opsPerSecond) {
        return withLoad(new Load(opsPerSecond, load.timeLimitSeconds, load.topology, load.keys, load.hasBursts));
    }

    public TestSettings withTimeLimitSeconds(long seconds) {
        return withLoad(new Load(load.rate, seconds, load.topology, load.keys, load.hasBursts));
    }
}
