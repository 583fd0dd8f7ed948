package dev.glomers.bench.session;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.sim.EventLoop;
import dev.glomers.bench.support.Seed;
import dev.glomers.bench.workload.Workload;
import dev.glomers.bench.workload.Workloads;
import dev.glomers.bench.workload.generator.Context;
import dev.glomers.bench.workload.generator.Generator;
import dev.glomers.bench.workload.generator.Generators;
import dev.glomers.bench.workload.generator.Interpreter.Worker;
import dev.glomers.bench.workload.generator.Plan;
import dev.glomers.bench.workload.generator.Step;
import dev.glomers.checkers.history.Completion;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.node.Timer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The course of one attempt at a control. The clients write, the nodes begin to ignore syncs, the clients write more,
 * and a {@link DataLoss} follows. A phase ends after a number of acknowledged writes, so it suits any rate.
 */
public final class ControlCourse {
    /** These writes stay, and with them what a system creates at its first request. */
    private static final int KEPT_WRITES = 3;

    /** An op without a value counts as this part of a write, since it may be one, such as an increment. */
    private static final double WEIGHT_OF_OTHER_OP = 0.125;

    /** Before a loss, running ops get this long to end. A client program cannot be told to wait. */
    private static final int DRAIN_SECONDS = 1;

    /** After a restart, clients wait this long, so that an election causes no indeterminate writes, which hide losses. */
    private static final int SETTLE_SECONDS = 3;

    /** What the nemesis waits for. The history records none of these. */
    private enum Phase {
        WARM_UP,
        IGNORE_SYNCS,
        WORK_AFTER_LOSS,
        END
    }

    /**
     * @param writes how many acknowledged writes each loss undoes
     * @param endsWithWork whether ordinary ops follow the last loss, even if the workload has final reads
     */
    public record Shape(int losses, int writes, boolean endsWithWork) {}

    /**
     * What has happened in the attempt.
     *
     * @param hasUndoneChanges whether a loss has changed a file, or the storage of a Java protocol
     * @param hasOpsAfterLoss whether any op has succeeded since the first loss
     */
    public record Facts(
            int losses,
            boolean hasUndoneChanges,
            List<String> changedFiles,
            List<String> unreadyNodes,
            boolean hasOpsAfterLoss) {}

    private record Wait(double untilWrites, Timer limit, Runnable done) {}

    private final TestPlan plan;
    private final List<String> nodes;
    private final Shape shape;

    /** Present once the nodes exist. */
    private @Nullable Nemesis nemesis;

    /** @param nodes those that lose data */
    public ControlCourse(TestPlan plan, List<String> nodes, Shape shape) {
        this.plan = plan;
        this.nodes = nodes;
        this.shape = shape;
    }

    /** Must be told each op of the history. */
    public void observe(Op op) {
        if (nemesis != null && op.isClient() && op.type() == OpType.OK) {
            nemesis.count(op);
        }
    }

    public Facts facts() {
        if (nemesis == null) {
            return new Facts(0, false, List.of(), List.of(), false);
        }
        DataLoss loss = nemesis.loss;
        return new Facts(
                nemesis.losses,
                loss.hasUndoneChanges(),
                loss.changedFiles(),
                loss.unreadyNodes(),
                nemesis.hasOpsAfterLoss);
    }

    /** Call this before the methods below. */
    Worker nemesisWorker(Cluster cluster, Workload workload) {
        nemesis = new Nemesis(cluster, workload);
        return nemesis;
    }

    private Nemesis nemesis() {
        return Objects.requireNonNull(nemesis);
    }

    /** For the check {@code serial}, whose rounds choose the moments themselves. */
    void ignoreSyncs() {
        nemesis().loss.ignoreSyncs();
    }

    /** Tells that the client programs write no more. */
    void endWork() {
        nemesis().isWorkOver = true;
        nemesis().endWait();
    }

    /** The ops of the nemesis. */
    Generator faults() {
        return Generators.nemesis(Generators.sequence(List.of(await(Phase.WARM_UP), losses(shape.losses))));
    }

    private Generator losses(int left) {
        if (left == 0) {
            return end();
        }
        List<Generator> steps = new ArrayList<>(List.of(
                Generators.sleep(plan.workload().clientProgram().isPresent() ? 0 : DRAIN_SECONDS),
                Generators.once(Plan.nemesis(Fault.POWER_FAILURE.begins(), nodes)),
                Generators.once(Plan.nemesis(Fault.POWER_FAILURE.ends(), null))));
        // Further writes could cover the loss before the final reads see it.
        if (left > 1
                || shape.endsWithWork
                || nemesis().workload.finalGenerator().isEmpty()) {
            Collections.addAll(steps, Generators.sleep(SETTLE_SECONDS), await(Phase.WORK_AFTER_LOSS));
        }
        steps.add(losses(left - 1));
        Generator loss = onlyIf(() -> nemesis().hasWritesToLose, Generators.sequence(steps));
        return Generators.sequence(List.of(await(Phase.IGNORE_SYNCS), loss));
    }

    /** Decides when the nemesis has finished its previous op. */
    private Generator onlyIf(BooleanSupplier condition, Generator then) {
        return Generators.phases(List.of(context -> (condition.getAsBoolean() ? then : end()).next(context)));
    }

    private Generator end() {
        return await(Phase.END);
    }

    private static Generator await(Phase phase) {
        return Generators.once(Plan.await(phase.name()));
    }

    /** The ops of the nemesis and the clients, with the final reads. */
    Generator generator(Workload workload) {
        Seed seed = new Seed(plan.seed()).fork("control");
        Generator ops = plan.rate() == 0
                ? Generators.none()
                : Generators.stagger(seed.fork("rate"), 1 / plan.rate(), workload.generator());
        Generator main = Generators.any(seed, List.of(faults(), Generators.clients(new WhileWaiting(ops, nemesis()))));
        if (workload.finalGenerator().isEmpty()) {
            return main;
        }
        // If final reads are repeated, an early first round leaves time for that, and uses up stale connections.
        Duration recovery = Duration.ofSeconds(Workloads.RECOVERY_SECONDS);
        boolean repeatsReads = Recovery.limitNanos(plan, workload) >= recovery.toNanos();
        long pauseSeconds = repeatsReads && !shape.endsWithWork ? SETTLE_SECONDS : recovery.toSeconds();
        return Generators.followedBy(
                Generators.phases(List.of(main, Generators.sleep(pauseSeconds))),
                Generators.phases(
                        List.of(Generators.clients(workload.finalGenerator().get()))));
    }

    /** Gives ops only while the nemesis waits for writes. */
    private record WhileWaiting(Generator ops, Nemesis nemesis) implements Generator {
        @Override
        public Step next(Context context) {
            if (nemesis.wait == null) {
                return nemesis.isWorkOver ? Step.exhausted() : Step.pending();
            }
            return ops.next(context).then(rest -> new WhileWaiting(rest, nemesis));
        }

        @Override
        public Generator update(Context context, Op op) {
            return new WhileWaiting(ops.update(context, op), nemesis);
        }
    }

    private final class Nemesis implements Worker {
        private final EventLoop loop;
        private final Workload workload;
        private final DataLoss loss;

        /** False for a client program that only has an exit status. The clock then ends the phases. */
        private final boolean seesWrites;

        private @Nullable Wait wait;
        private double writes;
        private int losses;
        private boolean hasWritesToLose;
        private boolean hasOpsAfterLoss;
        private boolean isWorkOver;

        Nemesis(Cluster cluster, Workload workload) {
            this.loop = cluster.loop();
            this.workload = workload;
            this.loss = new DataLoss(cluster, nodes);
            this.seesWrites = plan.workload()
                    .clientProgram()
                    .filter(program -> program.operations().isEmpty())
                    .isEmpty();
        }

        @Override
        public void invoke(Op op, Consumer<Completion> done) {
            Consumer<Object> complete = value -> done.accept(new Completion(OpType.INFO, value, Map.of()));
            if (op.f().equals(Fault.POWER_FAILURE.begins())) {
                losses++;
                complete.accept(loss.cutPower());
            } else if (op.f().equals(Fault.POWER_FAILURE.ends())) {
                loss.restart(complete::accept);
            } else {
                begin(Phase.valueOf(op.f()), () -> complete.accept(op.f()));
            }
        }

        private void begin(Phase phase, Runnable done) {
            hasWritesToLose = false;
            isWorkOver |= phase == Phase.END || !loss.unreadyNodes().isEmpty();
            if (isWorkOver) {
                loop.schedule(0, done);
            } else if (phase == Phase.IGNORE_SYNCS) {
                loss.ignoreSyncs();
                double before = writes;
                awaitWrites(shape.writes, () -> {
                    hasWritesToLose = writes > before || !seesWrites;
                    done.run();
                });
            } else {
                awaitWrites(phase == Phase.WARM_UP ? KEPT_WRITES : shape.writes, done);
            }
        }

        private void awaitWrites(int count, Runnable done) {
            int phases = 1 + 2 * shape.losses;
            long limitNanos = Duration.ofSeconds(plan.timeLimitSeconds()).toNanos() / (seesWrites ? 1 : phases);
            wait = new Wait(writes + count, loop.schedule(limitNanos, this::endWait), done);
        }

        void count(Op success) {
            hasOpsAfterLoss |= losses > 0;
            if (seesWrites) {
                boolean mayBeRead =
                        success.f().equals("read") || workload.rule().isRepeatable(success.f());
                writes += mayBeRead ? WEIGHT_OF_OTHER_OP : 1;
            }
            if (wait != null && writes >= wait.untilWrites) {
                endWait();
            }
        }

        void endWait() {
            if (wait != null) {
                wait.limit.cancel();
                // A program reports its ops in the middle of a step, during which no fault may begin.
                loop.schedule(0, wait.done);
                wait = null;
            }
        }
    }
}
