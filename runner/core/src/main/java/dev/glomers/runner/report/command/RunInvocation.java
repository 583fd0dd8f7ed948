package dev.glomers.runner.report.command;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.process.program.Launchers;
import dev.glomers.bench.support.PrivatePaths;
import dev.glomers.runner.archive.EngineNames;
import dev.glomers.runner.archive.RunClock;
import dev.glomers.runner.archive.RunManifest;
import dev.glomers.runner.archive.RunRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Writes the commands that take one test of a run from its experiment. The directory is the run's own in the archive. */
record RunInvocation(RunManifest manifest, RunRequest request, Path directory) {
    static final String IMAGE = "glomers";
    static final String SIMULATOR = EngineNames.STORED_SIMULATOR;
    private static final String NO_PATCH = "--no-maelstrom-patch";

    RunInvocation(RunManifest manifest, Path directory) {
        this(manifest, RunRequest.of(manifest), directory);
    }

    /** Where the paths of the request lead to the same files. Empty if this is unknown, or on another machine. */
    Optional<Path> folder() {
        return manifest.folder().filter(Files::isDirectory);
    }

    boolean wasOnSimulator() {
        return manifest.engine().equals(SIMULATOR);
    }

    /** Whether the run itself was on Maelstrom without our patch and on the real clock. */
    boolean wasOnPlainMaelstrom() {
        return isPatchOff() && !wasTraced();
    }

    /** Whether Maelstrom ran in virtual time. */
    boolean wasTraced() {
        return "virtual".equals(manifest.provenance().get("clock"));
    }

    private boolean isPatchOff() {
        return "off".equals(manifest.provenance().get("maelstrom-patch"));
    }

    /** Leads to the directory in which the run was started, if the report is written in another one. */
    String enter() {
        Path here = TestHints.here();
        return folder().filter(start -> !start.equals(here))
                .map(start -> "cd " + PrivatePaths.here().inShell(Launchers.argument(here, start)) + " && ")
                .orElse("");
    }

    /** A word for a command that starts in the run's directory, or in a copy of it. */
    String relative(String word) {
        return manifest.folder()
                .map(folder -> folder + "/")
                .filter(word::startsWith)
                .map(prefix -> "./" + word.substring(prefix.length()))
                .orElse(word);
    }

    /** A command with the same experiment, image, clock, nodes and archive. */
    String glomers(String command, String engine, String test, List<String> choices) {
        return glomers(command, engine, flags(engine, test, choices));
    }

    /** Runs a test on Maelstrom as it was released, on the real clock, where no seed applies. */
    String onPlainMaelstrom(String engine, String test) {
        List<String> flags = new ArrayList<>(List.of("--clock", "real", NO_PATCH, "--cell", test));
        addNodes(flags);
        addMemory(flags);
        addChanges(flags);
        return glomers("run", engine, flags);
    }

    private String glomers(String command, String engine, List<String> flags) {
        // An image that has the simulator in Maelstrom's place needs the name docker.
        boolean isStandIn = manifest.engine().equals("docker") && RunClock.isOfBench(manifest);
        String name = engine.equals("docker") && !isStandIn ? EngineNames.MAELSTROM : EngineNames.option(engine);
        List<String> words = new ArrayList<>(List.of(command, request.experiment(), "--engine", name));
        add(words, "--image", request.image().filter(image -> engine.equals("docker") && !image.equals(IMAGE)));
        words.addAll(flags);
        add(words, "--maelstrom", request.maelstrom().filter(any -> engine.equals("local") && !wasOnSimulator()));
        add(words, "--results", folder().flatMap(this::otherArchive));
        words.replaceAll(this::relative);
        String variable = variable(engine)
                .map(assignment -> Launchers.shell(List.of(assignment)) + " ")
                .orElse("");
        return enter() + variable + TestHints.glomers(folder(), words);
    }

    /** The flags on which the test's history and grade depend, wherever the engine runs. */
    List<String> flags(String engine, String test, List<String> choices) {
        boolean isMaelstrom = !engine.equals(SIMULATOR);
        List<String> flags = new ArrayList<>(List.of("--cell", test));
        if (isMaelstrom && wasTraced()) {
            Collections.addAll(flags, "--clock", "virtual");
        } else if (request.wantsRealClock()) {
            Collections.addAll(flags, "--clock", "real");
        }
        flags.addAll(choices);
        addNodes(flags);
        if (isMaelstrom) {
            addMemory(flags);
        }
        if (isMaelstrom && isPatchOff()) {
            flags.add(NO_PATCH);
        }
        if (request.failsDisturbed()) {
            flags.add("--fail-disturbed");
        }
        add(flags, "--race-budget", request.raceBudget());
        addChanges(flags);
        return flags;
    }

    /** The assignment of the environment variable on which a history of Maelstrom depends. */
    Optional<String> variable(String engine) {
        return Optional.ofNullable(manifest.provenance().get("maelstrom-plots"))
                .filter(any -> !engine.equals(SIMULATOR))
                .map(plots -> "MAELSTROM_PLOTS=" + plots);
    }

    private void addNodes(List<String> flags) {
        request.nodes().forEach(node -> Collections.addAll(flags, "--node", node));
        add(flags, "--revision", request.revision());
        add(flags, "--build", request.build());
    }

    /** Limits that the user chose may be so low that they change the history. */
    private void addMemory(List<String> flags) {
        add(flags, "--harness-memory", request.harnessMemory());
        add(flags, "--node-memory", request.nodeMemory());
    }

    private void addChanges(List<String> flags) {
        if (request.isQuick()) {
            flags.add("--quick");
        }
        add(flags, request.overrides());
    }

    static void add(List<String> words, String flag, Optional<String> value) {
        value.ifPresent(present -> Collections.addAll(words, flag, present));
    }

    static void add(List<String> words, Map<TestOption, String> options) {
        options.forEach((option, value) -> {
            String flag = "--" + option.label();
            if (!option.isSwitch()) {
                Collections.addAll(words, flag, value);
            } else {
                words.add(
                        Boolean.parseBoolean(value)
                                ? flag
                                : option.negatedFlag().orElse(flag + "=false"));
            }
        });
    }

    /** Empty for the default archive. */
    private Optional<String> otherArchive(Path folder) {
        return Optional.of(directory.toAbsolutePath().resolve("../..").normalize())
                .filter(archive -> !archive.equals(folder.resolve("results")))
                .map(archive -> Launchers.argument(folder, archive));
    }
}
