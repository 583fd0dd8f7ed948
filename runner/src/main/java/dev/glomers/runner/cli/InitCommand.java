package dev.glomers.runner.cli;

import dev.glomers.bench.input.compose.DefaultFiles;
import dev.glomers.bench.process.program.SearchPath;
import dev.glomers.bench.support.ShellWords;
import dev.glomers.bench.support.yaml.Problem;
import dev.glomers.bench.support.yaml.Problems;
import dev.glomers.bench.support.yaml.YamlReader;
import dev.glomers.checkers.history.TextFile;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.common.GlomersCommand;
import dev.glomers.runner.cli.common.Home;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.cli.selection.ComposeFile;
import dev.glomers.runner.cli.selection.ExperimentArgument;
import dev.glomers.runner.experiment.ChallengeCase;
import dev.glomers.runner.experiment.ExperimentReader;
import dev.glomers.runner.init.ApiSource;
import dev.glomers.runner.init.WorkloadGeneration;
import dev.glomers.runner.support.UserError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "init", description = """
        Write a first experiment for a challenge, a node or a service.

        With a challenge such as 3e, the experiment has its workload, options and limits, and tests your --node or else the
        project in this directory. In an empty directory, this also writes a Maven project with a first node, whose
        `mvn verify` fails if a change makes the node more than 10 % worse.

        Without an argument, the experiment is for the Compose files that `docker compose` takes in this directory. It
        leaves out the services that cannot be simulated, and says which.

        With an OpenAPI description or recordings, this starts the system in the simulator, tries its requests, and writes
        a workload of those that work. If you must first add a login, run the command again afterwards. Only --replace
        changes an experiment that already has requests of its own.
        """, footer = """
        glomers init 3b
        glomers init 3e --node ./my-node
        glomers init
        glomers init compose.yaml
        glomers init --openapi docs/api.yaml --resource orders
        glomers init --har session.har
        glomers init --service "python3 shop.py" --port 8000
        glomers init --node ./my-node --workload broadcast
        """)
final class InitCommand extends GlomersCommand {
    private static final int MAX_PORT = 65_535;
    static final int DEFAULT_PORT = 8080;

    @Parameters(
            paramLabel = "FILE",
            arity = "0..*",
            description = "Test the services of these Compose files, or of this directory, or a challenge such as 3e."
                    + " Another name is that of the experiment to write. Default: experiment.yaml.")
    private List<Path> paths = new ArrayList<>();

    private Path file = ExperimentArgument.FIRST_EXPERIMENT;
    private final List<String> challenges = new ArrayList<>();

    @Option(
            names = "--compose",
            paramLabel = "FILE",
            description = "Test the services of this Compose file. Repeat the option to merge files.")
    private List<Path> composeFiles = new ArrayList<>();

    @Option(
            names = "--service",
            paramLabel = "COMMAND",
            description = "Test the HTTP service that this command line starts.")
    private @Nullable String service;

    @Option(
            names = "--node",
            paramLabel = "COMMAND",
            description = "Test the node that this command line starts, which speaks Maelstrom's protocol.")
    private @Nullable String node;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description =
                    "Clients connect to this port. Default: a port that the Compose file publishes, or 8080 for a service.")
    private @Nullable Integer port;

    @Option(names = "--workload", paramLabel = "NAME", description = "The node gets this workload. Default: echo.")
    private @Nullable String workload;

    @Option(
            names = "--openapi",
            paramLabel = "FILE",
            description =
                    "The OpenAPI description is this file, or at this path of the service. With none, the system starts"
                            + " only for --har. Default: search the usual places.")
    private @Nullable String openapi;

    @Option(
            names = "--resource",
            paramLabel = "NAME",
            description =
                    "Test the operations with this word in their path, or below this path. Repeat the option for several."
                            + " Default: all, up to 60 that write.")
    private List<String> resources = new ArrayList<>();

    @Option(
            names = "--har",
            paramLabel = "FILE",
            description =
                    "Add the requests of this recording to those of the description. It is a HAR file, a zip or trace"
                            + " of Playwright, or a directory with these. Repeat the option for several.")
    private List<Path> recordings = new ArrayList<>();

    @Option(names = "--replace", description = "Replace the requests and the check of an existing experiment.")
    private boolean replaces;

    @Option(names = "--verbose", description = "Print each request that is tried, with its response.")
    private boolean isVerbose;

    @Override
    protected ExitCode run() {
        sortPaths();
        checkOptions();
        ApiSource source = new ApiSource(Optional.ofNullable(openapi), recordings);
        FirstWorkload firstWorkload =
                new FirstWorkload(file, new WorkloadGeneration.Choices(source, resources, isVerbose), out());
        boolean mayGenerate = !isForNode() && (!ApiSource.NONE.equals(openapi) || !recordings.isEmpty());
        if (mayGenerate
                && firstWorkload
                        .experiment()
                        .filter(text -> replaces || text.isPending())
                        .isPresent()) {
            out().println("Continuing with " + file + (replaces ? "." : ", which has no requests of its own yet."));
            return firstWorkload.generate();
        }
        if (replaces && Files.exists(file)) {
            throw new UserError(
                    syntaxErrors()
                            .orElse(
                                    "glomers init: found --replace, but cannot generate the requests of " + file
                                            + "; expected services, a workload with a line for each key, and neither --node nor --openapi none"));
        }
        FirstExperiment experiment =
                new FirstExperiment(file.toAbsolutePath().normalize().resolveSibling(""));
        List<Problem> problems;
        if (!challenges.isEmpty()) {
            writeForChallenges(experiment);
            return ExitCode.MET;
        } else if (node != null) {
            write(experiment.ofNode(words("--node", node), Objects.requireNonNullElse(workload, "echo")));
            problems = problemsOfFile();
        } else if (service != null) {
            write(experiment.ofService(words("--service", service), Objects.requireNonNullElse(port, DEFAULT_PORT)));
            problems = problemsOfFile();
        } else {
            problems = writeForCompose(experiment);
        }
        String command = "glomers run " + ShellWords.quoted(file);
        if (!problems.isEmpty()) {
            problems.forEach(problem -> err().println(Terminal.multiline(problem.toString())));
            out().println("Wrote " + file + ". Solve these problems, and then run: "
                    + (mayGenerate ? firstWorkload.command() : command));
            return ExitCode.BAD_INPUT;
        }
        if (mayGenerate) {
            return firstWorkload.generate();
        }
        out().println("Wrote " + file + ". Run it with: " + command);
        return ExitCode.MET;
    }

    /** Writes nothing if the experiment would not run. */
    private void writeForChallenges(FirstExperiment experiment) {
        ExperimentReader reader = new ExperimentReader(Home.find().experiments());
        StarterProject starter = new StarterProject(Path.of("").toAbsolutePath(), challenges);
        if (node == null && experiment.directory().equals(starter.directory()) && starter.hasRoom()) {
            String text = FirstExperiment.ofStarter(challenges);
            requireValid(reader.withoutNodes().read(file, text));
            write(text + "node: ./\n");
            writeProject(starter);
            return;
        }
        String text = experiment.ofChallenges(challenges, node == null ? List.of(".") : words("--node", node));
        if (Files.notExists(file)) {
            requireValid(reader.read(file, text));
        }
        write(text);
        out().println("Wrote " + file + ". Run it with: glomers run " + ShellWords.quoted(file));
    }

    private void requireValid(ExperimentReader.ReadResult result) {
        if (result instanceof ExperimentReader.ReadResult.Rejected rejected) {
            String problems =
                    rejected.problems().stream().map(Problem::toString).collect(Collectors.joining("\n"));
            throw new UserError(
                    "glomers init: wrote nothing, because the experiment would not run:\n" + problems
                            + "\nName a challenge, and your program with --node. In an empty directory, init writes a first node.");
        }
    }

    private void writeProject(StarterProject starter) {
        try {
            starter.write(String.valueOf(file.getFileName()));
        } catch (IOException e) {
            throw new UncheckedIOException("Failed to write the project: " + e.getMessage(), e);
        }
        out().println("Wrote " + file + " and a Maven project. Its node " + starter.scope() + ": "
                + StarterProject.MAIN);
        out().println("Test it with: glomers run " + ShellWords.quoted(file));
        out().println("Once you have committed it, mvn verify fails if a change makes the node more than 10 % worse.");
        if (SearchPath.ours().find("glomers").isEmpty()) {
            out().println("Maven needs glomers in the PATH for that. See glomers install --help.");
        }
    }

    private boolean isForNode() {
        return node != null || !challenges.isEmpty();
    }

    /** Tells the challenges and the Compose files among the arguments from the file to write. */
    private void sortPaths() {
        List<Path> others = new ArrayList<>();
        for (Path path : paths) {
            // Solvers name their directories after the challenges.
            if (ChallengeCase.looksLikeName(path.toString())
                    && DefaultFiles.in(path).isEmpty()) {
                challenges.add(path.toString().toLowerCase(Locale.ROOT));
            } else if (Files.isDirectory(path)) {
                composeFiles.addAll(defaultComposeFiles(path));
            } else if (node == null && service == null && isComposeFile(path)) {
                composeFiles.add(path);
            } else {
                others.add(path);
            }
        }
        if (others.size() > 1) {
            throw new UserError("glomers init: found " + others.get(0) + " and " + others.get(1)
                    + ", of which neither is a Compose file; expected one name for the experiment");
        }
        others.forEach(path -> file = path);
    }

    /** A missing file with one of Compose's names is a mistake, and not the name for an experiment. */
    private boolean isComposeFile(Path path) {
        return Files.isRegularFile(path)
                ? ComposeFile.lacksKeysOfExperiment(path)
                : composeFiles.isEmpty() && ComposeFile.hasUsualName(path);
    }

    private List<Problem> writeForCompose(FirstExperiment experiment) {
        List<Path> files = composeFiles.isEmpty() ? defaultComposeFiles(Path.of("")) : composeFiles;
        ComposeChoices choices = experiment.choose(files, Optional.ofNullable(port));
        if (choices.server().isEmpty() && !choices.leftOut().isEmpty()) {
            choices.sentences().forEach(sentence -> err().println(Terminal.printable(sentence)));
            throw new UserError(
                    "glomers init: found no service that can be simulated; docs/experiment-file.md#what-is-not-supported says how to keep one");
        }
        String text = experiment.ofCompose(files, choices);
        write(text);
        choices.sentences().forEach(sentence -> out().println(Terminal.printable(sentence)));
        BuildContext.advice(Path.of("")).ifPresent(out()::println);
        return experiment.check(text, file.toString());
    }

    private List<Problem> problemsOfFile() {
        return new ExperimentReader(Home.find().experiments()).read(file)
                        instanceof ExperimentReader.ReadResult.Rejected rejected
                ? rejected.problems()
                : List.of();
    }

    private void checkOptions() {
        if ((composeFiles.isEmpty() ? 0 : 1) + (service == null ? 0 : 1) + (isForNode() ? 1 : 0) > 1) {
            throw new UserError(
                    "glomers init: found several of --compose, --service and --node or a challenge; expected one");
        }
        UserError.require(port == null || port >= 1 && port <= MAX_PORT, "--port", port, "1 to " + MAX_PORT);
        UserError.require(port == null || !isForNode(), "--port", port, "no port beside --node or a challenge");
        resources.forEach(
                each -> UserError.require(!isForNode(), "--resource", each, "no --node or challenge beside it"));
        for (Path each : recordings) {
            UserError.require(!isForNode(), "--har", each, "no --node or challenge beside it");
            UserError.require(
                    Files.isRegularFile(each) || Files.isDirectory(each), "--har", "no file " + each, "a HAR file");
        }
        UserError.require(
                workload == null || challenges.isEmpty(), "--workload", workload, "no workload beside a challenge");
        UserError.require(workload == null || node != null, "--workload", workload, "a workload only beside --node");
        UserError.require(
                file.toString().matches(".*\\.ya?ml"),
                "FILE",
                file,
                "a name that ends with .yaml, or a challenge such as 3e");
        composeFiles.forEach(
                each -> UserError.require(Files.isRegularFile(each), "FILE", "no file " + each, "a Compose file"));
    }

    private static List<String> words(String flag, String command) {
        return ShellWords.split(command)
                .filter(words -> !words.isEmpty())
                .orElseThrow(() -> UserError.badValue(flag, ShellWords.quoted(command), "a command line"));
    }

    private static List<Path> defaultComposeFiles(Path directory) {
        List<Path> files = DefaultFiles.in(directory);
        if (files.isEmpty()) {
            throw new UserError(
                    "glomers init: found no compose.yaml in "
                            + (directory.toString().isEmpty() ? "this directory" : directory)
                            + "; name what to test with a challenge such as 3e, --compose FILE, --service COMMAND or --node COMMAND");
        }
        return files;
    }

    private void write(String text) {
        Path directory = file.toAbsolutePath().resolveSibling("");
        UserError.require(
                Files.isDirectory(directory), "FILE", "no directory " + directory, "a file in a directory that exists");
        try {
            Files.writeString(file, text, StandardOpenOption.CREATE_NEW);
        } catch (FileAlreadyExistsException e) {
            String useOfExisting = isForNode()
                    ? "run it with glomers run " + ShellWords.quoted(file)
                    : "test it with glomers hunt " + ShellWords.quoted(file)
                            + ", generate its requests again with --replace";
            throw new UserError(syntaxErrors()
                    .orElse("glomers init: found " + file + ", which exists already; " + useOfExisting
                            + ", or name another file, as in glomers init second.yaml"));
        } catch (IOException e) {
            throw new UncheckedIOException("Failed to write " + file + ": " + e.getMessage(), e);
        }
    }

    /** A slip while the user adds a login must not look as if the experiment were finished. */
    private Optional<String> syntaxErrors() {
        Problems problems = new Problems(file.toString());
        try {
            if (new YamlReader(problems)
                    .read(TextFile.read(file, YamlReader.MAX_CHARACTERS))
                    .isPresent()) {
                return Optional.empty();
            }
        } catch (IOException e) {
            return Optional.empty();
        }
        return Optional.of(problems.inOrder().stream().map(Problem::toString).collect(Collectors.joining("\n")))
                .filter(text -> !text.isEmpty());
    }
}
