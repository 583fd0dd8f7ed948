package dev.glomers.bench.nemesis;

import dev.glomers.bench.workload.generator.Context;
import dev.glomers.bench.workload.generator.Generator;
import dev.glomers.bench.workload.generator.Plan;
import dev.glomers.bench.workload.generator.Step;

/**
 * The schedule of {@link FaultTiming#REGULAR}. The test is divided into cycles of two intervals, and a fault is in force for
 * the middle half of each. Several faults take turns. {@code schedules.clj} in our patch gives Maelstrom the same times.
 *
 * @param intervalNanos the length of each fault, and of the gap between two
 * @param turns how often each fault begins
 */
public record RegularSchedule(long startNanos, long intervalNanos, int faults, long turns) {
    /** Shortens the interval if the test would otherwise end before each fault has had a turn. */
    public static RegularSchedule between(long startNanos, long endNanos, long wantedIntervalNanos, int faults) {
        long longestNanos = (endNanos - startNanos) / (2L * faults);
        long intervalNanos = Math.max(1, Math.min(wantedIntervalNanos, longestNanos));
        return new RegularSchedule(startNanos, intervalNanos, faults, longestNanos / intervalNanos);
    }

    /** The time of an op of the fault at this position. The ops with even numbers begin it, and the others end it. */
    public long timeNanos(int position, int op) {
        long cycle = (long) (op / 2) * faults + position;
        return startNanos + intervalNanos / 2 + (2 * cycle + op % 2) * intervalNanos;
    }

    /** Gives the ops of one fault their times and values. */
    Faults apply(Fault fault, int position, Faults drawn, FaultContext test) {
        return new Faults(
                new Ops(this, fault, position, test, 0, drawn.generator()), drawn.finalGenerator(), drawn.nemeses());
    }

    private record Ops(RegularSchedule schedule, Fault fault, int position, FaultContext test, int op, Generator drawn)
            implements Generator {
        @Override
        public Step next(Context context) {
            if (op == 2 * schedule.turns) {
                return Step.exhausted();
            }
            return drawn.next(context)
                    .with(
                            plan -> regular(plan, context),
                            rest -> new Ops(schedule, fault, position, test, op + 1, rest));
        }

        private Plan regular(Plan plan, Context context) {
            Plan timed = plan.at(Math.max(context.timeNanos(), schedule.timeNanos(position, op)));
            if (op % 2 == 0) {
                return timed.withValue(FaultDefinition.of(fault).regularValue(plan.value(), op / 2, test));
            }
            return fault.has(FaultTrait.MOMENTARY) ? plan : timed;
        }
    }
}
