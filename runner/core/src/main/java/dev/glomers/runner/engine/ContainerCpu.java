package dev.glomers.runner.engine;

import dev.glomers.bench.process.load.LoadMonitor;
import dev.glomers.bench.process.os.Processors;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Measures the CPU time of our containers on this machine. Copying and removing an ended one looks like the work of
 * others.
 */
final class ContainerCpu implements LoadMonitor.Helpers {
    /** The CPU time of each running container in nanoseconds, by the id of its first process. */
    private final SortedMap<Long, Long> usedNanos = new TreeMap<>();

    private long endedNanos;
    private int beingRemoved;
    private boolean isHere = Docker.daemon().isHere();

    synchronized boolean isHere() {
        return isHere;
    }

    /** A container from its start to its end. */
    final class Counted {
        private Optional<Long> pid = Optional.empty();
        private boolean hasEnded;

        void begin(CommandContainer container) {
            synchronized (ContainerCpu.this) {
                pid = isHere ? firstProcess(container) : Optional.empty();
                if (pid.isPresent() && ProcessHandle.of(pid.get()).isEmpty()) {
                    // It has just ended, or we are in a container ourselves, where the processes of others are not
                    // visible.
                    isHere = firstProcess(container).isEmpty();
                }
                pid.ifPresent(number -> usedNanos.put(number, 0L));
            }
        }

        /** Counts the ended container with its last known CPU time. Can be called again. */
        void end() {
            synchronized (ContainerCpu.this) {
                if (!hasEnded) {
                    hasEnded = true;
                    beingRemoved++;
                    pid.map(usedNanos::remove).ifPresent(nanos -> endedNanos += nanos);
                }
            }
        }

        void gone() {
            synchronized (ContainerCpu.this) {
                beingRemoved--;
            }
        }
    }

    /** Empty if the container has ended. */
    private static Optional<Long> firstProcess(CommandContainer container) {
        return Optional.ofNullable(container.state().getPidLong()).filter(number -> number > 0);
    }

    @Override
    public synchronized long cpuNanos() {
        usedNanos.replaceAll((pid, used) -> Math.max(used, Processors.treeNanos(pid)));
        return endedNanos
                + usedNanos.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Containers may use cores that taskset or a cpuset denies this process. */
    @Override
    public boolean useAllCores() {
        return true;
    }

    @Override
    public synchronized boolean areBusyUncounted() {
        return beingRemoved > 0;
    }
}
