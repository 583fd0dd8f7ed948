package dev.glomers.bench.explain.stacks;

import dev.glomers.bench.process.binary.Unwinder;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The stack of a thread or a goroutine.
 *
 * @param name such as {@code goroutine 18}, {@code thread 4711 (worker)} or {@code the main thread}
 * @param holder the name of the thread that holds the lock for which this one waits; empty if that is unknown
 * @param remark what the runtime adds, such as Go's wait reason; may be empty
 * @param frames the innermost first
 */
public record ThreadStack(String name, Activity activity, String holder, String remark, List<Frame> frames) {
    public ThreadStack {
        frames = List.copyOf(frames);
    }

    /** The innermost frame of the program's own code, or else of a library. */
    public Optional<Frame> userFrame() {
        return frames.stream()
                .filter(frame -> frame.origin() != Frame.Origin.RUNTIME)
                .min(Comparator.comparing(Frame::origin));
    }

    /** Such as {@code Goroutine 18 waits for a mutex in main.go:52.} */
    public String sentence() {
        String place = userFrame().map(frame -> " in " + frame.place()).orElse("");
        String held =
                holder.isEmpty() ? "" : ", which " + (holder.equals(name) ? "it holds itself" : holder + " holds");
        return Character.toUpperCase(name.charAt(0)) + name.substring(1) + " " + activity.predicate() + place + held
                + ".";
    }

    String text() {
        StringBuilder text = new StringBuilder(sentence());
        text.append(remark.isEmpty() ? "" : " " + remark).append('\n');
        frames.forEach(frame -> text.append("    ").append(frame.text()).append('\n'));
        return text + (frames.size() < Unwinder.MAX_FRAMES ? "" : "    ...\n");
    }
}
