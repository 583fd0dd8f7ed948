package dev.glomers.bench.process.program;

import static dev.glomers.bench.support.Copy.copy;
import static dev.glomers.bench.support.Copy.set;

import dev.glomers.bench.process.image.Container;
import dev.glomers.bench.sim.Addresses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The command of a node that is a process.
 *
 * @param program a path, which may start in the working directory, or a name in the PATH
 * @param starter the words of a program that starts the command; empty if the command starts directly
 * @param namedIn the user's working directory
 * @param directory the working directory of the node
 * @param environment variables in addition to the {@link InheritedVariables}
 * @param variables empty until the command belongs to a particular node
 * @param assertions the file for the node's assertions, in the format of Antithesis' SDKs
 * @param recorded the variables that a replay passes on in place of those of this JVM
 */
public record NodeCommand(
        Path program,
        List<String> arguments,
        List<String> starter,
        Path namedIn,
        Path directory,
        SortedMap<String, String> environment,
        Optional<NodeVariables> variables,
        Optional<Path> assertions,
        StopSignal stopSignal,
        Optional<SortedMap<String, String>> recorded) {
    /**
     * The signal that asks the main process to exit.
     *
     * @param isForProcessOne whether the process ignores the signal unless it has a handler, as a container's first does
     */
    public record StopSignal(int number, boolean isForProcessOne) {
        static final StopSignal DEFAULT = new StopSignal(15, false);
    }

    /** The working directory of nodes in Maelstrom. */
    private static final Path DEFAULT_DIRECTORY = Path.of(System.getProperty("java.io.tmpdir"));

    /** The environment variable in which a node finds the directory of its {@code Storage}. */
    private static final String STORAGE = "GLOMERS_STORAGE";

    private static final String ASSERTIONS = "ANTITHESIS_SDK_LOCAL_OUTPUT";

    public NodeCommand {
        arguments = List.copyOf(arguments);
        environment = Collections.unmodifiableSortedMap(new TreeMap<>(environment));
    }

    public NodeCommand(Path program, List<String> arguments, Path namedIn) {
        this(
                program,
                arguments,
                List.of(),
                namedIn,
                DEFAULT_DIRECTORY,
                new TreeMap<>(),
                Optional.empty(),
                Optional.empty(),
                StopSignal.DEFAULT,
                Optional.empty());
    }

    /** Returns this command with these environment variables, and with another working directory if one is given. */
    public NodeCommand in(Optional<Path> otherDirectory, SortedMap<String, String> otherEnvironment) {
        Path resolved = otherDirectory.map(namedIn::resolve).orElse(directory);
        return copy(
                this,
                set(NodeCommand::directory).to(resolved),
                set(NodeCommand::environment).to(otherEnvironment));
    }

    public NodeCommand startedBy(List<String> words) {
        return copy(this, set(NodeCommand::starter).to(List.copyOf(words)));
    }

    public NodeCommand stoppedBy(StopSignal signal) {
        return copy(this, set(NodeCommand::stopSignal).to(signal));
    }

    public NodeCommand inheriting(Optional<SortedMap<String, String>> others) {
        return copy(this, set(NodeCommand::recorded).to(others));
    }

    public NodeCommand withAssertionsIn(Path file) {
        return copy(this, set(NodeCommand::assertions).to(Optional.of(file)));
    }

    public NodeCommand withVariables(NodeVariables ofNode) {
        return copy(this, set(NodeCommand::variables).to(Optional.of(ofNode)));
    }

    public NodeCommand afterRollingRestarts(int count) {
        return withVariables(variables.orElseThrow().afterRollingRestarts(count));
    }

    /** The command of one node in a system of equal nodes. */
    public NodeCommand of(String node, Addresses all) {
        return withVariables(new NodeVariables(node, all.of(node), all.peersOf(node), Map.of()));
    }

    /** The absolute path of the program; or its name, if it is looked up in the PATH. */
    public Path executable() {
        return program.getParent() == null
                ? program
                : directory.resolve(program).normalize();
    }

    /** The address of the node, followed by those of its peers. */
    public List<String> addresses() {
        NodeVariables known = variables.orElseThrow();
        return Stream.concat(Stream.of(known.address()), known.peers().stream()).toList();
    }

    /** @param storage as the node sees it */
    public List<String> words(Path storage) {
        List<String> words = new ArrayList<>();
        starter.forEach(word -> words.add(filled(word, storage)));
        words.add(program.toString());
        arguments.forEach(word -> words.add(filled(word, storage)));
        return words;
    }

    private String filled(String text, Path storage) {
        return variables.isPresent() ? variables.get().fill(text, storage) : text;
    }

    /**
     * Prepares a process for the {@link #words}, or for a program that runs them.
     *
     * @param storage as the node sees it
     */
    public ProcessBuilder process(List<String> words, Path storage) throws IOException {
        return process(words, storage, inheritedVariables());
    }

    /**
     * The same for a node in virtual time.
     *
     * @param defaults replace inherited variables, but not those of this command
     */
    public ProcessBuilder reproducibleProcess(List<String> words, Path storage, Map<String, String> defaults)
            throws IOException {
        SortedMap<String, String> inherited = inheritedVariables();
        inherited.putAll(defaults);
        return process(words, storage, inherited);
    }

    /** The variables that the node gets from this JVM, or from the test that it replays. */
    public SortedMap<String, String> inheritedVariables() {
        return recorded.isPresent() ? new TreeMap<>(recorded.get()) : InheritedVariables.of(System.getenv());
    }

    /** The same as {@link #reproducibleProcess} for a node in a container image, which inherits nothing. */
    public ProcessBuilder containedProcess(List<String> words, Path storage, Map<String, String> defaults)
            throws IOException {
        return process(words, storage, defaults);
    }

    private ProcessBuilder process(List<String> words, Path storage, Map<String, String> inherited) throws IOException {
        if (!Files.isDirectory(directory)) {
            throw new IOException("Cannot run " + program + " in " + directory
                    + ", because there is no such directory. Create it, or choose another working directory.");
        }
        ShellSecrets.noteLaunch(arguments);
        ProcessBuilder builder = new ProcessBuilder(words).directory(directory.toFile());
        Map<String, String> all = builder.environment();
        InheritedVariables.replace(all, inherited);
        environment.forEach((name, value) -> all.put(name, filled(value, storage.toAbsolutePath())));
        all.put(STORAGE, storage.toAbsolutePath().toString());
        variables.ifPresent(known -> known.addTo(all));
        assertions.ifPresent(file -> all.put(ASSERTIONS, file.toAbsolutePath().toString()));
        return builder;
    }

    /**
     * Explains in a sentence why the program may have ended at once, and how to fix that. Empty if there is no known
     * reason.
     */
    public String suspicion() {
        if (program.toString().equals(Container.STARTER)) {
            return "";
        }
        Optional<Path> behindShell = DirectoryShell.startedBy(program, arguments);
        ProgramFile file = new ProgramFile(behindShell.orElse(executable()));
        // A program that the bench starts itself was checked for certain problems before its start.
        Optional<String> why = behindShell.isPresent() ? file.problem().or(file::suspicion) : file.suspicion();
        if (why.isPresent()) {
            return file.file().getFileName() + " can't run as it is: " + why.get() + ".";
        }
        return behindShell.isPresent() ? "" : suspicionOfArguments();
    }

    /**
     * Finds an argument that is a relative path in the user's directory, but does not exist in the node's directory.
     */
    private String suspicionOfArguments() {
        for (String argument : arguments) {
            try {
                boolean isMissing = !argument.isEmpty()
                        && !Path.of(argument).isAbsolute()
                        && Files.exists(namedIn.resolve(argument))
                        && !Files.exists(directory.resolve(argument));
                if (isMissing) {
                    return "It runs in " + directory + ", where there is no " + argument + ": use the absolute path "
                            + namedIn.resolve(argument).normalize() + ".";
                }
            } catch (InvalidPathException e) {
                // This argument is not a path.
            }
        }
        return "";
    }
}
