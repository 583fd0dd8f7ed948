package dev.glomers.runner.report.command;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.process.program.Launchers;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.HuntFailure;
import dev.glomers.runner.archive.HuntManifest;
import dev.glomers.runner.archive.HuntRecord;
import dev.glomers.runner.archive.PlayedFaults;
import dev.glomers.runner.archive.RunInputs;
import dev.glomers.runner.archive.RunManifest;
import dev.glomers.runner.archive.RunSummary;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Shell commands that run a cell again, made from the harness's arguments in its record. Like all
 * {@link TestHints}, they also work in a copy of the project.
 *
 * @param engine {@code docker}, {@code local} or {@code bench}; {@value #DOCKER_RUN} for the {@link DockerRunCommand}
 * @param note a requirement; may be empty
 * @param glomers the command that also grades the cell
 * @param harness the command for only the test; empty if the record does not tell how to start the node there
 */
public record RerunCommands(String engine, String note, String glomers, String harness) {
    static final String LAUNCHER = "node/bin/node";
    static final String LAUNCHER_IN_PACKAGE = "bin/glomers-node";
    static final String FOLDER_IN_IMAGE = "/node/";
    static final String IMAGE = "glomers";
    private static final String DOCKER_RUN = "docker run";
    private static final String NEEDS_IMAGE = "Needs the image, which " + Launchers.GLOMERS + " image build makes.";

    /** Limits that the user chose may be so low that they change the history. */
    static final List<String> OF_MEMORY = List.of("--harness-memory", "--node-memory");

    static final List<String> OF_NODE = List.of("--node", "--revision", "--build");
    /** Options whose value could be taken for the experiment. */
    static final Pattern WITH_VALUE =
            Pattern.compile("--(node|revision|build|results|only|cell|engine|image|maelstrom|clock|label|faults-from)");

    /**
     * The commands for each engine and the {@code docker run} line. The first one runs the cell where it ran before, and
     * so reproduces it. There are none for an imported cell, or one without arguments.
     */
    public static List<RerunCommands> of(CellRecord cell, RunManifest manifest, Path directory) {
        if (!hasArguments(cell)) {
            return List.of();
        }
        RunInvocation start = new RunInvocation(manifest, directory);
        List<String> seed = manifest.seed() == 0 ? List.of() : List.of("--seed", Long.toString(manifest.seed()));
        if (PlayedFaults.hasRequests(cell)) {
            return List.of(fromRecord(cell, start, seed));
        }
        Function<String, String> glomers = engine -> start.glomers("run", engine, cell.id(), choices(seed, cell));
        HarnessCommand harness = HarnessCommand.of(cell, start);
        List<RerunCommands> ways = new ArrayList<>();
        ways.add(new RerunCommands(
                "bench", "", glomers.apply("embedded"), harness.onBench(Archive.cellFolder(directory, cell.id()))));
        boolean wasMaelstrom = manifest.harness().startsWith("maelstrom");
        if (harness.isForMaelstrom(TestOption::featuresOfPatchedMaelstrom)) {
            ways.add(new RerunCommands("docker", NEEDS_IMAGE, glomers.apply("docker"), ""));
            String version = wasMaelstrom ? manifest.harness().replaceFirst("maelstrom ", "") : "0.2.4";
            String home = "Needs a Maelstrom " + version + " in MAELSTROM_HOME.";
            // Maelstrom's own script does not load our patch, without which its release has only partitions.
            boolean needsNoPatch = harness.isForMaelstrom(List::of)
                    || wasMaelstrom && !manifest.provenance().containsKey(RunManifest.ADDED_FAULTS);
            ways.add(new RerunCommands(
                    "local", home, glomers.apply("local"), needsNoPatch ? harness.onMaelstrom() : ""));
        }
        if (manifest.provenance().containsKey(RunSummary.MINIMIZES)) {
            // The settings that tune found are not in the experiment's file.
            ways.removeIf(way -> way.harness.isEmpty());
            ways.replaceAll(way -> new RerunCommands(way.engine, way.note, way.harness, ""));
            harness.onBenchInImage().ifPresent(line -> ways.add(new RerunCommands(DOCKER_RUN, NEEDS_IMAGE, line, "")));
        } else {
            dockerRun(cell, start, harness.program().isEmpty()).ifPresent(ways::add);
        }
        String original = originalWay(manifest);
        ways.sort(Comparator.comparing(way -> !way.engine.equals(original)));
        return ways;
    }

    /**
     * The command that runs a cell on Maelstrom as it was released, on the real clock. Empty if the cell has run there, or
     * cannot.
     *
     * @param hasLocalMaelstrom whether {@code --engine local} finds a Maelstrom, so that the command needs no Docker
     */
    public static Optional<String> onPlainMaelstrom(
            CellRecord cell, RunManifest manifest, Path directory, boolean hasLocalMaelstrom) {
        RunInvocation start = new RunInvocation(manifest, directory);
        if (!hasArguments(cell)
                || start.wasOnPlainMaelstrom()
                || !HarnessCommand.of(cell, start).isForMaelstrom(List::of)) {
            return Optional.empty();
        }
        String engine =
                manifest.engine().equals("embedded") ? (hasLocalMaelstrom ? "local" : "docker") : manifest.engine();
        return Optional.of(start.onPlainMaelstrom(engine, cell.id()));
    }

    /** The commands for a cell whose requests are only in its record. Only the simulator can play them. */
    private static RerunCommands fromRecord(CellRecord cell, RunInvocation start, List<String> seed) {
        String run = Launchers.argument(start.folder().orElse(TestHints.here()), start.directory());
        List<String> flags = new ArrayList<>(seed);
        Collections.addAll(flags, "--faults-from", run, "--fresh");
        return new RerunCommands(
                "bench",
                "",
                start.glomers("run", "embedded", cell.id(), flags),
                TestHints.replay(Archive.cellFolder(start.directory(), cell.id())));
    }

    private static boolean hasArguments(CellRecord cell) {
        return !cell.engine().equals(RunManifest.IMPORTED)
                && cell.argv().size() >= 3
                && cell.argv().get(0).equals("test");
    }

    /** The flags for the run's seed, those that give the cell the faults that it had, and the one that makes it run. */
    private static List<String> choices(List<String> seed, CellRecord cell) {
        List<String> flags = new ArrayList<>(seed);
        PlayedFaults.script(cell).ifPresent(script -> Collections.addAll(flags, PlayedFaults.FLAG, script));
        flags.add("--fresh");
        return flags;
    }

    private static String originalWay(RunManifest manifest) {
        if (RunInputs.in(manifest.provenance()).filter(RunInputs::isInContainer).isPresent()) {
            return DOCKER_RUN;
        }
        return manifest.engine().equals("embedded") ? "bench" : manifest.engine();
    }

    /** Where the commands run the cell, as a heading. */
    public String title() {
        return switch (engine) {
            case "bench" -> "On the simulator";
            case "docker" -> "On Maelstrom in Docker";
            case "local" -> "On a Maelstrom that you have installed";
            default -> "With only Docker";
        };
    }

    /** Empty if the run did not record its inputs, or if its node was built in a temporary checkout. */
    private static Optional<RerunCommands> dockerRun(CellRecord cell, RunInvocation start, boolean isUsersNode) {
        Optional<RunInputs> inputs = RunInputs.in(start.manifest().provenance());
        if (inputs.isEmpty() || !start.repeated("--revision").isEmpty()) {
            return Optional.empty();
        }
        List<String> seed = List.of("--seed", Long.toString(start.manifest().seed()));
        String engine = DockerRunCommand.engine(start.manifest());
        DockerRunCommand command = new DockerRunCommand(
                cell,
                start.manifest(),
                inputs.get(),
                start.image(),
                start.options(engine, cell.id(), choices(seed, cell)),
                start.variables(engine));
        return Optional.of(new RerunCommands(DOCKER_RUN, command.note(isUsersNode), command.line(), ""));
    }

    /** What a hunt has learned can fill a screen, so such a test is better named by its file. */
    private static boolean isReadable(List<String> words) {
        return !words.contains("--" + TestOption.NEMESIS_LEDGER.label());
    }

    /** The command that repeats a failed test of a hunt. */
    public static String of(HuntManifest hunt, HuntFailure find, Path directory) {
        RunInvocation start = new RunInvocation(hunt.run(), directory);
        // Only the experiment knows the limit that a valid test has missed.
        if (hunt.run().engine().equals("embedded") && find.status() != CellStatus.VALID) {
            return start.test(RecordedArguments.of(find.argv()))
                    .filter(any -> isReadable(find.argv()))
                    .orElse(TestHints.replay(HuntRecord.findsFolder(directory).resolve(find.name() + ".json")));
        }
        List<String> seed = new ArrayList<>(List.of("--from", Long.toString(find.seed()), "--seeds", "1"));
        if (!find.conditions().isEmpty()) {
            Collections.addAll(seed, "--hunt", hunt.method());
        }
        return start.glomers("hunt", hunt.run().engine(), find.cell(), seed);
    }

    /**
     * The command that names the first system call at which two runs of a failed test differ. The hunt must have run on
     * the simulator.
     */
    public static String twice(HuntManifest hunt, HuntFailure find, Path directory) {
        String flag = "--twice";
        Path file = HuntRecord.findsFolder(directory).resolve(find.name() + ".json");
        return new RunInvocation(hunt.run(), directory)
                .test(RecordedArguments.of(find.argv()).with(flag))
                .filter(any -> isReadable(find.argv()))
                .orElseGet(() -> TestHints.command("test", file, List.of(flag)));
    }

    /** The command that finds the fewest ops with which a cell of this run fails. Empty if its node is gone. */
    public static Optional<String> shrink(CellRecord cell, RunManifest manifest, Path directory) {
        if (manifest.engine().equals("embedded")) {
            String command = TestHints.command("shrink", Archive.cellFolder(directory, cell.id()), List.of());
            return RecordedArguments.of(cell.argv()).isNodeGone() ? Optional.empty() : Optional.of(command);
        }
        // The bench can't reproduce a test of another engine, so it has to find a failure of its own first.
        RunInvocation start = new RunInvocation(manifest, directory);
        // A hunt takes no revision.
        return start.repeated("--revision").isEmpty()
                ? Optional.of(start.glomers("hunt", "embedded", cell.id(), List.of()))
                : Optional.empty();
    }
}
