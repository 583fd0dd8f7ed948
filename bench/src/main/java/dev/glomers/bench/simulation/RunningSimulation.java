package dev.glomers.bench.simulation;

import dev.glomers.bench.nemesis.Corruption;
import dev.glomers.bench.nemesis.DiskError;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.FaultParameters;
import dev.glomers.bench.nemesis.PowerFailure;
import dev.glomers.bench.nemesis.SlowDisk;
import dev.glomers.bench.nemesis.targeting.Grudge;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.support.Seed;
import dev.glomers.bench.workload.Workload;
import dev.glomers.bench.workload.Workloads;
import dev.glomers.checkers.history.History;
import dev.glomers.node.Protocol;
import dev.glomers.wire.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * A cluster in virtual time that a test controls from code. {@link Simulation#drive} passes it to the test's script
 * once all nodes are ready, and it can be used until the script returns. This script finds the leader of a Raft cluster,
 * isolates it, and checks that it does not serve a stale read:
 *
 * <pre>{@code
 * Simulation.of("lin-kv", MyRaft::new).seed(seed).drive(sim -> {
 *     String old = sim.runUntilSent(sent -> sent.type().equals("append")).src();
 *     sim.runUntil(() -> sim.client(old).call("write", 0, 1).type() == OpType.OK);
 *
 *     sim.isolate(old);
 *     String next = sim.runUntilSent(sent -> sent.type().equals("append") && !sent.src().equals(old)).src();
 *     sim.client(next).call("write", 0, 2);
 *
 *     assertNotEquals(OpType.OK, sim.client(old).call("read", 0, null).type());
 *     sim.heal();
 * }).assertValid();
 * }</pre>
 *
 * <p>Nothing happens in the background: nodes, timers and messages make progress only while the script is inside a
 * method that lets virtual time pass. Each operation and each fault begins at an instant at which nothing else happens,
 * which may be a few microseconds after the call. That is why {@link Outcome#scenario} replays the run exactly.
 *
 * <p>Every method that takes a node throws an {@link IllegalArgumentException} if there is no such node.
 */
public final class RunningSimulation {
    /** How long the methods without a timeout wait. */
    private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(1);

    private final TestPlan plan;
    private final SteppedLoop loop;
    private final EventInjector injector;
    private final FaultInjector faults;
    private final GeneratedOperations generated;
    private final NodeObserver observer;
    private final RandomGenerator random;
    private final RandomGenerator survivors;

    RunningSimulation(
            TestPlan plan,
            Workload workload,
            SteppedLoop loop,
            EventInjector injector,
            FaultInjector faults,
            NodeObserver observer) {
        Seed seed = new Seed(plan.seed());
        this.plan = plan;
        this.loop = loop;
        this.injector = injector;
        this.faults = faults;
        this.observer = observer;
        this.random = seed.fork("script").stream();
        this.survivors = seed.fork("survivors").stream();
        this.generated = new GeneratedOperations(loop, injector, workload, plan.rate(), seed.fork("rate").stream());
    }

    // Observation. These methods let no time pass, and do not affect the run.

    /** The ids of all nodes, whether they are running or not. */
    public List<String> nodes() {
        return plan.nodes();
    }

    /** The ids of the nodes of a role. */
    public List<String> nodesOf(String role) {
        for (Role each : plan.nodeRoles()) {
            if (each.name().equals(role)) {
                return plan.nodesOf(each);
            }
        }
        throw new IllegalArgumentException("There is no service \"" + role + "\". The services are "
                + plan.nodeRoles().stream().map(Role::name).toList() + ".");
    }

    /** The ids of all nodes except these. */
    public List<String> nodesExcept(String... excluded) {
        List<String> others = new ArrayList<>(nodes());
        others.removeAll(known(List.of(excluded)));
        return List.copyOf(others);
    }

    /** The virtual time since the nodes became ready. */
    public Duration elapsed() {
        return Duration.ofNanos(loop.nowNanos());
    }

    /** The operations and faults so far. */
    public History history() {
        return injector.history();
    }

    /** Random numbers for the script's own decisions. They follow from the simulation's seed. */
    public RandomGenerator random() {
        return random;
    }

    /** The lines that a node has logged, or that its process has written to stderr, including those before a crash. */
    public List<String> log(String node) {
        return observer.log(known(node));
    }

    /**
     * The protocol instance of a node in this JVM, so that the script can read its state. A restart creates a new
     * instance; until then, a crashed node keeps its old one. The script must not change the instance, since a replay
     * would not repeat the change.
     *
     * @throws IllegalArgumentException if the node is a process, or its protocol has another type
     */
    public <P extends Protocol> P protocol(String node, Class<P> type) {
        Protocol protocol = observer.protocol(known(node))
                .orElseThrow(() -> new IllegalArgumentException("Node " + node + " is a process, so it has no protocol"
                        + " in this JVM. Observe it with log, runUntilSent or a client."));
        if (!type.isInstance(protocol)) {
            throw new IllegalArgumentException("The protocol of node " + node + " is a "
                    + protocol.getClass().getName() + ", not a " + type.getName() + ".");
        }
        return type.cast(protocol);
    }

    // Clients

    /** The first client that sends its requests to this node. */
    public SimulatedClient client(String node) {
        known(node);
        for (SimulatedClient client : clients()) {
            if (client.node().equals(node)) {
                return client;
            }
        }
        throw new IllegalArgumentException("No client sends requests to node " + node + ". The clients are " + clients()
                + "; Simulation.clientsPerNode adds more.");
    }

    /** All clients. Client {@code i} of a scenario is the element at index {@code i}. */
    public List<SimulatedClient> clients() {
        List<SimulatedClient> clients = new ArrayList<>();
        for (int index = 0; index < plan.concurrency(); index++) {
            clients.add(new SimulatedClient(injector, index, plan.clients().nodeOfClient(index)));
        }
        return List.copyOf(clients);
    }

    /**
     * Lets all clients invoke the workload's random operations for this long, at {@link Simulation#rate}. Some may
     * still be in flight afterwards, so that a following fault can hit them. The generator does not know the script's
     * own operations: if the checker needs unique values, the script must use others than the generator, which counts
     * up from 0.
     */
    public void runWorkload(Duration duration) {
        loop.requireUsable();
        generated.runMain(deadline("runWorkload", duration));
    }

    /**
     * Ends the run as an ordinary test does: ends all faults, gives the nodes ten seconds to recover, and invokes the
     * workload's final operations, if it has any. Call this last if the checker needs final reads, as those of sets and
     * counters do.
     */
    public void recoverAndFinish() {
        injector.awaitAllOperations();
        faults.endAll();
        runFor(Duration.ofSeconds(Workloads.RECOVERY_SECONDS));
        generated.runFinal();
    }

    // Time

    /**
     * Runs the next event, such as a timer or the delivery of a message.
     *
     * @return false if there was none within a minute of virtual time, which has then passed
     */
    public boolean step() {
        return loop.step(deadline("step", DEFAULT_TIMEOUT));
    }

    /** Runs the nodes and the operations in flight for this much virtual time. */
    public void runFor(Duration duration) {
        loop.advanceTo(deadline("runFor", duration));
    }

    /** Calls {@link #runUntil(BooleanSupplier, Duration)} with a timeout of one minute. */
    public void runUntil(BooleanSupplier condition) {
        runUntil(condition, DEFAULT_TIMEOUT);
    }

    /**
     * Runs the simulation until the condition holds. The condition is evaluated at once, and after each event. It may
     * call operations.
     *
     * @throws AssertionError if the condition does not hold within the timeout, in virtual time
     */
    public void runUntil(BooleanSupplier condition, Duration timeout) {
        if (!loop.runUntil(condition, deadline("runUntil", timeout))) {
            throw timedOut("The condition of runUntil did not hold", timeout);
        }
    }

    /** Calls {@link #runUntilSent(Predicate, Duration)} with a timeout of one minute. */
    public Message runUntilSent(Predicate<Message> wanted) {
        return runUntilSent(wanted, DEFAULT_TIMEOUT);
    }

    /**
     * Runs the simulation until a node, a client or a service sends a matching message, and returns a copy of that
     * message. This also works for processes: the sender of a heartbeat is the leader, for example.
     *
     * @throws AssertionError if no such message is sent within the timeout, in virtual time
     */
    public Message runUntilSent(Predicate<Message> wanted, Duration timeout) {
        // The predicate runs between events, because a node's handler would catch its exceptions.
        List<Message> sent = new ArrayList<>();
        observer.onMessage(sent::add);
        try {
            BooleanSupplier isFound = () -> {
                sent.removeIf(wanted.negate());
                return !sent.isEmpty();
            };
            if (!loop.runUntil(isFound, deadline("runUntilSent", timeout))) {
                throw timedOut("No matching message was sent", timeout);
            }
            return sent.get(0);
        } finally {
            observer.onMessage(null);
        }
    }

    // Faults of the network. As in Maelstrom, they do not affect clients and services.

    /**
     * Drops the messages between two groups of nodes, in both directions, until {@link #heal}. Partitions add up. They
     * never cut off clients, or Maelstrom's services such as {@code lin-kv}.
     */
    public void partition(Collection<String> group, Collection<String> otherGroup) {
        requireDisjoint(group, otherGroup);
        faults.partition(Fault.PARTITION, Grudge.between(List.of(known(group), known(otherGroup))));
    }

    /** Drops the messages from the senders to the receivers until {@link #heal}. The other direction still works. */
    public void partitionOneWay(Collection<String> senders, Collection<String> receivers) {
        requireDisjoint(senders, receivers);
        Map<String, Set<String>> drops = new LinkedHashMap<>();
        for (String receiver : known(receivers)) {
            drops.put(receiver, new LinkedHashSet<>(known(senders)));
        }
        faults.partition(Fault.PARTITION_ONE_WAY, new Grudge(drops));
    }

    /** Partitions these nodes from all others. They can still reach each other. */
    public void isolate(String... nodes) {
        partition(List.of(nodes), nodesExcept(nodes));
    }

    /** Removes all partitions. Dropped messages are not delivered later. */
    public void heal() {
        faults.endEverywhere(Fault.PARTITION);
        faults.endEverywhere(Fault.PARTITION_ONE_WAY);
    }

    /** Resets the TCP connections between these nodes and other nodes. */
    public void resetConnections(String... nodes) {
        faults.begin(Fault.RESET, targets(nodes));
        faults.endEverywhere(Fault.RESET);
    }

    // Faults of nodes

    /**
     * Kills nodes, like SIGKILL. They lose their memory and their timers, and stay down until {@link #restart}. A
     * protocol in this JVM may also lose what it has not synced to its storage.
     */
    public void crash(String... nodes) {
        faults.begin(Fault.KILL, targets(nodes));
    }

    /** Crashes nodes and their machines, so that processes lose all that they have not synced to disk. */
    public void cutPower(String... nodes) {
        faults.begin(Fault.POWER_FAILURE, targets(nodes));
    }

    /**
     * Runs the simulation until one of these nodes is in the middle of a sync, but for at most a second, and then cuts
     * their power. The simulation's seed decides which unsynced changes survive. A protocol in this JVM syncs in no
     * time, so its power is cut at once.
     *
     * @param sync counts the syncs that the nodes begin from now on, from 1
     */
    public void cutPowerDuringSync(int sync, String... nodes) {
        FaultParameters parameters = FaultParameters.NONE
                .with(PowerFailure.DURING_SYNC, sync)
                .with(FaultParameters.SEED, survivors.nextInt(1, Integer.MAX_VALUE));
        faults.begin(Fault.POWER_FAILURE, targets(nodes), parameters);
    }

    /**
     * Starts crashed nodes again with their storage, and waits until they have answered {@code init}. Servers that
     * clients reach over HTTP may not be ready yet. Has no effect on a running node.
     */
    public void restart(String... nodes) {
        faults.end(Fault.KILL, targets(nodes));
    }

    /** Crashes nodes, and restarts them at once. */
    public void bounce(String... nodes) {
        crash(nodes);
        restart(nodes);
    }

    /**
     * Restarts nodes one after the other, as a deployment does, and runs until the last one is ready. Each gets its stop
     * signal, and is killed after its grace period.
     */
    public void rollingRestart(String... nodes) {
        faults.begin(Fault.ROLLING_RESTART, targets(nodes));
        faults.endEverywhere(Fault.ROLLING_RESTART);
    }

    /** Stops nodes, like SIGSTOP. Their messages and timers wait until {@link #resume}, while their clocks advance. */
    public void pause(String... nodes) {
        faults.begin(Fault.PAUSE, targets(nodes));
    }

    /** Lets paused nodes continue. Has no effect on other nodes. */
    public void resume(String... nodes) {
        faults.end(Fault.PAUSE, targets(nodes));
    }

    // Faults of disks. They throw an UnsupportedOperationException for a protocol in this JVM, which has no files.

    /** Lets every write to the storage directory fail with {@code EIO}, until {@link #repairDisks}. */
    public void failWrites(String... nodes) {
        faults.begin(Fault.DISK_ERROR, targets(nodes), FaultParameters.NONE.with(DiskError.WRITE_PERCENT, 100));
    }

    /** Lets every sync in the storage directory fail with {@code EIO}, until {@link #repairDisks}. */
    public void failSyncs(String... nodes) {
        faults.begin(Fault.DISK_ERROR, targets(nodes), FaultParameters.NONE.with(DiskError.SYNC_PERCENT, 100));
    }

    /** Delays each sync by this whole number of milliseconds, until {@link #repairDisks}. */
    public void slowDisk(Duration delay, String... nodes) {
        if (!Duration.ofMillis(delay.toMillis()).equals(delay)) {
            throw new IllegalArgumentException("slowDisk expects whole milliseconds, but found " + delay + ".");
        }
        faults.begin(Fault.DISK_SLOW, targets(nodes), FaultParameters.NONE.with(SlowDisk.DELAY_MS, delay.toMillis()));
    }

    /** Ends the I/O errors and the slowness of all disks, and restarts the nodes that have exited after an error. */
    public void repairDisks() {
        faults.endEverywhere(Fault.DISK_SLOW);
        faults.endEverywhere(Fault.DISK_ERROR);
    }

    /**
     * Stops a node until {@link #restart}, and flips a bit in one byte of a file.
     *
     * @param file relative to the node's storage directory
     * @throws IllegalArgumentException if there is no such file or byte
     */
    public void flipBit(String node, String file, long offset) {
        faults.begin(
                Fault.BIT_FLIP,
                targets(node),
                FaultParameters.NONE.with(Corruption.FILE, file).with(Corruption.OFFSET, offset));
    }

    /**
     * Stops a node until {@link #restart}, and truncates a file.
     *
     * @param file relative to the node's storage directory
     * @throws IllegalArgumentException if there is no such file, or it is not longer than this
     */
    public void truncate(String node, String file, long length) {
        faults.begin(
                Fault.TRUNCATION,
                targets(node),
                FaultParameters.NONE.with(Corruption.FILE, file).with(Corruption.OFFSET, length));
    }

    private long deadline(String method, Duration duration) {
        return loop.nowNanos() + Durations.nanos(method, duration);
    }

    private static AssertionError timedOut(String what, Duration timeout) {
        return new AssertionError(what + " within " + Durations.text(timeout) + " of virtual time.");
    }

    private void requireDisjoint(Collection<String> group, Collection<String> otherGroup) {
        if (group.isEmpty() || otherGroup.isEmpty() || group.stream().anyMatch(otherGroup::contains)) {
            throw new IllegalArgumentException("A partition needs two groups of nodes that are not empty and do not"
                    + " overlap, but found " + known(group) + " and " + known(otherGroup) + ".");
        }
    }

    private List<String> targets(String... nodes) {
        if (nodes.length == 0) {
            throw new IllegalArgumentException("Name at least one of the nodes " + nodes() + ".");
        }
        return known(List.of(nodes));
    }

    /** Returns the ids in the order of the cluster, so that the run does not depend on the order of a hash set. */
    private List<String> known(Collection<String> ids) {
        ids.forEach(this::known);
        return nodes().stream().filter(ids::contains).toList();
    }

    private String known(String id) {
        if (!nodes().contains(id)) {
            throw new IllegalArgumentException("There is no node \"" + id + "\". The nodes are " + nodes() + ".");
        }
        return id;
    }
}
