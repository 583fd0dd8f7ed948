package dev.glomers.runner.experiment.discovery;

import dev.glomers.bench.process.program.ProgramFile;
import dev.glomers.runner.experiment.NodeSpec;
import dev.glomers.runner.programs.files.UnusableNodeException;
import dev.glomers.runner.programs.project.Product;
import dev.glomers.runner.programs.project.Project;
import dev.glomers.runner.programs.project.Projects;
import dev.glomers.runner.programs.project.SourceTree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The files in a directory that are safe to start as Maelstrom nodes. Finding them only reads files. Symbolic links are
 * not followed, so nothing outside of the directory is found.
 *
 * @param nodes the executables whose content shows that they are nodes
 * @param unusable the files that look like nodes but can't run, each with the reason
 * @param passedOver the other executables, which are never started
 * @param libraries the files that a node imports. One of them may look like a node, and need not work by itself
 * @param secondary the nodes whose project declares another program as its main one, and the interpreted scripts beside
 *     nodes that start by themselves
 * @param interpreted the nodes that start only through their interpreter
 * @param unbuilt the projects, modules and programs whose build failed, each with the reason
 */
public record NodeFiles(
        List<Path> nodes,
        SortedMap<Path, String> unusable,
        List<Path> passedOver,
        Set<Path> libraries,
        Set<Path> secondary,
        SortedMap<Path, ScriptCommand> interpreted,
        SortedMap<Path, String> unbuilt) {
    private static final int MAX_DEPTH = 7;
    private static final int MAX_FILES = 50_000;

    public static NodeFiles none() {
        return new NodeFiles(
                new ArrayList<>(),
                new TreeMap<>(),
                new ArrayList<>(),
                new TreeSet<>(),
                new TreeSet<>(),
                new TreeMap<>(),
                new TreeMap<>());
    }

    /** The command that starts one of the nodes, with the arguments and the directory of the command that the user named. */
    public NodeSpec.Command command(NodeSpec.Command named, Path program) {
        ScriptCommand script = interpreted.get(program);
        return script == null ? named.running(program) : script.inPlaceOf(named.running(program));
    }

    /** Why a path that was chosen for a challenge cannot be tested, to be read after its name. Empty for a node. */
    public Optional<String> problem(Path chosen) {
        return Optional.ofNullable(unbuilt.get(chosen))
                .map(why -> "was not built: " + why)
                .or(() -> Optional.ofNullable(unusable.get(chosen)).map(why -> "cannot run: " + why));
    }

    /** Any binary that Glomers has not just built may come from the part's earlier sources, so none of them is tested. */
    public void addUnbuilt(Path part, String why) {
        unbuilt.put(part, why);
        nodes.removeIf(NodeFiles::isPrebuiltBinary);
    }

    private static boolean isPrebuiltBinary(Path file) {
        return Projects.rootOf(file).isEmpty()
                && new ProgramFile(file).interpreter().isEmpty();
    }

    /** Adds the programs that a project's build has made. They replace its other binaries, which may be out of date. */
    public void addBuilt(Project project, List<Product> products) {
        List<Path> programs =
                products.stream().map(Product::name).map(project::file).toList();
        products.stream().filter(Product::isSecondary).forEach(product -> secondary.add(project.file(product.name())));
        Predicate<Path> isReplaced = file -> !programs.isEmpty()
                && isPrebuiltBinary(file)
                && (file.startsWith(project.root())
                        || programs.stream().anyMatch(program -> program.endsWith(name(file))));
        nodes.removeIf(isReplaced);
        unusable.keySet().removeIf(isReplaced);
        passedOver.removeIf(isReplaced);
        NodeEvidence evidence = new NodeEvidence(List.of());
        for (Path program : programs) {
            (programs.size() == 1 || evidence.isNode(program) ? nodes : passedOver).add(program);
        }
    }

    public static NodeFiles in(Path directory) throws UnusableNodeException {
        List<Path> files = list(directory);
        if (files.size() > MAX_FILES) {
            throw new UnusableNodeException(
                    "a directory with more than " + MAX_FILES + " files", "name the one that has only your nodes");
        }
        NodeEvidence evidence = new NodeEvidence(files);
        NodeFiles found = none();
        for (Path file : files) {
            ProgramFile program = new ProgramFile(file);
            boolean isExecutable = Files.isExecutable(file);
            if (!program.isProgram() || !evidence.isNode(file)) {
                if (isExecutable) {
                    found.passedOver.add(file);
                }
                continue;
            }
            found.libraries.addAll(evidence.librariesOf(file));
            Optional<String> problem = program.problem().or(program::foreign);
            problem.ifPresentOrElse(why -> found.unusable.put(file, why), () -> found.nodes.add(file));
        }
        found.addInterpretedScripts(files);
        // In a project that Glomers builds, a script without a #! line is probably a tool.
        if (found.nodes.isEmpty()
                && found.unusable.isEmpty()
                && Projects.at(directory).isEmpty()) {
            found.addScriptsWithoutShebang(evidence);
        }
        return found;
    }

    /** Many solvers start their scripts from a shell script, which Glomers never runs unasked. */
    private void addScriptsWithoutShebang(NodeEvidence evidence) {
        CompiledSources sources = CompiledSources.among(evidence.files());
        for (Path script : evidence.scriptsWithoutShebang()) {
            if (sources.mayHaveMade(script)) {
                continue;
            }
            libraries.addAll(evidence.importedBy(script));
            passedOver.remove(script);
            Optional<ScriptCommand> command = ScriptCommand.of(script, evidence.files());
            if (command.isPresent()) {
                interpreted.put(script, command.get());
                nodes.add(script);
            } else {
                unusable.put(script, "it has no #! line, and Glomers found no interpreter for its extension");
            }
        }
    }

    /** Beside nodes that start by themselves, such a script may be a draft, so it does not compete with them. */
    private void addInterpretedScripts(List<Path> files) {
        for (Path file : unusable.keySet()) {
            if (!libraries.contains(file) && new ProgramFile(file).interpreter().isPresent()) {
                ScriptCommand.of(file, files).ifPresent(command -> interpreted.put(file, command));
            }
        }
        if (!nodes.isEmpty()) {
            secondary.addAll(interpreted.keySet());
        }
        unusable.keySet().removeAll(interpreted.keySet());
        nodes.addAll(interpreted.keySet());
        Collections.sort(nodes);
    }

    static List<Path> list(Path directory) {
        List<Path> files = new ArrayList<>();
        try {
            // The trailing dot enters the directory if it is a link itself.
            Path start = directory.resolve(".");
            Files.walkFileTree(start, Set.of(), MAX_DEPTH, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult preVisitDirectory(Path path, BasicFileAttributes attributes) {
                    return !path.equals(start) && SourceTree.isSkipped(path)
                            ? FileVisitResult.SKIP_SUBTREE
                            : FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                    if (attributes.isRegularFile() && !name(file).startsWith(".")) {
                        files.add(file.normalize());
                    }
                    return files.size() > MAX_FILES ? FileVisitResult.TERMINATE : FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFileFailed(Path file, IOException failure) {
                    return FileVisitResult.CONTINUE;
                }
            });
        } catch (IOException e) {
            throw new UncheckedIOException(directory + " can't be read: " + e.getMessage(), e);
        }
        Collections.sort(files);
        return files;
    }

    private static String name(Path path) {
        return String.valueOf(path.getFileName());
    }
}
