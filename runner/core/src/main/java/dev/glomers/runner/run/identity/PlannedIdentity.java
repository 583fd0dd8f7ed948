package dev.glomers.runner.run.identity;

import dev.glomers.bench.input.secret.Checksum;
import dev.glomers.bench.support.Digest;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.Identity;
import dev.glomers.runner.archive.RunIdentity;
import dev.glomers.runner.archive.RunManifest;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.NodeSetup;
import dev.glomers.runner.experiment.NodeSetup.NodeBuild;
import dev.glomers.runner.experiment.NodeSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** The identity of a whole run or hunt. It is the same for all shards, and for any number of repeats. */
public final class PlannedIdentity {
    private static final String NODES = "the choice of nodes (--node, --build or --revision)";

    private PlannedIdentity() {}

    /**
     * @param cells those of all shards
     * @param flags the flags of the command that can change results, with their values
     */
    public static Identity of(RunManifest run, List<Cell> cells, Map<String, String> flags) {
        SortedMap<String, SortedSet<String>> values = new TreeMap<>();
        Map<NodeSpec, String> nodes = new LinkedHashMap<>();
        for (List<Cell> repeats : CellGroup.by(
                        cells, cell -> CellGroup.idWithoutRepetition(cell.id(), cell.parameters()))
                .values()) {
            Cell first = repeats.get(0).withoutRepetition();
            first.shownParameters()
                    .forEach((name, value) ->
                            values.computeIfAbsent(name, any -> new TreeSet<>()).add(value));
            nodes.computeIfAbsent(first.node(), any -> describeNode(first));
        }
        SortedMap<String, String> settings = new TreeMap<>();
        values.forEach((name, all) -> settings.put(name, String.join(", ", all)));
        settings.putAll(RunIdentity.settings(run));
        settings.putAll(flags);
        settings.put(NODES, Digest.of(String.join("\n", nodes.values())));
        return Identity.ofSettings(settings);
    }

    /** Leaves out the interpreter, which may be elsewhere on the machine of another shard. */
    private static String describeNode(Cell cell) {
        if (!(cell.node() instanceof NodeSpec.Command command)) {
            return cell.node().label();
        }
        FileNames names = FileNames.of(cell);
        List<String> words = new ArrayList<>(command.arguments());
        // Whether a build has already made the file must not matter.
        boolean isBuiltLater = command.workplace().flatMap(NodeSetup::build).isPresent();
        words.add((isBuiltLater ? command.program() : command.mainFile()).toString());
        command.workplace().flatMap(NodeSetup::build).ifPresent(build -> {
            words.add(build.script());
            build.revision().map(NodeBuild.Revision::commit).ifPresent(words::add);
        });
        words.replaceAll(word -> word.startsWith("/") ? names.nameOf(Path.of(word)) : word);
        return Checksum.ofCommand(words);
    }
}
