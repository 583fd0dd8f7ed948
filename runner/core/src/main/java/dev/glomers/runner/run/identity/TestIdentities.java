package dev.glomers.runner.run.identity;

import dev.glomers.bench.input.PlanFacts;
import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.input.ProjectRoot;
import dev.glomers.bench.input.secret.Checksum;
import dev.glomers.bench.process.cache.UsedFiles;
import dev.glomers.bench.process.os.OwnedDirectories;
import dev.glomers.bench.process.program.InheritedVariables;
import dev.glomers.bench.support.Digest;
import dev.glomers.runner.archive.Identity;
import dev.glomers.runner.archive.RunIdentity;
import dev.glomers.runner.archive.RunManifest;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.NodeSetup;
import dev.glomers.runner.experiment.NodeSpec;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Makes the {@link Identity} of each test of one run or hunt, and compares those of earlier tests with the present. */
public final class TestIdentities {
    /** No path ever has this state, so such a test fits no other. */
    private static final String CHANGED_MEANWHILE = "changed while the test ran";

    /** The setting that says why a test had no node. */
    private static final String NO_NODE = "the node";

    private final SortedMap<String, String> conditions;
    private final Engine engine;
    private final Path directory;
    private final FileStates states = new FileStates();

    /** @param directory that of the run or hunt, in which the tests keep their own files */
    public TestIdentities(RunManifest run, Engine engine, Path directory) {
        this.conditions = RunIdentity.conditions(run);
        this.engine = engine;
        this.directory = directory.toAbsolutePath().normalize();
    }

    /**
     * A test as it is planned.
     *
     * @param cell its node is built, or else missing
     * @param task the first try; empty if the node is missing
     * @param flags the flags of the command that can change its result, with their values
     */
    public record Planned(Cell cell, Optional<PreparedTest> task, Map<String, String> flags) {}

    /** The identity of a test that began at this time, and has ended. */
    public Identity of(Planned test, UsedFiles used, Instant start) {
        if (test.task().isEmpty()) {
            return withFiles(test, new TreeMap<>(), List.of());
        }
        FileNames names = FileNames.of(test.cell());
        UsedPaths paths = new UsedPaths(used, path -> isTemporary(path) || names.isOfCheckout(path));
        PlanFacts plan = new PlanFacts(test.task().get());
        List<Path> inputs = new ArrayList<>(paths.inputs(mainFile(test.cell())));
        plan.workloadJar().ifPresent(inputs::add);
        List<String> unseen =
                unseen(test.cell(), paths.written().stream().map(names::nameOf).toList());
        boolean isWatched = used.isComplete() && !used.all().isEmpty() && !plan.hasImages();
        if (test.cell().node().hasProcesses() && !isWatched) {
            plan.probableFiles().stream()
                    .filter(file -> !names.isOfCheckout(file) && !isExperiment(file, test.cell()))
                    .forEach(inputs::add);
            unseen.add("The tracer has not watched all nodes, so only the files near their programs are known.");
        }
        SortedMap<String, String> files = new TreeMap<>();
        for (Path input : inputs) {
            String state = states.of(input);
            if (!UsedFiles.hasChangedSince(input, start)) {
                files.put(names.nameOf(input), state);
            } else if (paths.written().isEmpty()) {
                // Nodes that write may have moved the file here themselves. These have not.
                files.put(names.nameOf(input), CHANGED_MEANWHILE);
            }
        }
        return withFiles(test, files, unseen);
    }

    /** The identity of a test whose known result depends on these paths, and on nothing unseen. */
    public Identity ofKnown(Planned test, List<Path> inputs) {
        FileNames names = FileNames.of(test.cell());
        SortedMap<String, String> files = new TreeMap<>();
        inputs.stream()
                .filter(input -> !names.isOfCheckout(input))
                .forEach(input -> files.put(names.nameOf(input), states.of(input)));
        return withFiles(test, files, unseen(test.cell(), List.of()));
    }

    private boolean isTemporary(Path path) {
        return path.startsWith(directory) || OwnedDirectories.contain(path);
    }

    private static Optional<Path> mainFile(Cell cell) {
        return cell.node() instanceof NodeSpec.Command command ? Optional.of(command.mainFile()) : Optional.empty();
    }

    /** The plan has all that the experiment says about this test. */
    private static boolean isExperiment(Path file, Cell cell) {
        return ProjectRoot.withoutLinks(cell.experiment()).equals(ProjectRoot.withoutLinks(file));
    }

    private List<String> unseen(Cell cell, List<String> written) {
        List<String> unseen = new ArrayList<>();
        if (!written.isEmpty()) {
            unseen.add("The nodes write files, such as " + written.get(0) + ", whose earlier content is not known.");
        }
        if (cell.setup()
                .flatMap(NodeSetup::built)
                .flatMap(NodeSetup.Built::checkout)
                .isPresent()) {
            unseen.add("A commit stands for the files of its checkout, and for what the build has made of them.");
        }
        if (cell.node().hasProcesses() && engine.passesVariables() && !engine.isVirtual(true)) {
            unseen.add("The nodes inherit all variables, of which only those that they probably read are known.");
        }
        return unseen;
    }

    /** Names what differs between the record of an earlier test, and what the same test would depend on now. */
    public List<String> changesSince(Identity recorded, Planned test) {
        FileNames names = FileNames.of(test.cell());
        SortedMap<String, String> files = new TreeMap<>(recorded.files());
        files.replaceAll((name, before) -> states.of(names.pathOf(name)));
        Identity now = withFiles(test, files, List.of());
        // The plans of a node and of no node differ in everything.
        return test.task().isEmpty() == recorded.settings().containsKey(NO_NODE)
                ? recorded.differences(now)
                : List.of(
                        test.cell().node() instanceof NodeSpec.Missing missing
                                ? missing.why()
                                : "the node was " + recorded.settings().get(NO_NODE) + ", and is there now");
    }

    private Identity withFiles(Planned test, SortedMap<String, String> files, List<String> unseen) {
        SortedMap<String, String> settings = new TreeMap<>(conditions);
        settings.putAll(test.flags());
        SortedMap<String, String> inherited = new TreeMap<>();
        if (test.task().isEmpty()) {
            settings.put(NO_NODE, test.cell().node().label());
            return new Identity(settings, inherited, files, unseen);
        }
        PlanFacts plan = new PlanFacts(test.task().get());
        FileNames names = FileNames.of(test.cell());
        settings.putAll(plan.settings(names.anchor(), names::relocated));
        test.cell().setup().flatMap(NodeSetup::built).ifPresent(built -> {
            settings.put(Identity.BUILD, buildOf(built, test.cell().setup().orElseThrow()));
            built.by().revision().ifPresent(revision -> settings.put("the commit of the node", revision.commit()));
        });
        if (engine.passesVariables()) {
            plan.inheritedVariables().forEach((name, checksum) -> {
                if (InheritedVariables.isOfSession(name)) {
                    settings.put(Identity.INHERITED + name, checksum);
                } else {
                    inherited.put(name, checksum);
                }
            });
        }
        return new Identity(settings, inherited, files, unseen);
    }

    /** A script and a variable may have a secret. */
    private static String buildOf(NodeSetup.Built built, NodeSetup setup) {
        StringBuilder checksums =
                new StringBuilder(Checksum.ofCommand(List.of(built.by().script())));
        setup.environment().forEach((name, value) -> checksums.append(" " + name + "=" + Checksum.ofSecret(value)));
        return Digest.of(checksums.toString());
    }
}
