package dev.glomers.runner.programs.project;

import dev.glomers.runner.programs.files.ContentDigest;
import dev.glomers.runner.programs.files.SharedFiles;
import dev.glomers.runner.programs.jvm.Jar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import tools.jackson.databind.json.JsonMapper;

/**
 * Remembers the sources and the outputs of a project's last build, because Maven and Gradle take seconds to find that
 * nothing has changed. The outputs count, since the user may have cleaned the project, or built another branch.
 */
final class BuildStamp {
    /** Directories in which tools keep their own state. A build can read any other file of the project. */
    private static final Set<String> STATE = Set.of(Project.PROGRAMS, ".git", ".gradle", ".kotlin", ".idea");

    /** The default archive, which each run changes. */
    private static final String ARCHIVE = "results";

    /** A larger file is known by its status, so that old histories or a copy of Maelstrom cost nothing. */
    private static final long MAX_READ_BYTES = 1 << 20;

    /** The content of the stamp's file. */
    record Saved(String digest, List<JvmModule> modules) {}

    private final JvmTool tool;
    private final Path root;
    private final Path file;
    private final String settings;
    /** The versions of the project's files before the build, so that a file that is saved during it causes another one. */
    private final SortedMap<Path, String> inputs = new TreeMap<>();

    private boolean mayReadOutside;
    private Saved saved;

    BuildStamp(JvmTool tool, Project project) throws IOException {
        this.tool = tool;
        this.root = project.root();
        this.file = project.file("build.json");
        this.saved = SourceTree.json(file, Saved.class).orElse(new Saved("", List.of()));
        // A POM inherits from the one above it without naming its path.
        List<String> inherited = tool.buildFiles().stream()
                .map(root::resolveSibling)
                .map(SourceTree::text)
                .toList();
        this.settings = List.of(
                        root,
                        project.launcher(),
                        project.isCompiled(),
                        project.compiler(),
                        project.settings().digestOfVariables(),
                        inherited)
                .toString();
        this.mayReadOutside = buildFileMentions(root, "../");
        for (Path directory : SourceTree.directories(root, this::mayHaveSources).toList()) {
            for (Path path : SourceTree.children(directory)) {
                if (Files.isRegularFile(path)) {
                    inputs.put(path, versionOf(path));
                } else if (Files.isDirectory(path) && !path.toRealPath().startsWith(root.toRealPath())) {
                    mayReadOutside = true;
                }
            }
        }
    }

    boolean isCurrent() throws IOException {
        boolean hasAllSources = modules().stream()
                .flatMap(module -> module.sources().stream())
                .allMatch(source -> source.startsWith(root));
        return !mayReadOutside && hasAllSources && saved.digest().equals(digest(modules()));
    }

    List<JvmModule> modules() {
        return saved.modules();
    }

    void save(List<JvmModule> modules) throws IOException {
        saved = new Saved(digest(modules), modules);
        SharedFiles.write(file, JsonMapper.shared().writeValueAsBytes(saved));
    }

    /** Prefers the content, since a build may write a file again without changing it, as Shade does with its reduced POM. */
    private static String versionOf(Path file) {
        try {
            return Files.size(file) > MAX_READ_BYTES
                    ? ContentDigest.statusOf(file)
                    : DigestUtils.sha256Hex(Files.readAllBytes(file));
        } catch (IOException e) {
            return "unreadable";
        }
    }

    private boolean mayHaveSources(Path directory) {
        Path parent = directory.resolveSibling("");
        // The tool does not list the builds of its own plugins, such as Gradle's buildSrc.
        boolean isUnlisted =
                modules().stream().noneMatch(module -> module.directory().equals(parent));
        boolean isOutput = (directory.endsWith(tool.output()) && isUnlisted)
                || (directory.endsWith(ARCHIVE) && !buildFileMentions(parent, ARCHIVE));
        return !(tool.isUsedIn(parent) && isOutput)
                && !isMadeBy(modules(), directory)
                && !STATE.contains(SourceTree.name(directory));
    }

    private static boolean isMadeBy(List<JvmModule> modules, Path path) {
        return modules.stream().anyMatch(module -> module.makes(path));
    }

    private boolean buildFileMentions(Path module, String text) {
        return tool.buildFiles().stream()
                .anyMatch(name -> SourceTree.text(module.resolve(name)).contains(text));
    }

    private String digest(List<JvmModule> modules) throws IOException {
        StringBuilder state = new StringBuilder(settings);
        inputs.forEach((path, version) -> state.append(isMadeBy(modules, path) ? "" : path + "\0" + version));
        for (JvmModule module : modules) {
            List<Path> outputs = new ArrayList<>(Jar.allIn(tool.jars(module.directory())));
            for (Path entry : Stream.concat(module.classes().stream(), module.dependencies().stream())
                    .toList()) {
                outputs.addAll(Files.exists(entry) ? Jar.filesBelow(entry) : List.of());
            }
            for (Path output : outputs) {
                state.append(output).append(Files.getLastModifiedTime(output)).append(Files.size(output));
            }
        }
        return DigestUtils.sha256Hex(state.toString());
    }
}
