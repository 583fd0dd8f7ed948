package dev.glomers.bench.process;

import dev.glomers.bench.process.os.ProcessCpu;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The threads that run tests, with the nodes that each of them waits for. An interrupt alone does not end such a wait.
 */
public final class TestThreads {
    private static final Duration GRACE = Duration.ofSeconds(10);
    private static final Map<Thread, List<Process>> NODES = new LinkedHashMap<>();
    private static final Map<Thread, Wait> WAITS = new ConcurrentHashMap<>();

    private record Wait(String node, long sinceNanos) {}

    /** A node for which a test has waited for so many seconds of real time. */
    public record BusyNode(String node, long seconds) {}

    private TestThreads() {}

    /** Says which node has not responded to a test for at least a second. */
    public static Optional<BusyNode> busyNode(Thread test) {
        Wait wait = WAITS.get(test);
        long seconds = wait == null ? 0 : (System.nanoTime() - wait.sinceNanos) / 1_000_000_000;
        return wait == null || seconds == 0 ? Optional.empty() : Optional.of(new BusyNode(wait.node, seconds));
    }

    public static void await(String node) {
        WAITS.put(Thread.currentThread(), new Wait(node, System.nanoTime()));
    }

    public static void stopWaiting() {
        WAITS.remove(Thread.currentThread());
    }

    /** The CPU time of the tracers that a test is running, and of their nodes. */
    public static Duration cpuTimeOfNodes(Thread test) {
        List<Process> nodes;
        synchronized (NODES) {
            nodes = List.copyOf(NODES.getOrDefault(test, List.of()));
        }
        return nodes.stream().map(node -> ProcessCpu.ofTree(node.toHandle())).reduce(Duration.ZERO, Duration::plus);
    }

    /** Interrupts a test, and kills its nodes in virtual time. */
    public static void interrupt(Thread test) {
        test.interrupt();
        synchronized (NODES) {
            // Process.destroy would also close the streams, which the test reads.
            NODES.getOrDefault(test, List.of()).forEach(node -> node.toHandle().destroy());
        }
    }

    /** Interrupts a test until it ends or some seconds have passed, even if this thread is interrupted, too. */
    public static void stop(Thread test) {
        long deadlineNanos = System.nanoTime() + GRACE.toNanos();
        boolean interrupted = false;
        while (test.isAlive() && System.nanoTime() < deadlineNanos) {
            interrupt(test);
            try {
                test.join(100);
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    public static void add(Process node) {
        synchronized (NODES) {
            NODES.computeIfAbsent(Thread.currentThread(), thread -> new ArrayList<>())
                    .add(node);
        }
    }

    public static void remove(Process node) {
        synchronized (NODES) {
            NODES.values().forEach(nodes -> nodes.remove(node));
            NODES.values().removeIf(List::isEmpty);
        }
    }
}
