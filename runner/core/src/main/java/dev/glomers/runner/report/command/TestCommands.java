package dev.glomers.runner.report.command;

import static dev.glomers.runner.report.command.RunInvocation.add;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.process.program.Launchers;
import dev.glomers.bench.workload.Workloads;
import dev.glomers.checkers.text.Secret;
import dev.glomers.runner.archive.RecordedTest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Writes the commands that run a test without its experiment. There is none if it would not work in a copy of the project. */
record TestCommands(RecordedTest test, RunInvocation start) {
    /** The command {@code glomers test}, with further flags. */
    Optional<String> onSimulator(String... more) {
        return forSimulator(more).map(words -> start.enter() + TestHints.glomers(start.folder(), words));
    }

    /** The arguments of that command. */
    Optional<List<String>> forSimulator(String... more) {
        if (!fitsIntoFlags() || test.nodeIds().isPresent()) {
            return Optional.empty();
        }
        List<String> words = new ArrayList<>(List.of("test"));
        test.scenario().ifPresent(words::add);
        // A file keeps its -w, since it may be an experiment in which the workload is written out.
        if (test.scenario().isPresent() || !Workloads.builtInNames().contains(test.workload())) {
            words.add("-w");
        }
        words.add(test.workload());
        if (test.node() instanceof RecordedTest.Example example) {
            Collections.addAll(words, "--program", example.name());
        } else if (test.node() instanceof RecordedTest.Executable executable) {
            Collections.addAll(words, "--node", executable.path());
        }
        add(words, "--seed", test.seed());
        add(words, "--clock", test.clock());
        add(words, test.options());
        Collections.addAll(words, more);
        return Optional.of(withArguments(words, test.arguments()));
    }

    /** The command for Maelstrom's own script. */
    Optional<String> onMaelstrom() {
        if (!fitsIntoFlags()) {
            return Optional.empty();
        }
        List<String> words = new ArrayList<>(List.of("test", "-w", test.workload(), "--bin"));
        List<String> arguments = new ArrayList<>(test.arguments());
        if (test.node() instanceof RecordedTest.Example example) {
            words.add(start.folder()
                    .map(folder -> Launchers.seenFrom(folder, Launchers.NODE))
                    .orElse(Launchers.NODE));
            arguments.add(0, example.name());
        } else if (test.node() instanceof RecordedTest.Executable executable) {
            words.add(executable.path());
        }
        add(words, "--nodes", test.nodeIds());
        Map<TestOption, String> options = new LinkedHashMap<>(test.options());
        // Maelstrom has no strict checks to turn on or off.
        options.remove(TestOption.STRICT);
        add(words, options);
        return Optional.of(start.enter() + TestHints.maelstrom(withArguments(words, arguments)));
    }

    /** Whether the node's files are where the record says. */
    boolean isNodeHere() {
        return !test.hasContainerPaths() && !test.isNodeGone();
    }

    /** Only an experiment or a plan can give a node a directory, variables or secrets. */
    private boolean fitsIntoFlags() {
        boolean isPlain = test.node() instanceof RecordedTest.Example
                || (test.node() instanceof RecordedTest.Executable executable
                        && executable.directory().isEmpty()
                        && !executable.hasVariables());
        return isPlain
                && isNodeHere()
                && test.arguments().stream().noneMatch(Secret.REFERENCE.asPredicate())
                && !passesPrivatePath();
    }

    /** Whether the node gets a path in the project or the user's home. It cannot be made relative, since the node runs elsewhere. */
    private boolean passesPrivatePath() {
        String words = String.join(" ", test.arguments());
        boolean isOfProject = start.manifest()
                .folder()
                .filter(folder -> words.contains(folder + "/"))
                .isPresent();
        return isOfProject || !start.manifest().privatePaths().shorten(words).equals(words);
    }

    private List<String> withArguments(List<String> flags, List<String> arguments) {
        List<String> words = new ArrayList<>(flags);
        words.replaceAll(start::relative);
        if (!arguments.isEmpty()) {
            words.add("--");
            words.addAll(arguments);
        }
        return words;
    }
}
