package dev.glomers.bench.process.os;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A process in {@code /proc/<pid>/stat}.
 *
 * @param state {@code Z} for a zombie
 * @param cpuTicks the CPU time of the process and of its children that have ended
 * @param startTicks when the process began, measured from the start of the machine
 * @see <a href="https://man7.org/linux/man-pages/man5/proc_pid_stat.5.html">proc_pid_stat(5)</a>
 */
public record ProcessEntry(
        long pid, char state, long parent, long group, long session, long cpuTicks, long startTicks) {
    public static final Path PROC = Path.of("/proc");

    /**
     * How long a thread ran, and waited for a CPU: <a
     * href="https://docs.kernel.org/scheduler/sched-stats.html">sched-stats</a>.
     */
    public record ThreadTime(long ranNanos, long waitedNanos) {}

    boolean isZombie() {
        return state == 'Z' || state == 'X';
    }

    /** Reads the entry of a process. Empty if there is no such process, or no /proc. */
    static Optional<ProcessEntry> read(long pid) {
        try {
            String stat = Files.readString(PROC.resolve(pid + "/stat"), StandardCharsets.ISO_8859_1);
            // The name, which is the second field, may contain spaces and parentheses.
            String[] texts = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
            long[] fields = Stream.of(texts)
                    .skip(1)
                    .limit(19)
                    .mapToLong(Long::parseLong)
                    .toArray();
            // User and system time, of the process and of its children.
            long cpuTicks = Arrays.stream(fields, 10, 14).sum();
            return Optional.of(
                    new ProcessEntry(pid, texts[0].charAt(0), fields[0], fields[1], fields[2], cpuTicks, fields[18]));
        } catch (IOException | RuntimeException e) {
            // The process has just ended.
            return Optional.empty();
        }
    }

    /** The times of its threads, by their directories in /proc. */
    public Map<Path, ThreadTime> threads() {
        Map<Path, ThreadTime> times = new LinkedHashMap<>();
        try (Stream<Path> threads = Files.list(PROC.resolve(pid + "/task"))) {
            threads.forEach(thread -> {
                try {
                    String[] nanos =
                            Files.readString(thread.resolve("schedstat")).split(" ", -1);
                    times.put(thread, new ThreadTime(Long.parseLong(nanos[0]), Long.parseLong(nanos[1])));
                } catch (IOException | RuntimeException e) {
                    // The thread has just ended, or the kernel does not count.
                }
            });
        } catch (IOException | UncheckedIOException e) {
            // The process has just ended.
        }
        return times;
    }

    /** All processes of the machine except zombies. None on a system without /proc. */
    static List<ProcessEntry> all() {
        try (Stream<Path> directories = Files.list(PROC)) {
            return directories
                    .map(directory -> directory.getFileName().toString())
                    .filter(name -> name.chars().allMatch(Character::isDigit))
                    .flatMap(name -> read(Long.parseLong(name)).stream())
                    .filter(entry -> !entry.isZombie())
                    .toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    /**
     * Whether a name occurs in the process's arguments, environment or mounts, or in the paths of its working directory
     * and open files. What we may not read does not count.
     */
    boolean refersTo(String name) {
        Path own = PROC.resolve(Long.toString(pid));
        List<Path> files = new ArrayList<>(Stream.of("cmdline", "environ", "mountinfo", "cwd")
                .map(own::resolve)
                .toList());
        try (Stream<Path> descriptors = Files.list(own.resolve("fd"))) {
            descriptors.forEach(files::add);
        } catch (IOException | UncheckedIOException e) {
            // The process has just ended, or belongs to another user.
        }
        return files.stream().anyMatch(file -> textOrTarget(file).contains(name));
    }

    private static String textOrTarget(Path file) {
        try {
            return Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                    ? Files.readString(file, StandardCharsets.ISO_8859_1)
                    : Files.readSymbolicLink(file).toString();
        } catch (IOException e) {
            return "";
        }
    }

    /**
     * The value of an environment variable at the start of the process. Empty if the variable is not set or not
     * readable.
     */
    Optional<String> variable(String name) {
        try {
            String environment = Files.readString(PROC.resolve(pid + "/environ"), StandardCharsets.ISO_8859_1);
            return Stream.of(environment.split("\0", -1))
                    .filter(each -> each.startsWith(name + "="))
                    .map(each -> each.substring(name.length() + 1))
                    .findFirst();
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
