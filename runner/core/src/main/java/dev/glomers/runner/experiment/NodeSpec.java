package dev.glomers.runner.experiment;

import dev.glomers.bench.input.NodeChoice;
import dev.glomers.bench.input.SystemFile;
import dev.glomers.bench.input.system.CommandReader;
import dev.glomers.bench.process.program.SearchPath;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.programs.choice.Candidate;
import dev.glomers.runner.programs.files.InterpreterCommand;
import dev.glomers.runner.programs.files.UnusableNodeException;
import dev.glomers.runner.programs.jvm.Jar;
import dev.glomers.runner.programs.jvm.JavaCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The node that a cell tests. */
public sealed interface NodeSpec {
    default List<String> arguments() {
        return List.of();
    }

    String label();

    /** Whether its nodes are programs of the user. */
    default boolean hasProcesses() {
        return this instanceof Command || this instanceof Services;
    }

    /** The same node with these arguments in place of its own. */
    NodeSpec withArguments(List<String> others);

    /** The same node with further arguments after its own. */
    default NodeSpec withMoreArguments(List<String> more) {
        return withArguments(Stream.concat(arguments().stream(), more.stream()).toList());
    }

    /** How the bench finds the node, once that is built. */
    NodeChoice choice();

    /** One of our node programs: {@code broadcast} with {@code --strategy star}. */
    record Program(String name, List<String> arguments) implements NodeSpec {
        public Program {
            arguments = List.copyOf(arguments);
        }

        @Override
        public String label() {
            return name;
        }

        @Override
        public Program withArguments(List<String> others) {
            return new Program(name, others);
        }

        @Override
        public NodeChoice choice() {
            return new NodeChoice.Program(name);
        }
    }

    /** The services of an experiment. Its arguments change them, as in {@code --app.count 3}. */
    record Services(SystemFile file, List<String> arguments) implements NodeSpec {
        public Services {
            arguments = List.copyOf(arguments);
        }

        @Override
        public String label() {
            return String.valueOf(file.path().getFileName());
        }

        @Override
        public Services withArguments(List<String> others) {
            return new Services(file, others);
        }

        @Override
        public NodeChoice choice() {
            return new NodeChoice.Services(file);
        }
    }

    /**
     * Any executable: absolute, from its workplace ({@code ./run}), or in the PATH ({@code python3}). By default, it
     * runs in a scratch directory. Until its build has run, a jar or a project's directory can stand for the executable.
     */
    record Command(Path executable, List<String> arguments, Optional<NodeSetup> workplace) implements NodeSpec {
        public Command {
            arguments = List.copyOf(arguments);
        }

        public Command(Path executable, List<String> arguments) {
            this(executable, arguments, Optional.empty());
        }

        @Override
        public String label() {
            return String.valueOf(program().getFileName());
        }

        @Override
        public Command withArguments(List<String> others) {
            return new Command(executable, others, workplace);
        }

        @Override
        public NodeChoice choice() {
            return new NodeChoice.Executable(
                    executable,
                    workplace.map(NodeSetup::folder),
                    workplace.map(NodeSetup::environment).orElseGet(TreeMap::new));
        }

        /** The same node with the command that runs a jar, followed by its own arguments. */
        public Command running(Jar jar) throws UnusableNodeException {
            Path java = JavaCommand.executable();
            return new Command(
                    java,
                    Stream.concat(jar.command().arguments().stream(), arguments.stream())
                            .toList(),
                    workplace);
        }

        /** The same node with this absolute path, which it names from its workplace if it has one. */
        public Command running(Path program) {
            Path named = workplace
                    .map(setup -> Path.of("./" + setup.folder().relativize(program)))
                    .orElse(program);
            return new Command(named, arguments, workplace);
        }

        /** The same node with a program that was found in a directory, followed by its own arguments. */
        public Command running(Candidate program) {
            Command direct = running(program.file());
            if (program.script().isEmpty()) {
                return direct;
            }
            List<String> all = Stream.concat(program.arguments(direct.executable).stream(), arguments.stream())
                    .toList();
            Optional<NodeSetup> inPackage = program.module()
                    .map(module -> workplace
                            .map(setup -> setup.with(module.root(), Optional.empty()))
                            .orElse(new NodeSetup(module.name(), module.root(), new TreeMap<>(), Optional.empty())));
            return new Command(program.executable(), all, inPackage.or(() -> workplace));
        }

        /** The jars, classes and other files that the node reads, if its executable is {@code java}. */
        public List<Path> javaFiles() {
            Path directory = workplace.map(NodeSetup::folder).orElse(Path.of("/"));
            return JavaCommand.of(executable, arguments)
                    .map(java -> java.files(directory))
                    .orElse(List.of());
        }

        /** Whether the executable is looked for in a PATH. */
        public boolean isName() {
            return workplace.isPresent() && !executable.toString().matches("\\.\\.?|.*/.*");
        }

        /** The name of the executable if it is looked for in a PATH, else its file. */
        public Path program() {
            return isName() ? executable : file().orElseThrow();
        }

        /** The executable's file on this machine; nothing if it is looked for in a PATH that does not have it. */
        public Optional<Path> file() {
            return isName()
                    ? SearchPath.ours().find(executable.toString())
                    : Optional.of(workplace
                            .map(setup -> setup.folder().resolve(executable).normalize())
                            .orElse(executable));
        }

        /** The script of an interpreter, which itself stays the same when the node changes; else its own file. */
        public Path mainFile() {
            return InterpreterCommand.of(executable, arguments, workplace.map(NodeSetup::folder))
                    .flatMap(InterpreterCommand::script)
                    .filter(Files::isRegularFile)
                    .or(this::ownFile)
                    .orElse(executable);
        }

        /** The file that makes it this node: of one that an interpreter runs, what that is given. */
        public Optional<Path> ownFile() {
            Stream<String> given = isName() ? arguments.stream() : Stream.empty();
            return given.flatMap(argument ->
                            CommandReader.path(workplace.orElseThrow().folder(), argument).stream())
                    .filter(Files::isRegularFile)
                    .findFirst()
                    .or(() -> javaFiles().stream().filter(Files::isRegularFile).findFirst())
                    .or(this::file);
        }
    }

    /** No node: nobody submitted it, or its build failed. A sentence says why. */
    record Missing(CellStatus status, String why) implements NodeSpec {
        @Override
        public String label() {
            return status.label();
        }

        @Override
        public Missing withArguments(List<String> others) {
            return this;
        }

        @Override
        public NodeChoice choice() {
            throw new IllegalStateException("a test without a node has no test: " + why);
        }
    }
}
