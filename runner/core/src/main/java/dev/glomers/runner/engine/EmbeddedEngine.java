package dev.glomers.runner.engine;

import dev.glomers.bench.input.PlanFlags;
import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.input.TestDraft;
import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.process.os.OrphanedProcesses;
import dev.glomers.bench.process.tracer.TracerProgram;
import dev.glomers.bench.session.output.StoreDetail;
import dev.glomers.bench.support.NodeHost;
import dev.glomers.bench.support.Version;
import dev.glomers.runner.archive.EngineNames;
import dev.glomers.runner.programs.jvm.NewerClass;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Runs tests on the bench in this JVM, in virtual time where that works. After its limit, a test is interrupted with
 * its processes.
 */
public final class EmbeddedEngine implements Engine {
    private final StoreDetail detail;
    private Optional<Path> nodeLauncher = Optional.empty();
    private String clock = TestDraft.AUTO_CLOCK;

    /** Also kills processes that killed runs left behind. The detail says which files tests leave. */
    public EmbeddedEngine(StoreDetail detail) {
        this.detail = detail;
        OrphanedProcesses.end();
    }

    /**
     * Without this, tests that are not possible in virtual time run on the wall clock. There, the launcher starts our
     * programs.
     */
    public void useClock(String itsClock, Optional<Path> launcher) {
        clock = itsClock;
        nodeLauncher = launcher;
    }

    @Override
    public String name() {
        return EngineNames.STORED_SIMULATOR;
    }

    @Override
    public boolean isBench() {
        return true;
    }

    @Override
    public String harness() {
        return "bench " + Version.number();
    }

    @Override
    public List<Object> conditions() {
        return List.of(Engine.super.conditions(), detail);
    }

    @Override
    public boolean isVirtual(boolean hasProcesses) {
        return nodeLauncher.isEmpty()
                && (!hasProcesses || TracerProgram.ourProblem().isEmpty());
    }

    /** The test on this engine's clock. On the wall clock, our programs are processes, too. */
    public PreparedTest adapt(PreparedTest test) {
        TestPlan plan = test.plan();
        if (nodeLauncher.isPresent()) {
            List<Role> roles = new ArrayList<>(plan.roles());
            roles.replaceAll(role -> role.launch() instanceof Launch.InThisJvm program
                    ? role.withLaunch(Launch.process(nodeLauncher.get(), program.command()))
                    : role);
            plan = plan.toBuilder().roles(roles).nodeIds(plan.nodes()).build();
        }
        return clock.equals(TestDraft.AUTO_CLOCK)
                ? test.withPlan(plan)
                : test.withPlan(plan).withClock(clock);
    }

    @Override
    public List<String> argv(PreparedTest test) {
        List<String> flags =
                new ArrayList<>(List.of("--seed", Long.toString(test.plan().seed())));
        if (!clock.equals(TestDraft.AUTO_CLOCK)) {
            Collections.addAll(flags, "--clock", clock);
        }
        PreparedTest adapted = adapt(test);
        return PlanFlags.forHarness(adapted, PlanFlags.node(adapted.plan()), flags);
    }

    /** The record outlives the plan, so it also states the latest fault model, which is the default only in this release. */
    @Override
    public List<String> recordedArgv(PreparedTest test) {
        List<String> argv = new ArrayList<>(Engine.super.recordedArgv(test));
        TestPlan plan = adapt(test).plan();
        String flag = "--" + TestOption.FAULT_MODEL.label();
        if (!argv.contains(flag)) {
            argv.addAll(argv.indexOf("--seed"), List.of(flag, plan.faultModel().label()));
        }
        return argv;
    }

    @Override
    public HarnessOutcome run(PreparedTest test, Attempt attempt) throws InterruptedException {
        Optional<NewerClass> tooNew = NodeHost.here().isContainerOfMac()
                ? ContainerLaunch.javaRelease(test.plan()).flatMap(NewerClass::here)
                : Optional.empty();
        if (tooNew.isPresent()) {
            return new HarnessOutcome.Failed(tooNew.get().refusal());
        }
        StoreDetail stored = attempt.detail().orElse(detail);
        return new EmbeddedTest(() -> adapt(test).onThisMachine(), stored, attempt).run();
    }
}
