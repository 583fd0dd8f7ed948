package dev.glomers.runner.archive;

import dev.glomers.bench.input.PlanFacts;
import dev.glomers.bench.support.PrivateChecksums;
import dev.glomers.runner.support.SystemFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Collects the identities of the tests of several shards, to find a file or a variable in which two shards differ. Shards
 * may run on different machines, so the operating system's files and the user's session do not count.
 */
public final class ShardInputs {
    /** By the build and the name of each file, its state in the first shard that has used it. */
    private final Map<String, SortedMap<String, String>> files = new LinkedHashMap<>();

    /** By the command of each node, its variables in the first shard that has run it. */
    private final Map<String, SortedMap<String, String>> variables = new LinkedHashMap<>();

    /** The builds that the shards have made for this comparison. Their records have files that no test reads. */
    private final List<Identity> references = new ArrayList<>();

    /** The directory for the identity of a build that a shard makes for a test of another shard. */
    public static Path referenceIn(Path shard, String id) {
        return shard.resolve("builds").resolve(id);
    }

    /** Adds the tests of a shard, and names what differs from the earlier shards. */
    List<String> add(Path directory, RunManifest shard) {
        List<Identity> tests = shard.plan().stream()
                .flatMap(cell -> identityIn(Archive.cellFolder(directory, cell.id()), cell.id()).stream())
                .toList();
        Set<String> differences = new LinkedHashSet<>();
        for (Identity test : tests) {
            Identity earlier = inputs(variables.getOrDefault(command(test), test.inherited()), filesOfBuild(test));
            differences.addAll(earlier.differences(inputs(test.inherited(), test.files())));
        }
        for (Identity test : tests) {
            variables.putIfAbsent(command(test), test.inherited());
            test.files().forEach((name, state) -> {
                if (!SystemFiles.include(Path.of(name))) {
                    filesOfBuild(test).putIfAbsent(name, state);
                }
            });
        }
        Objects.requireNonNull(shard.shard()).whole().stream()
                .flatMap(id -> identityIn(referenceIn(directory, id), id).stream())
                .forEach(references::add);
        // A reference counts once, for the first shard with which it can be compared.
        for (Identity reference : List.copyOf(references)) {
            List<String> changes = inputs(new TreeMap<>(), filesOfBuild(reference))
                    .differences(inputs(new TreeMap<>(), reference.files()));
            if (differences.addAll(changes)) {
                references.remove(reference);
            }
        }
        return List.copyOf(differences);
    }

    /** Without its private checksums, a build cannot be told from one with other variables, except by its configuration. */
    private static Optional<Identity> identityIn(Path directory, String id) {
        return Identity.in(directory).map(test -> {
            SortedMap<String, String> settings = new TreeMap<>(test.settings());
            String configuration = id.replaceAll("(^|,)(repeat|seed)=[^,]*", "");
            settings.computeIfPresent(
                    Identity.BUILD,
                    (key, build) -> PrivateChecksums.areLeftOutOf(build) ? build + configuration : build);
            return new Identity(settings, test.inherited(), test.files(), test.unseen());
        });
    }

    private SortedMap<String, String> filesOfBuild(Identity test) {
        return files.computeIfAbsent(test.settings().getOrDefault(Identity.BUILD, ""), first -> new TreeMap<>());
    }

    private static String command(Identity test) {
        return test.settings().getOrDefault(PlanFacts.COMMAND, "")
                + test.settings().getOrDefault(Identity.BUILD, "");
    }

    private static Identity inputs(SortedMap<String, String> inherited, SortedMap<String, String> files) {
        return new Identity(new TreeMap<>(), inherited, files, List.of());
    }
}
