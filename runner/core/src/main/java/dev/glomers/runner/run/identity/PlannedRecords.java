package dev.glomers.runner.run.identity;

import dev.glomers.bench.input.PlanFacts;
import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.input.secret.Checksum;
import dev.glomers.bench.process.program.InheritedVariables;
import dev.glomers.bench.support.Digest;
import dev.glomers.bench.support.PrivateChecksums;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.EngineVersion;
import dev.glomers.runner.archive.ShardKey;
import dev.glomers.runner.archive.TestList;
import dev.glomers.runner.archive.TestRecord;
import dev.glomers.runner.archive.TestRecord.Build;
import dev.glomers.runner.archive.TestRecord.Checks;
import dev.glomers.runner.archive.TestRecord.Machine;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.NodeSetup;
import dev.glomers.runner.experiment.NodeSpec;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.commons.codec.digest.DigestUtils;

/** Describes tests as far as they are known before their nodes run. */
public final class PlannedRecords {
    /** The only entry in the plan of a test that has no node. It says why. */
    public static final String NO_NODE = "the node";

    private static final List<String> SYSTEM = List.of("os.name", "os.version", "os.arch", "java.runtime.version");

    private PlannedRecords() {}

    /** @param tests those of all shards */
    public static TestList listOf(String source, List<Cell> tests) {
        ShardKey key = ShardKey.ofShell();
        SortedMap<String, TestList.Configuration> configurations = new TreeMap<>();
        Map<NodeSpec, String> nodes = new HashMap<>();
        for (Cell test : tests) {
            // The id itself may end with a hash, which also covers the number of the repeat.
            String id = CellGroup.idWithoutRepetition(test.planned().readableId(), test.parameters());
            String node = nodes.computeIfAbsent(test.node(), first -> key.seal(Digest.of(describeNode(test))));
            configurations.computeIfAbsent(
                    id,
                    first -> new TestList.Configuration(test.withoutRepetition().shownParameters(), node));
        }
        return new TestList(key.seal(Digest.of(source)), configurations);
    }

    /** Leaves out the interpreter, which may be elsewhere on the machine of another shard. */
    private static String describeNode(Cell test) {
        if (!(test.node() instanceof NodeSpec.Command command)) {
            return test.node().label();
        }
        FileNames names = FileNames.of(test);
        List<String> words = new ArrayList<>(command.arguments());
        Optional<NodeSetup.NodeBuild> build = command.workplace().flatMap(NodeSetup::build);
        // Whether a build has already made the file must not matter.
        words.add((build.isPresent() ? command.program() : command.mainFile()).toString());
        build.ifPresent(its -> {
            words.add(its.script());
            its.revision().map(NodeSetup.NodeBuild.Revision::commit).ifPresent(words::add);
        });
        words.replaceAll(word -> word.startsWith("/") ? names.nameOf(Path.of(word)) : word);
        return digestOfCommand(words);
    }

    /** It is private if the words have a credential. */
    private static String digestOfCommand(List<String> words) {
        String digest = DigestUtils.sha256Hex(String.join("\0", words));
        return PrivateChecksums.in(Checksum.ofCommand(words)).isPresent() ? PrivateChecksums.mark(digest) : digest;
    }

    static TestRecord ofTest(Cell cell, PreparedTest test, Engine engine, EngineVersion version, Checks checks) {
        ShardKey key = ShardKey.ofShell();
        PlanFacts plan = new PlanFacts(test);
        FileNames names = FileNames.of(cell);
        SortedMap<String, String> variables = new TreeMap<>();
        SortedMap<String, String> ofSession = new TreeMap<>();
        key.seal(plan.inheritedVariables())
                .forEach((name, digest) ->
                        (InheritedVariables.isOfSession(name) ? ofSession : variables).put(name, digest));
        List<String> launch = List.of(
                plan.digest(names::relocated),
                engine.conditions().toString(),
                names.relocated(String.join("\0", engine.argv(test))),
                cell.timeout().map(Duration::toString).orElse(""));
        return new TestRecord(
                key.seal(plan.settings(names.anchor(), names::relocated)),
                checks,
                buildOf(cell, key),
                variables,
                version,
                new TreeMap<>(),
                machine(key.seal(privateDigest(launch)), ofSession),
                List.of());
    }

    static TestRecord withoutNode(Cell cell, EngineVersion version, Checks checks) {
        return new TestRecord(
                new TreeMap<>(Map.of(NO_NODE, cell.node().label())),
                checks,
                Build.NONE,
                new TreeMap<>(),
                version,
                new TreeMap<>(),
                machine("", new TreeMap<>()),
                List.of());
    }

    static TestRecord ofFacts(List<String> facts) {
        return new TestRecord(
                new TreeMap<>(),
                Checks.NONE,
                Build.NONE,
                new TreeMap<>(),
                EngineVersion.NONE,
                new TreeMap<>(),
                machine(privateDigest(facts), new TreeMap<>()),
                List.of());
    }

    private static Machine machine(String launch, SortedMap<String, String> variables) {
        String system = SYSTEM.stream().map(System::getProperty).collect(Collectors.joining(" "));
        return new Machine(system, launch, variables, new TreeMap<>());
    }

    private static String privateDigest(List<String> facts) {
        return Digest.marked(PrivateChecksums.mark(DigestUtils.sha256Hex(String.join("\0", facts))));
    }

    /** A script and a variable may have a secret, but reports show the values of a matrix in any case. */
    private static Build buildOf(Cell cell, ShardKey key) {
        Optional<NodeSetup.Built> built = cell.setup().flatMap(NodeSetup::built);
        if (built.isEmpty()) {
            return Build.NONE;
        }
        NodeSetup.NodeBuild by = built.get().by();
        StringBuilder text = new StringBuilder(digestOfCommand(List.of(by.script())));
        SortedMap<String, String> shown = cell.shownParameters();
        cell.setup().orElseThrow().environment().forEach((name, value) -> {
            boolean isShown = value.equals(shown.get("env." + name));
            text.append(" " + name + "=" + (isShown ? value : privateDigest(List.of(value))));
        });
        String commit = by.revision().map(NodeSetup.NodeBuild.Revision::commit).orElse("");
        return new Build(key.seal(Digest.of(text.toString())), commit);
    }
}
