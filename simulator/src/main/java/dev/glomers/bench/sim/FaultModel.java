package dev.glomers.bench.sim;

import java.util.Arrays;
import java.util.Optional;

/**
 * A version of how the simulator's faults, disks, clocks and network behave. A stored failure depends on that behaviour, so
 * plans and scenarios state their version. A change that would make stored failures pass needs a new constant here, a
 * method that names the difference, and a sentence in options.txt.
 */
public enum FaultModel {
    /** The model of releases up to 1.3. */
    V1(1),
    V2(2),
    V3(3),
    V4(4),
    V5(5),
    V6(6);

    /** The model of new tests. */
    public static final FaultModel LATEST = V6;

    private final int version;

    FaultModel(int version) {
        this.version = version;
    }

    /** The value of the option {@code fault-model}. */
    public String label() {
        return Integer.toString(version);
    }

    public int version() {
        return version;
    }

    /** Only for code that works out which release has saved a test. All other code asks for a difference by its name. */
    public boolean isNewerThan(FaultModel other) {
        return version > other.version;
    }

    private boolean since(FaultModel first) {
        return version >= first.version;
    }

    /** Whether writes take time, and the faults of a machine apply from the start of its node. */
    public boolean hasTimedWrites() {
        return since(V2);
    }

    /** Whether TCP data that has left a machine still arrives after a power failure. */
    public boolean deliversAfterPowerFailure() {
        return since(V2);
    }

    /** Whether a clock can jump in several ways, and a reset can reach only one side. */
    public boolean drawsOutcomesOfFaults() {
        return since(V2);
    }

    /** Whether episodes aim faults at injection points. */
    public boolean aimsAtPoints() {
        return since(V2);
    }

    /** Whether HTTP clients log in again, wait out rate limits and slow starts, and try the host name localhost. */
    public boolean hasPatientClients() {
        return since(V3);
    }

    /** Whether clients of processes send more requests after an outage. */
    public boolean retriesAfterOutages() {
        return since(V3);
    }

    /** Whether a kill tears a write after any of its pages, and not in half. */
    public boolean tearsAtAnyPage() {
        return since(V3);
    }

    /** Whether the pairs of the check serial that one write owes stay together in one test. */
    public boolean dividesPairsByWrite() {
        return since(V3);
    }

    /** Whether the check serial looks for a lock that a round has left behind. */
    public boolean probesForLocks() {
        return since(V3);
    }

    /** Whether nodes that speak Maelstrom's protocol start one after the other, as on Maelstrom. */
    public boolean startsNodesInTurn() {
        return since(V4);
    }

    /** Whether messages have an id, as on Maelstrom. */
    public boolean numbersMessages() {
        return since(V4);
    }

    /** Whether messages arrive up to a millisecond early, as on Maelstrom. */
    public boolean sleepsWholeMillis() {
        return since(V4);
    }

    /** Whether the first kill comes after some work, and only kills between work count as tested. */
    public boolean killsBetweenWork() {
        return since(V4);
    }

    /** Whether faults tell the nodes of a cluster from other services, and owe it partitions of each shape. */
    public boolean knowsClusters() {
        return since(V4);
    }

    /** Whether episodes choose cheaper faults in place of restarts that take long. */
    public boolean weighsStarts() {
        return since(V4);
    }

    /** Whether the delay before the restart of a service grows, as it does with Docker. */
    public boolean backsOffRestarts() {
        return since(V4);
    }

    /** Whether a client repeats a write that a crash has left open. */
    public boolean retriesAfterRestart() {
        return since(V4);
    }

    /** Whether all requests follow the one that they name with {@code after}, and a request that was never sent counts. */
    public boolean sendsAllRequests() {
        return since(V4);
    }

    /** Whether the rounds of the check serial log in again after a wait, and are read again later. */
    public boolean revisitsRounds() {
        return since(V4);
    }

    /** Whether nodes get the order of keys and the spelling of numbers that Maelstrom would give them. */
    public boolean rewritesJson() {
        return since(V5);
    }

    /** Whether a node's standard streams behave as on Maelstrom, and a thread can lose the processor when it prints. */
    public boolean hasMaelstromsPipes() {
        return since(V5);
    }

    /** Whether the messages of one sender are in the order that Maelstrom gives them. */
    public boolean ordersHopsOfSender() {
        return since(V5);
    }

    /** Whether the first request waits a moment after init, as on Maelstrom. */
    public boolean pausesAfterInit() {
        return since(V5);
    }

    /** Whether seq-kv and lww-kv behave as Maelstrom's do. */
    public boolean hasMaelstromsServices() {
        return since(V5);
    }

    /** Whether a message joins the queue of its receiver only after its hop, as on Maelstrom. */
    public boolean queuesAfterHop() {
        return since(V6);
    }

    /** Whether nodes see several processors, can lose one when they log, and get the settings that their runtimes need. */
    public boolean hasSeveralProcessors() {
        return since(V6);
    }

    public static Optional<FaultModel> of(String label) {
        return Arrays.stream(values())
                .filter(model -> model.label().equals(label))
                .findFirst();
    }
}
