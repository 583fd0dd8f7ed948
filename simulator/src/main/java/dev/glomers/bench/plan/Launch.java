package dev.glomers.bench.plan;

import static dev.glomers.bench.support.Copy.copy;
import static dev.glomers.bench.support.Copy.set;

import dev.glomers.bench.process.image.Container;
import dev.glomers.bench.process.image.Volume;
import dev.glomers.bench.process.os.UserAccount;
import dev.glomers.bench.process.program.NodeCommand;
import dev.glomers.bench.process.program.NodeVariables;
import dev.glomers.node.Protocol;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** How the nodes of a {@link Role} are started. */
public sealed interface Launch {
    /**
     * Each node is a Java object in this JVM, and speaks Maelstrom's protocol.
     *
     * @param command the name and arguments by which the command line finds the program; empty if it has no name
     * @param protocols creates the protocol for each start of a node
     */
    record InThisJvm(List<String> command, Supplier<Protocol> protocols) implements Launch {
        public InThisJvm {
            command = List.copyOf(command);
        }
    }

    /**
     * Each node is a process. {@link NodeVariables} lists the variables, such as {@code $ADDRESS}, that are replaced in
     * the arguments and in the values of the environment.
     *
     * @param program the executable. As in a shell, a relative path starts in the working directory, and a bare name is
     *     looked up in the PATH when the node starts
     * @param directory the working directory; if it is empty, the system's temporary directory, as in Maelstrom
     * @param environment variables in addition to those of this JVM
     * @param namedIn the directory in which the user wrote the command. Error messages look for files there
     * @param user the user that runs the process; if it is empty, the test's option {@code user} decides
     * @param container the image in which the process runs; see {@link Launch#inImage}
     * @param supervision what happens around the command
     * @param inherited the variables that a replay passes on in place of those of this JVM
     */
    record AsProcess(
            Path program,
            List<String> arguments,
            Optional<Path> directory,
            SortedMap<String, String> environment,
            Path namedIn,
            Optional<String> user,
            Optional<Container> container,
            Supervision supervision,
            Optional<SortedMap<String, String>> inherited)
            implements Launch {
        public AsProcess {
            arguments = List.copyOf(arguments);
            environment = Collections.unmodifiableSortedMap(new TreeMap<>(environment));
            if (container.isEmpty() && supervision.files().keySet().stream().anyMatch(name -> name.startsWith("/"))) {
                throw new IllegalArgumentException("Only in an image can the name of a file be an absolute path.");
            }
        }

        /** A launch of a new test. */
        public AsProcess(
                Path program,
                List<String> arguments,
                Optional<Path> directory,
                SortedMap<String, String> environment,
                Path namedIn,
                Optional<String> user,
                Optional<Container> container,
                Supervision supervision) {
            this(program, arguments, directory, environment, namedIn, user, container, supervision, Optional.empty());
        }

        /** A launch of only the command. */
        public AsProcess(
                Path program,
                List<String> arguments,
                Optional<Path> directory,
                SortedMap<String, String> environment,
                Path namedIn,
                Optional<String> user,
                Optional<Container> container) {
            this(program, arguments, directory, environment, namedIn, user, container, Supervision.NONE);
        }

        /** A launch of a program of this machine. */
        public AsProcess(
                Path program,
                List<String> arguments,
                Optional<Path> directory,
                SortedMap<String, String> environment,
                Path namedIn,
                Optional<String> user) {
            this(program, arguments, directory, environment, namedIn, user, Optional.empty());
        }

        /** A launch without a user of its own. */
        public AsProcess(
                Path program,
                List<String> arguments,
                Optional<Path> directory,
                SortedMap<String, String> environment,
                Path namedIn) {
            this(program, arguments, directory, environment, namedIn, Optional.empty());
        }

        /**
         * Returns this launch as another user, for a server that refuses to run as root.
         *
         * @param userAndGroup a name or a number, optionally with a group: {@code postgres}, {@code 1000:1000}
         * @throws IllegalArgumentException if the text has another form
         */
        public AsProcess withUser(String userAndGroup) {
            if (!userAndGroup.matches(UserAccount.SYNTAX)) {
                throw new IllegalArgumentException(
                        "Expected " + TestOption.USER.expected() + ", but found \"" + userAndGroup + "\".");
            }
            return copy(this, set(AsProcess::user).to(Optional.of(userAndGroup)));
        }

        /** The absolute path of the program; or its name, if it is looked up in the PATH. */
        public Path executable() {
            return program.getParent() == null
                    ? program
                    : directory.orElse(namedIn).resolve(program).normalize();
        }

        public AsProcess withDirectory(Path workingDirectory) {
            return copy(this, set(AsProcess::directory).to(Optional.of(workingDirectory)));
        }

        /** Returns this launch with one more environment variable. */
        public AsProcess withVariable(String name, String value) {
            SortedMap<String, String> variables = new TreeMap<>(environment);
            variables.put(name, value);
            return copy(this, set(AsProcess::environment).to(variables));
        }

        public AsProcess withArguments(List<String> others) {
            return copy(this, set(AsProcess::arguments).to(others));
        }

        public AsProcess withNamedIn(Path usersDirectory) {
            return copy(this, set(AsProcess::namedIn).to(usersDirectory));
        }

        public AsProcess withSupervision(Supervision other) {
            return copy(this, set(AsProcess::supervision).to(other));
        }

        public AsProcess inheriting(SortedMap<String, String> variables) {
            return copy(this, set(AsProcess::inherited).to(Optional.of(variables)));
        }

        /** The user's files and directories that a node in an image sees. */
        public List<Path> mountedPaths() {
            return container.stream()
                    .flatMap(its -> its.volumes().stream())
                    .flatMap(volume -> volume instanceof Volume.OfUser own ? Stream.of(own.source()) : Stream.empty())
                    .toList();
        }

        /** The command of a process outside of an image, without its supervision. */
        public NodeCommand command() {
            return new NodeCommand(program, arguments, namedIn)
                    .in(directory, environment)
                    .inheriting(inherited);
        }
    }

    /**
     * The simulator answers HTTP requests to the role's name, as the workload defines below {@code mocks}. A mock is
     * not one of the plan's nodes, so faults never hit it.
     */
    record Mock() implements Launch {}

    /** A process with the default directory and environment. A relative path starts at the current directory. */
    static AsProcess process(Path program, List<String> arguments) {
        Path here = Path.of("").toAbsolutePath();
        return new AsProcess(here.resolve(program), arguments, Optional.empty(), new TreeMap<>(), here);
    }

    /**
     * A process in a container image, with only the variables that are added to the launch. Its user and its
     * directory are looked up in the image. Its program is only a label, since the tracer starts the command.
     */
    static AsProcess inImage(Container container, List<String> command) {
        return new AsProcess(
                Path.of("image"),
                command,
                Optional.empty(),
                new TreeMap<>(),
                Path.of("").toAbsolutePath(),
                Optional.empty(),
                Optional.of(container));
    }
}
