package dev.glomers.bench.explain.stacks;

import dev.glomers.bench.process.binary.Addr2Line;
import dev.glomers.bench.process.binary.AddressSpace;
import dev.glomers.bench.process.binary.UnreadableException;
import dev.glomers.bench.process.inspection.StoppedProcess;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The stacks of all threads of a node, in the language of each of its processes. */
public record Stacks(List<ProcessStacks> processes) {
    /** Each of these recognizes the processes of one runtime. */
    private static final List<Function<InspectedProcess, Optional<LanguageRuntime>>> RUNTIMES =
            List.of(GoRuntime::find, JavaRuntime::find, PythonRuntime::find, NodeRuntime::find);

    public Stacks {
        processes = List.copyOf(processes);
    }

    /** Reads the stacks of processes that must not run meanwhile. What cannot be read is left out, with a note. */
    public static Stacks read(List<StoppedProcess> processes) {
        return read(processes, Addr2Line.INSTALLED);
    }

    static Stacks read(List<StoppedProcess> processes, Addr2Line addr2line) {
        return new Stacks(processes.stream()
                .map(process -> readProcess(process, addr2line))
                .toList());
    }

    private static ProcessStacks readProcess(StoppedProcess process, Addr2Line addr2line) {
        try (AddressSpace space = new AddressSpace(process)) {
            return readProcess(new InspectedProcess(space, process, addr2line));
        } catch (IOException e) {
            return withoutFrames(
                    process,
                    "Its memory cannot be read. Linux allows that only to root if a process has changed its"
                            + " user, or has made itself undumpable.");
        } catch (RuntimeException e) {
            // The readers interpret whatever is in a program's memory, and their failure must not end its test.
            return withoutFrames(process, "Its stacks cannot be read: " + e + ".");
        }
    }

    private static ProcessStacks withoutFrames(StoppedProcess process, String why) {
        List<ThreadStack> threads = process.threads().stream()
                .map(thread -> new ThreadStack("thread " + thread.virtualId(), Activity.of(thread), "", "", List.of()))
                .toList();
        return new ProcessStacks(process.virtualId(), process.name(), "", threads, List.of(why));
    }

    private static ProcessStacks readProcess(InspectedProcess process) {
        try {
            for (Function<InspectedProcess, Optional<LanguageRuntime>> finder : RUNTIMES) {
                Optional<LanguageRuntime> runtime = finder.apply(process);
                if (runtime.isPresent()) {
                    return process.result(runtime.get().name(), runtime.get().stacks());
                }
            }
        } catch (UnreadableException e) {
            process.note(
                    "These are native stacks. Those of its language cannot be read, because " + e.getMessage() + ".");
        }
        return process.result("", new NativeStacks(process).of(process.threads()));
    }

    public List<ThreadStack> threads() {
        return processes.stream().flatMap(process -> process.threads().stream()).toList();
    }

    /** All stacks, as lines for a terminal or a file. */
    public String text() {
        return printable(processes.stream().map(ProcessStacks::text).collect(Collectors.joining("\n")));
    }

    /** Names come from the program's memory, and must not control a terminal. */
    static String printable(String text) {
        return text.replaceAll("[\\p{Cc}&&[^\n]]", "?");
    }
}
