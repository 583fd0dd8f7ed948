package dev.glomers.bench.scenario;

import dev.glomers.bench.nemesis.point.AtPoint;
import dev.glomers.bench.nemesis.point.PointTrigger;
import dev.glomers.bench.workload.generator.Context;
import dev.glomers.bench.workload.generator.Generator;
import dev.glomers.bench.workload.generator.OpRule;
import dev.glomers.bench.workload.generator.Plan;
import dev.glomers.bench.workload.generator.Step;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Emits the events at their times, or later if the client or the nemesis is still busy. {@code done} counts those of
 * each thread, with those that were left out since the rule does not allow them. {@code last} has the last completion
 * of each client. A fault with a point is in its thread's list twice: for its wait, and for its op.
 */
record ScenarioOps(
        List<Event> events,
        List<List<Integer>> byThread,
        int[] done,
        @Nullable Op[] last,
        OpRule rule,
        Map<Integer, String> leftOut,
        Map<Integer, Event> played)
        implements Generator {
    @Override
    public Step next(Context context) {
        int[] taken = done.clone();
        int thread = first(taken, context);
        while (thread >= 0) {
            int index = byThread.get(thread).get(taken[thread]++);
            Event event = events.get(index);
            Optional<AtPoint> point = event.point();
            List<Integer> own = byThread.get(thread);
            boolean waits = taken[thread] < own.size() && own.get(taken[thread]) == index;
            Plan written = new Plan(
                    waits ? Plan.Kind.AWAIT : Plan.Kind.OP,
                    Math.max(context.timeNanos(), event.timeNanos()),
                    event.isFault() ? OpType.INFO : OpType.INVOKE,
                    context.threads().only(thread).nextFreeProcess().orElseThrow(),
                    waits ? PointTrigger.AWAIT : event.f(),
                    waits ? point.orElseThrow() : event.value(),
                    point.isPresent() ? Map.of() : event.extra());
            Plan plan = event.isFault() ? written : rule.sentBy(thread, written);
            played.put(index, waits ? event : event.withValue(plan.value()));
            Optional<String> problem = event.isFault() ? Optional.empty() : rule.problem(last[thread], plan);
            if (problem.isEmpty()) {
                return new Step.Emit(plan, new ScenarioOps(events, byThread, taken, last, rule, leftOut, played));
            }
            leftOut.put(index, problem.get());
            thread = first(taken, context);
        }
        boolean isOver = IntStream.range(0, taken.length)
                .allMatch(each -> taken[each] == byThread.get(each).size());
        return isOver ? Step.exhausted() : Step.pending();
    }

    /** The free thread with the first of the events that are left; -1 if there is none. */
    private int first(int[] taken, Context context) {
        int first = events.size();
        int firstThread = -1;
        for (int thread = 0; thread < taken.length; thread++) {
            List<Integer> own = byThread.get(thread);
            if (taken[thread] < own.size()
                    && own.get(taken[thread]) < first
                    && context.threads().only(thread).allFree()) {
                first = own.get(taken[thread]);
                firstThread = thread;
            }
        }
        return firstThread;
    }

    @Override
    public Generator update(Context context, Op op) {
        if (!op.isClient() || op.type() == OpType.INVOKE) {
            return this;
        }
        @Nullable Op[] ended = last.clone();
        ended[context.threads().threadOf(op.process())] = op;
        return new ScenarioOps(events, byThread, done, ended, rule, leftOut, played);
    }
}
