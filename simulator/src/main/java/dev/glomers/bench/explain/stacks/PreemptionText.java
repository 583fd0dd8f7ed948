package dev.glomers.bench.explain.stacks;

import dev.glomers.bench.picture.LogLine;
import dev.glomers.bench.process.races.HeldThread;
import dev.glomers.bench.process.races.Preemptions;
import dev.glomers.bench.sim.Seconds;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Says where the threads of a test were preempted, in the terms of the program's source. */
public final class PreemptionText {
    /** A diagram shows only the first preemptions, as it does with the lines of logs. */
    private static final int MAX_NOTES = 2_000;

    private final List<HeldThread> threads;
    private final SourceLines source;

    /** Looks up the source lines, which starts processes. */
    public PreemptionText(List<HeldThread> threads) {
        this.threads = threads;
        this.source = new SourceLines(threads.stream().limit(MAX_NOTES).toList());
    }

    private boolean isShrunk() {
        return threads.size() <= Preemptions.MAX_EXPLAINED;
    }

    /** A sentence for each preemption. */
    public List<String> sentences() {
        return threads.stream().map(this::sentence).toList();
    }

    private String sentence(HeldThread held) {
        String overtaken = held.overtaker() == 0 ? "" : ", while thread " + held.overtaker() + " ran the same code";
        return "Thread " + held.thread() + " of " + held.node() + " was paused in " + place(held) + inLibrary(held)
                + " at " + Seconds.hundredths(held.heldNanos()) + " for "
                + held.preemption().millis() + " ms" + overtaken + ".";
    }

    /** Returns the lines of the nodes' logs, and a note for each preemption, for a diagram. */
    public List<LogLine> addTo(List<LogLine> lines) {
        List<LogLine> all = new ArrayList<>(lines);
        for (HeldThread held : threads.subList(0, Math.min(threads.size(), MAX_NOTES))) {
            String text =
                    "thread " + held.thread() + " paused " + held.preemption().millis() + " ms in " + place(held);
            all.add(new LogLine(held.node(), held.heldNanos(), text, true, isShrunk()));
        }
        return all;
    }

    private List<SourceLines.Function> functions(HeldThread held) {
        return Stream.concat(
                        held.frames().stream().flatMap(code -> source.at(code).stream()),
                        held.javaFrames().stream().map(PreemptionText::functionOf))
                .toList();
    }

    private static SourceLines.Function functionOf(StackTraceElement frame) {
        String name = frame.getClassName() + "." + frame.getMethodName();
        String place = frame.getLineNumber() > 0 ? frame.getFileName() + ":" + frame.getLineNumber() : "unknown line";
        return new SourceLines.Function(name, place, !name.startsWith("java."));
    }

    /** Prefers the program's own code to that of its libraries. */
    private String place(HeldThread held) {
        List<SourceLines.Function> functions = functions(held);
        Optional<SourceLines.Function> best = functions.stream()
                .filter(SourceLines.Function::isOwn)
                .findFirst()
                .or(() -> functions.stream().findFirst());
        if (best.isPresent()) {
            return best.get().name() + " (" + best.get().place() + ")";
        }
        String location = held.preemption().location();
        boolean isGenerated =
                !held.frames().isEmpty() && held.frames().get(0).file().isEmpty();
        return isGenerated ? "generated code (" + location + ")" : location;
    }

    /** Names the library function that the program's own code has called, if the thread stood inside one. */
    private String inLibrary(HeldThread held) {
        List<SourceLines.Function> functions = functions(held);
        for (int i = 1; i < functions.size() && !functions.get(i - 1).isOwn(); i++) {
            if (functions.get(i).isOwn()) {
                // For some inlined functions of Go, addr2line repeats the name of the caller.
                String called = functions.get(i - 1).name();
                return called.equals(functions.get(i).name()) ? "" : ", inside " + called + ",";
            }
        }
        return "";
    }
}
