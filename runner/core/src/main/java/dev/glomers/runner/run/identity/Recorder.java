package dev.glomers.runner.run.identity;

import static dev.glomers.bench.support.Copy.copy;
import static dev.glomers.bench.support.Copy.set;

import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.process.cache.UsedFiles;
import dev.glomers.bench.process.os.OwnedDirectories;
import dev.glomers.bench.support.RunScope;
import dev.glomers.runner.archive.EngineVersion;
import dev.glomers.runner.archive.RecordChanges;
import dev.glomers.runner.archive.ShardKey;
import dev.glomers.runner.archive.TestRecord;
import dev.glomers.runner.archive.TestRecord.Checks;
import dev.glomers.runner.archive.TestRecord.Gap;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.support.SystemFiles;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Completes the record of one test with the files that its nodes have used, and says what has changed since an earlier record.
 */
public final class Recorder {
    /** No path ever has this state, so such a record fits no other. */
    private static final String CHANGED_MEANWHILE = "changed while the test ran";

    private static final RunScope.Key<FileStates> STATES = new RunScope.Key<>(FileStates::new);

    private final TestRecord planned;
    private final FileNames names;
    private final NodeFiles nodes;
    private final ShardKey key = ShardKey.ofShell();

    private Recorder(TestRecord planned, FileNames names, NodeFiles nodes) {
        this.planned = planned;
        this.names = names;
        this.nodes = nodes;
    }

    /** For a test whose node is built. */
    public static Recorder of(Cell cell, PreparedTest test, Engine engine, EngineVersion version, Checks checks) {
        FileNames names = FileNames.of(cell);
        return new Recorder(
                PlannedRecords.ofTest(cell, test, engine, version, checks), names, NodeFiles.of(cell, test, engine));
    }

    /** For a test whose node is missing. */
    public static Recorder withoutNode(Cell cell, EngineVersion version, Checks checks) {
        return new Recorder(PlannedRecords.withoutNode(cell, version, checks), FileNames.of(cell), NodeFiles.NONE);
    }

    /** For work whose result depends only on these texts. */
    public static Recorder ofFacts(List<String> facts) {
        return new Recorder(PlannedRecords.ofFacts(facts), FileNames.absolute(Optional.empty()), NodeFiles.NONE);
    }

    static Recorder ofProbe(Launch.AsProcess program, String request, Optional<Path> checkout) {
        FileNames names = FileNames.absolute(checkout);
        List<String> facts = List.of(
                names.relocated(program.toString()),
                program.command().inheritedVariables().toString(),
                request);
        return new Recorder(PlannedRecords.ofFacts(facts), names, NodeFiles.of(program));
    }

    /** All that is known before the nodes run. */
    public TestRecord planned() {
        return planned;
    }

    public boolean hasProcesses() {
        return !nodes.processes().isEmpty();
    }

    public Recorder with(Checks checks) {
        return new Recorder(copy(planned, set(TestRecord::checks).to(checks)), names, nodes);
    }

    /**
     * The same test under the names that it has in any experiment. Its record needs no plan, whose paths are relative to the
     * experiment, since the digest of its launch covers the whole plan.
     */
    Recorder forAnyExperiment() {
        return new Recorder(copy(planned, set(TestRecord::plan).to(new TreeMap<>())), names.absolute(), nodes);
    }

    /** Whether the tracer lists the files of all nodes, if the test runs in virtual time. */
    public boolean canBeWatched() {
        return !nodes.hasImages() && !nodes.hasJavaWorkload();
    }

    /**
     * The paths on which a test has depended.
     *
     * @param start when its nodes began
     */
    public record Inputs(List<Path> paths, List<Gap> gaps, Instant start) {}

    /** @param own the directory in which the test has kept its own files, unless that is a temporary one */
    public Inputs inputs(UsedFiles used, Instant start, Optional<Path> own) {
        Optional<Path> ownFiles =
                own.map(directory -> directory.toAbsolutePath().normalize());
        UsedPaths observed = new UsedPaths(
                used,
                path -> !names.isInCheckout(path)
                        && (ownFiles.filter(path::startsWith).isPresent()
                                || names.leadsToCheckout(path)
                                || OwnedDirectories.contain(path)));
        SortedSet<Path> paths = new TreeSet<>(observed.inputs(nodes.mainFile()));
        List<Gap> gaps = new ArrayList<>(nodes.addUnwatched(used, paths));
        if (!observed.written().isEmpty()) {
            gaps.add(Gap.WRITTEN_FILES);
        }
        return new Inputs(List.copyOf(paths), gaps, start);
    }

    /** The complete record, with the present state of these inputs. */
    public TestRecord recordOf(Inputs inputs) {
        SortedMap<String, String> own = new TreeMap<>();
        SortedMap<String, String> ofMachine = new TreeMap<>();
        Predicate<Path> isOwn = nodes.ownFiles();
        for (Path path : inputs.paths()) {
            String name = names.nameOf(path);
            boolean isOfSystem = SystemFiles.include(path) && !names.isInCheckout(path);
            if (isOfSystem) {
                ofMachine.put(name, checked(state(path), path, inputs));
            }
            if (!isOfSystem || !name.startsWith("/") || isOwn.test(path)) {
                own.put(name, checked(state(path), path, inputs));
            }
        }
        return planned.withFiles(own, ofMachine, inputs.gaps());
    }

    /** Only a check after the reading shows that this is the state that the nodes have seen. */
    private static String checked(String state, Path path, Inputs inputs) {
        return UsedFiles.hasChangedSince(path, inputs.start()) ? CHANGED_MEANWHILE : state;
    }

    /** The paths that a record of this test names. */
    public List<Path> pathsOf(TestRecord recorded) {
        return Stream.of(recorded.files(), recorded.machine().files())
                .flatMap(files -> files.keySet().stream())
                .map(names::pathOf)
                .distinct()
                .toList();
    }

    /** What keeps an earlier result from being that of this test. Reuse and resuming both ask here. */
    public RecordChanges changesSince(TestRecord recorded) {
        SortedMap<String, String> own = new TreeMap<>(recorded.files());
        own.replaceAll((name, before) -> stateOf(name));
        SortedMap<String, String> ofMachine = new TreeMap<>(recorded.machine().files());
        ofMachine.replaceAll((name, before) -> stateOf(name));
        return recorded.changes(planned.withFiles(own, ofMachine, List.of()));
    }

    private String stateOf(String name) {
        try {
            return state(names.pathOf(name));
        } catch (InvalidPathException e) {
            return "no path";
        }
    }

    private String state(Path path) {
        return key.seal(names.relocated(STATES.current().of(path)));
    }
}
