package dev.glomers.bench.process.os;

import dev.glomers.bench.process.os.ProcessEntry.ThreadTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * CPU time since the machine's start, on Linux: <a
 * href="https://man7.org/linux/man-pages/man5/proc_stat.5.html">proc_stat(5)</a>.
 */
public final class Processors {
    /** USER_HZ is 100 on all architectures that run a JVM. */
    private static final long NANOS_PER_TICK = 10_000_000;

    /** The files of cgroups version 2 and 1. In a container, they belong to the group of the process. */
    private static final List<Path> GROUP_STATS =
            List.of(Path.of("/sys/fs/cgroup/cpu.stat"), Path.of("/sys/fs/cgroup/cpu/cpu.stat"));

    private static final Pattern THROTTLED = Pattern.compile("throttled_(usec|time) (\\d+)");

    /** A CPU in /proc/stat: its number, and its times. */
    private static final Pattern CORE = Pattern.compile("(?m)^cpu(\\d+) (.*)$");

    private static final Pattern ALLOWED = Pattern.compile("(?m)^Cpus_allowed_list:\\s*(\\S+)$");

    private Processors() {}

    public record Load(int count, long busyNanos) {}

    /** The load of all CPUs, or only of those that this process may use (taskset, cpuset). Empty if unknown. */
    public static Optional<Load> load(Path proc, boolean areAll) {
        try {
            SortedMap<Integer, Long> busyTicks = new TreeMap<>();
            CORE.matcher(Files.readString(proc.resolve("stat")))
                    .results()
                    .forEach(core -> busyTicks.put(Integer.parseInt(core.group(1)), busyTicks(core.group(2))));
            Set<Integer> allowed = allowed(proc);
            // An LXC container sees only its own CPUs, with other numbers.
            if (!areAll && allowed.size() < busyTicks.size()) {
                busyTicks.keySet().retainAll(allowed);
            }
            long ticks = busyTicks.values().stream().mapToLong(Long::longValue).sum();
            return busyTicks.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new Load(busyTicks.size(), ticks * NANOS_PER_TICK));
        } catch (IOException | RuntimeException e) {
            return Optional.empty();
        }
    }

    /**
     * The time that the host gave to other machines, the eighth field, is busy. That of guests behind it is in the user
     * time.
     */
    private static long busyTicks(String times) {
        long[] ticks =
                Stream.of(times.split(" ", -1)).mapToLong(Long::parseLong).toArray();
        long idle = ticks[3];
        long waitsForDisk = ticks[4];
        return Arrays.stream(ticks, 0, 8).sum() - idle - waitsForDisk;
    }

    /** The numbers of the CPUs that this process may use, from a list such as {@code 0-3,8}. */
    static Set<Integer> allowed(Path proc) throws IOException {
        Matcher list = ALLOWED.matcher(Files.readString(proc.resolve("self/status")));
        Set<Integer> numbers = new TreeSet<>();
        for (String range : list.find() ? list.group(1).split(",", -1) : new String[0]) {
            String[] ends = range.split("-", 2);
            IntStream.rangeClosed(Integer.parseInt(ends[0]), Integer.parseInt(ends[ends.length - 1]))
                    .forEach(numbers::add);
        }
        return numbers;
    }

    /**
     * The CPU time of a process and all its descendants, also of those that have ended; 0 if there is no such process.
     */
    public static long treeNanos(long root) {
        return cpuNanos(tree(root));
    }

    public static long cpuNanos(List<ProcessEntry> processes) {
        return processes.stream().mapToLong(ProcessEntry::cpuTicks).sum() * NANOS_PER_TICK;
    }

    /**
     * The longest time in which one thread of the tree was ready, but got no CPU; 0 if unknown. A JVM's first thread
     * does nothing.
     */
    public static long waitedNanos(long root) {
        return tree(root).stream()
                .flatMap(process -> process.threads().values().stream())
                .mapToLong(ThreadTime::waitedNanos)
                .max()
                .orElse(0);
    }

    /** A process, and behind it all its descendants. */
    public static List<ProcessEntry> tree(long root) {
        List<ProcessEntry> others = new ArrayList<>(ProcessEntry.all());
        List<ProcessEntry> tree = new ArrayList<>();
        others.stream().filter(entry -> entry.pid() == root).forEach(tree::add);
        for (int i = 0; i < tree.size(); i++) {
            long parent = tree.get(i).pid();
            others.stream().filter(entry -> entry.parent() == parent).forEach(tree::add);
            others.removeIf(entry -> entry.parent() == parent);
        }
        return tree;
    }

    /** How long a CPU limit has stopped the cgroup of this process. */
    public static long throttledNanos() {
        for (Path stat : GROUP_STATS) {
            try {
                Matcher time = THROTTLED.matcher(Files.readString(stat));
                if (time.find()) {
                    return Long.parseLong(time.group(2)) * (time.group(1).equals("usec") ? 1000 : 1);
                }
            } catch (IOException | RuntimeException e) {
                // This is another version of cgroups, or not Linux.
            }
        }
        return 0;
    }
}
