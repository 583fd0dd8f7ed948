package dev.glomers.bench.explain.stacks;

import dev.glomers.checkers.text.WordTable;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Tells from the functions of a standard library what a blocked thread waits for. */
final class BlockingCalls {
    private static final List<Call> CALLS =
            WordTable.read(BlockingCalls.class, "blocking-calls.txt").entrySet().stream()
                    .map(entry -> new Call(Pattern.compile(entry.getKey()), Activity.valueOf(entry.getValue())))
                    .toList();

    private BlockingCalls() {}

    private record Call(Pattern function, Activity activity) {}

    /** The outermost known call decides, since a read-write lock or a queue may be built from a mutex. */
    static Optional<Activity> in(List<Frame> frames) {
        Optional<Activity> outermost = Optional.empty();
        for (Frame frame : frames) {
            Optional<Activity> activity = CALLS.stream()
                    .filter(call -> call.function.matcher(frame.function()).matches())
                    .map(Call::activity)
                    .findFirst();
            if (activity.isPresent()) {
                outermost = activity;
            } else if (frame.origin() != Frame.Origin.RUNTIME) {
                break;
            }
        }
        return outermost;
    }
}
