package dev.glomers.runner.experiment;

import dev.glomers.bench.input.system.CommandReader;
import dev.glomers.bench.process.program.SearchPath;
import dev.glomers.bench.support.Nearest;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.protocol.Programs;
import dev.glomers.runner.experiment.NodeSetup.NodeBuild;
import dev.glomers.runner.experiment.NodesReader.Submission;
import dev.glomers.runner.programs.files.UnusableNodeException;
import dev.glomers.runner.programs.jvm.Jar;
import dev.glomers.runner.programs.jvm.JavaCommand;
import dev.glomers.runner.programs.project.Projects;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Reads an experiment's {@code node}, or one entry of its {@code nodes}, which have the same keys: the commands, the
 * directory, the environment and the build. Checks that the node's files exist.
 */
record SubmissionReader(NodeReader nodeReader, Duration limit) {
    /** The keys of a node that runs a command. Submissions that {@code from} finds have the same keys. */
    private static final List<String> KEYS = ExperimentKeys.NODE.names().stream()
            .filter(ExperimentKeys.SUBMISSIONS::has)
            .toList();

    private static final List<String> KEYS_OF_PROGRAM = List.copyOf(ExperimentKeys.EXAMPLE_NODE.names());
    private static final List<String> KEYS_WITHOUT_SETUP = List.of("program", "command", "args");
    private static final String COMMAND = "command";
    private static final String CHALLENGES = "challenges";

    private static final String ASK_FOR_BUILD =
            "add build: " + NodeBuild.AUTO + ", which runs the project's code on this machine";

    /** For Maelstrom, a shell has to set the variables. */
    private static final String VARIABLE = "[A-Za-z_][A-Za-z0-9_]*";

    /** The experiment's directory. */
    Path folder() {
        return nodeReader.folder();
    }

    /**
     * If the directory is not fixed, an executable runs in its own. If it was handed in, a missing file is no mistake
     * in the experiment.
     */
    private record Site(NodeSetup setup, boolean isFixed, boolean isHandedIn) {}

    /**
     * Reads {@code node}. An executable with nothing but arguments runs in a scratch directory. Any other node runs
     * like an entry of {@code nodes}.
     */
    Optional<Case.Node> readSingle(String name, Yaml given, String caseName) {
        Yaml value = NodeShorthand.expanded(given, folder());
        if (!(value instanceof Yaml.Mapping node)) {
            return nodeReader.read(value);
        }
        boolean hasSetup = KEYS.stream().anyMatch(key -> node.has(key) && !KEYS_WITHOUT_SETUP.contains(key));
        if (hasSetup || runsProgramOfSearchPath(node) || NodeShorthand.runsOnJvm(node)) {
            Yaml.Scalar written = new Yaml.Scalar(value.position(), name, Yaml.Kind.TEXT);
            Optional<Submission> submission = read(written, node, Optional.empty());
            return submission.map(each -> each.of(caseName));
        }
        checkKeys(node, ExperimentKeys.NODE.names());
        return nodeReader.read(node);
    }

    /** Whether the command begins with a name such as {@code python3}, which is not a file of the experiment. */
    private boolean runsProgramOfSearchPath(Yaml.Mapping node) {
        return node.get(COMMAND).orElse(null) instanceof Yaml.Sequence words
                && !words.items().isEmpty()
                && words.items().get(0) instanceof Yaml.Scalar first
                && first.text().matches(CommandReader.PROGRAM_NAME)
                && !isFile(folder(), first.text())
                && SearchPath.ours().find(first.text()).isPresent();
    }

    private static void checkKeys(Yaml.Mapping node, List<String> known) {
        node.allowOnly(known, key -> {
            if (KEYS.contains(key)) {
                return "remove it: it is for a command, not for an example node";
            }
            return Nearest.to(key, known).isPresent() ? "" : "write an argument of the node below args";
        });
    }

    /** @param handedIn the directory that a pattern found; empty if the experiment names the node */
    Optional<Submission> read(Yaml.Scalar name, Yaml value, Optional<Path> handedIn) {
        Yaml.Mapping node = NodeShorthand.asMap(value);
        boolean isProgram = node.has("program");
        checkKeys(node, isProgram ? KEYS_OF_PROGRAM : KEYS);
        if (!isProgram && !node.has(COMMAND) && !node.has(CHALLENGES)) {
            return node.position()
                    .refuseWhole("no command", "program, command or challenges", "add command: ./your-node");
        }
        return site(name.text(), node, handedIn).map(site -> {
            Optional<Case.Node> general = isProgram
                    ? nodeReader.read(node.only(KEYS_OF_PROGRAM::contains))
                    : node.get(COMMAND).flatMap(command -> command(command, NodeReader.arguments(node), site));
            Map<String, Submission.Challenge> challenges = new LinkedHashMap<>();
            node.entries(CHALLENGES, "a map of challenges to commands, such as {5a: ./kafka}")
                    .forEach((challenge, entry) -> command(entry.value(), new TreeMap<>(), site)
                            .ifPresent(its -> challenges.put(challenge, new Submission.Challenge(entry.key(), its))));
            return new Submission(name, general, challenges);
        });
    }

    private Optional<Site> site(String name, Yaml.Mapping node, Optional<Path> handedIn) {
        SortedMap<String, String> environment =
                CommandReader.texts(node, "env", VARIABLE, "a variable's name: letters, digits and underscores");
        Optional<NodeBuild.Revision> revision = node.get("git").flatMap(this::revision);
        Optional<String> script = node.text("build", "a command line for a shell");
        Optional<NodeBuild> build = revision.isPresent() || script.isPresent()
                ? Optional.of(new NodeBuild(revision, script.orElse(""), limit))
                : Optional.empty();
        Path root = handedIn.orElse(folder());
        Optional<Yaml> cwd = node.get("cwd");
        Optional<Path> directory = cwd.isEmpty()
                ? Optional.of(root)
                : CommandReader.ofExperiment(root).workingDirectory(cwd.get(), !node.has("git") && handedIn.isEmpty());
        if (directory.isEmpty() || node.has("git") && revision.isEmpty()) {
            return Optional.empty();
        }
        boolean isFixed = cwd.isPresent() || build.isPresent() || handedIn.isPresent();
        NodeSetup setup = new NodeSetup(name, directory.get(), environment, build, CommandReader.user(node));
        return Optional.of(new Site(setup, isFixed, handedIn.isPresent()));
    }

    private Optional<NodeBuild.Revision> revision(Yaml value) {
        Optional<String> name = value.asText("a revision, such as HEAD~1 or a branch");
        Optional<NodeBuild.Revision> revision = name.flatMap(text -> Git.commit(folder(), text)
                .flatMap(commit -> Git.ask(folder(), "rev-parse", "--show-prefix")
                        .map(prefix -> new NodeBuild.Revision(folder(), prefix, text, commit))));
        if (name.isPresent() && revision.isEmpty()) {
            boolean isRepository = Git.ask(folder(), "rev-parse", "--git-dir").isPresent();
            value.refuse(
                    value.describe() + (isRepository ? ", which git does not know" : ", and no git repository"),
                    "a revision of the experiment's repository",
                    isRepository
                            ? "git log --oneline lists them; in a shallow clone, run git fetch --unshallow first"
                            : "move the experiment into the repository");
        }
        return revision;
    }

    /** The command, or our program of that name; empty if something is wrong with it. */
    private Optional<Case.Node> command(Yaml value, SortedMap<String, Yaml.Scalar> arguments, Site site) {
        if (value instanceof Yaml.Scalar scalar && Programs.names().contains(scalar.text())) {
            return nodeReader.read(value);
        }
        List<Yaml.Scalar> line = NodeReader.commandLine(value);
        if (line.isEmpty()) {
            return Optional.empty();
        }
        Yaml.Scalar first = line.get(0);
        Optional<Path> path = CommandReader.path(folder(), first.text());
        if (first.text().isBlank() || path.isEmpty()) {
            return first.refuse("a path, or a name that is in the PATH", "");
        }
        Path named = CommandReader.path(site.setup().folder(), first.text()).orElseThrow();
        if (NodeShorthand.isPath(first.text()) && (Jar.isAt(named) || Files.isDirectory(named))) {
            return jarOrDirectory(line, named, arguments, site);
        }
        boolean runsInItsDirectory = !path.get().endsWith(JavaCommand.JAVA)
                && !site.isFixed()
                && first.text().contains("/")
                && Files.isRegularFile(path.get());
        NodeSetup home = runsInItsDirectory
                ? site.setup().with(path.get().resolveSibling(""), site.setup().build())
                : site.setup();
        List<String> words = new ArrayList<>(NodeReader.words(line));
        // A build can put its files anywhere.
        if (home.build().isEmpty()) {
            words.replaceAll(word -> located(word, home.folder(), site.isHandedIn()));
            String program = words.get(0);
            if (!program.contains("/") && SearchPath.ours().find(program).isEmpty() && isFile(home.folder(), program)) {
                words.set(0, "./" + program);
            }
            if (site.isHandedIn()) {
                Optional<String> missing = missing(words, home.folder());
                if (missing.isPresent()) {
                    warnOfProject(first, home.folder());
                    return Optional.of(
                            Case.Node.missing(first.position(), home.node() + " has no " + missing.get() + "."));
                }
            } else {
                check(line, words, home.folder());
            }
        }
        NodeSpec spec = new NodeSpec.Command(Path.of(words.get(0)), words.subList(1, words.size()), Optional.of(home));
        return Optional.of(new Case.Node(first, spec, arguments));
    }

    /** With a build, the program is chosen after that. Without one, only a jar can run. */
    private static Optional<Case.Node> jarOrDirectory(
            List<Yaml.Scalar> line, Path named, SortedMap<String, Yaml.Scalar> arguments, Site site) {
        Yaml.Scalar first = line.get(0);
        List<String> fixed = NodeReader.words(line.subList(1, line.size()));
        NodeSetup setup = site.isFixed() ? site.setup() : site.setup().with(named.resolveSibling(""), Optional.empty());
        NodeSpec.Command command = new NodeSpec.Command(named, fixed, Optional.of(setup)).running(named);
        if (setup.build().isPresent()) {
            return Optional.of(new Case.Node(first, command, arguments));
        }
        try {
            if (Files.isDirectory(named)) {
                throw new UnusableNodeException(
                        "a directory at " + named,
                        Projects.at(named).isEmpty() ? "name the executable in it" : "to build it, " + ASK_FOR_BUILD);
            }
            return Optional.of(new Case.Node(first, command.running(new Jar(named)), arguments));
        } catch (UnusableNodeException e) {
            if (!site.isHandedIn()) {
                return first.refuse(e.found(), "an executable or a jar", e.fix());
            }
            warnOfProject(first, named);
            return Optional.of(Case.Node.missing(first.position(), setup.node() + ": " + e.getMessage() + "."));
        }
    }

    private static void warnOfProject(Yaml command, Path submission) {
        if (!Projects.at(submission).isEmpty()) {
            command.position().warn("a submission that is a project, and is not built", ASK_FOR_BUILD);
        }
    }

    private static boolean isFile(Path directory, String word) {
        return !word.isBlank()
                && CommandReader.path(directory, word)
                        .filter(Files::isRegularFile)
                        .isPresent();
    }

    /** A path from the node's directory. A file that is not there may be in the experiment's. */
    private String located(String word, Path directory, boolean isHandedIn) {
        boolean isThere = isFile(directory, word);
        if (!isThere && (isHandedIn || !isFile(folder(), word)) || isThere && !word.startsWith("/")) {
            return word;
        }
        Path file = CommandReader.path(isThere ? directory : folder(), word).orElseThrow();
        return file.startsWith(directory) ? "./" + directory.relativize(file) : file.toString();
    }

    /** The node's own file, or its directory, if that is missing. */
    private static Optional<String> missing(List<String> words, Path directory) {
        if (!Files.isDirectory(directory)) {
            return Optional.of("directory " + directory);
        }
        if (words.get(0).contains("/")) {
            return Optional.of(words.get(0)).filter(program -> !isFile(directory, program));
        }
        return ScriptArgument.missingIn(words, directory).stream()
                .mapToObj(words::get)
                .findFirst();
    }

    /** @param words the line, with paths from the node's directory */
    private void check(List<Yaml.Scalar> line, List<String> words, Path directory) {
        Yaml.Scalar first = line.get(0);
        String program = words.get(0);
        if (program.contains("/")) {
            CommandReader.ofExperiment(directory).executable(first, program);
        } else if (SearchPath.ours().find(program).isEmpty()) {
            String fix = "install it, unless the nodes run in a container that has it; for a file write ./" + program;
            first.position().warn("\"" + program + "\", which is not in the PATH here", fix);
        } else {
            String fix = "write its path from there, or from the experiment's directory";
            ScriptArgument.missingIn(words, directory)
                    .ifPresent(i -> line.get(i).position().warn("no file " + words.get(i) + " in " + directory, fix));
        }
    }
}
