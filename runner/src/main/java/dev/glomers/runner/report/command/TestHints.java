package dev.glomers.runner.report.command;

import dev.glomers.bench.input.compat.DisguisedNodes;
import dev.glomers.bench.input.workload.WorkloadLoader;
import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.process.program.DirectoryShell;
import dev.glomers.bench.process.program.Launchers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Writes the commands of {@code glomers} that run, replay or shrink a single test. */
public final class TestHints {
    private TestHints() {}

    /** The shell command that replays a scenario or a stored test, wherever it is pasted. */
    public static String replay(Path path) {
        return command("replay", path, List.of());
    }

    /** The shell command that takes this path as its argument, wherever it is pasted. */
    public static String command(String name, Path path, List<String> flags) {
        List<String> words =
                new ArrayList<>(List.of(name, Launchers.argument(Path.of("").toAbsolutePath(), path)));
        words.addAll(flags);
        return Launchers.here(Launchers.GLOMERS, words);
    }

    /** Whether {@link #test} can convert these arguments. {@code glomers test} takes other nodes only from files. */
    static boolean canConvert(List<String> argv) {
        List<String> flags = argv.subList(0, argv.contains("--") ? argv.indexOf("--") : argv.size());
        return Collections.disjoint(flags, List.of("--system", "--cwd", "--env", "--nodes"))
                && value(flags, "--bin").filter(DisguisedNodes::isSystem).isEmpty();
    }

    /** Whether the directory of a test's node existed only during the run, as that of a revision of Git does. */
    static boolean isNodeGone(List<String> argv) {
        int end = argv.contains("--") ? argv.indexOf("--") : argv.size();
        List<String> flags = argv.subList(0, end);
        Optional<Path> directory = value(flags, "--cwd").map(Path::of);
        if (end < argv.size() && value(flags, "--bin").equals(Optional.of(DirectoryShell.PROGRAM.toString()))) {
            Launch.AsProcess shell = Launch.process(DirectoryShell.PROGRAM, argv.subList(end + 1, argv.size()));
            directory = DisguisedNodes.withoutShell(shell).directory();
        }
        return directory.isPresent() && !Files.isDirectory(directory.get());
    }

    private static Optional<String> value(List<String> flags, String flag) {
        int index = flags.indexOf(flag);
        return index < 0 || index + 1 == flags.size() ? Optional.empty() : Optional.of(flags.get(index + 1));
    }

    /**
     * Converts the arguments of a harness, which are Maelstrom's, to those of {@code glomers test} for the same test.
     *
     * @param argv {@code test -w WORKLOAD}, then flags, and perhaps the node's arguments after {@code --}
     */
    static List<String> test(List<String> argv) {
        int end = argv.contains("--") ? argv.indexOf("--") : argv.size();
        List<String> words = new ArrayList<>(argv.subList(0, end));
        words.replaceAll(word -> word.equals("--bin") ? "--node" : word);
        int scenario = words.indexOf("--scenario");
        if (scenario >= 0) {
            words.remove(scenario);
            words.add(1, words.remove(scenario));
        } else if (words.size() > 2 && WorkloadLoader.names().contains(words.get(2))) {
            // A file keeps its -w, since it may be an experiment in which the workload is written out.
            words.remove("-w");
        }
        words.addAll(argv.subList(end, argv.size()));
        return words;
    }
}
