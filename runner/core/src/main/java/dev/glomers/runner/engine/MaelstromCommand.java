package dev.glomers.runner.engine;

import dev.glomers.bench.input.PlanFlags;
import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.Origin;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.process.program.DirectoryShell;
import dev.glomers.runner.programs.files.InterpreterCommand;
import dev.glomers.runner.programs.files.ProgramDirectories;
import dev.glomers.runner.programs.jvm.JavaCommand;
import dev.glomers.runner.programs.jvm.MainClass;
import dev.glomers.runner.programs.jvm.StartScript;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Turns a plan into the arguments of {@code maelstrom test}, which knows a node only as one executable. */
final class MaelstromCommand {
    /** Finds a program in the PATH, which Maelstrom does not. */
    private static final Path ENV = Path.of("/usr/bin/env");

    private MaelstromCommand() {}

    /** The files of the user's node, which a container needs. Empty for our own programs. */
    static Optional<NodeMounts> mounts(TestPlan plan) {
        List<Path> paths = new ArrayList<>();
        nodeFile(plan)
                .map(path -> path.resolveSibling(""))
                .or(() -> process(plan).flatMap(Launch.AsProcess::directory))
                .ifPresent(paths::add);
        java(plan).ifPresent(java -> paths.addAll(java.files(base(plan))));
        interpreter(plan).ifPresent(command -> paths.addAll(command.files()));
        // Of such a directory, only the node's own file is mounted.
        nodeFile(plan).ifPresent(paths::add);
        paths.removeIf(ProgramDirectories::isOne);
        return NodeMounts.of(paths);
    }

    /** The directory that has all these files, unless that is the whole machine, or has its programs. */
    static Optional<Path> nodeDirectory(TestPlan plan) {
        return mounts(plan)
                .map(NodeMounts::root)
                .filter(root -> root.getParent() != null && !ProgramDirectories.isOne(root));
    }

    /** The most specific of the {@link #mounts}, by which a container can recognise them. */
    static Path ownPath(TestPlan plan) {
        return nodeFile(plan)
                .or(() -> interpreter(plan).flatMap(InterpreterCommand::script))
                .orElseGet(() -> mounts(plan).orElseThrow().sources().get(0));
    }

    /**
     * The executable of a node without a directory of its own, or the file of a system. An image has its own java, and
     * its own interpreters.
     */
    private static Optional<Path> nodeFile(TestPlan plan) {
        return system(plan)
                .map(Origin::experiment)
                .or(() -> process(plan)
                        .filter(node -> node.directory().isEmpty()
                                && java(plan).isEmpty()
                                && interpreter(plan).isEmpty())
                        .map(Launch.AsProcess::program));
    }

    /** The version of Java for which the node's main class was compiled, if that is known. */
    static Optional<Integer> javaRelease(TestPlan plan) {
        return java(plan)
                .flatMap(java -> java.mainClass(base(plan)))
                .map(MainClass::release)
                .or(() ->
                        process(plan).flatMap(node -> new StartScript(base(plan).resolve(node.program())).release()));
    }

    private static Optional<JavaCommand> java(TestPlan plan) {
        return process(plan)
                .filter(node -> system(plan).isEmpty())
                .flatMap(node -> JavaCommand.of(node.program(), node.arguments()));
    }

    private static Optional<InterpreterCommand> interpreter(TestPlan plan) {
        return process(plan)
                .filter(node -> system(plan).isEmpty())
                .flatMap(node -> InterpreterCommand.of(node.program(), node.arguments(), node.directory()));
    }

    /** Where the relative paths of the node begin. One without a directory of its own has only absolute paths. */
    private static Path base(TestPlan plan) {
        return process(plan).flatMap(Launch.AsProcess::directory).orElse(Path.of("/"));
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
     * @param isMounted whether the harness finds the {@link #mounts} at {@link ImagePaths#USER_NODE}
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
        Optional<NodeMounts> mounts = isMounted ? mounts(plan) : Optional.empty();
        UnaryOperator<Path> seen =
                path -> mounts.map(all -> all.inContainer(path)).orElse(path);
        List<String> command = java(plan)
                .map(java ->
                        words(JavaCommand.JAVA, java.withPaths(base(plan), seen).arguments()))
                .or(() -> interpreter(plan).map(interpreter -> interpreter.inImage(seen)))
                .filter(ofImage -> isMounted)
                .orElseGet(() -> words(process.program().toString(), process.arguments()));
        if (process.directory().isEmpty()) {
            return isMounted ? executable(ENV, command) : executable(process.program(), process.arguments());
        }
        // Maelstrom starts all nodes in one directory and with its own environment, so a shell has to change both.
        Path directory = process.directory().get();
        List<String> shell = new ArrayList<>(DirectoryShell.arguments(directory, process.environment(), command));
        Collections.replaceAll(
                shell, directory.toString(), seen.apply(directory).toString());
        return executable(DirectoryShell.PROGRAM, shell);
    }

    private static List<String> words(String program, List<String> arguments) {
        return Stream.concat(Stream.of(program), arguments.stream()).toList();
    }

    private static PlanFlags.Node executable(Path file, List<String> arguments) {
        return new PlanFlags.Node(List.of("--bin", file.toString()), arguments);
    }
}
