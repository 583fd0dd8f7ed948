package dev.glomers.runner.report.command;

import static dev.glomers.runner.report.command.RunInvocation.SIMULATOR;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.process.program.Launchers;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.HuntFailure;
import dev.glomers.runner.archive.HuntManifest;
import dev.glomers.runner.archive.HuntRecord;
import dev.glomers.runner.archive.PlayedFaults;
import dev.glomers.runner.archive.RecordedTest;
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

/**
 * Shell commands that run a test again. Like all {@link TestHints}, they also work in a copy of the project.
 *
 * @param engine {@code docker}, {@code local} or {@code bench}; {@value #DOCKER_RUN} for the {@link DockerRunCommand}
 * @param note a requirement; may be empty
 * @param glomers the command that also grades the test; empty if the note says why there is none
 * @param harness the command for only the test; empty if the record does not tell how to start the node there
 */
public record RerunCommands(String engine, String note, String glomers, String harness) {
    static final String DOCKER_RUN = "docker run";
    private static final String NEEDS_IMAGE = "Needs the image, which " + Launchers.GLOMERS + " image build makes.";

    /**
     * The commands for each engine and the {@code docker run} line. The first one runs the test where it ran before, and
     * so reproduces it. There are none for a test that was imported, or did not run.
     */
    public static List<RerunCommands> of(CellRecord cell, RunManifest manifest, Path directory) {
        if (!hasRun(cell)) {
            return List.of();
        }
        RunInvocation start = new RunInvocation(manifest, directory);
        Path stored = Archive.cellFolder(directory, cell.id());
        List<String> choices = new ArrayList<>();
        if (manifest.seed() != 0) {
            Collections.addAll(choices, "--seed", Long.toString(manifest.seed()));
        }
        if (PlayedFaults.hasRequests(cell)) {
            // These requests are only in the record, and only the simulator can send them.
            String run = Launchers.argument(start.folder().orElse(TestHints.here()), directory);
            Collections.addAll(choices, "--faults-from", run, "--fresh");
            String graded = start.glomers("run", SIMULATOR, cell.id(), choices);
            return List.of(new RerunCommands("bench", "", graded, TestHints.replay(stored)));
        }
        RunInvocation.add(choices, PlayedFaults.FLAG, PlayedFaults.script(cell));
        choices.add("--fresh");

        TestCommands alone = new TestCommands(RecordedTest.of(cell), start);
        List<RerunCommands> ways = onEngines(alone, stored, engine -> start.glomers("run", engine, cell.id(), choices));
        Optional<DockerRunCommand> inImage = DockerRunCommand.of(alone.test(), start);
        if (manifest.provenance().containsKey(RunSummary.MINIMIZES)) {
            // The settings that tune found are not in the experiment's file.
            ways.removeIf(way -> way.harness.isEmpty());
            ways.replaceAll(way -> new RerunCommands(way.engine, way.note, way.harness, ""));
            inImage.filter(any -> start.wasOnSimulator())
                    .flatMap(docker -> alone.forSimulator().map(docker::running))
                    .ifPresent(ways::add);
        } else {
            inImage.map(docker -> docker.fromExperiment(cell.id(), choices)).ifPresent(ways::add);
        }
        String original = originalWay(start);
        ways.sort(Comparator.comparing(way -> !way.engine.equals(original) || way.glomers.isEmpty()));
        return ways;
    }

    private static List<RerunCommands> onEngines(TestCommands alone, Path stored, Function<String, String> graded) {
        RunManifest manifest = alone.start().manifest();
        boolean canReplay = alone.start().wasOnSimulator() && alone.isNodeHere();
        String onSimulator = alone.onSimulator().orElse(canReplay ? TestHints.replay(stored) : "");
        List<RerunCommands> ways = new ArrayList<>();
        ways.add(new RerunCommands("bench", "", graded.apply(SIMULATOR), onSimulator));
        if (alone.test().isForMaelstrom(TestOption::featuresOfPatchedMaelstrom)) {
            ways.add(new RerunCommands("docker", NEEDS_IMAGE, graded.apply("docker"), ""));
            boolean wasMaelstrom = manifest.harness().startsWith("maelstrom");
            String version = wasMaelstrom ? manifest.harness().replaceFirst("maelstrom ", "") : "0.2.4";
            String home = "Needs a Maelstrom " + version + " in MAELSTROM_HOME.";
            // Maelstrom's own script does not load our patch, without which its release has only partitions.
            boolean needsNoPatch = alone.test().isForMaelstrom(List::of)
                    || (wasMaelstrom && !manifest.provenance().containsKey(RunManifest.ADDED_FAULTS));
            String onMaelstrom = alone.onMaelstrom().filter(any -> needsNoPatch).orElse("");
            ways.add(new RerunCommands("local", home, graded.apply("local"), onMaelstrom));
        }
        return ways;
    }

    /**
     * The command that runs a test on Maelstrom as it was released, on the real clock. Empty if the test has run there, or
     * cannot.
     *
     * @param hasLocalMaelstrom whether {@code --engine local} finds a Maelstrom, so that the command needs no Docker
     */
    public static Optional<String> onPlainMaelstrom(
            CellRecord cell, RunManifest manifest, Path directory, boolean hasLocalMaelstrom) {
        RunInvocation start = new RunInvocation(manifest, directory);
        if (!hasRun(cell)
                || start.wasOnPlainMaelstrom()
                || !RecordedTest.of(cell).isForMaelstrom(List::of)) {
            return Optional.empty();
        }
        String available = hasLocalMaelstrom ? "local" : "docker";
        return Optional.of(start.onPlainMaelstrom(start.wasOnSimulator() ? available : manifest.engine(), cell.id()));
    }

    private static boolean hasRun(CellRecord cell) {
        return !cell.engine().equals(RunManifest.IMPORTED)
                && !RecordedTest.of(cell).workload().isEmpty();
    }

    private static String originalWay(RunInvocation start) {
        RunManifest manifest = start.manifest();
        if (RunInputs.in(manifest.provenance()).filter(RunInputs::isInContainer).isPresent()) {
            return DOCKER_RUN;
        }
        return start.wasOnSimulator() ? "bench" : manifest.engine();
    }

    /** Explains why the commands of a test name two seeds. Empty if they do not. */
    public static String aboutSeeds(RunManifest manifest, CellRecord cell) {
        return cell.seed() == null ? "" : aboutSeeds(manifest);
    }

    /** The same for all tests of a run that have a seed. */
    public static String aboutSeeds(RunManifest manifest) {
        return manifest.seed() == 0
                ? ""
                : "glomers run takes the seed of the whole run, which is " + manifest.seed()
                        + ". Each test derives its own seed"
                        + " from it, unless the experiment sets one. The diagram and glomers test use the test's seed.";
    }

    /** Where the commands run the test, as a heading. */
    public String title() {
        return switch (engine) {
            case "bench" -> "On the simulator";
            case "docker" -> "On Maelstrom in Docker";
            case "local" -> "On a Maelstrom that you have installed";
            default -> "With only Docker";
        };
    }

    /** The command that repeats a failed test of a hunt. */
    public static String of(HuntManifest hunt, HuntFailure find, Path directory) {
        RunInvocation start = new RunInvocation(hunt.run(), directory);
        // Only the experiment knows the limit that a valid test has missed.
        if (start.wasOnSimulator() && find.status() != CellStatus.VALID) {
            return alone(find, start).orElse(TestHints.replay(fileOf(find, directory)));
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
        return alone(find, new RunInvocation(hunt.run(), directory), flag)
                .orElseGet(() -> TestHints.command("test", fileOf(find, directory), List.of(flag)));
    }

    /** Empty if the test depends on what the hunt has learned, which can fill a screen. */
    private static Optional<String> alone(HuntFailure find, RunInvocation start, String... more) {
        RecordedTest test = RecordedTest.of(find);
        return test.options().containsKey(TestOption.NEMESIS_LEDGER)
                ? Optional.empty()
                : new TestCommands(test, start).onSimulator(more);
    }

    private static Path fileOf(HuntFailure find, Path hunt) {
        return HuntRecord.findsFolder(hunt).resolve(find.name() + ".json");
    }

    /** The command that finds the fewest ops with which a test of this run fails. Empty if its node is gone. */
    public static Optional<String> shrink(CellRecord cell, RunManifest manifest, Path directory) {
        RunInvocation start = new RunInvocation(manifest, directory);
        if (start.wasOnSimulator()) {
            String command = TestHints.command("shrink", Archive.cellFolder(directory, cell.id()), List.of());
            return RecordedTest.of(cell).isNodeGone() ? Optional.empty() : Optional.of(command);
        }
        // The simulator cannot reproduce a test of Maelstrom, so a hunt has to find a failure first. It takes no
        // revision.
        return start.request().revision().isEmpty()
                ? Optional.of(start.glomers("hunt", SIMULATOR, cell.id(), List.of()))
                : Optional.empty();
    }
}
