package dev.glomers.runner.programs.choice;

import dev.glomers.bench.process.program.ProgramFile;
import dev.glomers.runner.programs.choice.Candidate.Kind;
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
import java.util.regex.Pattern;

/**
 * The files of a directory that may be nodes, and the programs that its builds add. Finding them only reads files.
 * Symbolic links are not followed, so nothing outside of the directory is found.
 */
public final class Candidates {
    private static final int MAX_DEPTH = 7;
    private static final int MAX_FILES = 50_000;
    private static final Pattern SCRIPT = Pattern.compile(".*\\.(py|rb|[cm]?js|pl|php|lua|exs)");
    private static final String NO_EVIDENCE = "It was not started, because nothing in it shows that it is a node.";

    private final Path named;
    private final SortedMap<Path, Candidate> byFile = new TreeMap<>();

    private Candidates(Path named) {
        this.named = named;
    }

    /** @param named a directory, or a file that a project will make */
    public static Candidates at(Path named) throws UnusableNodeException {
        List<Path> files = Files.isDirectory(named) ? list(named) : List.of();
        if (files.size() > MAX_FILES) {
            throw new UnusableNodeException(
                    "a directory with more than " + MAX_FILES + " files", "name the one that has only your nodes");
        }
        Candidates found = new Candidates(named);
        Imports imports = new Imports(files);
        List<Path> scripts = new ArrayList<>();
        for (Path file : files) {
            if (isBinary(file)) {
                found.addBinary(file, files);
            } else if (isScript(file) && NodeEvidence.mayStart(file, ProgramName.of(named, file), imports)) {
                scripts.add(file);
            } else if (Files.isExecutable(file) || isScript(file)) {
                found.add(Candidate.of(file, Kind.PASSED_OVER, NO_EVIDENCE));
            }
        }
        List<Path> libraries = scripts.stream()
                .flatMap(script -> imports.importedBy(script).stream())
                .toList();
        scripts.forEach(script -> found.add(ofScript(script, libraries.contains(script), files)));
        return found;
    }

    public Path named() {
        return named;
    }

    public List<Candidate> all() {
        return List.copyOf(byFile.values());
    }

    /** Those that may be started, or that should have been. */
    public List<Candidate> possibleNodes() {
        return all().stream().filter(each -> each.kind() != Kind.PASSED_OVER).toList();
    }

    public List<Path> startable() {
        return all().stream().filter(Candidate::canStart).map(Candidate::file).toList();
    }

    /** Forgets a program whose command the user has given. */
    public void remove(Path program) {
        byFile.keySet().removeIf(file -> Projects.plainPath(file).equals(program));
    }

    private void add(Candidate candidate) {
        byFile.put(candidate.file(), candidate);
    }

    private static boolean isBinary(Path file) {
        ProgramFile program = new ProgramFile(file);
        return program.isProgram() && program.interpreter().isEmpty();
    }

    private static boolean isScript(Path file) {
        return new ProgramFile(file).isProgram()
                || SCRIPT.matcher(name(file)).matches()
                || NodeEvidence.runsItself(file);
    }

    private void addBinary(Path file, List<Path> files) {
        if (NodeEvidence.isNoExecutable(file)) {
            return;
        }
        if (!NodeEvidence.namesProtocol(file) && !NodeEvidence.loadsProtocol(file, files)) {
            add(Candidate.of(file, Kind.PASSED_OVER, NO_EVIDENCE));
            return;
        }
        ProgramFile program = new ProgramFile(file);
        add(program.problem()
                .or(program::foreign)
                .map(why -> Candidate.of(file, Kind.UNSTARTABLE, cannotRun(why)))
                .orElse(Candidate.of(file, Kind.PROGRAM, "")));
    }

    /** A script starts as the system would start it. Only if that is impossible does Glomers look for an interpreter. */
    private static Candidate ofScript(Path file, boolean isImported, List<Path> files) {
        Kind alone = NodeEvidence.handlesChallenge(file) ? Kind.SOLUTION : Kind.PROGRAM;
        Kind kind = isImported ? Kind.AUXILIARY : alone;
        ProgramFile program = new ProgramFile(file);
        Optional<String> problem = program.isProgram() || NodeEvidence.runsItself(file)
                ? program.problem()
                : Optional.of("it has no #! line, and Glomers found no interpreter for its extension");
        if (problem.isEmpty()) {
            return Candidate.of(file, kind, "");
        }
        return ScriptCommand.of(file, files)
                .map(command -> new Candidate(file, kind, Optional.of(command), ""))
                .orElse(Candidate.of(file, isImported ? Kind.PASSED_OVER : Kind.UNSTARTABLE, cannotRun(problem.get())));
    }

    private static String cannotRun(String why) {
        return "It cannot run: " + why + ".";
    }

    /** Any binary that Glomers has not just built may come from the part's earlier sources, so none of them is tested. */
    public void addUnbuilt(Path part, String why) {
        byFile.keySet().removeIf(Candidates::isPrebuiltBinary);
        add(Candidate.of(part, Kind.UNBUILT, "It was not built: " + why + "."));
    }

    private static boolean isPrebuiltBinary(Path file) {
        return Projects.rootOf(file).isEmpty() && isBinary(file);
    }

    /** Adds the programs that a project's tool has made. They replace its other binaries, which may be out of date. */
    public void addBuilt(Project project, List<Product> products) {
        for (Product product : products) {
            byFile.keySet()
                    .removeIf(old ->
                            (old.startsWith(project.root()) || old.endsWith(product.name())) && isPrebuiltBinary(old));
            Path file = project.file(product.name());
            Kind kind = kindOf(product, file, products.size() == 1);
            add(project.whyForeign(product)
                    .filter(why -> kind != Kind.PASSED_OVER)
                    .map(why -> Candidate.of(file, Kind.UNSTARTABLE, cannotRun(why)))
                    .orElse(Candidate.of(file, kind, kind == Kind.PASSED_OVER ? NO_EVIDENCE : "")));
        }
    }

    /** A main class need not contain the protocol's fields, and a compiler drops them from a node that crashes at once. */
    private Kind kindOf(Product product, Path file, boolean isAlone) {
        if (isAlone || (product.hasSourceOfNode() && !product.isSecondary())) {
            return Kind.SOLUTION;
        }
        if (isBinary(file)
                && !NodeEvidence.namesProtocol(file)
                && !ProgramName.of(named, file).isOfKnownChallenge()) {
            return Kind.PASSED_OVER;
        }
        return product.isSecondary() ? Kind.AUXILIARY : Kind.PROGRAM;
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
