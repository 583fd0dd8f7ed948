package dev.glomers.bench.input;

import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.plan.TestPlan.Clock;
import dev.glomers.bench.process.os.UserAccount;
import dev.glomers.bench.process.tracer.RealClockIsolation;
import dev.glomers.bench.process.tracer.TracerProgram;
import dev.glomers.bench.support.NodeHost;
import java.util.List;
import java.util.Optional;

/** Checks that a plan can run on this machine, and on its clock. */
final class MachineRules {
    private MachineRules() {}

    /** The clock of a test here: the real one if the test leaves the choice open, and its nodes cannot be traced. */
    static Clock clockOf(PreparedTest test) {
        TestPlan plan = test.plan();
        Optional<String> problem =
                plan.clock() == Clock.VIRTUAL && plan.hasProcesses() ? TracerProgram.ourProblem() : Optional.empty();
        if (problem.isEmpty()) {
            return plan.clock();
        }
        if (test.isClockAutomatic()) {
            return Clock.REAL;
        }
        if (NodeHost.here().needsContainer()) {
            // The command moves to a container before the test starts.
            return Clock.VIRTUAL;
        }
        throw InvalidTestException.ofFlag("--clock", "virtual", problem.get());
    }

    static void check(TestPlan plan) {
        for (TestOption option : List.of(TestOption.JITTER, TestOption.STALL, TestOption.CLOCK_DRIFT)) {
            if (plan.clock() == Clock.REAL && plan.values().containsKey(option)) {
                throw InvalidTestException.ofFlag(
                        "--" + option.label(),
                        plan.value(option),
                        "needs virtual time: on the real clock, nodes are as late as the machine is");
            }
        }
        if (plan.values().containsKey(TestOption.SYNC_DELAY) && (plan.clock() == Clock.REAL || !plan.hasProcesses())) {
            throw InvalidTestException.ofFlag(
                    "--sync-delay",
                    plan.value(TestOption.SYNC_DELAY),
                    "needs nodes that are processes in virtual time: only these have a simulated disk");
        }
        if (plan.lacksRequiredIsolation() && RealClockIsolation.best() == RealClockIsolation.NONE) {
            throw InvalidTestException.ofFlag(
                    "--network",
                    "isolated",
                    "needs the tracer: without it, nodes use this machine's network. Run glomers doctor");
        }
        for (Role role : plan.nodeRoles()) {
            // The user of an image is not one of this machine.
            if (role.launch() instanceof Launch.AsProcess process
                    && process.container().isEmpty()) {
                plan.userOf(role).ifPresent(user -> validateUser(user, plan.clock()));
            }
        }
    }

    private static void validateUser(String user, Clock clock) {
        if (clock == Clock.REAL) {
            throw InvalidTestException.ofFlag(
                    "--user", user, "needs virtual time: on the real clock, nodes run as the current user");
        }
        try {
            UserAccount.find(user);
        } catch (UserAccount.UnknownException e) {
            throw InvalidTestException.ofFlag("--user", user, String.valueOf(e.getMessage()));
        }
    }
}
