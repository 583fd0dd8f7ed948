package dev.glomers.bench.input;

import dev.glomers.bench.input.system.SystemInputs;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.process.tracer.Handover;
import dev.glomers.bench.process.tracer.NodeInputs;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.support.NodeHost;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A plan, with what else is needed to run it once.
 *
 * @param scenario decides the ops, faults and message delays; empty if the seed decides them
 * @param scenarioOut where to write a scenario that reproduces the run
 * @param isClockAutomatic whether a test that does not end in virtual time may run on the wall clock instead
 * @param notes warnings about probable mistakes, one sentence each
 * @param recordsSyscalls whether the store gets a record of the syscalls of each process in virtual time
 */
public record PreparedTest(
        TestPlan plan,
        Optional<Scenario> scenario,
        Optional<Path> scenarioOut,
        boolean isClockAutomatic,
        List<String> notes,
        boolean recordsSyscalls) {
    public PreparedTest {
        notes = List.copyOf(notes);
    }

    public PreparedTest(
            TestPlan plan,
            Optional<Scenario> scenario,
            Optional<Path> scenarioOut,
            boolean isClockAutomatic,
            List<String> notes) {
        this(plan, scenario, scenarioOut, isClockAutomatic, notes, false);
    }

    /** A test of this plan on the plan's clock, without a scenario. */
    public static PreparedTest of(TestPlan plan) {
        return new PreparedTest(plan, Optional.empty(), Optional.empty(), false, List.of());
    }

    public PreparedTest withPlan(TestPlan other) {
        return new PreparedTest(other, scenario, scenarioOut, isClockAutomatic, notes, recordsSyscalls);
    }

    public PreparedTest withScenario(Scenario other) {
        return new PreparedTest(plan, Optional.of(other), scenarioOut, isClockAutomatic, notes, recordsSyscalls);
    }

    public PreparedTest withScenarioOut(Path file) {
        return new PreparedTest(plan, scenario, Optional.of(file), isClockAutomatic, notes, recordsSyscalls);
    }

    public PreparedTest withSyscallRecords() {
        return new PreparedTest(plan, scenario, scenarioOut, isClockAutomatic, notes, true);
    }

    /** The same test for a second run, which leaves the scenario of the first run alone. */
    public PreparedTest withoutScenarioOut() {
        return new PreparedTest(plan, scenario, Optional.empty(), isClockAutomatic, notes, recordsSyscalls);
    }

    /** The same test on the wall clock, where no scenario can be recorded. */
    public PreparedTest onRealClock() {
        return new PreparedTest(plan.onRealClock(), scenario, Optional.empty(), false, notes, recordsSyscalls);
    }

    /**
     * Runs the whole command in a Linux container, if this test needs one for virtual time. If the test has to fall back
     * to the real clock here, this returns a message that says why.
     *
     * @param results the directory into which the command writes
     * @throws Handover.Finished if the command has run in the container
     */
    public Optional<String> handOver(Handover handover, Path results) {
        boolean wantsVirtualTime = isClockAutomatic || plan.clock() == TestPlan.Clock.VIRTUAL;
        if (!NodeHost.here().needsContainer() || !plan.hasProcesses() || !wantsVirtualTime) {
            return Optional.empty();
        }
        Optional<String> problem =
                handover.attempt(SystemInputs.of(plan.roles()).and(NodeInputs.ofFiles(List.of(results))));
        if (problem.isPresent() && !isClockAutomatic) {
            throw InvalidTestException.ofFlag("--clock", "virtual", problem.get());
        }
        return problem.map(why -> "This runs on the real clock, because " + why);
    }

    /** @param name {@code virtual}, {@code real} or {@value TestDraft#AUTO_CLOCK} */
    public PreparedTest withClock(String name) {
        if (!List.of("virtual", "real", TestDraft.AUTO_CLOCK).contains(name)) {
            throw InvalidTestException.ofFlag("--clock", name, "Must be virtual, real or auto");
        }
        TestPlan timed = plan.toBuilder()
                .clock(name.equals("real") ? TestPlan.Clock.REAL : TestPlan.Clock.VIRTUAL)
                .build();
        return new PreparedTest(
                timed, scenario, scenarioOut, name.equals(TestDraft.AUTO_CLOCK), notes, recordsSyscalls);
    }

    /**
     * Settles an automatic clock.
     *
     * @throws InvalidTestException if the simulator cannot run the test on this machine
     */
    public PreparedTest onThisMachine() {
        TestPlan here = plan.toBuilder().clock(MachineRules.clockOf(this)).build();
        MachineRules.check(here);
        return withPlan(here);
    }

    /** Adds notes after the existing ones. */
    public PreparedTest withNotes(List<String> more) {
        List<String> all = Stream.concat(notes.stream(), more.stream()).toList();
        return new PreparedTest(plan, scenario, scenarioOut, isClockAutomatic, all, recordsSyscalls);
    }
}
