package dev.glomers.runner.report.command;

import dev.glomers.bench.input.compat.DisguisedNodes;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.process.program.DirectoryShell;
import dev.glomers.bench.sim.FaultModel;
import dev.glomers.bench.workload.Workloads;
import dev.glomers.checkers.text.Secret;
import dev.glomers.runner.archive.RunManifest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The arguments of a harness, as the record of a cell or of a hunt's failure has them. Printed commands start from these
 * and not from a plan, since Maelstrom and earlier releases stored none, and {@code glomers clean} removes it.
 *
 * @param flags {@code test -w WORKLOAD}, and all further words before {@code --}
 * @param ofNode the words after {@code --}
 */
record RecordedArguments(List<String> flags, List<String> ofNode) {
    /** Leaves out the fault model as long as it is the default. */
    static RecordedArguments of(List<String> argv) {
        int end = argv.indexOf("--");
        RecordedArguments all = end < 0
                ? new RecordedArguments(argv, List.of())
                : new RecordedArguments(argv.subList(0, end), argv.subList(end + 1, argv.size()));
        String model = "--" + TestOption.FAULT_MODEL.label();
        boolean isDefault = all.value(model).equals(Optional.of(FaultModel.LATEST.label())) && !all.has("--scenario");
        return isDefault ? all.without(model) : all;
    }

    List<String> words() {
        return ofNode.isEmpty()
                ? flags
                : Stream.of(flags, List.of("--"), ofNode).flatMap(List::stream).toList();
    }

    boolean has(String flag) {
        return flags.contains(flag);
    }

    Optional<String> value(String flag) {
        int index = flags.indexOf(flag);
        return index < 0 || index + 1 == flags.size() ? Optional.empty() : Optional.of(flags.get(index + 1));
    }

    /** The same arguments with a further flag that has no value. */
    RecordedArguments with(String flag) {
        return new RecordedArguments(
                Stream.concat(flags.stream(), Stream.of(flag)).toList(), ofNode);
    }

    /** The same arguments without a flag and its value. */
    RecordedArguments without(String flag) {
        List<String> rest = new ArrayList<>(flags);
        if (value(flag).isPresent()) {
            rest.subList(flags.indexOf(flag), flags.indexOf(flag) + 2).clear();
        }
        return new RecordedArguments(rest, ofNode);
    }

    /** The same arguments for a command that starts in this directory, or in a copy of it. */
    RecordedArguments relativeTo(Path directory) {
        String prefix = directory + "/";
        return new RecordedArguments(
                flags.stream()
                        .map(word -> word.startsWith(prefix) ? "./" + word.substring(prefix.length()) : word)
                        .toList(),
                ofNode);
    }

    /** Whether the node gets a path in the run's project or the user's home. It cannot be made relative, since the node runs elsewhere. */
    boolean passesPrivatePath(RunManifest run) {
        String words = String.join(" ", ofNode);
        return run.folder().filter(folder -> words.contains(folder + "/")).isPresent()
                || !run.privatePaths().shorten(words).equals(words);
    }

    /** Whether only the experiment has some values of the node. */
    boolean hasHiddenValues() {
        return ofNode.stream().anyMatch(Secret.REFERENCE.asPredicate());
    }

    boolean isOfProcesses() {
        return !has("--program");
    }

    boolean isOfSystem() {
        return has("--system")
                || value("--bin").filter(DisguisedNodes::isSystem).isPresent();
    }

    /** Whether the directory of the node existed only during the run, as that of a revision of Git does. */
    boolean isNodeGone() {
        Optional<Path> directory = value("--cwd").map(Path::of);
        if (value("--bin").equals(Optional.of(DirectoryShell.PROGRAM.toString())) && !ofNode.isEmpty()) {
            directory =
                    DisguisedNodes.behindShell(DirectoryShell.PROGRAM, ofNode).map(DisguisedNodes.Started::directory);
        }
        return directory.isPresent() && !Files.isDirectory(directory.get());
    }

    /** The arguments of {@code glomers test} for the same test. Empty for nodes that it takes only from files. */
    Optional<List<String>> forGlomers() {
        if (isOfSystem() || has("--cwd") || has("--env") || has("--nodes") || hasHiddenValues()) {
            return Optional.empty();
        }
        List<String> words = new ArrayList<>(without("--scenario").flags);
        Collections.replaceAll(words, "--bin", "--node");
        if (has("--scenario")) {
            words.add(1, value("--scenario").orElseThrow());
        } else if (words.size() > 2 && Workloads.builtInNames().contains(words.get(2))) {
            // A file keeps its -w, since it may be an experiment in which the workload is written out.
            words.remove("-w");
        }
        return Optional.of(new RecordedArguments(words, ofNode).words());
    }
}
