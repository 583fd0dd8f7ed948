package dev.glomers.runner.engine;

import dev.glomers.bench.input.PlanFlags;
import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.StrictFlags;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.process.program.DirectoryShell;
import dev.glomers.bench.process.program.Launchers;
import dev.glomers.bench.process.program.NodeVariables;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Turns a plan into the arguments of {@code maelstrom test}, which knows a node only as one executable. */
public final class MaelstromCommand {
    /** Finds a program in the PATH, which Maelstrom does not. */
    private static final Path ENV = Path.of("/usr/bin/env");

    private MaelstromCommand() {}

    /**
     * @param launcher starts our own programs
     * @param isMounted whether the harness finds the {@link ContainerLaunch#mounts} at {@link ImagePaths#USER_NODE}
     * @param isSeeded whether the harness is the bench, which takes a seed
     */
    static List<String> argv(PreparedTest test, Path launcher, boolean isMounted, boolean isSeeded) {
        TestPlan plan = test.plan();
        PlanFlags.Node node = node(plan, launcher, isMounted);
        if (!isSeeded && plan.hasProcesses()) {
            // The bench would do this itself.
            node = new PlanFlags.Node(
                    node.flags(),
                    node.arguments().stream().map(NodeVariables::unescaped).toList());
        }
        if (!isSeeded) {
            return StrictFlags.forMaelstrom(PlanFlags.forHarness(test, node, List.of()));
        }
        // The archive records these flags, and glomers reads them too. So they state the option for both defaults.
        List<String> argv = PlanFlags.forHarness(test, node, List.of("--seed", Long.toString(plan.seed())));
        return plan.strict() ? StrictFlags.forBench(argv) : argv;
    }

    /** The arguments for Maelstrom as it was released. Empty if it cannot run the test, or if the node is no process. */
    public static Optional<List<String>> forRelease(PreparedTest test) {
        TestPlan plan = test.plan();
        boolean isForMaelstrom = plan.workload().isOfMaelstrom()
                && plan.hasProcesses()
                && !plan.hasServers()
                && PlanFlags.canExpress(plan)
                && test.scenario().isEmpty();
        if (!isForMaelstrom) {
            return Optional.empty();
        }
        List<String> argv = argv(test, Path.of(Launchers.NODE), false, false);
        List<String> flags = argv.stream().takeWhile(word -> !word.equals("--")).toList();
        boolean hasAllOptions = Stream.of(TestOption.values())
                .filter(option -> flags.contains("--" + option.label()))
                .allMatch(option -> option.isInMaelstrom(plan.value(option), List::of));
        return hasAllOptions ? Optional.of(argv) : Optional.empty();
    }

    /** Changes the arguments of a harness, so that it starts its nodes with a shell that has these words before their command. */
    static List<String> throughShell(List<String> argv, List<String> words) {
        List<String> changed = new ArrayList<>(argv);
        String node = changed.set(changed.indexOf("--bin") + 1, DirectoryShell.PROGRAM.toString());
        if (!changed.contains("--")) {
            changed.add("--");
        }
        int arguments = changed.indexOf("--") + 1;
        changed.add(arguments, node);
        changed.addAll(arguments, words);
        return changed;
    }

    private static PlanFlags.Node node(TestPlan plan, Path launcher, boolean isMounted) {
        if (plan.nodeRoles().get(0).launch() instanceof Launch.InThisJvm program) {
            return executable(launcher, program.command());
        }
        Optional<NodeMounts> mounts = isMounted ? ContainerLaunch.mounts(plan) : Optional.empty();
        Optional<Path> system = ContainerLaunch.system(plan);
        if (system.isPresent()) {
            Path file = mounts.map(all -> all.inContainer(system.get())).orElse(system.get());
            return new PlanFlags.Node(
                    List.of("--system", file.toString()),
                    plan.origin().orElseThrow().arguments());
        }
        ContainerLaunch launch = ContainerLaunch.of(plan).orElseThrow();
        return asExecutable(isMounted ? launch.translated(mounts) : launch.process());
    }

    private static PlanFlags.Node asExecutable(Launch.AsProcess process) {
        List<String> command = new ArrayList<>(List.of(process.program().toString()));
        command.addAll(process.arguments());
        if (process.directory().isPresent() || !process.environment().isEmpty()) {
            // Maelstrom starts all nodes in one directory and with its own environment, so a shell has to change both.
            Path directory = process.directory().orElse(Path.of("."));
            return executable(
                    DirectoryShell.PROGRAM, DirectoryShell.arguments(directory, process.environment(), command));
        }
        return process.program().isAbsolute()
                ? executable(process.program(), process.arguments())
                : executable(ENV, command);
    }

    private static PlanFlags.Node executable(Path file, List<String> arguments) {
        return new PlanFlags.Node(List.of("--bin", file.toString()), arguments);
    }
}
