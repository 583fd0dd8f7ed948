package dev.glomers.bench.process.os;

import dev.glomers.bench.process.program.ProgramFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A process with all processes that it started, to signal and end them together.
 *
 * <p>No single method finds all of these processes, so there are three: descendants, as long as their parents live; the
 * session and process group that {@code setsid} creates; and the environment variable {@value #VARIABLE}, which
 * processes inherit. Only a process that escapes all three is missed. Without /proc, there are only the descendants.
 *
 * <p>The separate session also protects the process from a Ctrl-C on the terminal, so the bench can end it in an
 * orderly way.
 *
 * @param name its name in the {@link #VARIABLE}
 * @param isLeader whether it leads a session of its own
 */
public record ProcessFamily(Process root, String name, boolean isLeader) {
    /**
     * Names the families of a process, from the outermost JVM to the innermost, separated by blanks:
     * {@code owner#number}.
     */
    public static final String VARIABLE = "GLOMERS_FAMILY";

    private static final List<Path> SETSID = List.of(Path.of("/usr/bin/setsid"), Path.of("/bin/setsid"));
    private static final AtomicLong COUNT = new AtomicLong();

    /** Starts a process. Changes the command and the environment of the builder. */
    public static ProcessFamily start(ProcessBuilder builder) throws IOException {
        return start(List.of(), builder);
    }

    /** @param prefix a command that executes that of the builder in its own process; may be empty */
    public static ProcessFamily start(List<String> prefix, ProcessBuilder builder) throws IOException {
        List<String> command = new ArrayList<>(builder.command());
        String program = command.get(0);
        boolean startsInDirectory = program.contains("/") && builder.directory() != null;
        checkProgram(
                startsInDirectory
                        ? builder.directory().toPath().resolve(program).toString()
                        : program);
        command.addAll(0, prefix);
        Optional<Path> setsid = SETSID.stream().filter(Files::isExecutable).findFirst();
        setsid.ifPresent(path -> command.add(0, path.toString()));
        String name = ProcessOwner.self() + "#" + COUNT.incrementAndGet();
        String outer = System.getenv(VARIABLE);
        builder.environment().put(VARIABLE, outer == null ? name : outer + " " + name);
        try {
            return new ProcessFamily(builder.command(command).start(), name, setsid.isPresent());
        } catch (IOException e) {
            Optional<String> limit = MachineLimits.explain(String.valueOf(e.getMessage()));
            throw limit.isEmpty() ? e : new IOException(e.getMessage() + ": " + limit.get(), e);
        }
    }

    /** Checks whether a program can run. If another program started it, a failure would only cause an exit status. */
    public static void checkProgram(String program) throws IOException {
        Optional<String> problem =
                program.contains("/") ? new ProgramFile(Path.of(program)).problem() : Optional.empty();
        if (problem.isPresent()) {
            throw new IOException("Cannot run program \"" + program + "\": " + problem.get());
        }
    }

    /** Sends a signal, such as {@code STOP} without SIG, to all processes. Fails if {@link #root} did not get it. */
    public void signal(String signal) throws IOException {
        if (!kill(signal, List.of(root.pid()))) {
            throw new IOException("kill -" + signal + " " + root.pid() + " failed");
        }
        Set<Long> reached = new LinkedHashSet<>();
        // Look several times, for processes that were started during the signal.
        for (int round = 0; round < 5; round++) {
            List<Long> found = new ArrayList<>(members());
            found.removeAll(reached);
            if (found.isEmpty()) {
                return;
            }
            // This fails if a process has ended meanwhile, which is fine.
            kill(signal, found);
            reached.addAll(found);
        }
    }

    private static boolean kill(String signal, List<Long> pids) throws IOException {
        // Java can't send these signals, and slim images only have the shell's kill.
        // shell: the script is constant, and its arguments are numbers
        List<String> command = new ArrayList<>(List.of("/bin/sh", "-c", "kill \"$@\"", "kill", "-" + signal));
        pids.forEach(pid -> command.add(Long.toString(pid)));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        try {
            process.getOutputStream().close();
            boolean saysNothing = process.getInputStream().readAllBytes().length == 0;
            Uninterrupted.run(process::waitFor);
            return saysNothing && !process.isAlive() && process.exitValue() == 0;
        } finally {
            process.destroyForcibly();
        }
    }

    /** Ends all processes, even suspended ones. Waits up to 5 s for that, even if the thread is interrupted. */
    public void end() {
        if (ProcessEntry.read(ProcessHandle.current().pid()).isEmpty()) {
            endWithoutProc();
        }
        // End the root first, so that it starts no more processes. Use its handle, since the Process object would
        // close the pipes, which may still contain the last output.
        root.toHandle().destroyForcibly();
        Set<Long> counted = new TreeSet<>();
        endAll(() -> {
            List<Long> left = new ArrayList<>(members());
            for (long pid : left) {
                if (counted.add(pid)) {
                    ProcessEntry.read(pid).ifPresent(ProcessCpu::addOrphan);
                }
            }
            if (root.isAlive()) {
                left.add(root.pid());
            }
            return left;
        });
    }

    /** Once the root has ended, its children have another parent. So this stops and finds them while it lives. */
    private void endWithoutProc() {
        try {
            if (root.isAlive()) {
                signal("STOP");
            }
        } catch (IOException e) {
            // The root has just ended.
        }
        List<ProcessHandle> descendants = root.descendants().toList();
        root.toHandle().destroyForcibly();
        descendants.forEach(ProcessHandle::destroyForcibly);
    }

    /**
     * Ends processes until none is left, or for 5 s, even if the thread is interrupted. On a busy machine, a single
     * search can take longer than that, and the processes that it has found are still ended.
     */
    static void endAll(Supplier<List<Long>> pids) {
        long deadlineNanos = System.nanoTime() + Duration.ofSeconds(5).toNanos();
        for (List<Long> left = pids.get(); !left.isEmpty(); left = pids.get()) {
            left.forEach(pid -> ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly));
            if (System.nanoTime() >= deadlineNanos) {
                return;
            }
            Uninterrupted.run(() -> Thread.sleep(10));
        }
    }

    /** All living processes except {@link #root}, in ascending order. */
    private List<Long> members() {
        SortedSet<Long> members = new TreeSet<>();
        try (Stream<ProcessHandle> descendants = root.descendants()) {
            descendants.filter(ProcessHandle::isAlive).map(ProcessHandle::pid).forEach(members::add);
        }
        // In a container without an init process, zombies stay forever.
        members.removeIf(
                pid -> ProcessEntry.read(pid).filter(ProcessEntry::isZombie).isPresent());
        ProcessEntry.all().stream()
                .filter(this::isMember)
                .map(ProcessEntry::pid)
                .forEach(members::add);
        members.remove(root.pid());
        return List.copyOf(members);
    }

    private boolean isMember(ProcessEntry entry) {
        boolean isInGroup = isLeader && (entry.session() == root.pid() || entry.group() == root.pid());
        return isInGroup
                || entry.variable(VARIABLE)
                        .filter(families -> List.of(families.split(" ", -1)).contains(name))
                        .isPresent();
    }
}
