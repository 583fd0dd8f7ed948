package dev.glomers.runner.programs.project;

import dev.glomers.runner.programs.jvm.Jar;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the projects that the path of a node stands for. It only reads files. All paths are absolute. */
public final class Projects {
    private static final Go GO = new Go();
    private static final List<JvmTool> JVM_TOOLS = List.of(new Maven(), new Gradle());
    /** If a directory has the files of several tools, the first one builds it. */
    private static final List<BuildTool> TOOLS = Stream.<BuildTool>concat(
                    JVM_TOOLS.stream(), Stream.of(GO, new Cargo()))
            .toList();

    public static final int MAX_DEPTH = 3;
    private static final Pattern SOURCE = Pattern.compile(".*\\.(java|kt|scala|groovy|clj|go|rs)");
    private static final Pattern PROTOCOL =
            Pattern.compile("(?i)maelstrom|in_?reply_?to|(echo|generate|read|poll|txn)_?ok\\b");

    private static final Pattern RESPONSE = Pattern.compile("(?i)(init|echo|generate|read|poll|txn)_?ok\\b|\"_ok\"");

    private Projects() {}

    /** Whether the path stands for a program without being that executable itself, or one that a build renews. */
    public static boolean isIndirect(Path named) {
        return Files.isDirectory(named) || Jar.isAt(named) || !at(named).isEmpty();
    }

    /** The root of the project whose build has made this executable. */
    public static Optional<Path> rootOf(Path program) {
        Path parent = program.resolveSibling("");
        Path directory = BuildSettings.isOwnDirectory(parent) ? parent.resolveSibling("") : parent;
        return directory.endsWith(Project.PROGRAMS) ? Optional.of(directory.resolveSibling("")) : Optional.empty();
    }

    /** The path by which users name a project's program, whatever the settings of its build. Any other path stays. */
    public static Path plainPath(Path program) {
        return rootOf(program)
                .map(root -> root.resolve(Project.PROGRAMS).resolve(SourceTree.name(program)))
                .orElse(program);
    }

    /** The projects in a directory, or the one that makes a jar or an executable, which need not exist yet. */
    public static List<Project> at(Path named) {
        if (rootOf(named).isPresent()) {
            return rootOf(named)
                    .filter(root -> !Files.exists(named.resolveSibling(Project.OWN_BUILD_MARK)))
                    .flatMap(root -> ofModule(root, named))
                    .stream()
                    .toList();
        }
        Optional<Project> ofOutput = ofOutput(named);
        if (ofOutput.isPresent() || !Files.isDirectory(named)) {
            return ofOutput.stream().toList();
        }
        Map<Path, Project> byRoot = new LinkedHashMap<>();
        ofModule(named, named).or(() -> ofGoPackage(named)).ifPresent(project -> byRoot.put(project.root(), project));
        // A build runs the project's code, so a project that the user has not named must look like a node.
        SourceTree.directories(named, below -> isSearched(below, named))
                .forEach(directory -> ofModule(directory, named)
                        .filter(project -> !byRoot.containsKey(project.root()) && mentionsProtocol(directory))
                        .ifPresent(project -> byRoot.put(project.root(), project)));
        return List.copyOf(byRoot.values());
    }

    /**
     * Shell commands that prepare the tools which a user's script may start in this directory. Cargo then keeps its fingerprints
     * apart for each checkout, as it does by default, and Go makes equal programs from equal sources. The user's flags for Go win.
     */
    public static String exportsForScriptIn(Path directory) {
        String forCargo = "export CARGO_BUILD_BUILD_DIR='{workspace-root}/target'; ";
        boolean usesGo = SourceTree.upFrom(directory).anyMatch(GO::isUsedIn)
                || SourceTree.directories(directory, below -> isSearched(below, directory))
                        .anyMatch(GO::isUsedIn);
        String flags = String.join(" ", Go.reproducible(directory));
        return forCargo + (usesGo ? "export GOFLAGS=\"" + flags + " $(go env GOFLAGS 2>/dev/null)\"; " : "");
    }

    private static boolean isSearched(Path directory, Path top) {
        return isOwn(directory) && top.relativize(directory).getNameCount() <= MAX_DEPTH;
    }

    private static Project project(BuildTool tool, Path module, Path named) {
        Path root = tool.root(module);
        return new Project(tool, root, named, BuildSettings.PLAIN, BuildSettings.PLAIN.directoryIn(root));
    }

    private static Optional<Project> ofModule(Path directory, Path named) {
        return TOOLS.stream()
                .filter(tool -> tool.isUsedIn(directory))
                .findFirst()
                .map(tool -> project(tool, directory, named));
    }

    /** A package has no build file of its own. */
    private static Optional<Project> ofGoPackage(Path directory) {
        return SourceTree.upFrom(directory)
                .filter(GO::isUsedIn)
                .findFirst()
                .map(root -> project(GO, root, directory))
                .filter(project -> GO.hasMainFunction(directory));
    }

    /** The project of {@code target}, {@code build/libs}, or a jar in these. */
    private static Optional<Project> ofOutput(Path named) {
        Path directory = Jar.isAt(named) ? named.resolveSibling("") : named;
        for (Path module : SourceTree.upFrom(directory).toList()) {
            for (JvmTool tool : JVM_TOOLS) {
                boolean isOutput = directory.equals(tool.jars(module)) || named.equals(module.resolve(tool.output()));
                if (isOutput && tool.isUsedIn(tool.root(module))) {
                    return Optional.of(project(tool, module, Jar.isAt(named) ? named : module));
                }
            }
        }
        return Optional.empty();
    }

    static boolean isOwn(Path directory) {
        return !SourceTree.isSkipped(directory) && !directory.endsWith("target");
    }

    /** @param path the main source file of a program, or the directory of its package */
    static boolean namesResponse(Path path) {
        return Stream.concat(Stream.of(path), SourceTree.children(path).stream())
                .filter(file -> SOURCE.matcher(SourceTree.name(file)).matches())
                .anyMatch(file -> RESPONSE.matcher(SourceTree.text(file)).find());
    }

    /** @param path a source file, or a directory of them */
    static boolean mentionsProtocol(Path path) {
        return Stream.concat(Stream.of(path), SourceTree.files(path, Projects::isOwn))
                .filter(file -> SOURCE.matcher(SourceTree.name(file)).matches())
                .anyMatch(file -> PROTOCOL.matcher(SourceTree.text(file)).find());
    }
}
