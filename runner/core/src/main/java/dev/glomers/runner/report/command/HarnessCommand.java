package dev.glomers.runner.report.command;

import dev.glomers.bench.plan.StrictFlags;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.process.program.Launchers;
import dev.glomers.bench.workload.Workloads;
import dev.glomers.runner.archive.CellRecord;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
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
        RecordedArguments recorded = RecordedArguments.of(cell.argv());
        List<String> words =
                recorded.without("--program").without("--bin").without("--seed").flags();
        List<String> nodeArguments = new ArrayList<>(recorded.ofNode());
        Optional<String> program = recorded.value("--program");
        Optional<String> executable = recorded.value("--bin");
        boolean launched = executable
                .filter(path ->
                        path.endsWith(RerunCommands.LAUNCHER) || path.endsWith(RerunCommands.LAUNCHER_IN_PACKAGE))
                .isPresent();
        if (launched && !nodeArguments.isEmpty()) {
            program = Optional.of(nodeArguments.remove(0));
            executable = Optional.empty();
        }
        return new HarnessCommand(
                start,
                words.subList(0, 3),
                program,
                executable,
                recorded.isOfSystem(),
                cell.seed(),
                words.subList(3, words.size()),
                nodeArguments);
    }

    boolean isForMaelstrom(Supplier<List<String>> features) {
        if (isSystem || Workloads.isOnlyOurs(test.get(2)) || flags.contains("--scenario")) {
            return false;
        }
        return IntStream.range(0, flags.size())
                .filter(i -> flags.get(i).startsWith("--"))
                .allMatch(i -> TestOption.of(flags.get(i).substring(2)).stream()
                        .allMatch(option ->
                                option.isInMaelstrom(i + 1 < flags.size() ? flags.get(i + 1) : "", features)));
    }

    /** @param cell the directory of the cell */
    String onBench(Path cell) {
        List<String> node = new ArrayList<>();
        program.ifPresent(name -> node.addAll(List.of("--program", name)));
        executable.ifPresent(path -> node.addAll(List.of("--bin", path)));
        if (seed != null) {
            node.addAll(List.of("--seed", seed.toString()));
        }

        if (!isExecutableHere()) {
            return "";
        }
        Optional<String> direct = start.test(command(node, Optional.empty()));
        if (direct.isPresent()) {
            return direct.get();
        }
        return start.manifest().engine().equals("embedded") ? TestHints.replay(cell) : "";
    }

    /** Empty for a node with a directory of its own, for which Maelstrom has no flag. */
    String onMaelstrom() {
        String launcher = start.folder()
                .map(directory -> Launchers.seenFrom(directory, Launchers.NODE))
                .orElse(Launchers.NODE);
        Optional<String> path = executable.or(() -> program.map(name -> launcher));
        RecordedArguments command =
                start.relative(command(path.map(it -> List.of("--bin", it)).orElse(List.of()), program));
        return isExecutableHere()
                        && !flags.contains("--cwd")
                        && !command.hasHiddenValues()
                        && !command.passesPrivatePath(start.manifest())
                ? start.enter() + TestHints.maelstrom(StrictFlags.forMaelstrom(command.words()))
                : "";
    }

    /** Only the test, without its experiment. Empty unless it ran on the bench with one of our programs. */
    Optional<String> onBenchInImage() {
        if (program.isEmpty() || seed == null || !start.manifest().engine().equals("embedded")) {
            return Optional.empty();
        }
        List<String> node = List.of("--program", program.get(), "--seed", seed.toString());
        return Optional.of("docker run --rm --user \"$(id -u):$(id -g)\" -v \"$PWD:/work\" --entrypoint bench "
                + Launchers.shell(List.of(start.image())) + " "
                + Launchers.shell(
                        StrictFlags.forBench(command(node, Optional.empty()).words())));
    }

    /** Whether another executable's path existed not only in the container, or only during the run. */
    private boolean isExecutableHere() {
        List<String> node = executable.map(path -> List.of("--bin", path)).orElse(List.of());
        return executable
                        .filter(path -> path.startsWith(RerunCommands.FOLDER_IN_IMAGE))
                        .isEmpty()
                && !command(node, Optional.empty()).isNodeGone();
    }

    private RecordedArguments command(List<String> node, Optional<String> firstNodeArgument) {
        return new RecordedArguments(
                Stream.of(test, node, flags).flatMap(List::stream).toList(),
                Stream.concat(firstNodeArgument.stream(), nodeArguments.stream())
                        .toList());
    }
}
