package dev.glomers.bench.session;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.Faults;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.sim.EventLoop;
import dev.glomers.bench.sim.TestNode.NodeFailure;
import dev.glomers.bench.support.Seed;
import dev.glomers.bench.workload.ClientProgram;
import dev.glomers.bench.workload.Workload;
import dev.glomers.bench.workload.Workloads;
import dev.glomers.bench.workload.generator.Context;
import dev.glomers.bench.workload.generator.Generator;
import dev.glomers.bench.workload.generator.Generators;
import dev.glomers.bench.workload.generator.Interpreter;
import dev.glomers.bench.workload.generator.Interpreter.Worker;
import dev.glomers.bench.workload.generator.OpRule;
import dev.glomers.bench.workload.generator.Plan;
import dev.glomers.bench.workload.generator.Step;
import dev.glomers.checkers.history.Completion;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.ProgramOps;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.checkers.text.Warning;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The course of a test whose workload is a program of the user:
 *
 * <ol>
 *   <li>The programs start, and faults strike until the time limit, or until no program has any work left.
 *   <li>The faults end.
 *   <li>Once no program has any work left, the system has time to recover, and those that wait for it get an answer.
 *   <li>The programs exit.
 * </ol>
 *
 * A scenario decides only the starts and the faults. All else follows from these, so a recorded run repeats itself.
 * If it starts no program, all of them start at the beginning.
 */
final class ProgramRun {
    private static final String END_OF_WORK = "end-of-work";

    private final WorkloadRun run;
    private final Faults faults;
    private final TestPlan plan;
    private final EventLoop loop;
    private final ClientProgram program;
    private final long limitNanos;
    private final WindDown windDown;
    private final List<ProgramNode> nodes = new ArrayList<>();

    /** The functions that would end the faults which have begun. */
    private final Set<String> missingEnds = new TreeSet<>();

    /** What continues when the work is over. */
    private final List<Runnable> waiting = new ArrayList<>();

    private @Nullable NodeFailure failedStart;
    private boolean isWorkOver;

    /** Fails unless the workload's program is a role of the plan, and Glomers decides the faults. */
    ProgramRun(WorkloadRun run, Faults faults) throws NodeFailure {
        this.run = run;
        this.faults = faults;
        this.plan = run.cluster().plan();
        this.loop = run.cluster().loop();
        this.program = plan.workload().clientProgram().orElseThrow();
        this.limitNanos = Duration.ofSeconds(plan.timeLimitSeconds()).toNanos();
        this.windDown = new WindDown(plan, run.recorder());
        String what = "The workload is the program of the service " + program.service();
        List<Role> serving = plan.roles().stream().filter(Role::servesClients).toList();
        if (serving.size() != 1
                || !serving.get(0).name().equals(program.service())
                || serving.get(0).speaksMaelstrom()) {
            throw new NodeFailure(
                    "",
                    new Sentences(
                                    what + ", but the test has no such client",
                                    "describe it below services in an experiment")
                            .text());
        }
        if (run.schedule().driver().isPresent()) {
            throw new NodeFailure("", what + ", so Java code cannot script its operations.");
        }
    }

    /** The other nodes must be ready. */
    History execute() throws NodeFailure, InterruptedException {
        Schedule schedule = run.schedule();
        List<Worker> workers = new ArrayList<>();
        plan.clients().nodes().forEach(id -> workers.add((op, done) -> invoke(id, op, done)));
        workers.add(notingFaults(run.nemesisWorker(faults)));
        Interpreter interpreter = new Interpreter(
                schedule.interpreterLoop(), schedule.originNanos(), generator(), workers, run.recorder(), nanos -> {});
        for (String id : plan.clients().nodes()) {
            ReportedOps ops = new ReportedOps(id, program, plan.clients(), interpreter);
            ProgramNode node = new ProgramNode(
                    id, run.cluster(), ops, !program.operations().isEmpty(), this::onChange);
            run.cluster().node(id).becomeClient(node);
            nodes.add(node);
        }

        loop.schedule(limitNanos, this::endWork);
        if (!schedule.isScripted()) {
            endWorkAtWindDown();
        }
        interpreter.run(this::hasFailed);
        finish();
        if (failedStart != null) {
            throw failedStart;
        }
        failOn(ProgramNode::mistake);
        failOn(ProgramNode::wrongTimes);
        nodes.forEach(ProgramNode::timeOut);
        run.recorder().info("Run complete, writing");
        return interpreter.history();
    }

    private Generator generator() {
        Generator work = Generators.clients(Generators.once(Plan.await(END_OF_WORK)));
        Generator healing =
                Generators.nemesis(Generators.filter(end -> missingEnds.contains(end.f()), faults.finalGenerator()));
        Workload idle = run.workload();
        Seed seed = new Seed(plan.seed()).fork("client programs");
        Generator starts = Generators.clients(
                Generators.eachThread(seed, thread -> Generators.once(Plan.invoke(ProgramOps.RUN, null))));
        if (run.schedule().isScripted()) {
            Generator script = run.schedule().generator(idle.withRule(startsOnce()), faults, windDown);
            boolean hasStarts = run.schedule().effectiveScenario().events().stream()
                    .anyMatch(event -> !event.isFault() && event.f().equals(ProgramOps.RUN));
            return Generators.phases(
                    hasStarts ? List.of(script, work, healing) : List.of(starts, script, work, healing));
        }
        Generator nemesis = run.control()
                .map(ControlCourse::faults)
                .orElseGet(() -> Generators.nemesis(
                        new UntilWorkIsOver(run.schedule().generator(idle, faults, windDown), this)));
        return Generators.phases(List.of(starts, Generators.any(seed, List.of(work, nemesis)), healing));
    }

    private record UntilWorkIsOver(Generator generator, ProgramRun run) implements Generator {
        @Override
        public Step next(Context context) {
            return run.isWorkOver
                    ? Step.exhausted()
                    : generator.next(context).then(rest -> new UntilWorkIsOver(rest, run));
        }

        @Override
        public Generator update(Context context, Op op) {
            return new UntilWorkIsOver(generator.update(context, op), run);
        }
    }

    private static OpRule startsOnce() {
        return (last, next) -> Optional.of(
                        "is impossible, since a scenario can only run a client program, and only once")
                .filter(problem -> last != null || !next.f().equals(ProgramOps.RUN));
    }

    private void invoke(String id, Op op, Consumer<Completion> done) {
        if (op.f().equals(END_OF_WORK)) {
            waiting.add(() -> done.accept(Completion.ok(null)));
            onChange();
            return;
        }
        try {
            run.cluster().node(id).start();
        } catch (NodeFailure e) {
            failedStart = e;
        }
        done.accept(Completion.ok(id));
    }

    private Worker notingFaults(Worker nemesis) {
        return (op, done) -> {
            missingEnds.remove(op.f());
            Fault.begunBy(op.f()).ifPresent(fault -> missingEnds.add(fault.ends()));
            nemesis.invoke(op, done);
        };
    }

    /** Programs report in the middle of a step, during which no fault may begin or end. */
    private void onChange() {
        loop.schedule(0, () -> {
            if (isWorkOver || !waiting.isEmpty() && nodes.stream().noneMatch(node -> node.isBusy() || node.isDown())) {
                endWork();
            }
        });
    }

    /** Only the faults end early, since the programs know nothing but the time limit. */
    private void endWorkAtWindDown() {
        if (windDown.hasBegun(loop.nowNanos() - run.schedule().originNanos())) {
            endWork();
        } else if (!isWorkOver) {
            loop.schedule(Duration.ofSeconds(1).toNanos(), this::endWorkAtWindDown);
        }
    }

    private void endWork() {
        isWorkOver = true;
        run.control().ifPresent(ControlCourse::endWork);
        List<Runnable> continuing = List.copyOf(waiting);
        waiting.clear();
        continuing.forEach(Runnable::run);
    }

    /** Runs the last two phases. A program that the nemesis has started again gets its whole time once more. */
    private void finish() throws InterruptedException {
        long lastStartNanos =
                nodes.stream().mapToLong(ProgramNode::startNanos).max().orElseThrow();
        long deadlineNanos = Math.max(loop.nowNanos(), lastStartNanos + limitNanos)
                + program.within().toNanos();
        runUntil(deadlineNanos, () -> nodes.stream().noneMatch(ProgramNode::isBusy));
        if (nodes.stream().anyMatch(ProgramNode::isWaiting) && nodes.stream().noneMatch(ProgramNode::isBusy)) {
            run.recorder().line("Waiting for recovery...");
            runUntil(loop.nowNanos() + Workloads.RECOVERY_NANOS, () -> false);
            loop.schedule(0, () -> nodes.forEach(ProgramNode::announceHealing));
            runUntil(
                    deadlineNanos + Workloads.RECOVERY_NANOS,
                    () -> nodes.stream().noneMatch(ProgramNode::isRunning));
        }
    }

    private void runUntil(long nanos, BooleanSupplier isDone) throws InterruptedException {
        boolean[] isDue = {false};
        loop.schedule(Math.max(0, nanos - loop.nowNanos()), () -> isDue[0] = true);
        loop.runUntil(() -> isDue[0] || hasFailed() || isDone.getAsBoolean());
    }

    private boolean hasFailed() {
        return failedStart != null
                || nodes.stream().anyMatch(node -> node.mistake().isPresent());
    }

    private void failOn(Function<ProgramNode, Optional<Sentences>> problem) throws NodeFailure {
        for (ProgramNode node : nodes) {
            Optional<Sentences> found = problem.apply(node);
            if (found.isPresent()) {
                throw new NodeFailure(new Warning(Warning.Kind.CRASH, "", found.get()), "");
            }
        }
    }
}
