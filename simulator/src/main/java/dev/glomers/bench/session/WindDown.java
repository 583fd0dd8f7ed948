package dev.glomers.bench.session;

import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.workload.generator.Context;
import dev.glomers.bench.workload.generator.Generator;
import dev.glomers.bench.workload.generator.Step;
import dev.glomers.checkers.history.Op;
import java.util.OptionalDouble;
import java.util.function.BooleanSupplier;

/**
 * Ends the ops and faults of a test before its time limit, so that it heals, makes its final reads and is checked. The plan
 * names the time, or an observer chooses it while the test runs. Nothing depends on that time before it has come, so a plan
 * with the observer's time gives the same history.
 */
final class WindDown {
    /** Observers are offered this many times in each second of the history. */
    private static final double OFFERS_PER_SECOND = 10;

    private static final double NANOS_PER_SECOND = 1e9;

    private final SessionRecorder recorder;

    private OptionalDouble seconds;
    private boolean hasEndedOps;

    WindDown(TestPlan plan, SessionRecorder recorder) {
        this.recorder = recorder;

        this.seconds = plan.settings().limits().windDownSeconds();
    }

    /** @param nanos the present time of the history */
    boolean hasBegun(long nanos) {
        double now = nanos / NANOS_PER_SECOND;
        if (seconds.isPresent()) {
            return now > seconds.getAsDouble();
        }
        double offered = (Math.floor(now * OFFERS_PER_SECOND) + 1) / OFFERS_PER_SECOND;
        if (recorder.windsDownAt(offered)) {
            seconds = OptionalDouble.of(offered);
        }
        return false;
    }

    /**
     * The same generator, which is exhausted once the test winds down.
     *
     * @param mustGoOn delays that, as while the system recovers from a long outage
     */
    Generator limit(Generator generator, BooleanSupplier mustGoOn) {
        return new Limited(generator, this, mustGoOn);
    }

    private record Limited(Generator generator, WindDown end, BooleanSupplier mustGoOn) implements Generator {
        @Override
        public Step next(Context context) {
            end.hasEndedOps |= end.hasBegun(context.timeNanos()) && !mustGoOn.getAsBoolean();
            return end.hasEndedOps ? Step.exhausted() : generator.next(context).then(rest -> end.limit(rest, mustGoOn));
        }

        @Override
        public long clientsWaitUntilNanos() {
            return generator.clientsWaitUntilNanos();
        }

        @Override
        public Generator update(Context context, Op op) {
            return end.limit(generator.update(context, op), mustGoOn);
        }
    }
}
