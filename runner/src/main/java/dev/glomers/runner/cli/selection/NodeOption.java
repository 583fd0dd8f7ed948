package dev.glomers.runner.cli.selection;

import dev.glomers.bench.cli.common.HelpHeading;
import dev.glomers.bench.process.program.ProgramFile;
import dev.glomers.bench.process.program.SearchPath;
import dev.glomers.bench.support.ShellWords;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Experiment;
import dev.glomers.runner.experiment.OwnNodes;
import dev.glomers.runner.experiment.discovery.Challenge;
import dev.glomers.runner.experiment.discovery.Probes;
import dev.glomers.runner.support.UserError;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;

/** {@code --node}: the user's own programs in place of an experiment's nodes. */
@HelpHeading("Nodes and cells")
public final class NodeOption {
    private static final Pattern FOR_A_CHALLENGE =
            Pattern.compile("([A-Za-z0-9._-]+(?:, ?[A-Za-z0-9._-]+)*)=(.+)", Pattern.DOTALL);

    @Option(
            names = "--node",
            paramLabel = "[CHALLENGES=]PATH",
            description = "Test your own node, which is an executable or a command line in quotes. In an"
                    + " experiment, it replaces the nodes of all cells, or only those of the challenges that"
                    + " you name, as in `--node 3d,3e=bc.py --node \"5=./all kafka\"`. If PATH is a directory,"
                    + " Glomers starts each program in it briefly to find the node for each challenge, whereas a"
                    + " dry run goes by their names. Challenges without a node are skipped.")
    private List<String> nodes = new ArrayList<>();

    private final Probes probes = new Probes();

    public NodeOption() {}

    /** @param nodes as the user would write them behind {@code --node} */
    public NodeOption(List<String> nodes) {
        this.nodes = List.copyOf(nodes);
    }

    public boolean isGiven() {
        return !nodes.isEmpty();
    }

    /** The one node of a test that has no experiment, and so no challenges. */
    public OwnNodes.Replacement single() {
        String text = nodes.get(0);
        if (nodes.size() > 1) {
            throw error(nodes.get(1), "a second node, after --node " + text, "one node", "");
        }
        OwnNodes.Replacement node = replacement("", text, text);
        if (Files.isDirectory(node.executable())) {
            throw error(text, "a directory", "an executable, since only an experiment chooses among several", "");
        }
        return node;
    }

    /** A node, or a directory of nodes, with the value of the flag that names it. */
    private record Given(String text, OwnNodes.Replacement node) {
        boolean isDirectory() {
            return Files.isDirectory(node.executable());
        }
    }

    /**
     * The experiment with the user's nodes.
     *
     * @param selection the cells for which a directory is searched
     * @param out takes lines about what is found in a directory
     */
    public OwnNodes in(Experiment experiment, CellSelection selection, Consumer<String> out) {
        if (nodes.isEmpty()) {
            return new OwnNodes(experiment, List.of());
        }
        List<Given> given = given(experiment);
        List<OwnNodes.Replacement> all = given.stream().map(Given::node).toList();
        Function<Cell, Optional<OwnNodes.Replacement>> named = cell -> OwnNodes.forCell(cell, all);
        List<Cell> picked = selection.beforeReplacement(experiment);
        Map<String, Path> found = new HashMap<>();
        for (String text : given.stream()
                .filter(Given::isDirectory)
                .map(Given::text)
                .distinct()
                .toList()) {
            List<OwnNodes.Replacement> ofFlag = given.stream()
                    .filter(each -> each.text().equals(text))
                    .map(Given::node)
                    .toList();
            List<Cell> wanted = picked.stream()
                    .filter(cell -> named.apply(cell).filter(ofFlag::contains).isPresent())
                    .toList();
            if (!wanted.isEmpty()) {
                NodeDirectory directory = new NodeDirectory(text, ofFlag.get(0).executable(), probes, out);
                found.putAll(directory.assign(wanted, experiment.cells()));
            }
        }
        Predicate<Cell> isOfDirectory = cell -> named.apply(cell)
                .filter(node -> Files.isDirectory(node.executable()))
                .isPresent();
        // The directory has already said which of its challenges have no program.
        List<Cell> cells = experiment.cells().stream()
                .filter(cell -> !isOfDirectory.test(cell) || found.containsKey(cell.id()))
                .toList();
        // The question heads the report and the files for CI, whose readers do not see that.
        List<Cell> skipped =
                picked.stream().filter(cell -> !cells.contains(cell)).toList();
        String challenges = String.join(
                ", ", Challenge.of(skipped).stream().map(Challenge::label).toList());
        String question = experiment.question() + (skipped.isEmpty() ? "" : " (no program for " + challenges + ")");
        return OwnNodes.in(
                experiment.with(experiment.name(), question, cells),
                cell -> isOfDirectory.test(cell)
                        ? Optional.ofNullable(found.get(cell.id()))
                                .map(program -> new OwnNodes.Replacement("", program))
                        : named.apply(cell));
    }

    /** The first directory among the nodes. */
    public Optional<Path> directory(Experiment experiment) {
        return given(experiment).stream()
                .filter(Given::isDirectory)
                .map(each -> each.node().executable())
                .findFirst();
    }

    private List<Given> given(Experiment experiment) {
        if (experiment.cells().stream().anyMatch(cell -> cell.parameters().containsKey(Experiment.NODE))) {
            String found = experiment.file() + ", which has nodes of its own";
            throw error(nodes.get(0), found, "an experiment with one node", "add yours to its nodes");
        }
        Map<String, Given> byChallenge = new LinkedHashMap<>();
        for (String text : nodes) {
            for (OwnNodes.Replacement node : replacements(text, experiment)) {
                Given earlier = byChallenge.putIfAbsent(node.challenge(), new Given(text, node));
                if (earlier != null && !earlier.node().equals(node)) {
                    throw twoNodes(earlier.text(), text, node.challenge(), experiment);
                }
            }
        }
        return List.copyOf(byChallenge.values());
    }

    private static UserError twoNodes(String first, String second, String challenge, Experiment experiment) {
        String expected = "one node for each challenge";
        if (!challenge.isEmpty()) {
            String found = "a second node for " + challenge + ", after --node " + first;
            return error(second, found, expected, "remove " + challenge + " from one of them");
        }
        String found = "a second node for all cells, after --node " + first;
        List<String> known = challenges(experiment);
        if (known.size() < 2) {
            return error(
                    second,
                    found,
                    "one node",
                    "test them one after the other, or list both below nodes in the experiment");
        }
        String fix = "say which challenges each is for, as in --node "
                + ShellWords.quoted(likelyChallenge(first, experiment).orElse(known.get(0)) + "=" + first) + " --node "
                + ShellWords.quoted(likelyChallenge(second, experiment).orElse(known.get(1)) + "=" + second);
        return error(second, found, expected + ", or a directory with all of them", fix);
    }

    /** The challenges whose workload a program's path names: {@code 3} for {@code ./broadcast}. */
    private static Optional<String> likelyChallenge(String path, Experiment experiment) {
        return Challenge.of(experiment.cells()).stream()
                .filter(challenge -> !challenge.id().isEmpty())
                .filter(challenge -> path.substring(path.lastIndexOf('/') + 1).contains(challenge.workload()))
                .map(challenge -> challenge.number().isEmpty() ? challenge.id() : challenge.number())
                .findFirst();
    }

    private static List<String> challenges(Experiment experiment) {
        return experiment.cells().stream()
                .map(cell -> Cell.challengeOf(cell.name()))
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
    }

    /** One for each challenge before the equals sign. */
    private static List<OwnNodes.Replacement> replacements(String text, Experiment experiment) {
        Matcher matcher = FOR_A_CHALLENGE.matcher(text);
        if (!matcher.matches() || Files.exists(path(text, text))) {
            return List.of(replacement("", text, text));
        }
        List<OwnNodes.Replacement> all = new ArrayList<>();
        for (String challenge : matcher.group(1).split(", ?", -1)) {
            if (experiment.cells().stream().noneMatch(cell -> cell.isOf(challenge))) {
                String known = String.join(", ", challenges(experiment));
                String expected = known.isEmpty() ? "only a path, because its cells have no names" : "one of " + known;
                throw error(text, "no challenge \"" + challenge + "\" in " + experiment.file(), expected, "");
            }
            all.add(replacement(challenge, text, matcher.group(2)));
        }
        return all;
    }

    /** A file with this name, or a command line. */
    private static OwnNodes.Replacement replacement(String challenge, String text, String command) {
        List<String> words = Files.exists(path(text, command))
                ? List.of(command)
                : ShellWords.split(command).orElse(List.of(command));
        String first = words.isEmpty() ? command : words.get(0);
        boolean isFile = Files.exists(path(text, first));
        if (words.size() <= 1) {
            return new OwnNodes.Replacement(challenge, executable(text, isFile ? first : command));
        }
        List<String> arguments = words.subList(1, words.size());
        Optional<Path> interpreter = first.contains("/") || isFile
                ? Optional.empty()
                : SearchPath.ours().find(first);
        if (interpreter.isPresent()) {
            List<String> located =
                    arguments.stream().map(word -> located(text, word)).toList();
            return new OwnNodes.Replacement(challenge, interpreter.get(), located);
        }
        boolean isCommand = Files.isRegularFile(path(text, first));
        return new OwnNodes.Replacement(
                challenge, executable(text, isCommand ? first : command), isCommand ? arguments : List.of());
    }

    /** The whole path of a script for an interpreter, since nodes run in another directory. */
    private static String located(String text, String word) {
        boolean isFile = !word.startsWith("-") && word.matches(".*[./].*") && Files.isRegularFile(path(text, word));
        return isFile ? path(text, word).toString() : word;
    }

    private static Path path(String text, String path) {
        try {
            return Path.of(ShellWords.withHome(path)).toAbsolutePath().normalize();
        } catch (InvalidPathException e) {
            throw error(text, "no path", "the path of an executable", "");
        }
    }

    private static Path executable(String text, String name) {
        Path path = path(text, name);
        if (name.isBlank()) {
            // An unset shell variable must not start the programs of the current directory.
            throw error(text, "an empty path", "an executable or a directory", "");
        }
        if (Files.isDirectory(path)) {
            return path;
        }
        if (!Files.exists(path)) {
            throw error(
                    text,
                    "no file at " + path,
                    "an executable",
                    ShellWords.fixForTilde(name).orElse("build it first if it is built"));
        }
        new ProgramFile(path).source().ifPresent(how -> {
            throw error(text, "no program", "an executable", how);
        });
        if (!Files.isExecutable(path)) {
            throw error(
                    text, "a file that may not be executed", "an executable", "chmod +x " + ShellWords.quoted(path));
        }
        return path;
    }

    /** The first line has the fix. */
    private static UserError error(String text, String found, String expected, String fix) {
        return new UserError("--node " + (text.isEmpty() ? "\"\"" : text) + ": found " + found + "; "
                + (fix.isEmpty() ? "" : fix + "\n    ")
                + "expected " + expected);
    }
}
