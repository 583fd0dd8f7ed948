package dev.glomers.runner.experiment.project;

import dev.glomers.runner.support.jvm.Jar;
import dev.glomers.runner.support.jvm.JavaCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * Remembers the sources and the outputs of a project's last build, because Maven and Gradle take seconds to find that
 * nothing has changed. The outputs count, since the user may have cleaned the project, or built another branch.
 */
final class BuildStamp {
    /** Outside of {@code src}, only these files count, so that results and logs cause no build. */
    private static final Pattern INPUT = Pattern.compile(
            "(.*/)?((src|resources|\\.mvn)/.*|pom\\.xml)|.*\\.(java|kts?|scala|groovy|clj|gradle|properties|toml|proto|config)");

    private final JvmTool tool;
    private final Path root;
    private final Path file;
    /** Taken before the build, so that a file that is saved during it causes another one. */
    private final Optional<String> inputs;

    BuildStamp(JvmTool tool, Project project) throws IOException {
        this.tool = tool;
        this.root = project.root();
        this.file = root.resolve(Project.PROGRAMS).resolve("build.stamp");
        String settings =
                project.commands() + " " + JavaCommand.executable().toRealPath() + " " + project.environment();
        this.inputs = sources().map(sources -> settings + sources);
    }

    boolean isCurrent() throws IOException {
        return inputs.isPresent() && SourceTree.text(file).equals(digest());
    }

    void save() throws IOException {
        Files.writeString(file, digest());
    }

    /** The names and digests of the sources. Empty if the build may read sources outside of the project. */
    private Optional<String> sources() throws IOException {
        if (tool.buildFiles().stream()
                .anyMatch(name -> SourceTree.text(root.resolve(name)).contains("../"))) {
            return Optional.empty();
        }
        StringBuilder sources = new StringBuilder();
        for (Path directory : SourceTree.directories(root, this::mayHaveSources).toList()) {
            for (Path path : SourceTree.children(directory)) {
                String name = root.relativize(path) + (Files.isDirectory(path) ? "/" : "");
                if (!INPUT.matcher(name).matches()) {
                    continue;
                }
                if (Files.isRegularFile(path)) {
                    sources.append(name).append(DigestUtils.sha256Hex(Files.readAllBytes(path)));
                } else if (Files.isSymbolicLink(path)) {
                    return Optional.empty();
                }
            }
        }
        return Optional.of(sources.toString());
    }

    private boolean mayHaveSources(Path directory) {
        Path module = directory.resolveSibling("");
        boolean isOutput = directory.endsWith(tool.output())
                && (tool.isUsedIn(module) || Files.exists(tool.classPathFile(module)));
        return !isOutput
                && (directory.endsWith(".mvn") || !SourceTree.name(directory).startsWith("."));
    }

    private String digest() throws IOException {
        StringBuilder state = new StringBuilder(inputs.orElse(""));
        for (Path module : tool.modules(root)) {
            List<Path> outputs = new ArrayList<>(Jar.allIn(tool.jars(module)));
            for (Path entry : tool.classPath(module)) {
                outputs.addAll(Files.exists(entry) ? Jar.filesBelow(entry) : List.of());
            }
            for (Path output : outputs) {
                state.append(output).append(Files.getLastModifiedTime(output)).append(Files.size(output));
            }
        }
        return DigestUtils.sha256Hex(state.toString());
    }
}
