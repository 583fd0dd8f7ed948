package dev.glomers.runner.report.command;

import dev.glomers.bench.process.program.Launchers;
import dev.glomers.bench.support.PrivatePaths;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.EngineNames;
import dev.glomers.runner.archive.HarnessKind;
import dev.glomers.runner.archive.RunClock;
import dev.glomers.runner.archive.RunInputs;
import dev.glomers.runner.archive.RunManifest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * The one {@code docker run} line that reproduces a cell, with its seed, on the harness that it ran on.
 *
 * @param baseImage the image that the user named, or the default one
 * @param options the options of {@code glomers run} that choose the cell and say how it ran
 * @param variables the environment variables on which the history depends
 */
record DockerRunCommand(
        CellRecord cell,
        RunManifest manifest,
        RunInputs inputs,
        String baseImage,
        List<String> options,
        SortedMap<String, String> variables) {
    private static final Path BUNDLED_EXPERIMENTS = Path.of("/experiments");
    private static final String GLOMERS_JAR = "/opt/glomers/runner/target/glomers.jar";
    private static final String NODE_DIRECTORY = "/node";
    private static final String IMAGE_WITH_NODE_JAR = "image-with-node-jar";

    /** The engine that has, inside the image, the harness on which the cell ran. */
    static String engine(RunManifest manifest) {
        return manifest.engine().equals("embedded") ? "embedded" : "local";
    }

    private boolean isEmbedded() {
        return manifest.engine().equals("embedded");
    }

    private SortedMap<String, String> facts() {
        return manifest.provenance();
    }

    private String image() {
        return facts().getOrDefault(IMAGE_WITH_NODE_JAR, baseImage);
    }

    String line() {
        List<String> words = new ArrayList<>(List.of("docker run --rm -v \"$PWD/results:/results\""));
        inputs.paths().forEach(path -> words.add(mount(path, path.toString())));
        inputs.nodeDirectory(cell.id()).ifPresent(directory -> words.add(mount(directory, NODE_DIRECTORY)));
        inputs.glomersJar().ifPresent(jar -> words.add(mount(jar, GLOMERS_JAR)));

        List<String> rest = new ArrayList<>();
        if (options.stream().anyMatch(option -> option.matches("--node(=.*)?"))) {
            // Its path may be relative.
            manifest.folder().ifPresent(folder -> rest.addAll(List.of("-w", folder.toString())));
        }
        for (Map.Entry<String, String> variable : variables.entrySet()) {
            rest.addAll(List.of("-e", variable.getKey() + "=" + variable.getValue()));
        }
        if (hasBuiltNodes()) {
            rest.addAll(List.of("-e", "GLOMERS_BUILDS=skip"));
        }
        rest.addAll(List.of(image(), "run", experiment(), "--engine", typedEngine()));
        if (!isEmbedded() && RunClock.isOfBench(manifest)) {
            // The image that has the bench in Maelstrom's place does not set MAELSTROM_HOME.
            rest.addAll(List.of("--maelstrom", "/opt/maelstrom"));
        }
        rest.addAll(options);
        rest.forEach(word -> words.add(inShell(word)));
        return String.join(" ", words);
    }

    /** The images of the releases that recorded no version do not know the name {@code maelstrom}. */
    private String typedEngine() {
        return !RunClock.isOfBench(manifest) && facts().containsKey(RunManifest.VERSION)
                ? EngineNames.MAELSTROM
                : EngineNames.option(engine(manifest));
    }

    private boolean hasBuiltNodes() {
        return facts().keySet().stream().anyMatch(fact -> fact.endsWith("-sha256-as-built"))
                || manifest.argv().stream().anyMatch(word -> word.equals("--build") || word.startsWith("--build="));
    }

    private String experiment() {
        Path file = inputs.experiment();
        if (file.isAbsolute()) {
            return file.toString();
        }
        return file.getNameCount() == 1
                ? file.toString().replaceFirst("\\.ya?ml$", "")
                : BUNDLED_EXPERIMENTS.resolve(file).toString();
    }

    private String mount(Path source, String target) {
        boolean isAtRoot =
                inputs.paths().stream().anyMatch(path -> path.getNameCount() == 1 && source.startsWith(path));
        if (inputs.isInContainer() && isAtRoot) {
            // As docs/experiments.md mounts a file: -v "$PWD/mine.yaml:/mine.yaml:ro".
            return "-v \"$PWD\"" + Launchers.shell(List.of(source + ":" + target + ":ro"));
        }
        if (source.toString().contains(":")) {
            return "--mount " + inShell("type=bind,\"source=" + source + "\",\"target=" + target + "\",readonly");
        }
        Path here = TestHints.here();
        if (!inputs.isInContainer() && source.startsWith(here)) {
            return "-v \"$PWD\"" + inShell("/" + here.relativize(source) + ":" + target + ":ro");
        }
        return "-v " + inShell(source + ":" + target + ":ro");
    }

    /** Docker needs absolute paths, which a report must not show. */
    private static String inShell(String word) {
        return PrivatePaths.here().inShell(word);
    }

    /** What the line needs, and what it can promise. */
    String note(boolean isUsersNode) {
        List<String> sentences = new ArrayList<>();
        sentences.add("Runs this test again on " + HarnessKind.shown(manifest.harness())
                + ", and writes the result to ./results.");
        sentences.add(imageNeeded());
        boolean hasRunInImage = manifest.engine().equals("docker") || inputs.isInContainer();
        boolean isVirtual = isEmbedded()
                ? Collections.indexOfSubList(options, List.of("--clock", "real")) < 0
                : "virtual".equals(facts().get("clock"));
        if (!isVirtual) {
            sentences.add("The test ran on the real clock, so the history will differ.");
        } else if (!hasRunInImage && (isUsersNode || !isEmbedded())) {
            sentences.add("The test ran with this machine's programs and libraries, so the history may differ.");
        }
        if (isUsersNode && !hasRunInImage) {
            sentences.add("The image must have what your node needs.");
        }
        if (inputs.isInContainer() && !inputs.paths().isEmpty()) {
            sentences.add("The run was started in a container, so check where the mounted files are on your machine.");
        }
        return String.join(" ", sentences);
    }

    private String imageNeeded() {
        String digest = facts().get("image-digest");
        if (digest != null) {
            String id = digest.replaceFirst("^sha256:([0-9a-f]{12}).*", "$1");
            return facts().containsKey(IMAGE_WITH_NODE_JAR)
                    ? "Needs the image that this run made of the image " + id + " and its own node.jar."
                    : "Needs the image with the id " + id + ".";
        }
        return inputs.isInContainer()
                ? "Needs the image in which the run was started."
                : "Needs an image of the version of Glomers that made this run: " + Launchers.GLOMERS + " image build.";
    }
}
