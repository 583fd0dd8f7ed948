package dev.glomers.runner.report.command;

import dev.glomers.bench.input.compat.DisguisedNodes;
import dev.glomers.bench.input.workload.WorkloadLoader;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.process.program.Launchers;
import dev.glomers.runner.archive.CellRecord;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a harness's command line, with a program of ours or the path of an executable, as the harness saw it.
 */
record HarnessCommand(
        RunInvocation start,
        List<String> test,
        Optional<String> program,
        Optional<String> executable,
        boolean isSystem,
        @Nullable Long seed,
        List<String> flags,
        List<String> nodeArguments) {
    static HarnessCommand of(CellRecord cell, RunInvocation start) {
        List<String> argv = cell.argv();
        int end = argv.contains("--") ? argv.indexOf("--") : argv.size();
        List<String> nodeArguments = new ArrayList<>(argv.subList(Math.min(end + 1, argv.size()), argv.size()));
        List<String> flags = new ArrayList<>(argv.subList(3, end));
        Optional<String> program = take(flags, "--program");
        Optional<String> executable = take(flags, "--bin");
        take(flags, "--seed");
        boolean isSystem = flags.contains("--system")
                || executable.filter(DisguisedNodes::isSystem).isPresent();
        boolean launched = executable
                .filter(path ->
                        path.endsWith(RerunCommands.LAUNCHER) || path.endsWith(RerunCommands.LAUNCHER_IN_PACKAGE))
                .isPresent();
        if (launched && !nodeArguments.isEmpty()) {
            program = Optional.of(nodeArguments.remove(0));
            executable = Optional.empty();
        }
        return new HarnessCommand(
                start, argv.subList(0, 3), program, executable, isSystem, cell.seed(), flags, nodeArguments);
    }

    private static Optional<String> take(List<String> flags, String option) {
        int place = flags.indexOf(option);
        if (place < 0 || place + 1 == flags.size()) {
            return Optional.empty();
        }
        flags.remove(place);
        return Optional.of(flags.remove(place));
    }

    boolean isForMaelstrom(Supplier<List<String>> faults) {
        if (isSystem || WorkloadLoader.isOnlyOurs(test.get(2)) || flags.contains("--scenario")) {
            return false;
        }
        return IntStream.range(0, flags.size())
                .filter(i -> flags.get(i).startsWith("--"))
                .allMatch(i -> TestOption.of(flags.get(i).substring(2)).stream()
                        .allMatch(
                                option -> option.isInMaelstrom(i + 1 < flags.size() ? flags.get(i + 1) : "", faults)));
    }

    /** @param cell the directory of the cell */
    String onBench(Path cell) {
        List<String> node = new ArrayList<>();
        program.ifPresent(name -> node.addAll(List.of("--program", name)));
        executable.ifPresent(path -> node.addAll(List.of("--bin", path)));
        if (seed != null) {
            node.addAll(List.of("--seed", seed.toString()));
        }
        List<String> argv = command(node, Optional.empty());
        if (!isExecutableHere()) {
            return "";
        }
        if (TestHints.canConvert(argv)) {
            return start.command(Launchers.GLOMERS, TestHints.test(argv));
        }
        return start.manifest().engine().equals("embedded") ? TestHints.replay(cell) : "";
    }

    /** Empty for a node with a directory of its own, for which Maelstrom has no flag. */
    String onMaelstrom() {
        String launcher = start.folder()
                .map(directory -> Launchers.seenFrom(directory, Launchers.NODE))
                .orElse(Launchers.NODE);
        Optional<String> path = executable.or(() -> program.map(name -> launcher));
        List<String> command = command(path.map(it -> List.of("--bin", it)).orElse(List.of()), program);
        return isExecutableHere() && !flags.contains("--cwd")
                ? start.enter() + "\"$MAELSTROM_HOME\"/maelstrom " + Launchers.shell(command)
                : "";
    }

    /** Only the test, without its experiment. Empty unless it ran on the bench with one of our programs. */
    Optional<String> onBenchInImage() {
        if (program.isEmpty() || seed == null || !start.manifest().engine().equals("embedded")) {
            return Optional.empty();
        }
        List<String> node = List.of("--program", program.get(), "--seed", seed.toString());
        return Optional.of("docker run --rm --user \"$(id -u):$(id -g)\" -v \"$PWD:/work\" --entrypoint bench "
                + Launchers.shell(List.of(start.image())) + " " + Launchers.shell(command(node, Optional.empty())));
    }

    /** Whether another executable's path existed not only in the container, or only during the run. */
    private boolean isExecutableHere() {
        List<String> node = executable.map(path -> List.of("--bin", path)).orElse(List.of());
        return executable
                        .filter(path -> path.startsWith(RerunCommands.FOLDER_IN_IMAGE))
                        .isEmpty()
                && !TestHints.isNodeGone(command(node, Optional.empty()));
    }

    private List<String> command(List<String> node, Optional<String> firstNodeArgument) {
        List<String> command = new ArrayList<>(test);
        command.addAll(node);
        command.addAll(flags);
        if (firstNodeArgument.isPresent() || !nodeArguments.isEmpty()) {
            command.add("--");
        }
        firstNodeArgument.ifPresent(command::add);
        command.addAll(nodeArguments);
        return command;
    }
}
