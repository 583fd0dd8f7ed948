package dev.glomers.runner.report.command;

import dev.glomers.bench.process.program.Launchers;
import dev.glomers.runner.archive.EngineNames;
import dev.glomers.runner.archive.HarnessKind;
import dev.glomers.runner.archive.RecordedTest;
import dev.glomers.runner.archive.RunClock;
import dev.glomers.runner.archive.RunInputs;
import dev.glomers.runner.archive.RunManifest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The {@code docker run} line with which somebody who has the image and a fresh clone of the project repeats a test. It mounts
 * only that clone, and Glomers builds the node inside the container.
 *
 * @param mount empty if the test needs only what the image has, or if no project has its files
 */
record DockerRunCommand(RecordedTest test, RunInvocation start, RunInputs inputs, Optional<ProjectMount> mount) {
    private static final String IMAGE_WITH_NODE_JAR = "image-with-node-jar";
    private static final int HASH_DIGITS = 12;

    /** Empty if the run did not record its inputs, or if its services have images, which a container cannot start. */
    static Optional<DockerRunCommand> of(RecordedTest test, RunInvocation start) {
        RunManifest run = start.manifest();
        boolean hasImages = run.provenance().keySet().stream().anyMatch(fact -> fact.startsWith("image "));
        return RunInputs.in(run.provenance()).filter(any -> !hasImages).map(inputs -> {
            Optional<ProjectMount> mount = inputs.project()
                    .map(root -> ProjectMount.of(root, run.folder().orElse(root), inputs.isInContainer()));
            return new DockerRunCommand(test, start, inputs, mount);
        });
    }

    /** The line that takes the test from its experiment. */
    RerunCommands fromExperiment(String id, List<String> choices) {
        List<String> arguments = new ArrayList<>(List.of("run", experiment(), "--engine"));
        if (start.wasOnSimulator() || !RunClock.isOfBench(start.manifest())) {
            arguments.add(start.wasOnSimulator() ? EngineNames.option(engine()) : EngineNames.MAELSTROM);
        } else {
            // The image that has the simulator in Maelstrom's place does not set MAELSTROM_HOME.
            Collections.addAll(arguments, engine(), "--maelstrom", "/opt/maelstrom");
        }
        arguments.addAll(start.flags(engine(), id, choices));
        return running(arguments);
    }

    /** The line that gives these arguments to the image's Glomers. */
    RerunCommands running(List<String> arguments) {
        if (mount.isEmpty() && !inputs.paths().isEmpty()) {
            String why =
                    "There is no docker run line, because the run records no project that has all its files. Keep the"
                            + " experiment and its nodes in one repository, and name them by relative paths.";
            return new RerunCommands(RerunCommands.DOCKER_RUN, why, "", "");
        }
        Path directory = mount.map(ProjectMount::workingDirectory).orElse(ProjectMount.WORK);
        List<String> words = new ArrayList<>();
        if (!directory.equals(ProjectMount.WORK)) {
            Collections.addAll(words, "-w", directory.toString());
        }
        if (test.hasContainerPaths()) {
            // Glomers copies the node there, since its path is part of Maelstrom's history.
            Collections.addAll(words, "--tmpfs", "/node:exec,mode=1777");
        }
        RunInvocation.add(words, "-e", start.variable(engine()));
        mount.map(ProjectMount::target)
                .filter(target -> !directory.equals(target))
                .ifPresent(target -> Collections.addAll(words, "-e", "GLOMERS_RESULTS=" + target.resolve("results")));
        words.add(fact(IMAGE_WITH_NODE_JAR).or(start.request()::image).orElse(RunInvocation.IMAGE));
        arguments.forEach(
                word -> words.add(mount.map(its -> its.translated(word)).orElse(word)));
        // Within double quotes, a shell would still interpret these characters.
        String volume = mount.map(its -> ":" + its.target().toString().replaceAll("[\"$`\\\\]", "\\\\$0"))
                .orElse("/results:/results");
        String line = "docker run --rm -v \"$PWD" + volume + "\" " + Launchers.shell(words);
        return new RerunCommands(RerunCommands.DOCKER_RUN, note(), line, "");
    }

    /** The engine that has, inside the image, the harness on which the test ran. */
    private String engine() {
        return start.wasOnSimulator() ? RunInvocation.SIMULATOR : "local";
    }

    private Optional<String> fact(String name) {
        return Optional.ofNullable(start.manifest().provenance().get(name));
    }

    private String experiment() {
        Path file = inputs.experiment();
        if (file.isAbsolute()) {
            return mount.map(its -> its.workingDirectory().relativize(its.inContainer(file)))
                    .orElse(file)
                    .toString();
        }
        return file.getNameCount() == 1 ? file.toString().replaceFirst("\\.ya?ml$", "") : "/experiments/" + file;
    }

    /** What the line needs, and what it can promise. */
    private String note() {
        List<String> sentences = new ArrayList<>();
        sentences.add("Runs this test again on "
                + HarnessKind.shown(start.manifest().harness()) + ", and writes the result to ./results.");
        sentences.add(imageNeeded());
        mount.ifPresent(its -> sentences.addAll(projectNeeded(its.project())));
        if (test.node() instanceof RecordedTest.Services) {
            sentences.add(
                    "The image must have the programs of the services, and they need the options for docker run in"
                            + " docs/experiments.md.");
        }
        boolean hasRunInImage = start.manifest().engine().equals("docker") || inputs.isInContainer();
        if (start.wasOnSimulator() ? start.request().wantsRealClock() : !start.wasTraced()) {
            sentences.add("The test ran on the real clock, so the history will differ.");
        } else if (!hasRunInImage && test.hasProcesses()) {
            sentences.add("The test ran with this machine's compilers and runtimes. If the image has other versions,"
                    + " the history may differ.");
        } else if (!inputs.isInContainer() && test.hasContainerPaths()) {
            sentences.add(
                    "If the image compiles the node with another version of its compiler, the history may differ.");
        }
        if (!(test.node() instanceof RecordedTest.Example)) {
            sentences.add("If the node depends on an exported variable, add it with -e.");
        }
        return String.join(" ", sentences);
    }

    private List<String> projectNeeded(Path project) {
        List<String> sentences = new ArrayList<>();
        sentences.add(inputs.commit()
                .map(commit -> "Run it in the root of a clone at the commit " + commit.substring(0, HASH_DIGITS)
                        + (commit.endsWith("-dirty") ? ", with the changes that were not committed." : "."))
                .orElse("Run it in the root of a copy of the project."));
        if (!inputs.untracked().isEmpty() && start.request().build().isEmpty()) {
            List<String> names = inputs.untracked().stream()
                    .map(file -> project.relativize(file).toString())
                    .toList();
            sentences.add("A clone lacks " + String.join(", ", names)
                    + ". Commit what you wrote, and name the command that makes the rest with --build.");
        }
        return sentences;
    }

    private String imageNeeded() {
        Optional<String> id = fact("image-digest").map(digest -> digest.replaceFirst("^sha256:(.{12}).*", "$1"));
        if (id.isPresent()) {
            return fact(IMAGE_WITH_NODE_JAR).isPresent()
                    ? "Needs the image that this run made of the image " + id.get() + " and its own node.jar."
                    : "Needs the image with the id " + id.get() + ".";
        }
        return inputs.isInContainer()
                ? "Needs the image in which the run was started."
                : "Needs an image of the version of Glomers that made this run: " + Launchers.GLOMERS + " image build.";
    }
}
