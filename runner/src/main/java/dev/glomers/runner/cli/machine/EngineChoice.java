package dev.glomers.runner.cli.machine;

import dev.glomers.bench.cli.common.HelpHeading;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.process.tracer.Handover;
import dev.glomers.bench.process.tracer.LinuxContainer;
import dev.glomers.bench.process.tracer.NodeInputs;
import dev.glomers.bench.process.tracer.TracerProgram;
import dev.glomers.bench.session.output.StoreDetail;
import dev.glomers.bench.support.NodeHost;
import dev.glomers.bench.support.Version;
import dev.glomers.bench.workload.Workloads;
import dev.glomers.runner.archive.EngineNames;
import dev.glomers.runner.archive.HarnessKind;
import dev.glomers.runner.cli.common.Amounts;
import dev.glomers.runner.cli.common.GlomersCommand;
import dev.glomers.runner.cli.common.Home;
import dev.glomers.runner.cli.selection.ExperimentArgument;
import dev.glomers.runner.engine.Docker;
import dev.glomers.runner.engine.DockerEngine;
import dev.glomers.runner.engine.EmbeddedEngine;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.engine.GlomersImage;
import dev.glomers.runner.engine.LocalEngine;
import dev.glomers.runner.engine.Maelstrom;
import dev.glomers.runner.engine.MaelstromPatch;
import dev.glomers.runner.engine.MemoryLimits;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Experiment;
import dev.glomers.runner.experiment.NodeSpec;
import dev.glomers.runner.run.CellInputs;
import dev.glomers.runner.run.Preflight;
import dev.glomers.runner.run.SupportedCells;
import dev.glomers.runner.support.UserError;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options that choose an engine, and the checks of whether that engine can run here. */
@HelpHeading("Engine")
public final class EngineChoice {
    static final String DEFAULT_IMAGE = LinuxContainer.IMAGE;
    /** Commands and experiments decide alone, so that the same command does the same on each machine. */
    public static final String RULE = "The default is `simulator`, unless you pass `--image` or `--maelstrom`.";

    private static final String SEE_DOCTOR = "glomers doctor shows which engines can";
    private static final Path MAELSTROM_OF_IMAGE = Path.of("/opt/maelstrom");

    enum Name {
        auto,
        docker,
        local,
        maelstrom,
        simulator;

        /** The name in JSON. */
        String stored() {
            return this == simulator ? EngineNames.STORED_SIMULATOR : name();
        }
    }

    @Option(
            names = "--engine",
            paramLabel = "NAME",
            description = "Choose what runs the tests: `simulator` is built in, and `maelstrom` is the real Maelstrom. "
                    + RULE
                    + " Maelstrom gets a Docker container for each test, except inside our image or with"
                    + " `--maelstrom`. The alias `docker` always uses containers, and `local` never does.")
    private Name name = Name.auto;

    @Option(
            names = "--maelstrom",
            paramLabel = "DIR",
            description =
                    "Use the Maelstrom in this directory, without Docker. `--engine local` uses `$MAELSTROM_HOME`.")
    private @Nullable Path maelstrom;

    @Option(
            names = "--image",
            paramLabel = "NAME",
            description = "Run Maelstrom in this Docker image. Default: " + DEFAULT_IMAGE + ".")
    private @Nullable String image;

    @Option(
            names = MaelstromPatch.FLAG,
            description = "Run Maelstrom as it was released, without the patch of Glomers. Tests then take longer, and"
                    + " the only fault is `partition`.")
    private boolean omitsPatch;

    @Mixin
    private MemoryOption memoryOption = new MemoryOption();

    @Mixin
    private ClockOption clock = new ClockOption();

    @Spec(Spec.Target.MIXEE)
    private @Nullable CommandSpec command;

    private final Home home = Home.find();

    /** The values of these options, which a run stores. */
    public record Settings(
            Name name,
            Optional<Path> maelstrom,
            Optional<String> image,
            boolean omitsPatch,
            MemoryOption.Sizes memory,
            ClockOption.Clock clock) {}

    /** @param command the one that runs now, which a Mac may hand over to its container */
    public static EngineChoice of(Settings settings, CommandSpec command) {
        EngineChoice choice = new EngineChoice();
        choice.name = settings.name();
        choice.maelstrom = settings.maelstrom().orElse(null);
        choice.image = settings.image().orElse(null);
        choice.omitsPatch = settings.omitsPatch();
        choice.memoryOption.want(settings.memory());
        choice.clock.want(settings.clock());
        choice.command = command;
        return choice;
    }

    private Settings settings() {
        return new Settings(
                name,
                Optional.ofNullable(maelstrom).map(Path::toAbsolutePath),
                Optional.ofNullable(image),
                omitsPatch,
                memoryOption.wanted(),
                clock.wanted());
    }

    /**
     * An engine that can run. {@code other} says how to get the other harness instead, if that can run the
     * experiment.
     */
    public record Chosen(
            Engine engine,
            String reason,
            SupportedCells supported,
            ClockOption.Choice clock,
            String other,
            Settings settings)
            implements AutoCloseable {
        /** {@code the simulator 1.1.0, in virtual time. For the real Maelstrom, use --engine maelstrom.} */
        public String describe() {
            String name = (engine instanceof EmbeddedEngine ? "the " : "")
                    + EngineNames.withHarness(engine.name(), engine.harness());
            String warning = engine.maelstrom()
                    .flatMap(Maelstrom::patchWarning)
                    .map(text -> " " + text)
                    .orElse("");
            return name + clock.text() + "." + warning + other;
        }

        /** Why flags of other engines would have no effect, whether they are given or not. */
        public Map<String, String> idleFlags() {
            Map<String, String> idle = new LinkedHashMap<>();
            if (engine instanceof EmbeddedEngine) {
                idle.put(MaelstromPatch.FLAG, "it needs --engine maelstrom");
                idle.put("--harness-memory", "it needs --engine maelstrom");
            }
            if (!(engine instanceof LocalEngine)) {
                idle.put("--maelstrom", "it needs --engine maelstrom or local");
            }
            if (!(engine instanceof DockerEngine)) {
                idle.put("--node-memory", "it needs Maelstrom in Docker");
                // On macOS, the simulator moves into a container of that image.
                if (!NodeHost.here().isUserOnMac() && !Home.find().isImage()) {
                    idle.put("--image", "it needs Maelstrom in Docker");
                }
            }
            return idle;
        }

        @Override
        public void close() {
            engine.close();
        }
    }

    /** Whether an engine can run here; if not, a sentence for each thing that is missing. */
    record Status(String name, boolean works, String summary, List<String> missing) {
        private Status(Name name, String summary, List<String> missing) {
            this(name.stored(), missing.isEmpty(), missing.isEmpty() ? summary : "", missing);
        }

        private void require(String advice) {
            if (!works) {
                throw UserError.ofMachine(
                        "Maelstrom can't run " + EngineNames.place(name).orElseThrow() + ": "
                                + String.join("\n    ", missing) + "\n    " + advice);
            }
        }
    }

    /**
     * The engine that the user asked for, or the simulator.
     * @throws UserError if the engine can't run here, or does not support the experiment
     * @throws Handover.Finished if the whole command has run in a Linux container
     */
    public Chosen choose(Experiment experiment, Path results, StoreDetail detail) {
        return choose(experiment, results, detail, false);
    }

    /** @param skipsUnsupported whether the engine has to run only the cells that it supports */
    public Chosen choose(Experiment experiment, Path results, StoreDetail detail, boolean skipsUnsupported) {
        EmbeddedEngine bench = new EmbeddedEngine(detail);
        Supplier<Optional<String>> problemOfNodes =
                () -> handOver(experiment, results, CellInputs.of(experiment.cells()));
        Engine engine = switch (chosen()) {
            case docker -> docker(experiment);
            case local -> local(experiment.memory());
            default -> bench;
        };
        if (name == Name.maelstrom && engine.isBench()) {
            throw UserError.ofMachine(
                    "--engine maelstrom: found the simulator in Maelstrom's place, as in an image"
                            + " that was built with --target bench\n    build the image without that, or use --engine simulator");
        }
        engine.maelstrom().ifPresent(harness -> harness.use(patch()));
        String whyUnpatched = engine.maelstrom().map(Maelstrom::whyUnpatched).orElse("");
        Preflight.Harness abilities = abilities(engine.harness(), engine == bench, engine::features, whyUnpatched);
        if (!skipsUnsupported) {
            ExperimentArgument.refuse(Preflight.problems(experiment, abilities));
        }
        SupportedCells supported = SupportedCells.of(experiment.cells(), abilities);
        Preflight.requirePlans(experiment.only(supported.cells()));
        return new Chosen(
                engine,
                name == Name.auto && engine == bench ? "the default" : "asked for",
                supported,
                clock.apply(engine, supported.cells(), home.nodeLauncher(), TracerProgram::ours, problemOfNodes),
                other(experiment, engine),
                settings());
    }

    /**
     * Lets a Mac's container run the whole command if it can run these programs, so that the Mac need not start them.
     *
     * @throws Handover.Finished if it has
     */
    public void handOverBeforeProbes(Experiment experiment, Path results, NodeInputs programs) {
        if (wantsContainer()) {
            // If the container can't, choose() says why.
            handOver(experiment, results, programs);
        }
    }

    private Optional<String> handOver(Experiment experiment, Path results, NodeInputs nodes) {
        return GlomersCommand.handover(Objects.requireNonNull(command), imageName())
                .attempt(nodes.and(NodeInputs.ofFiles(List.of(results, experiment.file()))));
    }

    /** Whether nodes that are processes would run in the container of a Mac. */
    private boolean wantsContainer() {
        return chosen() == Name.simulator && !clock.isReal() && NodeHost.here().needsContainer();
    }

    /** One of the engines that exist. See {@link #RULE}. */
    private Name chosen() {
        if (name != Name.auto && name != Name.maelstrom) {
            return name;
        }
        if (name == Name.maelstrom && maelstrom != null && image != null) {
            throw new UserError("--engine maelstrom: found both --maelstrom and --image\n"
                    + "    expected --maelstrom for a Maelstrom on this machine, or --image for one in Docker");
        }
        if (maelstrom != null || image != null) {
            return maelstrom != null ? Name.local : Name.docker;
        }
        return name == Name.auto ? Name.simulator : home.isImage() ? Name.local : Name.docker;
    }

    private String other(Experiment experiment, Engine engine) {
        if (!(engine instanceof EmbeddedEngine)) {
            return " For the simulator, use --engine simulator.";
        }
        String here = maelstromDirectory()
                .map(directory -> LocalMaelstrom.in(directory, home).harness())
                .orElse("");
        boolean isSupported = Preflight.problems(
                        experiment, abilities("maelstrom", false, TestOption::featuresOfPatchedMaelstrom, ""))
                .isEmpty();
        return isSupported && HarnessKind.of(here) != HarnessKind.SIMULATOR
                ? " For the real Maelstrom, use --engine "
                        + (here.isEmpty() || home.isImage() ? "maelstrom." : "local.")
                : "";
    }

    private MaelstromPatch patch() {
        return MaelstromPatch.requested(omitsPatch, System.getenv());
    }

    private Engine docker(Experiment experiment) {
        Status status = docker();
        // A variable must not take nodes out of their containers, so the user has to ask for that.
        boolean hasLocal = !status.works() && local().works();
        status.require(
                hasLocal
                        ? "--engine local uses the Maelstrom in MAELSTROM_HOME, and runs nodes without a container"
                        : SEE_DOCTOR);
        MemoryLimits limits = memoryOption.of(experiment.memory(), MemoryLimits.shareOf(Docker.daemon()));
        GlomersImage found = Docker.image(imageName()).orElseThrow();
        boolean usesOurPrograms = experiment.cells().stream().anyMatch(cell -> cell.node() instanceof NodeSpec.Program);
        return new DockerEngine(
                imageName(), found, limits, usesOurPrograms ? Optional.of(home.nodeJar()) : Optional.empty());
    }

    private Engine local(Experiment.MemoryRequest request) {
        local().require(SEE_DOCTOR);
        LocalMaelstrom found = LocalMaelstrom.in(maelstromDirectory().orElseThrow(), home);
        return new LocalEngine(
                found.executable(),
                found.jar(),
                home.nodeLauncher(),
                home.maelstromPatch(),
                found.harness(),
                memoryOption.of(request, MemoryLimits.shareOf(LocalMachine.memory())),
                Runtime.getRuntime().availableProcessors());
    }

    /** @param isHere whether the harness runs in this JVM, where it can read scenario files */
    public static Preflight.Harness abilities(
            String harness, boolean isHere, Supplier<List<String>> faults, String whyUnpatched) {
        boolean isBench = HarnessKind.of(harness) == HarnessKind.SIMULATOR;
        return new Preflight.Harness(harness, isBench, isBench && isHere, faults, whyUnpatched);
    }

    /** The limits of a cell if the experiment sets none. */
    MemoryLimits memory(MemoryLimits share) {
        return memoryOption.of(Experiment.MemoryRequest.NONE, share);
    }

    Status docker() {
        Optional<String> noDaemon = Docker.problem();
        if (noDaemon.isPresent()) {
            return new Status(Name.docker, "", List.of(noDaemon.get()));
        }
        String where = home.checkout().isThere() ? "" : " in a checkout of Glomers";
        String build = "build it with " + ImageCommand.imageBuild(imageName()) + where;
        return Docker.image(imageName())
                .map(found -> new Status(
                        Name.docker,
                        HarnessKind.shown(found.harness()) + " in the image " + imageName() + ", built "
                                + Amounts.ago(found.created())
                                + staleness(found).map(text -> "; it " + text).orElse(""),
                        List.of()))
                .orElseGet(() -> new Status(Name.docker, "", List.of("no image " + imageName() + "; " + build)));
    }

    private Optional<String> staleness(GlomersImage found) {
        return found.hasOtherBench(home.checkout().jars())
                ? Optional.of("has an older or newer bench.jar than this checkout; " + rebuild(found))
                : Optional.empty();
    }

    private String rebuild(GlomersImage found) {
        return "rebuild " + found.base().orElse("it") + " with " + build(found)
                + (found.hasLanguages() ? " --languages" : "")
                + (found.base().isPresent() ? ", then your image" : "");
    }

    /** The command that builds an image, or the Glomers image that it is based on. */
    private String build(GlomersImage found) {
        return ImageCommand.imageBuild(found.base().orElse(imageName())) + (found.hasBench() ? " --target bench" : "");
    }

    /**
     * Warns of each program that nodes need and the image lacks, such as python3. If no cell can run, this is a
     * {@link UserError}.
     */
    public List<String> missingLanguages(Chosen chosen, List<Cell> cells) {
        String plainBuild = ImageCommand.imageBuild("") + " --languages";
        if (!(chosen.engine() instanceof DockerEngine engine)) {
            return home.isImage() && chosen.engine() instanceof LocalEngine
                    ? new ImageLanguages("this image", plainBuild, EngineChoice::isInstalled, (python, module) -> true)
                            .check(cells)
                    : List.of();
        }
        Optional<GlomersImage> image = Docker.image(imageName());
        // Don't suggest to replace an image that the user built.
        String build = image.filter(GlomersImage::knowsItsJars)
                .map(found -> build(found) + " --languages")
                .orElse(plainBuild);
        boolean isBased = image.flatMap(GlomersImage::base).isPresent();
        String fix = build + (isBased ? ", then rebuild " + imageName() : "");
        return new ImageLanguages("the image " + imageName(), fix, engine::hasProgram, engine::hasPythonModule)
                .check(cells);
    }

    private static boolean isInstalled(String program) {
        return program.contains("/") ? Files.isExecutable(Path.of(program)) : LocalMachine.hasProgram(program);
    }

    /** Says how the image differs from this version of Glomers, if it does. */
    public Optional<String> warning(Chosen chosen) {
        if (!(chosen.engine() instanceof DockerEngine engine)) {
            return Optional.empty();
        }
        List<String> lines = new ArrayList<>();
        engine.imageWithNodeJar()
                .ifPresent(added -> lines.add("The image " + imageName() + " has another node.jar than this Glomers, so"
                        + " the tests run in " + added + ", a copy of the image with " + home.nodeJar() + "."));
        Docker.image(imageName())
                .flatMap(this::staleness)
                .ifPresent(text -> lines.add("Warning: the image " + imageName() + " " + text));
        return lines.isEmpty() ? Optional.empty() : Optional.of(String.join("\n", lines));
    }

    /** The name of the image, if the tests need Docker and only the image is missing. */
    Optional<String> missingImage(List<Cell> cells) {
        boolean isForNodes =
                wantsContainer() && cells.stream().anyMatch(cell -> cell.node().hasProcesses());
        boolean isMissing = (chosen() == Name.docker || isForNodes)
                && home.checkout().isThere()
                && Docker.answers()
                && Docker.image(imageName()).isEmpty();
        return isMissing ? Optional.of(imageName()) : Optional.empty();
    }

    Status local() {
        return maelstromDirectory()
                .map(directory -> {
                    LocalMaelstrom found = LocalMaelstrom.in(directory, home);
                    return new Status(
                            Name.local, HarnessKind.shown(found.harness()) + " in " + directory, found.missing());
                })
                .orElseGet(() -> new Status(
                        Name.local,
                        "",
                        List.of("MAELSTROM_HOME is not set; set it to the directory of Maelstrom,"
                                + " or use"
                                + " --maelstrom DIR")));
    }

    Status simulator() {
        String summary = "version " + Version.number() + ", workloads: " + String.join(", ", Workloads.builtInNames());
        return new Status(Name.simulator, summary, List.of());
    }

    private Optional<Path> maelstromDirectory() {
        String directory = Objects.requireNonNullElse(System.getenv("MAELSTROM_HOME"), "");
        return Optional.ofNullable(maelstrom)
                .or(() -> Optional.of(MAELSTROM_OF_IMAGE).filter(any -> name == Name.maelstrom && home.isImage()))
                .or(() -> directory.isEmpty() ? Optional.empty() : Optional.of(Path.of(directory)));
    }

    private String imageName() {
        return image == null ? DEFAULT_IMAGE : image;
    }
}
