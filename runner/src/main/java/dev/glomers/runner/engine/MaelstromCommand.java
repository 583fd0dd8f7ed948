package dev.glomers.runner.engine;

import dev.glomers.bench.input.PlanFlags;
import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.Origin;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.process.program.DirectoryShell;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Turns a plan into the arguments of {@code maelstrom test}, which knows a node only as one executable. */
final class MaelstromCommand {
    private MaelstromCommand() {}

    /** The directory with the user's node, which a container needs. Empty for our own programs. */
    static Optional<Path> nodeDirectory(TestPlan plan) {
        Optional<Path> file = nodeFile(plan);
        return file.isPresent()
                ? file.map(path -> path.resolveSibling(""))
                : process(plan).flatMap(Launch.AsProcess::directory);
    }

    /** The executable of a node without a directory of its own, or the file of a system. */
    static Optional<Path> nodeFile(TestPlan plan) {
        return system(plan)
                .map(Origin::experiment)
                .or(() ->
                        process(plan).filter(node -> node.directory().isEmpty()).map(Launch.AsProcess::program));
    }

    private static Optional<Origin> system(TestPlan plan) {
        return plan.origin().filter(Origin::hasServices);
    }

    private static Optional<Launch.AsProcess> process(TestPlan plan) {
        return plan.nodeRoles().get(0).launch() instanceof Launch.AsProcess process
                ? Optional.of(process)
                : Optional.empty();
    }

    /**
     * @param launcher starts our own programs
     * @param isMounted whether the harness finds the {@link #nodeDirectory} at {@link ImagePaths#USER_NODE}
     * @param isSeeded whether the harness is the bench, which takes a seed
     */
    static List<String> argv(PreparedTest test, Path launcher, boolean isMounted, boolean isSeeded) {
        TestPlan plan = test.plan();
        List<String> seed = isSeeded ? List.of("--seed", Long.toString(plan.seed())) : List.of();
        return PlanFlags.forHarness(test, node(plan, launcher, isMounted), seed);
    }

    private static PlanFlags.Node node(TestPlan plan, Path launcher, boolean isMounted) {
        if (plan.nodeRoles().get(0).launch() instanceof Launch.InThisJvm program) {
            return executable(launcher, program.command());
        }
        Optional<Path> file =
                nodeFile(plan).map(path -> isMounted ? ImagePaths.USER_NODE.resolve(path.getFileName()) : path);
        Optional<Origin> system = system(plan);
        if (system.isPresent()) {
            return new PlanFlags.Node(
                    List.of("--system", file.orElseThrow().toString()),
                    system.get().arguments());
        }
        Launch.AsProcess process = process(plan).orElseThrow();
        if (file.isPresent()) {
            return executable(file.get(), process.arguments());
        }
        // Maelstrom starts all nodes in one directory and with its own environment, so a shell has to change both.
        List<String> command = new ArrayList<>(List.of(process.program().toString()));
        command.addAll(process.arguments());
        Path directory = process.directory().orElseThrow();
        List<String> shell = new ArrayList<>(DirectoryShell.arguments(directory, process.environment(), command));
        if (isMounted) {
            Collections.replaceAll(shell, directory.toString(), ImagePaths.USER_NODE.toString());
        }
        return executable(DirectoryShell.PROGRAM, shell);
    }

    private static PlanFlags.Node executable(Path file, List<String> arguments) {
        return new PlanFlags.Node(List.of("--bin", file.toString()), arguments);
    }
}
