package dev.glomers.bench.process.os;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Keeps a test and its nodes on one CPU: waking a program on another takes longer than its work. Only with Linux's
 * {@code taskset}.
 */
public record OneCore(String thread, int core) {
    private static final SortedMap<Integer, Integer> TESTS = new TreeMap<>();

    /** Where {@code /proc/thread-self/stat} has the CPU, counted from behind the name. */
    private static final int CPU_FIELD = 36;

    private static int started;

    /**
     * Keeps this thread on its CPU, unless another one has fewer tests. So tests in other processes run elsewhere, too.
     */
    public static OneCore take() {
        String thread = "";
        int core = 0;
        try {
            thread = String.valueOf(
                    Files.readSymbolicLink(Path.of("/proc/thread-self")).getFileName());
            String stat = Files.readString(Path.of("/proc/thread-self/stat"), ISO_8859_1);
            core = Integer.parseInt(stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1)[CPU_FIELD]);
            synchronized (TESTS) {
                Processors.allowed(ProcessEntry.PROC).forEach(each -> TESTS.putIfAbsent(each, 0));
                for (int each : TESTS.keySet()) {
                    core = TESTS.getOrDefault(each, 0) < TESTS.getOrDefault(core, Integer.MAX_VALUE) ? each : core;
                }
                TESTS.merge(core, 1, Integer::sum);
            }
            move(thread, Integer.toString(core));
        } catch (IOException e) {
            // This is not Linux.
        }
        return new OneCore(thread, core);
    }

    /** The number of a CPU on which a node can start, another one each time. */
    public static int next() {
        synchronized (TESTS) {
            List<Integer> all = List.copyOf(TESTS.keySet());
            started++;
            return all.isEmpty() ? 0 : all.get(started % all.size());
        }
    }

    public void close() {
        if (thread.isEmpty()) {
            return;
        }
        String all;
        synchronized (TESTS) {
            TESTS.merge(core, -1, Integer::sum);
            all = String.join(",", TESTS.keySet().stream().map(String::valueOf).toList());
        }
        move(thread, all);
    }

    private static void move(String thread, String cores) {
        try {
            Process taskset = new ProcessBuilder("taskset", "-cp", cores, thread)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            Uninterrupted.run(taskset::waitFor);
        } catch (IOException e) {
            // There is no taskset: the test is slower.
        }
    }
}
