package dev.glomers.bench.process.races;

import java.nio.file.Path;
import java.util.List;

/**
 * A preemption that has happened. The times are those of the history.
 *
 * @param armedNanos since when the preemption waited for a thread. A scenario has this time
 * @param heldNanos when the thread reached the instruction
 * @param overtaker the first other thread that executed the same instruction meanwhile, or 0
 * @param frames where the thread stood, and as many of its callers as are known
 * @param javaFrames the same for a thread that the Java agent has held, which has no other frames
 * @param program the node's executable
 */
public record HeldThread(
        String node,
        Preemption preemption,
        long armedNanos,
        long heldNanos,
        int thread,
        int overtaker,
        List<CodeAddress> frames,
        List<StackTraceElement> javaFrames,
        Path program) {
    /**
     * Makes the preemption independent of those that delayed its request: it is armed when the request is sent, and ends
     * when it did before. Only for a line of Java, since elsewhere the passes to skip would change.
     */
    public HeldThread armedBy(long sentNanos) {
        if (javaFrames.isEmpty() || armedNanos <= sentNanos) {
            return this;
        }
        long millis = preemption.millis() + (heldNanos - sentNanos) / 1_000_000;
        Preemption longer = new Preemption(preemption.location(), millis, preemption.skip(), preemption.order());
        return new HeldThread(node, longer, sentNanos, heldNanos, thread, overtaker, frames, javaFrames, program);
    }
}
