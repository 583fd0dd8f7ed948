package dev.glomers.runner.cli.machine;

import dev.glomers.bench.process.program.ProgramFile;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.NodeSetup;
import dev.glomers.runner.experiment.NodeSpec;
import dev.glomers.runner.programs.files.InterpreterCommand;
import dev.glomers.runner.support.UserError;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * Finds what nodes need and an image lacks, such as {@code python3}, before the first test.
 *
 * @param image names the image in a sentence
 * @param build the command that builds the image with the usual languages
 * @param hasModule whether a Python of the image finds a module
 */
record ImageLanguages(String image, String build, Predicate<String> hasProgram, BiPredicate<String, String> hasModule) {
    /** What {@code image build --languages} installs. */
    private static final Set<String> OF_IMAGE_BUILD =
            Set.of("python3", "ruby", "node", "nodejs", "elixir", "erl", "escript");

    // shell: these names are compared, and none is started
    private static final Set<String> IN_EVERY_IMAGE = Set.of("sh", "/bin/sh", "env");

    private static final String OWN_IMAGE = "add its package with docker build --build-arg PACKAGES=NAME, or see"
            + " docs/experiments.md, which shows how to build an image that has it";

    /**
     * A warning for each thing that is missing.
     *
     * @throws UserError if no cell can run
     */
    List<String> check(List<Cell> cells) {
        // Each question starts a container.
        Map<String, Boolean> answers = new TreeMap<>();
        Predicate<String> has = program -> answers.computeIfAbsent(program, hasProgram::test);
        BiPredicate<String, String> finds = (python, module) ->
                answers.computeIfAbsent(python + " -m " + module, any -> hasModule.test(python, module));
        List<String> sentences = new ArrayList<>();
        Map<Optional<String>, List<Cell>> byLack = CellGroup.by(
                cells,
                cell -> cell.node() instanceof NodeSpec.Command node ? lack(node, has, finds) : Optional.empty());
        byLack.forEach((lack, failing) -> lack.ifPresent(text -> sentences.add(
                Terminal.printable(label((NodeSpec.Command) failing.get(0).node()) + " needs " + text))));
        if (!cells.isEmpty() && !byLack.containsKey(Optional.<String>empty())) {
            throw UserError.ofMachine(
                    String.join("\n", sentences) + "\n    or run it on this machine, with --engine simulator");
        }
        return sentences.stream().map(text -> "Warning: " + text).toList();
    }

    /** The first thing that the image lacks for this node, with the fix. */
    private Optional<String> lack(NodeSpec.Command node, Predicate<String> has, BiPredicate<String, String> finds) {
        Optional<InterpreterCommand> interpreted = interpreted(node);
        for (String program : interpreted.map(InterpreterCommand::programs).orElseGet(() -> programs(node))) {
            if (!IN_EVERY_IMAGE.contains(program) && !has.test(program)) {
                boolean isKnown = OF_IMAGE_BUILD.contains(program.substring(program.lastIndexOf('/') + 1));
                return Optional.of(
                        program + ", which is not in " + image + "; " + (isKnown ? "add it with " + build : OWN_IMAGE));
            }
        }
        // A node's own environment can say where its modules are.
        boolean hasEnvironment =
                node.workplace().filter(setup -> !setup.environment().isEmpty()).isPresent();
        return interpreted
                .filter(command -> !hasEnvironment && command.programs().size() == 1 && !command.hasOwnModule())
                .flatMap(command -> command.module()
                        .filter(module -> !finds.test(command.programs().get(0), module)))
                .map(module -> "the module " + module + ", which is neither in the node's directory nor in " + image
                        + "; " + OWN_IMAGE);
    }

    private static Optional<InterpreterCommand> interpreted(NodeSpec.Command node) {
        return InterpreterCommand.of(
                node.executable(), node.arguments(), node.workplace().map(NodeSetup::folder));
    }

    /** A program from the PATH, or the interpreter in the first line of a script. */
    private static List<String> programs(NodeSpec.Command node) {
        return node.isName()
                ? List.of(node.executable().toString())
                : node.file().flatMap(file -> new ProgramFile(file).language()).stream()
                        .toList();
    }

    private static String label(NodeSpec.Command node) {
        return interpreted(node)
                .map(command -> command.script()
                        .map(script -> String.valueOf(script.getFileName()))
                        .orElse("the node"))
                .orElseGet(node::label);
    }
}
