package dev.glomers.runner.programs.project;

import dev.glomers.bench.process.os.HostCommands;
import dev.glomers.bench.process.program.SearchPath;
import dev.glomers.bench.support.NodeHost;
import dev.glomers.bench.support.ShellWords;
import dev.glomers.runner.programs.files.UnusableNodeException;
import dev.glomers.runner.programs.jvm.Jdk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A project of Maven, Gradle, Go or Cargo. Its build ends with one executable for each program below the directory
 * {@link #PROGRAMS}, so the rest of Glomers needs to know neither tools nor class paths.
 *
 * @param root the directory in which the tool runs
 * @param named what the user wants of the project: a directory, a jar, or one of its executables
 * @param output the directory of its executables, which no build with other settings uses
 */
public record Project(BuildTool tool, Path root, Path named, BuildSettings settings, Path output) {
    public static final String PROGRAMS = ".glomers";

    /** Marks programs that the user's own command has compiled, which the tool's usual build might not repeat. */
    static final String OWN_BUILD_MARK = "own-build.stamp";

    /** Runs the commands of a build in the project's root, and throws if one fails. */
    public interface Shell {
        void run(String command) throws IOException, InterruptedException;

        /** Whether the user has asked not to trust the earlier builds. */
        default boolean buildsAnew() {
            return false;
        }

        /** Reports a module or a program that was not built. If this returns, the build continues without it. */
        default void leaveOut(Path part, BuildFailedException failure) {
            throw failure;
        }
    }

    /** Empty if the user's own script makes executables, which need nothing more. */
    public Optional<Project> with(BuildSettings others) {
        return Optional.of(new Project(tool, root, named, others, others.directoryIn(root)))
                .filter(project -> !project.isCompiled() || tool instanceof JvmTool);
    }

    /** A build that replaces the named executable where it is, because a stored test has that path. */
    public Project inPlace() {
        return new Project(tool, root, named, settings, named.resolveSibling(""));
    }

    /** Whether the user's own command has compiled it, so that only its class path is missing. */
    boolean isCompiled() {
        return !settings.script().isEmpty();
    }

    /** Says why the container cannot run what the tool has made. The user may have set up a cross compiler. */
    public Optional<String> whyForeign(Product product) {
        if (!settings.isForContainer()
                || !(tool instanceof Cargo)
                || SourceTree.text(file(product.name())).startsWith("\177ELF")) {
            return Optional.empty();
        }
        return Optional.of(
                tool.executable() + " has not built it for Linux, which its container needs. Use the simulator with"
                        + " --clock real, or set build.target and its linker in .cargo/config.toml");
    }

    /** Whether its programs run on only one system and processor. */
    public boolean makesMachineCode() {
        return !(tool instanceof JvmTool);
    }

    /** The name of the tool, if neither the project nor this machine has it. */
    public Optional<String> missingTool() {
        Map<String, String> environment = settings.environment();
        SearchPath path = environment.containsKey("PATH") ? new SearchPath(environment.get("PATH")) : SearchPath.ours();
        boolean runsElsewhere = NodeHost.here().isContainerOfMac();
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

    /** The words that start the tool, as a shell reads them. */
    public String launcher() {
        return wrapper().orElse(tool.executable());
    }

    /** A text that changes with each upgrade of its compiler. */
    public String compiler() {
        return tool.compiler(this);
    }

    /** What a command prints in the root, where a file can choose the version of a tool. Empty if it fails. */
    String outputOf(String... command) {
        ProcessBuilder process = new ProcessBuilder(command).directory(root.toFile());
        return HostCommands.ask(process).orElse("");
    }

    /** Where a build looks for programs, to be read after "looked at". */
    public String searchedLocations() {
        return tool.searchedLocations() + " in " + (named.startsWith(root) ? named : root);
    }

    String command(List<String> arguments) {
        return launcher() + " " + ShellWords.join(arguments);
    }

    /** Brings the programs that the user wants up to date, and returns them. */
    public List<Product> build(Shell shell) throws IOException, InterruptedException, UnusableNodeException {
        Files.createDirectories(output);
        createDirectoryIn(root);
        List<Product> products = tool.build(this, shell);
        if (isCompiled()) {
            Files.writeString(file(OWN_BUILD_MARK), "");
        } else {
            Files.deleteIfExists(file(OWN_BUILD_MARK));
        }
        return products;
    }

    /** Creates the directory {@link #PROGRAMS}, which git ignores. */
    public static void createDirectoryIn(Path root) throws IOException {
        Path ignored = Files.createDirectories(root.resolve(PROGRAMS)).resolve(".gitignore");
        if (!Files.exists(ignored)) {
            Files.writeString(ignored, "*\n");
        }
    }

    /** Continues a build without a program, and removes the executable of its earlier sources. */
    void leaveOutProgram(Shell shell, String name, BuildFailedException failure) throws IOException {
        Files.deleteIfExists(file(name));
        shell.leaveOut(file(name), failure);
    }

    /** Continues a build without some modules. It ends if none is to blame, or if the user named only one part. */
    void leaveOutModules(Shell shell, List<JvmModule> unbuilt, BuildFailedException failure) {
        if (unbuilt.isEmpty() || !root.startsWith(named)) {
            throw failure;
        }
        unbuilt.forEach(module -> shell.leaveOut(module.directory(), failure));
    }

    /** A prefix for commands that selects a JDK, unless the user has chosen one or the build runs on another machine. */
    String javaHome(Optional<Jdk> jdk) {
        if (settings.environment().containsKey("JAVA_HOME") || NodeHost.here().isContainerOfMac()) {
            return "";
        }
        return jdk.map(chosen -> "JAVA_HOME=" + ShellWords.quoted(chosen.home()) + " ")
                .orElse("");
    }

    /** The files of which one makes its root a project. */
    public List<Path> buildFiles() {
        return tool.buildFiles().stream().map(root::resolve).toList();
    }

    /** A file of this build. */
    public Path file(String name) {
        return output.resolve(name);
    }

    /** A file that is needed only while the tool runs. */
    Path scratch(String name) {
        return root.resolve(PROGRAMS).resolve(name);
    }

    /** Runs a command, and returns the JSON objects that it prints. */
    List<JsonNode> ask(Shell shell, String command) throws IOException, InterruptedException {
        Path answer = Files.createTempFile(root.resolve(PROGRAMS), ".answer", "");
        try {
            shell.run(command + " >" + root.relativize(answer));
            // A procedural macro of Rust can print other lines. Go indents its objects with tabs.
            String text = SourceTree.text(answer);
            String objects = text.startsWith("{\n\t") ? text : text.replaceAll("(?m)^(?!\\{\").*", "");
            return JsonMapper.shared()
                    .readerFor(JsonNode.class)
                    .<JsonNode>readValues(objects)
                    .readAll();
        } catch (JacksonException e) {
            throw new IOException(command + " printed no JSON: " + e.getOriginalMessage(), e);
        } finally {
            Files.deleteIfExists(answer);
        }
    }

    /** A path that the tool has named. Tools resolve symbolic links, but the user's path may have some. */
    Path path(String reported) {
        Path real = SourceTree.realPath(root);
        Path path = root.resolve(reported).normalize();
        return path.startsWith(real) ? root.resolve(real.relativize(path)) : path;
    }

    /** @param origin the directory of the program's module or package, or its jar */
    boolean wants(String program, Path origin) {
        return origin.startsWith(named) || Projects.plainPath(named).equals(Projects.plainPath(file(program)));
    }

    /** {@code cmd-echo} for the project's {@code cmd/echo}. */
    String flatName(Path path) {
        return root.relativize(path).toString().replace('/', '-');
    }
}
