package dev.glomers.bench.explain.stacks;

import java.util.List;

/**
 * The stacks of one process.
 *
 * @param id as the program sees it
 * @param program the name of the process
 * @param runtime such as {@code Go} or {@code Python 3.11}; empty for native code
 * @param notes sentences about what is missing, and how to get it
 */
public record ProcessStacks(int id, String program, String runtime, List<ThreadStack> threads, List<String> notes) {
    public ProcessStacks {
        threads = List.copyOf(threads);
        notes = List.copyOf(notes);
    }

    String text() {
        StringBuilder text = new StringBuilder("Process " + id + ": " + program);
        text.append(runtime.isEmpty() ? "" : " (" + runtime + ")").append('\n');
        notes.forEach(note -> text.append(note).append('\n'));
        threads.forEach(thread -> text.append('\n').append(thread.text()));
        return text.toString();
    }
}
