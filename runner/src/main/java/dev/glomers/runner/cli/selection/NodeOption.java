package dev.glomers.runner.cli.selection;

import static dev.glomers.runner.cli.selection.NodeText.error;

import dev.glomers.bench.cli.common.HelpHeading;
import dev.glomers.bench.process.tracer.NodeInputs;
import dev.glomers.bench.support.Enumeration;
import dev.glomers.bench.support.ShellWords;
import dev.glomers.bench.support.yaml.Location;
import dev.glomers.bench.support.yaml.Problem;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.ProgramFates;
import dev.glomers.runner.cli.common.Home;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Challenges;
import dev.glomers.runner.experiment.Experiment;
import dev.glomers.runner.experiment.NodeSetup;
import dev.glomers.runner.experiment.NodeSpec;
import dev.glomers.runner.experiment.OwnNodes;
import dev.glomers.runner.experiment.OwnNodes.Variant;
import dev.glomers.runner.experiment.ReplacedNode;
import dev.glomers.runner.programs.choice.Candidate;
import dev.glomers.runner.programs.choice.Candidates;
import dev.glomers.runner.programs.choice.Challenge;
import dev.glomers.runner.programs.choice.Choice;
import dev.glomers.runner.programs.choice.ProbeMemory;
import dev.glomers.runner.programs.choice.Probes;
import dev.glomers.runner.programs.fate.ProgramFate;
import dev.glomers.runner.programs.files.UnusableNodeException;
import dev.glomers.runner.programs.jvm.Jar;
import dev.glomers.runner.programs.project.Project;
import dev.glomers.runner.programs.project.Projects;
import dev.glomers.runner.run.NodeBuilds;
import dev.glomers.runner.support.UserError;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** {@code --node} and {@code --build}: the user's own programs in place of an experiment's nodes. */
@HelpHeading("Nodes and tests")
public final class NodeOption {
    private static final Pattern FOR_A_CHALLENGE =
            Pattern.compile("([A-Za-z0-9._-]+(?:, ?[A-Za-z0-9._-]+)*)=(.+)", Pattern.DOTALL);

    @Option(
            names = "--node",
            paramLabel = "[CHALLENGES=]PATH",
            description = "Test your own node, which is an executable, a jar, a command line in quotes, or the"
                    + " directory of a Maven, Gradle, Go or Cargo project, which Glomers builds. In an"
                    + " experiment, it replaces the nodes of all tests, or only those of the challenges that"
                    + " you name, as in `--node 3d,3e=bc.py --node \"5=./all kafka\"`. If PATH is a directory,"
                    + " Glomers starts each program in it briefly to find the node for each challenge, whereas a"
                    + " dry run goes by their names. Challenges without a node are skipped. The `env` and `args`"
                    + " that the experiment has for a program of yours stay, also as axes, and Glomers names what it"
                    + " drops.")
    private List<String> nodes = new ArrayList<>();

    @Option(
            names = "--build",
            paramLabel = "COMMAND",
            description = "First build your node with this shell command. It runs in the current directory, or in its"
                    + " copy if the node comes from a revision. Default: a project is built with its own tool.")
    private String build = "";

    private final Probes probes = new Probes();

    /** Absent if the working tree must stay as it is. The cells then describe their builds. */
    private @Nullable NodeBuilds builds;

    /** Whether the tests of the experiment have different variables. */
    private boolean choosesVariables;

    private Consumer<NodeInputs> beforeProbes = programs -> {};

    public NodeOption() {}

    /** The values are as the user would write them behind {@code --node} and {@code --build}. */
    public NodeOption(List<String> nodes, String build) {
        this.nodes = List.copyOf(nodes);
        this.build = build;
    }

    /** The command of {@code --build}; empty if there is none. */
    public String build() {
        return build;
    }

    /**
     * Runs {@code --build}, and lets later calls build projects in the working tree. This comes before an experiment is
     * read, which may name the files that the build makes.
     */
    public void buildWith(NodeBuilds workingTree) {
        builds = workingTree;
        try {
            workingTree.runHere(build);
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    /** The listener gets what the programs of a directory need, before any starts. It does so only if all nodes come from there. */
    public void beforeProbes(Consumer<NodeInputs> listener) {
        beforeProbes = listener;
    }

    private static UserError interrupted() {
        Thread.currentThread().interrupt();
        return new UserError("The build was interrupted.");
    }

    public boolean isGiven() {
        return !nodes.isEmpty();
    }

    /**
     * The one node of a test that has no experiment, and so no challenges.
     *
     * @param workload chooses among the programs of a directory
     */
    public NodeSpec.Command single(Optional<String> workload) {
        String text = nodes.get(0);
        if (nodes.size() > 1) {
            throw error(nodes.get(1), "a second node, after --node " + text, "one node", "");
        }
        NodeSpec.Command named = reader(text).read(text);
        return programsOf(text, named, line -> {})
                .map(directory -> directory.only(named, workload))
                .orElseGet(() -> runnable(text, named));
    }

    /** A node, or a directory of nodes, with the value of the flag that names it. */
    private record Given(String text, OwnNodes.Replacement node) {}

    /** Like {@link #choose}, for a command that archives no fates. It ends if a broken program would go unnoticed. */
    public OwnNodes in(Experiment experiment, CellSelection selection, Consumer<String> out) {
        ChosenNodes chosen = choose(experiment, selection, out);
        chosen.fates().requireTestsForBroken();
        return chosen.own();
    }

    /**
     * The experiment with the user's nodes.
     *
     * @param selection the cells for which a directory is searched
     * @param out takes lines about what is found in a directory
     */
    public ChosenNodes choose(Experiment written, CellSelection selection, Consumer<String> out) {
        Experiment experiment = nodes.isEmpty() ? written : OwnNodes.withSharedSeeds(written);
        probes.useMemory(builds == null ? ProbeMemory.NONE : builds.probeMemory());
        choosesVariables = experiment.cells().stream().anyMatch(Cell::choosesVariables);
        if (nodes.isEmpty()) {
            Experiment built = withBuilds(experiment);
            return new ChosenNodes(new OwnNodes(built, List.of()), new ProgramFates(List.of()), Optional.empty());
        }
        List<Given> given = given(experiment);
        List<OwnNodes.Replacement> all = given.stream().map(Given::node).toList();
        Function<Cell, Optional<OwnNodes.Replacement>> named = cell -> OwnNodes.forCell(cell, all);
        List<Cell> picked = selection.beforeReplacement(experiment);
        Found found = new Found(new HashMap<>(), new ArrayList<>(), new KeptChoice(build));
        for (List<Given> ofFlag : CellGroup.by(given, Given::text).values()) {
            List<OwnNodes.Replacement> its = ofFlag.stream().map(Given::node).toList();
            List<Cell> covered = experiment.cells().stream()
                    .filter(cell -> named.apply(cell).filter(its::contains).isPresent())
                    .toList();
            List<Cell> wanted = picked.stream()
                    .filter(cell -> named.apply(cell).filter(its::contains).isPresent())
                    .toList();
            addNodes(ofFlag.get(0), covered, wanted, experiment, out, found);
        }
        // A directory has already said which of its challenges have no program.
        List<Cell> cells = experiment.cells().stream()
                .filter(cell -> named.apply(cell).isEmpty() || found.byCell().containsKey(cell.id()))
                .toList();
        // The question heads the report and the files for CI, whose readers do not see that.
        List<Cell> skipped =
                picked.stream().filter(cell -> !cells.contains(cell)).toList();
        String challenges = String.join(
                ", ", Challenges.of(skipped).stream().map(Challenge::label).toList());
        String question = experiment.question() + (skipped.isEmpty() ? "" : " (no program for " + challenges + ")");
        Function<Cell, List<Variant>> variants = cell -> found.byCell().getOrDefault(cell.id(), List.of());
        Optional<Problem> dropped = dropped(experiment, picked, variants);
        dropped.ifPresent(warning -> out.accept(warning.toString()));
        Experiment tested = experiment.with(experiment.name(), question, cells);
        OwnNodes own = OwnNodes.in(dropped.map(tested::withWarning).orElse(tested), variants);
        return new ChosenNodes(
                new OwnNodes(withBuilds(own.experiment()), own.leftOut()),
                new ProgramFates(found.fates()),
                found.kept().text().filter(text -> !found.fates().isEmpty()));
    }

    private Experiment withBuilds(Experiment experiment) {
        return experiment.only(experiment.cells().stream().map(this::withBuild).toList());
    }

    /** Lets {@code --build} run with the variables of this test, so that no two values test the same build unnoticed. */
    private Cell withBuild(Cell cell) {
        if (build.isEmpty() || !cell.choosesVariables() || !(cell.node() instanceof NodeSpec.Command command)) {
            return cell;
        }
        Path here = Path.of("").toAbsolutePath();
        NodeSetup setup = command.workplace()
                .orElseGet(() -> new NodeSetup(
                        command.label(),
                        command.mainFile().resolveSibling(""),
                        Collections.emptySortedMap(),
                        Optional.empty()));
        if (setup.build().isEmpty() && setup.folder().startsWith(here)) {
            NodeSetup.NodeBuild plain = NodeSetup.NodeBuild.of(build);
            NodeSetup built =
                    setup.with(setup.folder(), Optional.of(setup.folder().equals(here) ? plain : plain.in(here)));
            return cell.with(new NodeSpec.Command(command.executable(), command.arguments(), Optional.of(built)));
        }
        boolean isSettled = setup.build()
                .filter(own -> own.script().equals(build) || own.revision().isPresent())
                .isPresent();
        // Without the working tree, each revision gets the script as its build.
        if (isSettled || builds == null) {
            return cell;
        }
        String node = setup.build().isPresent() ? "has a build of its own" : "is outside the current directory";
        throw new UserError("--build: found that the experiment varies variables, and that " + command.label() + " "
                + node + ", so the command cannot run for each value\n    write it as the key build of the node."
                + " If it does not read these variables, run it yourself, and leave out --build");
    }

    /** Nobody expects the fixed arguments in our own experiments to reach their node, so these are not named. */
    private static Optional<Problem> dropped(
            Experiment experiment, List<Cell> cells, Function<Cell, List<Variant>> variants) {
        boolean isOurs = Home.find().experiments().isOurs(experiment.file());
        Set<String> dropped = new LinkedHashSet<>();
        for (Cell cell : cells) {
            for (Variant variant : variants.apply(cell)) {
                ReplacedNode replaced = new ReplacedNode(cell, variant.node());
                dropped.addAll(replaced.droppedAxes());
                dropped.addAll(isOurs ? List.of() : replaced.droppedSettings());
            }
        }
        if (dropped.isEmpty()) {
            return Optional.empty();
        }
        String fix = "your node runs without " + Enumeration.and(List.copyOf(dropped));
        return Optional.of(
                new Problem("--node", Location.WHOLE_FILE, "", "settings of the node that it replaces", "", fix));
    }

    /** What the flags have given so far. The nodes are listed by the ids of their cells. */
    private record Found(Map<String, List<Variant>> byCell, List<ProgramFate> fates, KeptChoice kept) {}

    /**
     * Adds the nodes that one flag gives to the cells that it covers.
     *
     * @param wanted the cells that will run; nothing is built or started for the others
     */
    private void addNodes(
            Given flag,
            List<Cell> covered,
            List<Cell> wanted,
            Experiment experiment,
            Consumer<String> out,
            Found found) {
        NodeSpec.Command named = flag.node().node();
        if (wanted.isEmpty() && Projects.isIndirect(named.executable())) {
            return;
        }
        NodeDirectory directory = programsOf(flag.text(), named, out).orElse(null);
        if (directory == null || !named.arguments().isEmpty() || directory.isOneFile()) {
            NodeSpec.Command node =
                    directory == null ? runnable(flag.text(), named) : directory.only(named, Optional.empty());
            covered.forEach(cell -> found.byCell().put(cell.id(), Variant.only(node)));
            found.kept().add(named, Challenges.of(wanted));
            return;
        }
        // A program that another flag gives arguments may do nothing without them.
        for (NodeSpec.Command other : named(experiment)) {
            if (!other.arguments().isEmpty()) {
                directory.candidates().remove(other.executable());
            }
        }
        if (builds != null && nodes.size() == 1 && covered.equals(experiment.cells())) {
            beforeProbes.accept(directory.inputs(named));
        }
        Choice choice = directory.assign(wanted, experiment.cells());
        for (Cell cell : covered) {
            List<Candidate> programs = choice.of(Challenges.of(cell));
            if (!programs.isEmpty()) {
                found.byCell().put(cell.id(), directory.variants(named, programs));
                programs.forEach(program -> found.kept().add(named.running(program), List.of(Challenges.of(cell))));
            }
        }
        found.fates()
                .addAll(choice.fates(
                        "", nodes.size() == 1 ? choice.directory() : Path.of("").toAbsolutePath()));
    }

    /** The programs of a directory, or of a project that is built now. Empty for any other node. */
    private Optional<NodeDirectory> programsOf(String text, NodeSpec.Command named, Consumer<String> out) {
        Path path = named.executable();
        if (isBuiltLater(path)) {
            return Optional.empty();
        }
        try {
            Optional<Candidates> files;
            if (builds == null) {
                files = Files.isDirectory(path) ? Optional.of(Candidates.at(path)) : Optional.empty();
            } else {
                files = builds.programsAt(path, script());
            }
            return files.map(found -> new NodeDirectory(text, path, found, probes, out));
        } catch (UnusableNodeException e) {
            throw new UserError("--node " + text + ": " + e.getMessage());
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    private String script() {
        return build.isEmpty() ? NodeSetup.NodeBuild.AUTO : build;
    }

    /** Whether the cells describe the build. They must if it gets the variables of each test. */
    private boolean isBuiltLater(Path path) {
        boolean needsScript = !build.isEmpty() && (Jar.isAt(path) || !Files.exists(path));
        boolean isProject = !Projects.at(path).isEmpty();
        if (choosesVariables
                && (isProject
                        || (!build.isEmpty() && path.startsWith(Path.of("").toAbsolutePath())))) {
            return true;
        }
        return builds == null && (needsScript || isProject);
    }

    /** The command of an executable or a jar, or one that describes the build that it still needs. */
    private NodeSpec.Command runnable(String text, NodeSpec.Command named) {
        Path path = named.executable();
        if (isBuiltLater(path)) {
            Path here = Path.of("").toAbsolutePath();
            Path own = Files.isDirectory(path)
                    ? path
                    : Projects.at(path).stream().map(Project::root).findFirst().orElse(path.resolveSibling(""));
            Path directory = !build.isEmpty() && path.startsWith(here) ? here : own;
            NodeSetup setup = new NodeSetup(
                    named.label(),
                    directory,
                    Collections.emptySortedMap(),
                    Optional.of(NodeSetup.NodeBuild.of(script())));
            return new NodeSpec.Command(path, named.arguments(), Optional.of(setup)).running(path);
        }
        try {
            return Jar.isAt(path) ? named.running(new Jar(path)) : named;
        } catch (UnusableNodeException e) {
            throw new UserError("--node " + text + ": " + e.getMessage());
        }
    }

    /** The nodes as the user has named them, so a directory or a jar stands for its programs. */
    public List<NodeSpec.Command> named(Experiment experiment) {
        return given(experiment).stream().map(each -> each.node().node()).toList();
    }

    private NodeText reader(String text) {
        return new NodeText(text, builds == null && !build.isEmpty());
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
        String compare = "\n    to compare them, " + ExperimentArgument.START_ONE
                + ", and list both in nodes: below its challenge:";
        if (!challenge.isEmpty()) {
            String found = "a second node for " + challenge + ", after --node " + first;
            return error(second, found, expected, "remove " + challenge + " from one of them" + compare);
        }
        String found = "a second node for all tests, after --node " + first;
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
        return error(second, found, expected + ", or a directory with all of them", fix + compare);
    }

    /** The challenges whose workload a program's path names: {@code 3} for {@code ./broadcast}. */
    private static Optional<String> likelyChallenge(String path, Experiment experiment) {
        return Challenges.of(experiment.cells()).stream()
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
    private List<OwnNodes.Replacement> replacements(String text, Experiment experiment) {
        Matcher matcher = FOR_A_CHALLENGE.matcher(text);
        if (!matcher.matches() || Files.exists(reader(text).path(text))) {
            return List.of(new OwnNodes.Replacement("", reader(text).read(text)));
        }
        List<OwnNodes.Replacement> all = new ArrayList<>();
        for (String challenge : matcher.group(1).split(", ?", -1)) {
            if (experiment.cells().stream().noneMatch(cell -> cell.isOf(challenge))) {
                String known = String.join(", ", challenges(experiment));
                String expected = known.isEmpty() ? "only a path, because its tests have no names" : "one of " + known;
                throw error(text, "no challenge \"" + challenge + "\" in " + experiment.file(), expected, "");
            }
            all.add(new OwnNodes.Replacement(challenge, reader(text).read(matcher.group(2))));
        }
        return all;
    }
}
