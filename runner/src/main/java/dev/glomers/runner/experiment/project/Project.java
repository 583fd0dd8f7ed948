package dev.glomers.runner.experiment.project;

import dev.glomers.bench.process.os.HostCommands;
import dev.glomers.bench.process.program.SearchPath;
import dev.glomers.runner.support.jvm.StartScript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A project of Maven, Gradle, Go or Cargo. Its build ends with one executable for each program in the directory
 * {@link #PROGRAMS}, so the rest of Glomers needs to know neither tools nor class paths.
 *
 * @param root the directory in which the tool runs
 * @param named what the user wants of the project: a directory, a jar, or one of its executables
 * @param isCompiled whether the user's own command has compiled it, so that only its class path is missing
 * @param environment the further variables of the build
 */
public record Project(BuildTool tool, Path root, Path named, boolean isCompiled, Map<String, String> environment) {
    static final String PROGRAMS = ".glomers";

    /** Marks programs that the user's own command has compiled, which the tool's usual build might not repeat. */
    static final String OWN_BUILD_MARK = "own-build.stamp";

    /** Runs the commands of a build in the project's root, and throws if one fails. */
    public interface Shell {
        void run(String command) throws IOException, InterruptedException;
    }

    public Project with(Map<String, String> variables) {
        return new Project(tool, root, named, isCompiled, variables);
    }

    /** The project after the user's own build. Empty if such a build makes executables, which need nothing more. */
    public Optional<Project> compiled() {
        return tool instanceof JvmTool
                ? Optional.of(new Project(tool, root, named, true, environment))
                : Optional.empty();
    }

    /** The name of the tool, if neither the project nor this machine has it. */
    public Optional<String> missingTool() {
        SearchPath path = environment.containsKey("PATH") ? new SearchPath(environment.get("PATH")) : SearchPath.ours();
        boolean runsElsewhere = HostCommands.sharedDirectory().isPresent();
        return Optional.of(tool.executable())
                .filter(name ->
                        !runsElsewhere && wrapper().isEmpty() && path.find(name).isEmpty());
    }

    private Optional<String> wrapper() {
        return tool.wrapper(root)
                .filter(script -> Files.isRegularFile(root.resolve(script)))
                // shell: runs the project's own wrapper, which loses its permission in a zip
                .map(script -> (Files.isExecutable(root.resolve(script)) ? "./" : "bash ./") + script);
    }

    /** The command lines of the build. */
    public List<String> commands() {
        String program = wrapper().orElse(tool.executable());
        return tool.calls(this).stream()
                .map(arguments -> program + " " + arguments)
                .toList();
    }

    /** Brings the {@link #programs} up to date. Go and Cargo always run, since they quickly find what has changed. */
    public void build(Shell shell) throws IOException, InterruptedException {
        Path directory = Files.createDirectories(root.resolve(PROGRAMS));
        Files.writeString(directory.resolve(".gitignore"), "*\n");
        BuildStamp stamp = tool instanceof JvmTool jvm ? new BuildStamp(jvm, this) : null;
        if (stamp == null || !stamp.isCurrent()) {
            tool.prepare(this);
            for (String command : commands()) {
                shell.run(command);
            }
            if (stamp != null) {
                stamp.save();
            }
        }
        for (BuildTool.Product product : products()) {
            product.installer().accept(directory.resolve(product.name()));
        }
        StartScript.removeUnusedJars(directory);
        if (isCompiled) {
            Files.writeString(directory.resolve(OWN_BUILD_MARK), "");
        } else {
            Files.deleteIfExists(directory.resolve(OWN_BUILD_MARK));
        }
    }

    /** The executables of the last build that the user wants. */
    public List<Path> programs() throws IOException {
        return products().stream()
                .map(product -> root.resolve(PROGRAMS).resolve(product.name()))
                .toList();
    }

    private List<BuildTool.Product> products() throws IOException {
        return tool.products(this).stream()
                .filter(product -> wants(product.name(), product.origin()))
                .toList();
    }

    boolean wants(String program, Path origin) {
        return origin.startsWith(named) || named.equals(root.resolve(PROGRAMS).resolve(program));
    }

    /** {@code cmd-echo} for the project's {@code cmd/echo}. */
    String flatName(Path path) {
        return root.relativize(path).toString().replace('/', '-');
    }
}
