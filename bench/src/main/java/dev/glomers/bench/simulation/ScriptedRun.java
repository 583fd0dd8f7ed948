package dev.glomers.bench.simulation;

import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.session.Session;
import dev.glomers.bench.session.recording.Recording;
import dev.glomers.bench.simulation.FaultInjector.MachineFaultsNeeded;
import dev.glomers.bench.simulation.ScriptDriver.MachineFaults;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * Implements {@link Simulation#drive}: runs a test under the control of a script, and turns the run into an outcome.
 */
final class ScriptedRun {
    private final TestPlan plan;
    /** Has no events, but may have rules for messages. */
    private final Scenario rules;

    private final Consumer<RunningSimulation> script;

    /** Attached to an exception of the script, to say which run it belongs to. */
    private static final class RunDescription extends RuntimeException {
        private static final long serialVersionUID = 1;

        RunDescription(String text) {
            super(text, null, false, false);
        }
    }

    ScriptedRun(TestPlan plan, Optional<Scenario> scenario, Consumer<RunningSimulation> script) {
        this.plan = plan;
        this.rules = scenario.orElse(new Scenario("script", List.of(), OptionalLong.empty(), List.of(), List.of()));
        this.script = script;
        if (plan.clock() == TestPlan.Clock.REAL) {
            throw new IllegalStateException("A script needs virtual time. Remove realClock().");
        }
        if (!plan.faults().isEmpty()) {
            throw new IllegalStateException("A script injects all faults itself. Remove nemesis(...), or call run().");
        }
        if (!rules.events().isEmpty()) {
            throw new IllegalStateException("A script decides all operations and faults, so " + rules.name()
                    + " may only have rules for messages. Remove its events, or call run().");
        }
    }

    Outcome run() {
        try {
            return attempt(plan.hasProcesses() ? MachineFaults.DISABLED : MachineFaults.BUILT_IN);
        } catch (MachineFaultsNeeded e) {
            return attempt(MachineFaults.ENABLED);
        }
    }

    private Outcome attempt(MachineFaults machineFaults) {
        NodeObserver observer = new NodeObserver();
        ScriptDriver driver = new ScriptDriver(plan, script, observer, machineFaults);
        Scenario announced = machineFaults == MachineFaults.ENABLED
                ? rules.withEvents(List.of(ScriptDriver.ENABLE_MACHINE_FAULTS))
                : rules;
        Recording recording = new Recording().withAllWarnings();
        TestResult result = Session.run(observed(observer), Optional.of(announced), recording, driver);
        RunOrigin origin = new RunOrigin(plan, Optional.of(rules.withEvents(driver.events())));
        Outcome outcome = origin.outcomeOf(result, recording);
        Optional<Throwable> failure = driver.scriptFailure();
        if (failure.isEmpty()) {
            return outcome;
        }
        // A crash may be the cause of the script's failure.
        String description = outcome instanceof Outcome.Crashed
                ? outcome.toString()
                : OutcomeText.ofUnfinishedScript((BaseOutcome) outcome);
        failure.get().addSuppressed(new RunDescription(description));
        if (failure.get() instanceof AssertionError error) {
            throw error;
        }
        throw (RuntimeException) failure.get();
    }

    /** The plan with protocols that register themselves with the observer. */
    private TestPlan observed(NodeObserver observer) {
        List<Role> roles = new ArrayList<>();
        for (Role role : plan.roles()) {
            if (role.launch() instanceof Launch.InThisJvm program) {
                roles.add(role.withLaunch(
                        new Launch.InThisJvm(program.command(), observer.registering(program.protocols()))));
            } else {
                roles.add(role);
            }
        }
        return plan.toBuilder().roles(roles).nodeIds(plan.nodes()).build();
    }
}
