package dev.glomers.runner.cli.single;

import dev.glomers.bench.cli.common.HelpHeading;
import dev.glomers.bench.input.NodeChoice;
import dev.glomers.bench.input.TestDraft;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.support.Nearest;
import dev.glomers.bench.support.ShellWords;
import dev.glomers.protocol.Programs;
import dev.glomers.runner.cli.machine.ClockOption;
import dev.glomers.runner.cli.selection.CellSelection;
import dev.glomers.runner.cli.selection.NodeOption;
import dev.glomers.runner.experiment.NodeSpec;
import dev.glomers.runner.support.UserError;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments with which {@code test}, {@code shrink} and {@code replay} name one test, or change it. */
@HelpHeading("Changes to the test")
public final class TestArguments {
    public static final String LABEL = "TEST";

    /** The description of the argument for a command that takes only a test that has run before. */
    static final String STORED = "TEST is an experiment, a run, the directory of a test, a failure of a hunt, a store,"
            + " a plan file or a scenario.";

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = LABEL,
            description = STORED + " For `test` and `shrink`, it can also be a workload. See"
                    + " docs/README.md#name-a-test.")
    private @Nullable Path target;

    @Parameters(
            index = "1..*",
            paramLabel = "ARGUMENT",
            description = "The words after `--` are passed to the node as its arguments. They are added to"
                    + " those that an experiment gives the node, but replace those of a stored test.")
    List<String> arguments = List.of();

    @Mixin
    final CellSelection selection = new CellSelection();

    @Mixin
    final NodeOption node = new NodeOption();

    @Option(
            names = "--program",
            paramLabel = "NAME",
            description = "Test this example node, instead of an executable that --node names. See"
                    + " node/examples/README.md.")
    @Nullable
    String program;

    @Option(
            names = {"-w", "--workload"},
            paramLabel = "NAME",
            description = "Use this workload, which is a name or a YAML file. The flag stands in place of TEST,"
                    + " or replaces the workload of a scenario or a stored test.")
    @Nullable
    String workload;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "Set the seed of the test. For an experiment, set the run's seed as in `glomers run`,"
                    + " from which the test's own seed follows. Default: the seed of a stored test;"
                    + " otherwise 0, or the next seed with which every fault affects a node.")
    @Nullable
    Long seed;

    @Option(
            names = "--clock",
            paramLabel = "NAME",
            description = "Run the test in `virtual` time or on the `real` clock. With `auto`, the test uses"
                    + " virtual time where it is available. Default: the clock of a stored test; otherwise"
                    + " `auto`.")
    ClockOption.@Nullable Clock clock;

    @Option(names = "--quick", description = "For an experiment, run the shorter test of `glomers run --quick`.")
    boolean isQuick;

    /** {@link MaelstromLine} translates this flag for {@code test}. Other commands say what to write instead. */
    @Option(names = "--bin", hidden = true)
    private @Nullable String bin;

    /** Maelstrom's ids of the nodes, which {@code --node-count} replaces. */
    @Option(names = "--nodes", split = ",\\s*", hidden = true)
    private List<String> nodeIds = List.of();

    /** Without {@code --seed}, a new test of a workload takes the first suitable seed from this one on. */
    long lowestSeed;

    /** The arguments that name this test, and change nothing in it. */
    static TestArguments naming(Path test) {
        TestArguments arguments = new TestArguments();
        arguments.target = test;
        return arguments;
    }

    /**
     * @param line all words of the command line
     * @throws UserError if the arguments contradict each other
     */
    void check(String command, List<String> line) {
        if (bin != null) {
            throw new UserError("--bin: found Maelstrom's name for a node; write --node " + ShellWords.quoted(bin));
        }
        if (nodeIds.size() == 1 && nodeIds.get(0).matches("[0-9]+")) {
            throw new UserError(
                    "--nodes: found a number; expected ids such as n1,n2, or --node-count " + nodeIds.get(0));
        }
        UserError.require(
                nodeIds.isEmpty() || workload != null,
                "--nodes",
                "no --workload",
                "a line of maelstrom test, or --node-count");
        int afterDashes = line.contains("--") ? line.size() - line.indexOf("--") - 1 : 0;
        if (arguments.size() > afterDashes) {
            throw new UserError(arguments.get(0) + ": found one argument too many; expected one " + LABEL
                    + "\n    name your node with --node, and write its arguments after --");
        }
        if (afterDashes > arguments.size()) {
            // The parser has taken the node's first argument for the test.
            target = null;
            arguments = line.subList(line.size() - afterDashes, line.size());
        }
        if (target == null ? workload == null : target().isBlank()) {
            throw new UserError(
                    command + ": found no " + LABEL + "; expected an experiment, a workload, the directory of"
                            + " a test, a store or a scenario\n    " + command + " --help has examples");
        }
        UserError.require(program == null || !node.isGiven(), "--program", "--node beside it", "one of them");
        if (program != null && !Programs.names().contains(program)) {
            String hint = Nearest.hint(program, Programs.names());
            throw new UserError("--program: found \"" + program + "\"; "
                    + (hint.isEmpty() ? "for your own executable, write --node" : hint) + "\n    expected one of "
                    + String.join(", ", Programs.names()));
        }
    }

    /** Empty if {@code --workload} stands in its place. */
    String target() {
        return target == null ? "" : target.toString();
    }

    List<String> nodeIds(Map<TestOption, String> values) {
        return values.containsKey(TestOption.NODE_COUNT) ? List.of() : nodeIds;
    }

    boolean namesNode() {
        return node.isGiven() || program != null;
    }

    /** The settings that these arguments choose for a test that is not a cell of an experiment. */
    TestDraft settings(Map<TestOption, String> values, Optional<String> knownWorkload) {
        UserError.require(!isQuick, "--quick", "no experiment", "an experiment; write --time-limit 5s instead");
        TestDraft settings = new TestDraft()
                .workload(workload)
                .node(program == null ? null : new NodeChoice.Program(program))
                .arguments(arguments)
                .nodeIds(nodeIds(values))
                .values(values)
                .seed(seed)
                .clock(clock == null ? null : clock.name());
        if (node.isGiven()) {
            NodeSpec.Command own = node.single(knownWorkload);
            List<String> all = new ArrayList<>(own.arguments());
            all.addAll(arguments);
            settings.node(own.choice()).arguments(all);
        }
        return settings;
    }
}
