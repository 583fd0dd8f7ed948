package dev.glomers.runner.run;

import dev.glomers.bench.process.os.HostCommands;
import dev.glomers.bench.process.os.TemporaryDirectory;
import dev.glomers.bench.process.program.ProgramFile;
import dev.glomers.runner.archive.ArchiveException;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.NodeSetup;
import dev.glomers.runner.experiment.NodeSetup.NodeBuild;
import dev.glomers.runner.experiment.NodeSpec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Builds nodes one after the other, perhaps at a revision, with the output in {@code builds/<node>.log}. Leaves no
 * processes behind.
 */
public final class NodeBuilds implements AutoCloseable {
    /**
     * With {@code skip}, nodes count as built. A container that reproduces a cell has no compiler, and can't write to
     * the node.
     */
    private static final String BUILDS_VARIABLE = "GLOMERS_BUILDS";

    private final Path directory;
    private final Consumer<SortedMap<String, String>> provenance;
    private final StopSwitch stopSwitch;
    private final Consumer<RunEvent> events;
    private @Nullable Path scratch;

    /** For builds that belong to no run. The directory gets their logs. */
    public NodeBuilds(Path directory, Consumer<RunEvent> events) {
        this(directory, facts -> {}, new StopSwitch(), events);
    }

    /** @param provenance gets facts about the built nodes */
    NodeBuilds(
            Path directory,
            Consumer<SortedMap<String, String>> provenance,
            StopSwitch stopSwitch,
            Consumer<RunEvent> events) {
        this.directory = directory;
        this.provenance = provenance;
        this.stopSwitch = stopSwitch;
        this.events = events;
    }

    /** @param why why the build failed, with its last output; empty if it didn't fail */
    private record Built(Path folder, Optional<String> why) {}

    /** Returns the cells with the built nodes. If a build fails, the node is {@link NodeSpec.Missing}. */
    public List<Cell> ready(List<Cell> cells) throws InterruptedException {
        Map<NodeSetup, Built> built = new LinkedHashMap<>();
        SortedMap<String, String> facts = new TreeMap<>();
        for (NodeSetup place : NodeSetup.toBuild(cells)) {
            NodeBuild build = place.build().orElseThrow();
            built.put(place, build(place, build));
            build.revision().ifPresent(revision -> facts.put("node " + place.node() + "-commit", revision.commit()));
        }
        if (built.isEmpty()) {
            return cells;
        }
        List<Cell> ready = cells.stream().map(cell -> ready(cell, built)).toList();
        List<Cell> changed = new ArrayList<>(ready);
        changed.removeAll(cells);
        Provenance.ofNodes(changed, true).forEach(facts::putIfAbsent);
        provenance.accept(facts);
        return ready;
    }

    private static Cell ready(Cell cell, Map<NodeSetup, Built> built) {
        if (!(cell.node() instanceof NodeSpec.Command command)) {
            return cell;
        }
        NodeSetup place = command.workplace().orElse(null);
        Built end = place == null ? null : built.get(place);
        if (place == null || end == null) {
            return cell;
        }
        if (end.why().isPresent()) {
            return cell.with(
                    new NodeSpec.Missing(CellStatus.NOT_BUILT, end.why().get()));
        }
        NodeSpec.Command there = new NodeSpec.Command(
                command.executable(), command.arguments(), Optional.of(place.builtIn(end.folder())));
        Optional<String> problem = there.file()
                .filter(file -> !Files.isRegularFile(file) || !Files.isExecutable(file))
                .flatMap(file -> new ProgramFile(file).problem());
        if (problem.isEmpty()) {
            return cell.with(there);
        }
        String why = "%s was built, but not %s: %s. %s"
                .formatted(place.node(), command.executable(), problem.get(), logHint(place));
        return cell.with(new NodeSpec.Missing(CellStatus.NOT_BUILT, why));
    }

    private static String fileName(NodeSetup place) {
        return Cell.idOf(place.node(), Collections.emptySortedMap(), "node");
    }

    private static Path log(NodeSetup place) {
        return Path.of("builds", fileName(place) + ".log");
    }

    private static String logHint(NodeSetup place) {
        return "The output of its build is in " + log(place) + " in the run's directory.";
    }

    private Built build(NodeSetup place, NodeBuild build) throws InterruptedException {
        Path file = directory.resolve(log(place));
        events.accept(new RunEvent.BuildBegan(place.node(), build.describe()));
        long startNanos = System.nanoTime();
        try {
            BuildLog log = new BuildLog(file);
            Path folder = place.folder();
            Optional<String> why = Optional.empty();
            if (build.revision().isPresent()) {
                NodeBuild.Revision revision = build.revision().get();
                Path tree = Files.createDirectory(scratch().resolve(fileName(place)));
                why = log.run(checkOut(revision, tree), "git read-tree " + revision.name(), build.limit(), stopSwitch);
                folder = revision.placeIn(tree, folder);
            }
            if (why.isEmpty() && !Files.isDirectory(folder)) {
                why = Optional.of("there is no directory " + folder);
            }
            if (why.isEmpty() && !build.script().isEmpty() && !"skip".equals(System.getenv(BUILDS_VARIABLE))) {
                // shell: a build is a shell command from the user's own experiment
                var shell = new ProcessBuilder("/bin/sh", "-c", build.script()).directory(folder.toFile());
                shell.environment().putAll(place.environment());
                why = log.run(shell, build.script(), build.limit(), stopSwitch);
            }
            double tookSeconds = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos) / 1000.0;
            events.accept(
                    new RunEvent.BuildEnded(place.node(), why.isEmpty(), tookSeconds, why.orElse(""), file.toString()));
            return new Built(folder, why.map(what -> place.node() + " was not built: " + what + ". " + logHint(place)));
        } catch (IOException e) {
            throw ArchiveException.notWritten(file, e);
        }
    }

    /** Does not change the repository or its index. */
    private static ProcessBuilder checkOut(NodeBuild.Revision revision, Path tree) {
        String directory = revision.folder().toString();
        ProcessBuilder git = new ProcessBuilder(
                "git", "-C", directory, "--work-tree=" + tree, "read-tree", "--reset", "-u", revision.commit());
        git.environment().put("GIT_INDEX_FILE", tree + ".index");
        return git;
    }

    private Path scratch() throws IOException {
        if (scratch == null) {
            Optional<Path> shared = HostCommands.sharedDirectory();
            scratch =
                    shared.isPresent() ? Files.createTempDirectory(shared.get(), "builds-") : ScratchDirectory.create();
            // The user in a container needs access.
            Files.setPosixFilePermissions(scratch, PosixFilePermissions.fromString("rwxr-xr-x"));
        }
        return scratch;
    }

    @Override
    public void close() {
        if (scratch != null) {
            TemporaryDirectory.delete(scratch);
        }
    }

    /** The user's command that builds a node again and again while somebody works on it. */
    public static final class WatchedBuild implements AutoCloseable {
        private static final Duration LIMIT = Duration.ofMinutes(10);
        private static final int LAST_LINES = 12;

        private final String script;
        private final Path scratch = ScratchDirectory.create();
        private final StopSwitch stopSwitch = new StopSwitch();

        /** @param script for a shell in the current directory */
        public WatchedBuild(String script) {
            this.script = script;
        }

        public record Failure(String why, List<String> output) {}

        public Optional<Failure> run() throws InterruptedException {
            try {
                BuildLog log = new BuildLog(scratch.resolve("build.log"));
                // shell: a build is a shell command that the user typed
                return log.run(new ProcessBuilder("/bin/sh", "-c", script), script, LIMIT, stopSwitch)
                        .map(why -> new Failure(why, log.lastLines(LAST_LINES)));
            } catch (IOException e) {
                throw new UncheckedIOException("the build can't be started: " + e.getMessage(), e);
            }
        }

        public void stop() {
            stopSwitch.stop();
        }

        @Override
        public void close() {
            TemporaryDirectory.delete(scratch);
        }
    }
}
