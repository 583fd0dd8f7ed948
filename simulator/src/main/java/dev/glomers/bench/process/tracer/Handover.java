package dev.glomers.bench.process.tracer;

import dev.glomers.bench.process.os.DryRun;
import dev.glomers.bench.process.os.HostCommands;
import dev.glomers.bench.process.os.OwnedDirectories;
import dev.glomers.bench.process.program.ProgramFile;
import dev.glomers.bench.process.program.SearchPath;
import dev.glomers.bench.support.NodeHost;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Starts a whole command again in a {@link LinuxContainer}, because nodes run in virtual time only on Linux. Every
 * command that runs the user's nodes does so on macOS, as soon as it knows them.
 *
 * @param main the main class of the command
 * @param arguments its command line
 */
public record Handover(Class<?> main, List<String> arguments, String image) {
    /** Beside programs that the command builds again for Linux: a link to their build file, which the container must see. */
    public static final String PORTABLE_MARK = ".portable";

    /** In the shared directory: the programs that must be able to run, one on each line. */
    private static final String PROGRAMS = "programs";
    /** In the shared directory: why they cannot. */
    private static final String PROBLEM = "problem";

    /** The command has run in the container, so this process has nothing left to do but exit. */
    public static final class Finished extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final int exitCode;

        private Finished(int exitCode) {
            super("the command has ended in its container, with exit code " + exitCode, null, false, false);
            this.exitCode = exitCode;
        }

        public int exitCode() {
            return exitCode;
        }
    }

    /**
     * Runs the command in the container, if this machine needs one. Returns only if the command goes on here: with the
     * reason why its nodes get no virtual time, or with nothing if they do.
     *
     * @throws Finished if the command has run in the container
     */
    public Optional<String> attempt(NodeInputs inputs) {
        if (!NodeHost.here().needsContainer()) {
            return TracerProgram.ourProblem();
        }
        Optional<LinuxContainer> container = LinuxContainer.of(image);
        if (container.isEmpty()) {
            return Optional.of("virtual time " + LinuxContainer.whyNot(image));
        }
        if (DryRun.isActive()) {
            // Starting the container would save the images of the services for it.
            return Optional.empty();
        }
        try {
            Path shared = OwnedDirectories.untilExit(OwnedDirectories.create(OwnedDirectories.Purpose.RUN));
            Files.write(shared.resolve(PROGRAMS), inputs.programsInContainer());
            int exitCode;
            HostCommands host = new HostCommands(shared);
            try (host) {
                exitCode = execute(container
                        .get()
                        .java(inputs, NodeHost.optionOfContainer(shared), Handover.class, words(inputs)));
            }
            if (Files.exists(shared.resolve(PROBLEM))) {
                return Optional.of(Files.readString(shared.resolve(PROBLEM)));
            }
            if (Files.exists(shared.resolve(PROGRAMS))) {
                // Docker has printed its reason.
                return Optional.of(
                        "the container for virtual time did not start" + LinuxContainer.unsharedDirectories(inputs));
            }
            throw new Finished(exitCode);
        } catch (IOException e) {
            throw new UncheckedIOException("the container for virtual time did not start: " + e.getMessage(), e);
        }
    }

    /** The arguments of {@link #main(String[])}. They name the programs as the container does. */
    List<String> words(NodeInputs inputs) {
        List<String> words = new ArrayList<>(List.of(main.getName()));
        for (String word : arguments) {
            boolean isProgram = inputs.programs().stream().anyMatch(program -> word.equals(program.toString()));
            words.add(isProgram ? LinuxContainer.nameOf(Path.of(word)) : word);
        }
        return words;
    }

    private static int execute(ProcessBuilder command) throws IOException {
        Process docker = command.inheritIO().start();
        // Docker passes the signal on, and ends when the command in the container has cleaned up.
        Runnable stop = () -> {
            docker.destroy();
            docker.onExit().join();
        };
        Runtime.getRuntime().addShutdownHook(new Thread(stop, "stop the container"));
        try {
            return docker.waitFor();
        } catch (InterruptedException e) {
            stop.run();
            return docker.exitValue();
        }
    }

    /** Runs in the container. The first word is the main class of the command. */
    public static void main(String[] words) throws IOException, ReflectiveOperationException {
        Path shared = NodeHost.here().exchange().orElseThrow();
        Optional<String> problem = problemOf(Files.readAllLines(shared.resolve(PROGRAMS)));
        if (problem.isPresent()) {
            Files.writeString(shared.resolve(PROBLEM), problem.get());
            return;
        }
        Files.delete(shared.resolve(PROGRAMS));
        String[] arguments = List.of(words).subList(1, words.length).toArray(String[]::new);
        Class.forName(words[0]).getMethod("main", String[].class).invoke(null, (Object) arguments);
    }

    /** Why one of these programs cannot run in virtual time here, with the fix. Empty if all can. */
    private static Optional<String> problemOf(List<String> programs) {
        for (String program : programs) {
            Optional<String> problem = problemOf(program);
            if (problem.isPresent()) {
                return Optional.of(Path.of(program).getFileName() + " can't run in virtual time: " + problem.get());
            }
        }
        return TracerProgram.ourProblem();
    }

    /** Says nothing about a missing file: a build may still make it, and otherwise the test reports it. */
    private static Optional<String> problemOf(String program) {
        if (Files.isRegularFile(Path.of(program))) {
            if (Files.exists(Path.of(program).resolveSibling(PORTABLE_MARK))) {
                return Optional.empty();
            }
            ProgramFile file = new ProgramFile(Path.of(program));
            return file.problem().or(file::foreign);
        }
        boolean isMissing =
                !program.contains("/") && SearchPath.ours().find(program).isEmpty();
        return isMissing ? Optional.of("it is missing; " + SearchPath.installAdvice()) : Optional.empty();
    }
}
