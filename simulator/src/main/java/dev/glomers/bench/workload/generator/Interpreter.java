package dev.glomers.bench.workload.generator;

import dev.glomers.bench.sim.EventLoop;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Completion;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.node.Timer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs a generator to its end: gives each op at its time to the worker of its thread, and records the history.
 *
 * @see <a
 *     href="https://github.com/jepsen-io/jepsen/blob/main/jepsen/src/jepsen/generator/interpreter.clj">jepsen.generator.interpreter</a>
 */
public final class Interpreter {
    private static final double NANOS_PER_SECOND = 1e9;

    private final EventLoop loop;
    private final List<Worker> workers;
    private final OpLog log;
    private final List<Op> history = new ArrayList<>();
    private final long startNanos;
    private final LongConsumer clientsWaitUntil;
    private Generator generator;
    private Threads threads;
    private int outstanding;
    private long sleepsUntilNanos;
    private boolean finished;
    /** The timer for the next op, while that is not due. */
    private @Nullable Timer nextStep;

    /**
     * @param startNanos the time on the event loop that is 0 in the history
     * @param workers one worker for each client thread, followed by that of the nemesis
     * @param clientsWaitUntil takes the time, on the event loop, before which no client sends anything, whenever that
     *     is known. During an op it is not, since an op can have several requests
     */
    public Interpreter(
            EventLoop loop,
            long startNanos,
            Generator generator,
            List<Worker> workers,
            OpLog log,
            LongConsumer clientsWaitUntil) {
        this.loop = loop;
        this.generator = generator;
        this.workers = List.copyOf(workers);
        this.log = log;
        this.threads = Threads.of(workers.size() - 1);
        this.startNanos = startNanos;
        this.clientsWaitUntil = clientsWaitUntil;
    }

    /** Runs until the generator is exhausted and every op has ended, or until no op can succeed any more. */
    public void run(BooleanSupplier isHopeless) throws InterruptedException {
        loop.schedule(0, this::advance);
        loop.runUntil(() -> finished || isHopeless.getAsBoolean());
    }

    /** Whether the generator is exhausted, and every op has ended. */
    public boolean isFinished() {
        return finished;
    }

    /** Runs another generator in the same history. Does nothing unless the one before {@link #isFinished}. */
    public void continueWith(Generator more, BooleanSupplier isHopeless) throws InterruptedException {
        if (finished) {
            finished = false;
            generator = more;
            run(isHopeless);
        }
    }

    public History history() {
        return new History(history);
    }

    /** Adds an op that no worker has run to the history, at this moment. The generator does not see it. */
    public Op report(OpType type, int process, String f, @Nullable Object value, Map<Keyword, @Nullable Object> extra) {
        return record(new Op(history.size(), now(), type, process, f, value, extra));
    }

    private long now() {
        return loop.nowNanos() - startNanos;
    }

    private void advance() {
        if (nextStep != null) {
            nextStep.cancel();
            nextStep = null;
        }
        while (true) {
            Step step = generator.next(new Context(now(), threads));
            if (step instanceof Step.Exhausted) {
                finished = outstanding == 0;
                return;
            }
            if (!(step instanceof Step.Emit emit)) {
                if (outstanding == 1) {
                    // If it sleeps, the others wait for it.
                    clientsWaitUntil.accept(sleepsUntilNanos);
                }
                return;
            }
            long wait = emit.plan().timeNanos() - now();
            if (wait > 0) {
                nextStep = loop.schedule(wait, this::advance);
                if (outstanding == 0) {
                    clientsWaitUntil.accept(startNanos
                            + Math.min(
                                    generator.clientsWaitUntilNanos(),
                                    emit.plan().timeNanos()));
                }
                return;
            }
            begin(emit.plan(), emit.generator());
        }
    }

    private void begin(Plan plan, Generator rest) {
        int thread = threads.threadOf(plan.process());
        threads = threads.busy(thread);
        outstanding++;
        generator = rest;
        switch (plan.kind()) {
            case SLEEP -> {
                double seconds = ((Number) Objects.requireNonNull(plan.value())).doubleValue();
                long nanos = Math.round(seconds * NANOS_PER_SECOND);
                sleepsUntilNanos = loop.nowNanos() + nanos;
                loop.schedule(nanos, () -> release(thread));
            }
            case AWAIT -> workers.get(thread).invoke(op(plan), completion -> release(thread));
            case LOG -> {
                log.line(String.valueOf(plan.value()));
                loop.schedule(0, () -> release(thread));
            }
            case OP -> {
                Op op = record(op(plan));
                generator = generator.update(new Context(now(), threads), op);
                workers.get(thread).invoke(op, completion -> complete(thread, op, completion));
            }
        }
    }

    private Op op(Plan plan) {
        return new Op(
                history.size(), plan.timeNanos(), plan.type(), plan.process(), plan.f(), plan.value(), plan.extra());
    }

    private void complete(int thread, Op invocation, Completion completion) {
        Op op = record(completion.of(invocation, history.size(), now()));
        Threads freed = threads.freed(thread);
        generator = generator.update(new Context(now(), freed), op);
        // An op with an unknown result may still be running, so its process ends.
        threads = op.isClient() && op.type() == OpType.INFO ? freed.replaced(thread) : freed;
        outstanding--;
        loop.schedule(0, this::advance);
    }

    private void release(int thread) {
        threads = threads.freed(thread);
        outstanding--;
        advance();
    }

    private Op record(Op op) {
        history.add(op);
        log.op(op);
        return op;
    }

    public interface OpLog {
        void op(Op op);

        void line(String line);
    }

    /** Runs the ops of a thread, one at a time. */
    @FunctionalInterface
    public interface Worker {
        /** @param done takes the result, once, now or later */
        void invoke(Op op, Consumer<Completion> done);
    }
}
