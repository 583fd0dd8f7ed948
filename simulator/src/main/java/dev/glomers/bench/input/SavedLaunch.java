package dev.glomers.bench.input;

import dev.glomers.bench.input.compat.MovedExamples;
import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.Supervision;
import dev.glomers.bench.process.image.Container;
import dev.glomers.bench.support.json.Key;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** A {@link Launch} without what a file can't hold: Java objects, and the directory in which the user wrote it. */
sealed interface SavedLaunch {
    /** @throws IllegalArgumentException if these nodes can't be started from a file */
    Launch restore(Path workingDirectory);

    static SavedLaunch of(Launch launch) {
        if (launch instanceof Launch.InThisJvm java) {
            List<String> words = java.command();
            return words.isEmpty() ? new Java() : new Program(words.get(0), words.subList(1, words.size()));
        }
        if (!(launch instanceof Launch.AsProcess process)) {
            return new Mock();
        }
        Setup setup = new Setup(process.directory(), process.environment(), process.user(), process.supervision());
        if (process.container().isPresent()) {
            return new Image(process.container().get(), process.arguments(), setup);
        }
        return process.program().isAbsolute()
                ? new Executable(Optional.of(process.program()), Optional.empty(), process.arguments(), setup)
                : new Executable(Optional.empty(), Optional.of(process.program()), process.arguments(), setup);
    }

    /**
     * Each node is a process of this machine.
     *
     * @param executable the path of the program
     * @param program in place of executable: a name in the PATH, or a path that starts in the working directory
     */
    @Key(name = "process")
    record Executable(
            Optional<Path> executable,
            Optional<Path> program,
            List<String> arguments,
            @Key(isInline = true) Setup setup)
            implements SavedLaunch {
        public Executable {
            if (executable.isPresent() == program.isPresent()) {
                throw new IllegalArgumentException("expected either the key executable or the key program");
            }
        }

        @Override
        public Launch restore(Path workingDirectory) {
            return setup.of(executable.orElseGet(program::orElseThrow), arguments, Optional.empty(), workingDirectory);
        }
    }

    /** Each node is a process in a container image. */
    record Image(
            @Key(isInline = true) Container container,
            List<String> command,
            @Key(isInline = true) Setup setup) implements SavedLaunch {
        @Override
        public Launch restore(Path workingDirectory) {
            return setup.of(
                    Launch.inImage(container, command).program(), command, Optional.of(container), workingDirectory);
        }
    }

    /**
     * What all processes have.
     *
     * @param directory the working directory
     * @param environment the variables that the test sets, without those that nodes inherit
     */
    record Setup(
            Optional<Path> directory,
            SortedMap<String, String> environment,
            Optional<String> user,
            @Key(isInline = true) Supervision supervision) {
        public Setup {
            for (String name : environment.keySet()) {
                if (!name.matches("[^=\\x00]+")) {
                    throw new IllegalArgumentException("\"" + name + "\" is not the name of an environment variable");
                }
            }
        }

        private Launch of(Path program, List<String> arguments, Optional<Container> container, Path namedIn) {
            Launch.AsProcess process = new Launch.AsProcess(
                    program,
                    arguments,
                    directory,
                    environment,
                    namedIn.toAbsolutePath(),
                    Optional.empty(),
                    container,
                    supervision);
            return MovedExamples.current(user.isPresent() ? process.withUser(user.get()) : process);
        }
    }

    /** Each node is an example node of Glomers. */
    record Program(String name, List<String> arguments) implements SavedLaunch {
        @Override
        public Launch restore(Path workingDirectory) {
            return BuiltInPrograms.launch(name, arguments);
        }
    }

    /** The workload mocks this server. */
    record Mock() implements SavedLaunch {
        @Override
        public Launch restore(Path workingDirectory) {
            return new Launch.Mock();
        }
    }

    /** Each node is a Java object of a unit test. */
    record Java() implements SavedLaunch {
        @Override
        public Launch restore(Path workingDirectory) {
            throw new IllegalArgumentException(
                    "these nodes were Java objects of a unit test, so only that test can start them");
        }
    }
}
