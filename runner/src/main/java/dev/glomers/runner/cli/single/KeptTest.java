package dev.glomers.runner.cli.single;

import dev.glomers.bench.input.NodeChoice;
import dev.glomers.bench.input.PlanFlags;
import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.input.SystemFile;
import dev.glomers.bench.input.TestDraft;
import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.Origin;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.runner.cli.common.Home;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.NodeSpec;
import dev.glomers.runner.experiment.RegressionExperiment;
import dev.glomers.runner.experiment.compat.UnrecordedOrigin;
import dev.glomers.runner.support.UserError;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A failure in the form in which a regression test keeps it. A stored plan has only the commands that started its
 * nodes, but a regression test has to build its node, and has to follow later changes of the services.
 *
 * @param build the script that builds the node; empty if there is none
 */
record KeptTest(TestPlan plan, Scenario scenario, String build) {
    /** @param named the cells among which to find the origin; empty to use the one that the plan records */
    static KeptTest of(TestPlan plan, Scenario scenario, Optional<List<Cell>> named) {
        Optional<Origin> origin = named.isPresent() ? Optional.empty() : plan.origin();
        if (plan.origin().filter(Origin::hasServices).isPresent()
                || !plan.namedRoles().isEmpty()) {
            return ofSystem(
                    plan,
                    scenario,
                    origin.filter(Origin::hasServices)
                            .map(known -> new NodeSpec.Services(new SystemFile(known.experiment()), known.arguments()))
                            .orElseGet(() -> UnrecordedOrigin.system(plan, cells(plan, named))));
        }
        if (!PlanFlags.canExpress(plan)) {
            throw new UserError(
                    "Found a test whose node or workload no file or flag describes, so a regression test cannot name it"
                            + "\n    keep its scenario instead, and replay that");
        }
        if (origin.isPresent() || !(plan.nodeRoles().get(0).launch() instanceof Launch.AsProcess stored)) {
            return new KeptTest(plan, scenario, origin.map(Origin::build).orElse(""));
        }
        Launch.AsProcess process = RegressionExperiment.withoutShell(stored);
        TestPlan plain = plan.toBuilder().equalNodes(process, plan.nodes()).build();
        String build = process.directory().isEmpty() ? "" : UnrecordedOrigin.build(process, cells(plain, named));
        return new KeptTest(plain, scenario, build);
    }

    /** The test may have run in a copy that a build has left, but the file's own build leaves none. */
    TestPlan planAfterBuild() {
        if (build.isEmpty() || !(plan.nodeRoles().get(0).launch() instanceof Launch.AsProcess process)) {
            return plan;
        }
        return plan.toBuilder()
                .equalNodes(RegressionExperiment.outsideCopy(process), plan.nodes())
                .build();
    }

    private static List<Cell> cells(TestPlan plan, Optional<List<Cell>> named) {
        return named.orElseGet(
                () -> UnrecordedOrigin.cellsNear(plan, Home.find().experiments()));
    }

    /** Reads the services again, with as many nodes as shrinking has left of each. */
    private static KeptTest ofSystem(TestPlan plan, Scenario scenario, NodeSpec.Services origin) {
        if (!Files.isRegularFile(origin.file().path())) {
            throw new UserError(origin.file().path() + ": found no such file, but it has the services of this test"
                    + "\n    name the experiment with --experiment FILE");
        }
        SystemFile file = new SystemFile(origin.file().path());
        List<String> arguments = new ArrayList<>(origin.arguments());
        Map<String, String> names = new TreeMap<>();
        for (Role role : file.roles(origin.arguments(), plan.workload())) {
            List<String> used = plan.nodesOf(role);
            if (!used.isEmpty() && used.size() != role.count()) {
                setCount(arguments, role.name(), used.size());
            }
            for (int i = 0; i < used.size(); i++) {
                // The only node that is left of a service is named after the service.
                names.put(used.get(i), role.withCount(used.size()).namedIds().get(i));
            }
        }
        Map<TestOption, String> options = new EnumMap<>(TestOption.class);
        options.putAll(plan.values());
        options.put(TestOption.CONCURRENCY, plan.value(TestOption.CONCURRENCY));
        options.putAll(plan.pinnedValues());
        if (!plan.workload().sendsPairs()) {
            // The scenario names the targets of its faults.
            options.remove(TestOption.NEMESIS_TARGETS);
        }
        PreparedTest kept = new TestDraft()
                .workload(plan.workload().flag())
                .node(new NodeChoice.Services(file))
                .arguments(arguments)
                .values(options)
                .seed(plan.seed())
                .describe(Path.of("").toAbsolutePath());
        return new KeptTest(kept.plan(), scenario.withNodes(plan.nodes(), names), "");
    }

    private static void setCount(List<String> arguments, String service, int count) {
        String flag = "--" + service + ".count";
        if (arguments.contains(flag)) {
            arguments.set(arguments.lastIndexOf(flag) + 1, Integer.toString(count));
        } else {
            arguments.addAll(List.of(flag, Integer.toString(count)));
        }
    }
}
