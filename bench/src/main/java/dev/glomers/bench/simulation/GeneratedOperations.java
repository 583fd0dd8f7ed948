package dev.glomers.bench.simulation;

import dev.glomers.bench.workload.Workload;
import dev.glomers.bench.workload.generator.Context;
import dev.glomers.bench.workload.generator.Generator;
import dev.glomers.bench.workload.generator.Generators;
import dev.glomers.bench.workload.generator.Step;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/** Invokes the workload's own random operations and its final operations, whenever a script asks for them. */
final class GeneratedOperations {
    private static final double NANOS_PER_SECOND = 1e9;

    /** Ends the final operations of a workload whose final generator never ends. */
    private static final Duration MAX_FINAL_PHASE = Duration.ofHours(1);

    private final SteppedLoop loop;
    private final EventInjector injector;
    private final double rate;
    private final RandomGenerator random;
    /** The processes whose current operation came from {@link #main}. That generator must not see the others. */
    private final Set<Integer> generatedProcesses = new TreeSet<>();

    private Generator main;
    private Generator last;

    /** @param rate the mean number of operations per second, of all clients together */
    GeneratedOperations(
            SteppedLoop loop, EventInjector injector, Workload workload, double rate, RandomGenerator random) {
        this.loop = loop;
        this.injector = injector;
        this.rate = rate;
        this.random = random;
        this.main = workload.generator();
        this.last = workload.finalGenerator().orElse(Generators.none());
        injector.onClientOp(this::update);
    }

    private void update(Context context, Op op) {
        if (generatedProcesses.contains(op.process())) {
            main = main.update(context, op);
        }
        if (op.type() != OpType.INVOKE) {
            generatedProcesses.remove(op.process());
        }
        last = last.update(context, op);
    }

    /** Invokes random operations until the deadline. Some of them may still be in flight then. */
    void runMain(long deadlineNanos) {
        while (rate > 0 && loop.nowNanos() < deadlineNanos) {
            loop.advanceToIdleInstant();
            Step step = main.next(injector.clients());
            if (step instanceof Step.Exhausted) {
                break;
            }
            if (step instanceof Step.Emit emit && isDue(emit)) {
                main = emit.generator();
                generatedProcesses.add(emit.plan().process());
                injector.begin(emit.plan());
                long gapNanos = (long) (random.nextDouble() * 2 * NANOS_PER_SECOND / rate);
                loop.advanceTo(Math.min(deadlineNanos, loop.nowNanos() + gapNanos));
            } else {
                awaitChange(step, deadlineNanos);
            }
        }
        loop.advanceTo(deadlineNanos);
    }

    /** Invokes the final operations, and waits for them. */
    void runFinal() {
        long deadlineNanos = loop.nowNanos() + MAX_FINAL_PHASE.toNanos();
        while (loop.nowNanos() < deadlineNanos && !(last.next(injector.clients()) instanceof Step.Exhausted)) {
            loop.advanceToIdleInstant();
            Step step = last.next(injector.clients());
            if (step instanceof Step.Emit emit && isDue(emit)) {
                last = emit.generator();
                injector.begin(emit.plan());
            } else if (!(step instanceof Step.Exhausted)) {
                awaitChange(step, deadlineNanos);
            }
        }
        injector.awaitAllOperations();
    }

    private boolean isDue(Step.Emit emit) {
        return emit.plan().timeNanos() <= loop.nowNanos();
    }

    /** Waits until the generator may answer differently: its op is due, or a client has become free. */
    private void awaitChange(Step step, long deadlineNanos) {
        long dueNanos = step instanceof Step.Emit emit ? emit.plan().timeNanos() : deadlineNanos;
        int free = freeClients();
        loop.runUntil(() -> freeClients() != free, Math.min(dueNanos, deadlineNanos));
    }

    private int freeClients() {
        return injector.clients().threads().free().length;
    }
}
