package dev.glomers.runner.run;

import static java.util.stream.Collectors.joining;

import dev.glomers.bench.input.secret.HiddenValues;
import dev.glomers.bench.process.image.Image;
import dev.glomers.bench.support.yaml.YamlReader;
import dev.glomers.checkers.history.TextFile;
import dev.glomers.runner.archive.Ancestry;
import dev.glomers.runner.archive.IfReadable;
import dev.glomers.runner.archive.RunManifest;
import dev.glomers.runner.archive.TestedCommits;
import dev.glomers.runner.engine.JarHash;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Experiment;
import dev.glomers.runner.experiment.Git;
import dev.glomers.runner.experiment.NodeSetup;
import dev.glomers.runner.experiment.NodeSpec;
import dev.glomers.runner.programs.project.Projects;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.apache.commons.codec.digest.MessageDigestAlgorithms;

/** Collects facts about the software and the machine, for the archive. Skips unknown facts. */
public final class Provenance {
    private Provenance() {}

    /**
     * Facts about a run in a git repository. The hash of each file is one: {@code node-jar} becomes
     * {@code node-jar-sha256}. So is the commit of a node in a repository of the user: that of ours says nothing about
     * it.
     */
    public static SortedMap<String, String> gather(Path directory, SortedMap<String, Path> files, Path ours) {
        SortedMap<String, String> facts = new TreeMap<>();
        Git.ask(directory, "rev-parse", "HEAD").ifPresent(commit -> {
            facts.put("git-commit", commit);
            Git.isDirty(directory, true).ifPresent(isDirty -> facts.put("git-dirty", isDirty.toString()));
        });
        files.forEach((name, file) -> {
            boolean isNode = name.startsWith(TestedCommits.NODE);
            (isNode ? sha256OfNode(file) : IfReadable.get(() -> JarHash.of(file))).ifPresent(hash -> {
                facts.put(name + "-sha256", hash);
                Projects.rootOf(file).ifPresent(project -> facts.put(name + "-sha256-as-built", hash));
            });
            Path its = file.toAbsolutePath().resolveSibling("");
            Optional<String> top = isNode ? Git.ask(its, "rev-parse", "--show-toplevel") : Optional.empty();
            top.filter(path -> !Path.of(path).equals(ours))
                    .flatMap(path -> commit(its))
                    .ifPresent(commit -> addCommit(facts, name, its, commit));
        });
        facts.put(RunManifest.FOLDER, Path.of("").toAbsolutePath().toString());
        String jdk = System.getProperty("java.vm.name") + " " + Runtime.version();
        facts.put("runner-jdk", jdk);
        // That of our nodes. An engine that runs them elsewhere replaces this fact.
        facts.put("jdk", jdk);
        facts.put(
                "os",
                Stream.of("os.name", "os.version", "os.arch")
                        .map(System::getProperty)
                        .collect(joining(" ")));
        facts.put("cores", Integer.toString(Runtime.getRuntime().availableProcessors()));
        cpu().ifPresent(model -> facts.put("cpu", model));
        return facts;
    }

    /**
     * The beginning of the facts about a cell's node. Its name is that of its entry in {@code nodes}, or else that of its program's
     * file, so it does not depend on how the node was built.
     */
    public static String factsOf(Cell cell, NodeSpec.Command command) {
        String program = programOf(command)
                .map(file -> String.valueOf(file.getFileName()))
                .or(() -> command.workplace().map(NodeSetup::node))
                .orElseGet(command::label);
        return TestedCommits.NODE + cell.parameters().getOrDefault(Experiment.NODE, program);
    }

    /** Empty if the command names no file, as {@code python3 -m node} does. */
    private static Optional<Path> programOf(NodeSpec.Command command) {
        Path file = command.mainFile();
        boolean isInPath = !command.program().isAbsolute() && command.file().equals(Optional.of(file));
        return Optional.of(file).filter(Path::isAbsolute).filter(any -> !isInPath);
    }

    /** Adds the commit of a node, and what a history needs to name and to order it without the repository. */
    private static void addCommit(Map<String, String> facts, String node, Path directory, String commit) {
        facts.put(node + TestedCommits.COMMIT, commit);
        String hash = commit.replace(TestedCommits.DIRTY, "");
        Git.ask(directory, "log", "-1", "--no-show-signature", "--format=%s", hash, "--")
                .ifPresent(subject -> facts.put(node + RunManifest.SUBJECT, subject));
        Ancestry.of(hash, ancestors(directory, hash), commits(directory, "--ancestry-path", hash + "..HEAD"))
                .addTo(facts);
    }

    /** In a shallow clone, git hides the parents of the oldest commit, but the commit's object still names them. */
    private static List<String> ancestors(Path directory, String hash) {
        Stream<String> parents = Git.ask(directory, "cat-file", "commit", hash).stream()
                .flatMap(String::lines)
                .takeWhile(line -> !line.isEmpty())
                .filter(line -> line.startsWith("parent "))
                .map(line -> line.substring("parent ".length()));
        return Stream.concat(parents, commits(directory, "--skip=1", hash).stream())
                .toList();
    }

    private static List<String> commits(Path directory, String option, String range) {
        return Git.ask(directory, "rev-list", "--max-count=" + Ancestry.MAX_RELATIVES, option, range, "--").stream()
                .flatMap(String::lines)
                .toList();
    }

    /** Adds the commit of a node that has a workplace: its revision, or else the present one of its program's repository. */
    private static void addCommit(Map<String, String> facts, String node, NodeSpec.Command command) {
        NodeSetup setup = command.workplace().orElseThrow();
        Optional<NodeSetup.NodeBuild.Revision> revision =
                setup.build().or(() -> setup.built().map(NodeSetup.Built::by)).flatMap(NodeSetup.NodeBuild::revision);
        if (revision.isPresent()) {
            addCommit(facts, node, revision.get().folder(), revision.get().commit());
            return;
        }
        Path directory = programOf(command)
                .map(file -> Files.isDirectory(file) ? file : file.resolveSibling(""))
                .filter(own -> Git.ask(own, "rev-parse", "HEAD").isPresent())
                .orElse(setup.folder());
        commit(directory).ifPresent(commit -> addCommit(facts, node, directory, commit));
    }

    /** With {@code -dirty} if files were changed. */
    private static Optional<String> commit(Path directory) {
        return Git.ask(directory, "rev-parse", "HEAD")
                .flatMap(hash ->
                        Git.isDirty(directory, false).map(isDirty -> isDirty ? hash + TestedCommits.DIRTY : hash));
    }

    /**
     * Facts about {@code nodes}: the hash of the main file, the commit of its directory, and the digests of images. Hashes of what this run
     * built have another name, because a command that reproduces a test must then build them, too.
     */
    public static SortedMap<String, String> ofNodes(List<Cell> cells, boolean isBuilt) {
        SortedMap<String, String> facts = new TreeMap<>();
        Map<String, Path> files = new LinkedHashMap<>();
        for (Cell cell : cells) {
            if (!(cell.node() instanceof NodeSpec.Command command)
                    || command.workplace().isEmpty()
                    || command.workplace().get().build().isPresent()) {
                continue;
            }
            String name = factsOf(cell, command);
            Path file = programOf(command).or(command::file).orElse(command.executable());
            // An entry can have a program for each challenge, and two programs can have the same name.
            String distinct = files.getOrDefault(name, file).equals(file) ? name : name + " " + file;
            if (files.putIfAbsent(distinct, file) == null) {
                addCommit(facts, distinct, command);
            }
        }
        String suffix = isBuilt ? "-sha256-as-built" : "-sha256";
        files.forEach((name, file) -> sha256(file).ifPresent(hash -> facts.put(name + suffix, hash)));
        facts.putAll(ofImages(CellInputs.of(cells).images()));
        return facts;
    }

    /** The facts that are known once these planned cells have become those built ones. */
    public static SortedMap<String, String> ofBuilds(List<Cell> planned, List<Cell> built) {
        List<Cell> changed = new ArrayList<>(built);
        changed.removeAll(new HashSet<>(planned));
        SortedMap<String, String> facts = ofNodes(changed, true);
        // A node that was not built has a commit too.
        Set<String> seen = changed.stream()
                .flatMap(cell -> cell.setup().stream())
                .map(NodeSetup::node)
                .collect(Collectors.toCollection(HashSet::new));
        for (Cell cell : planned) {
            if (cell.node() instanceof NodeSpec.Command command
                    && command.workplace().flatMap(NodeSetup::build).isPresent()
                    && seen.add(command.workplace().get().node())) {
                addCommit(facts, factsOf(cell, command), command);
            }
        }
        return facts;
    }

    /** One name has several digests if a matrix builds a directory in several ways. */
    static SortedMap<String, String> ofImages(List<Image> images) {
        SortedMap<String, String> facts = new TreeMap<>();
        images.stream()
                .sorted(Comparator.comparing(Image::digest))
                .forEach(image -> facts.merge(
                        "image " + image.name() + (image.isBuilt() ? "-sha256-as-built" : "-sha256"),
                        image.digest().replace("sha256:", ""),
                        (earlier, later) -> earlier + " " + later));
        return facts;
    }

    /** The file of services is their experiment. Its whole hash would confirm a guess of a password in it. */
    private static Optional<String> sha256OfNode(Path file) {
        return file.toString().matches(".*\\.ya?ml")
                ? IfReadable.get(() ->
                        DigestUtils.sha256Hex(HiddenValues.hide(TextFile.read(file, 4 * YamlReader.MAX_CHARACTERS))))
                : sha256(file);
    }

    private static Optional<String> sha256(Path file) {
        return Files.isRegularFile(file)
                ? IfReadable.get(() -> new DigestUtils(MessageDigestAlgorithms.SHA_256).digestAsHex(file))
                : Optional.empty();
    }

    private static Optional<String> cpu() {
        return IfReadable.get(() -> Files.readAllLines(Path.of("/proc/cpuinfo"))).stream()
                .flatMap(List::stream)
                .filter(line -> line.startsWith("model name"))
                .map(line -> line.substring(line.indexOf(':') + 1).strip())
                .findFirst();
    }
}
