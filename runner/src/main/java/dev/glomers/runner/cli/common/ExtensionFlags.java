package dev.glomers.runner.cli.common;

import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.RunManifest;
import java.io.File;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The hidden flags with which one process of Glomers asks another to add repeats to an archived run. */
public final class ExtensionFlags {
    public static final String RUN = "--extend-run";
    public static final String REPEATS = "--extend-to";
    public static final String CELL = "--extend-cell";

    private ExtensionFlags() {}

    /** Why the run's command line can't be repeated; empty if it can. */
    public static Optional<String> obstacle(RunManifest run) {
        if (!run.canGrow()) {
            return Optional.of("it is a shard, or is not from glomers run of this version");
        }
        return Files.isDirectory(folderOf(run))
                ? Optional.empty()
                : Optional.of("it was started in " + folderOf(run) + ", which is not on this machine");
    }

    private static Path folderOf(RunManifest run) {
        return Path.of(run.provenance().getOrDefault(RunManifest.FOLDER, "")).toAbsolutePath();
    }

    /**
     * A process for the {@link #commandLine}, in the directory from which the run's relative paths start.
     *
     * @param main the main class of {@code glomers}
     */
    public static ProcessBuilder process(Class<?> main, Run run, List<String> cells, int repeats) {
        return new ProcessBuilder(command(main, commandLine(run, cells, repeats)))
                .directory(folderOf(run.manifest()).toFile());
    }

    /** The run's own command line, with the flags that give the groups of these cells this many repeats. */
    public static List<String> commandLine(Run run, List<String> cells, int repeats) {
        boolean isHere = folderOf(run.manifest()).equals(Path.of("").toAbsolutePath());
        Path directory = isHere ? run.directory() : run.directory().toAbsolutePath();
        List<String> flags = new ArrayList<>(List.of(RUN + "=" + directory, REPEATS + "=" + repeats));
        cells.forEach(cell -> flags.add(CELL + "=" + cell));
        List<String> arguments = new ArrayList<>(run.manifest().argv());
        arguments.addAll(1, flags);
        return arguments;
    }

    private static List<String> command(Class<?> main, List<String> arguments) {
        String classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .map(entry -> Path.of(entry).toAbsolutePath().toString())
                .collect(Collectors.joining(File.pathSeparator));
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        // The launcher leaves this property out if the checkout is the working directory, which it may not be there.
        command.add("-Dglomers.checkout=" + Home.find().folder());
        command.addAll(List.of("-cp", classPath, main.getName()));
        command.addAll(arguments);
        return command;
    }
}
