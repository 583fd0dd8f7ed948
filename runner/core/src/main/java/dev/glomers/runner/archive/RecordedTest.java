package dev.glomers.runner.archive;

import dev.glomers.bench.input.compat.DisguisedNodes;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.sim.FaultModel;
import dev.glomers.bench.workload.Workloads;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A test as its {@link CellRecord} or {@link HuntFailure} describes it. Reports use this in place of the plan, since Maelstrom
 * stores none, and {@code glomers clean} removes the simulator's.
 *
 * @param workload a name, or the path of a file
 * @param arguments the node's arguments
 * @param nodeIds the ids of the nodes, separated by commas; empty if the option {@code node-count} says enough
 * @param clock empty unless the user has chosen one
 * @param options those that differ from their defaults
 */
public record RecordedTest(
        String workload,
        Node node,
        List<String> arguments,
        Optional<String> nodeIds,
        Optional<String> seed,
        Optional<String> clock,
        Optional<String> scenario,
        Map<TestOption, String> options) {
    /** A path below the directory in which Maelstrom's container has the user's node. */
    private static final Pattern IN_CONTAINER = Pattern.compile("(^|[=:,])/node(/|$)");

    private static final List<String> EXAMPLE_LAUNCHERS = List.of("node/bin/node", "bin/glomers-node");

    public sealed interface Node {}

    /** One of our example nodes. The simulator runs it in its own JVM, and Maelstrom as a process. */
    public record Example(String name, boolean isProcess) implements Node {}

    /** A program of the user, with the path that the engine saw. */
    public record Executable(String path, Optional<Path> directory, boolean hasVariables) implements Node {}

    /** The services of an experiment. */
    public record Services() implements Node {}

    public static RecordedTest of(CellRecord test) {
        return of(new StoredFlags(test.argv()), test.seed());
    }

    public static RecordedTest of(HuntFailure failure) {
        return of(new StoredFlags(failure.argv()), null);
    }

    private static RecordedTest of(StoredFlags flags, @Nullable Long seed) {
        Node node = nodeOf(flags);
        boolean startsWithName = node instanceof Example example && example.isProcess();
        Optional<String> scenario = flags.value("--scenario");
        Map<TestOption, String> options = flags.options();
        // A scenario has a fault model of its own, which the flag must replace.
        if (scenario.isEmpty()) {
            options.remove(TestOption.FAULT_MODEL, FaultModel.LATEST.label());
        }
        return new RecordedTest(
                flags.value("-w").or(() -> flags.value("--workload")).orElse(""),
                node,
                flags.ofNode().stream().skip(startsWithName ? 1 : 0).toList(),
                flags.value("--nodes"),
                Optional.ofNullable(seed).map(String::valueOf).or(() -> flags.value("--seed")),
                flags.value("--clock"),
                scenario,
                options);
    }

    private static Node nodeOf(StoredFlags flags) {
        String path = flags.value("--bin").orElse("");
        if (flags.has("--program")) {
            return new Example(flags.value("--program").orElse(""), false);
        }
        if (flags.has("--system") || DisguisedNodes.isSystem(path)) {
            return new Services();
        }
        if (EXAMPLE_LAUNCHERS.stream().anyMatch(path::endsWith)
                && !flags.ofNode().isEmpty()) {
            return new Example(flags.ofNode().get(0), true);
        }
        return new Executable(path, flags.value("--cwd").map(Path::of), flags.has("--env"));
    }

    public boolean hasProcesses() {
        return !(node instanceof Example example) || example.isProcess();
    }

    /** Whether the node ran from {@code /node} in a container, so that its paths mean nothing elsewhere. */
    public boolean hasContainerPaths() {
        return node instanceof Executable executable
                && (IN_CONTAINER.matcher(executable.path()).find()
                        || arguments.stream().anyMatch(IN_CONTAINER.asPredicate()));
    }

    /** Whether the directory of the node existed only during the run, as that of a revision of git does. */
    public boolean isNodeGone() {
        if (!(node instanceof Executable executable)) {
            return false;
        }
        return DisguisedNodes.behindShell(Path.of(executable.path()), arguments)
                .map(DisguisedNodes.Started::directory)
                .or(executable::directory)
                .filter(directory -> !Files.isDirectory(directory))
                .isPresent();
    }

    /** Whether a Maelstrom with these {@linkplain TestOption#isInMaelstrom features} can run the test. */
    public boolean isForMaelstrom(Supplier<List<String>> features) {
        return !(node instanceof Services)
                && !Workloads.isOnlyOurs(workload)
                && scenario.isEmpty()
                && options.entrySet().stream()
                        .allMatch(option -> option.getKey().isInMaelstrom(option.getValue(), features));
    }
}
