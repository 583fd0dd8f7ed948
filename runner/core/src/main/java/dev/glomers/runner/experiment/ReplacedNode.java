package dev.glomers.runner.experiment;

import static dev.glomers.bench.support.Copy.copy;
import static dev.glomers.bench.support.Copy.set;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Decides what a cell keeps if {@code --node} gives it another node. Variables and {@code args} that were written for a
 * program of the user go to the new one. Those of example nodes and services mean nothing to it, and neither does the way in
 * which the old program was built and started.
 */
public record ReplacedNode(Cell original, NodeSpec node) {
    private static final String COMMAND = "command";

    Cell cell() {
        List<String> id = new ArrayList<>(List.of(original.id().split(",", -1)));
        SortedMap<String, String> parameters = new TreeMap<>();
        List<String> arguments = new ArrayList<>();
        original.parameters().forEach((name, value) -> {
            if (!isKept(name)) {
                // If it varies, the id has it.
                id.remove(name + "=" + value);
                return;
            }
            parameters.put(name, value);
            if (isArgument(name)) {
                arguments.addAll(List.of(flagOf(name), value));
            }
        });
        List<String> words = new ArrayList<>(List.of(node.label()));
        words.addAll(node.arguments());
        parameters.put(COMMAND, String.join(" ", words));
        SortedMap<String, String> variables = new TreeMap<>();
        setup().ifPresent(setup ->
                setup.environment().forEach((name, value) -> variables.put(Tunable.ENVIRONMENT_PREFIX + name, value)));
        return copy(
                original,
                set(Cell::id).to(id.isEmpty() ? original.workload() : String.join(",", id)),
                set(Cell::node).to(Tunable.set(node.withMoreArguments(arguments), variables)),
                set(Cell::parameters).to(parameters));
    }

    /** The axes that the cell loses, as in "the axis strategy". */
    public List<String> droppedAxes() {
        return original.parameters().keySet().stream()
                .filter(name -> !isKept(name) && original.varies(name))
                .map(name -> "the axis " + name)
                .toList();
    }

    /** Everything else that the cell loses, besides the program itself. */
    public List<String> droppedSettings() {
        List<String> dropped = new ArrayList<>();
        original.parameters().keySet().stream()
                .filter(name -> isArgument(name) && !isKept(name) && !original.varies(name))
                .forEach(name -> dropped.add("the argument " + name));
        if (original.node() instanceof NodeSpec.Services) {
            dropped.add("the services");
        }
        if (original.node() instanceof NodeSpec.Command command) {
            Optional<Path> script =
                    command.ownFile().filter(file -> !command.file().equals(Optional.of(file)));
            long named = original.parameters().keySet().stream()
                    .filter(this::isArgument)
                    .count();
            if (command.arguments().size() > 2 * named + (script.isPresent() ? 1 : 0)) {
                dropped.add("the arguments in the key command");
            }
            setup().flatMap(NodeSetup::build).ifPresent(build -> {
                build.revision().ifPresent(any -> dropped.add("the key git"));
                if (build.hasOwnScript()) {
                    dropped.add("the key build");
                }
            });
            setup().map(NodeSetup::folder)
                    .filter(folder ->
                            !folder.equals(original.experiment().normalize().resolveSibling("")))
                    .filter(folder -> command.ownFile().stream().noneMatch(file -> folder.equals(file.getParent())))
                    .ifPresent(any -> dropped.add("the key cwd"));
        }
        return dropped;
    }

    private Optional<NodeSetup> setup() {
        return original.node() instanceof NodeSpec.Command command ? command.workplace() : Optional.empty();
    }

    private boolean isKept(String parameter) {
        if (!isArgument(parameter)) {
            return !parameter.equals(COMMAND) && !parameter.equals(Parameters.PROGRAM);
        }
        boolean isForUser = original.node() instanceof NodeSpec.Command || original.node() instanceof NodeSpec.Missing;
        // The flag's own arguments win over fixed ones, as flags do everywhere.
        return isForUser && (original.varies(parameter) || !node.arguments().contains(flagOf(parameter)));
    }

    private boolean isArgument(String parameter) {
        return Parameters.named(parameter).isArgument()
                && !original.options().containsKey(parameter)
                && !List.of(COMMAND, "seed", "repeat").contains(parameter);
    }

    private static String flagOf(String parameter) {
        return "--" + Parameters.named(parameter).bare();
    }
}
