package dev.glomers.runner.cli.selection;

import dev.glomers.bench.process.image.Images;
import dev.glomers.bench.process.program.Launchers;
import dev.glomers.bench.session.output.StoreDetail;
import dev.glomers.bench.support.ShellWords;
import dev.glomers.bench.support.WordWrap;
import dev.glomers.bench.support.yaml.Problem;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.runner.cli.common.GlomersCommand;
import dev.glomers.runner.cli.common.Home;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.cli.common.Terminal.Style;
import dev.glomers.runner.cli.help.HelpPointer;
import dev.glomers.runner.engine.EmbeddedEngine;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.experiment.Experiment;
import dev.glomers.runner.experiment.ExperimentFiles;
import dev.glomers.runner.experiment.ExperimentReader;
import dev.glomers.runner.experiment.OwnNodes;
import dev.glomers.runner.experiment.WeakWorkloads;
import dev.glomers.runner.init.ExperimentText;
import dev.glomers.runner.run.Timing;
import dev.glomers.runner.support.UserError;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The argument that names an experiment, by its file or by its name. */
public final class ExperimentArgument {
    public static final String LABEL = "EXPERIMENT";
    /** The file that {@code glomers init} writes by default. */
    public static final Path FIRST_EXPERIMENT = Path.of("experiment.yaml");

    /** For messages that lead from a challenge to an experiment. */
    static final String START_ONE = "start an experiment, as with glomers init 3e";

    private static final Path HERE = Path.of("");
    /** Fits into a terminal with 80 columns. */
    private static final int WIDTH = 78;

    private static final Sentences ONLY_PLACEHOLDER = new Sentences(
            "The workload has only the placeholder request of glomers init, so a test shows only that the system responds",
            "write requests and a check, as in Glomers' docs/application.md");

    private static final Sentences LEFTOVER_EXPECTATIONS = new Sentences(
            "The experiment expects the verdict unknown, as glomers init wrote it for its placeholder, so a valid test fails",
            "remove the line with expectations");

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = LABEL,
            description = "EXPERIMENT is a YAML file, or the name of a built-in experiment such as"
                    + " `gossip-glomers`. Without this argument, the command lists the built-in experiments.")
    private @Nullable Path written;

    @Option(names = "--no-pull", description = "Do not let Docker pull the missing images of services.")
    void forbidPulls(boolean isGiven) {
        if (isGiven) {
            Images.forbidPulls();
        }
    }

    /**
     * Reads the experiment, and warns of probable mistakes in it. Without a name, the {@link UserError} lists all
     * experiments.
     */
    public Experiment read(GlomersCommand command, NodeOption node) {
        if (written == null) {
            String name = command.spec().qualifiedName();
            String own = Files.isRegularFile(FIRST_EXPERIMENT)
                    ? "\n\nFor the experiment in this directory, run: " + name + " " + FIRST_EXPERIMENT
                    : "";
            throw new UserError(list(Home.find().experiments(), name) + own);
        }
        Experiment experiment = read(written, node.isGiven());
        warn(experiment, command);
        return experiment;
    }

    public static void warn(Experiment experiment, GlomersCommand command) {
        print(experiment.warnings(), command);
        for (String warning : workloadWarnings(experiment)) {
            command.terminal().remarkLines("warning", Style.DOUBTFUL, warning).forEach(command.err()::println);
        }
    }

    /** Prints the warnings that an experiment has got since it was the earlier one. */
    public static void warnOfNew(Experiment experiment, Experiment earlier, GlomersCommand command) {
        print(
                experiment.warnings().stream()
                        .filter(warning -> !earlier.warnings().contains(warning))
                        .toList(),
                command);
    }

    private static void print(List<Problem> warnings, GlomersCommand command) {
        warnings.forEach(warning -> command.err().println(command.terminal().warning(warning.toString())));
    }

    private static List<String> workloadWarnings(Experiment experiment) {
        Optional<ExperimentText> text = ExperimentText.of(experiment.name(), experiment.source());
        if (text.filter(ExperimentText::isPending).isPresent()) {
            return List.of(ONLY_PLACEHOLDER.text());
        }
        List<String> warnings = new ArrayList<>(WeakWorkloads.warnings(experiment));
        if (text.filter(ExperimentText::expectsOnlyResponses).isPresent()) {
            warnings.add(LEFTOVER_EXPECTATIONS.text());
        }
        return warnings;
    }

    private static String list(ExperimentFiles files, String command) {
        if (files.ours().isEmpty()) {
            return command + ": found no EXPERIMENT; name a file: " + command + " my-experiment.yaml";
        }
        List<String> lines = new ArrayList<>();
        try (Engine bench = new EmbeddedEngine(StoreDetail.ALL)) {
            files.ours().forEach(file -> lines.addAll(describe(file, bench)));
        }
        return """
            Which experiment? These come with Glomers. The times are for the simulator.
            For the real Maelstrom, glomers run EXPERIMENT --dry-run shows them.

            %s

            Examples:
              %2$s gossip-glomers
              %2$s gossip-glomers --node ./my-node
              %2$s my-experiment.yaml\
            """.formatted(String.join("\n", lines), command);
    }

    private static List<String> describe(Path file, Engine bench) {
        Experiment experiment;
        try {
            experiment = read(file);
        } catch (UserError e) {
            return List.of("  " + ExperimentFiles.nameOf(file) + ": can't be read", "    " + e.text());
        }
        OwnNodes own = OwnNodes.in(experiment, List.of(new OwnNodes.Replacement("", Path.of("/my-node"))));
        List<String> lines = new ArrayList<>();
        lines.add("  " + experiment.name() + ": " + experiment.cells().size() + " tests, " + minutes(experiment, bench)
                + ", or " + minutes(own.experiment(), bench) + " with your node");
        lines.addAll(WordWrap.lines(Terminal.printable(experiment.question()), "    ", WIDTH));
        return lines;
    }

    private static String minutes(Experiment experiment, Engine engine) {
        return 1
                + Timing.estimate(experiment.cells(), engine, OptionalInt.empty())
                        .toMinutes() + " min";
    }

    public boolean isGiven() {
        return written != null;
    }

    public String written() {
        return String.valueOf(written);
    }

    public static Experiment read(Path written) {
        return read(written, false);
    }

    public static Experiment read(Path written, boolean hasOwnNode) {
        String text = written.toString();
        if (text.isEmpty()) {
            throw new UserError(LABEL + ": found an empty string; name an experiment, such as gossip-glomers");
        }
        ExperimentFiles files = Home.find().experiments();
        ExperimentFiles.Found found =
                files.find(text, HERE).orElseThrow(() -> error(List.of(files.missing(text, HERE))));
        if (ComposeFile.hasUsualName(found.file()) && ComposeFile.lacksKeysOfExperiment(found.file())) {
            throw new UserError(
                    text + ": found a Compose file; expected an experiment, which this command writes:\n    "
                            + Launchers.GLOMERS + " init " + ShellWords.quoted(text));
        }
        ExperimentReader reader = new ExperimentReader(files);
        ExperimentReader.ReadResult result = (hasOwnNode ? reader.withoutNodes() : reader).read(found.file());
        if (result instanceof ExperimentReader.ReadResult.Accepted accepted) {
            return found.warning().map(accepted.experiment()::withWarning).orElse(accepted.experiment());
        }
        if (isProgram(found.file())) {
            throw new UserError(text + ": found a program; if it is your node, use it with --node:\n    "
                    + Launchers.GLOMERS + " run gossip-glomers --node " + ShellWords.quoted(text));
        }
        throw error(((ExperimentReader.ReadResult.Rejected) result).problems());
    }

    public static boolean isProgram(Path file) {
        if (isYaml(file.toString()) || !Files.isRegularFile(file)) {
            return false;
        }
        try (InputStream in = Files.newInputStream(file)) {
            return Files.isExecutable(file) || new String(in.readNBytes(2), StandardCharsets.ISO_8859_1).equals("#!");
        } catch (IOException e) {
            return false;
        }
    }

    public static boolean isYaml(String name) {
        return name.endsWith(".yaml") || name.endsWith(".yml");
    }

    /** Whether a word of a command line is probably an experiment. */
    public static boolean matches(String word) {
        return isYaml(word)
                || Home.find()
                        .experiments()
                        .find(word, HERE)
                        .filter(found -> Files.isRegularFile(found.file()))
                        .isPresent();
    }

    public static void refuse(List<Problem> problems) {
        if (!problems.isEmpty()) {
            throw error(problems);
        }
    }

    private static UserError error(List<Problem> problems) {
        String count = problems.size() == 1 ? "" : "\n" + problems.size() + " problems; nothing was run.";
        String message = problems.stream().map(Problem::toString).collect(Collectors.joining("\n")) + count;
        return new UserError(HelpPointer.below(message, HelpPointer.forExperiment(problems)));
    }
}
