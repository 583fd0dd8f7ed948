package dev.glomers.runner.cli.common;

import dev.glomers.bench.process.program.Launchers;
import dev.glomers.bench.support.Version;
import dev.glomers.runner.engine.image.Checkout;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.ExperimentFiles;
import dev.glomers.runner.experiment.NodeSpec;
import dev.glomers.runner.run.InputFiles;
import dev.glomers.runner.run.Provenance;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The absolute path of the directory of Glomers: a checkout, or an unpacked package. */
public record Home(Path folder) {
    private static final Path IN_IMAGE = Path.of("/opt/glomers");

    /** That of this jar, or else the current directory. */
    public static Home find() {
        return new Home(Launchers.home().orElse(Path.of("").toAbsolutePath()));
    }

    /** A package has one jar for all programs, and no sources. */
    private boolean isPackage() {
        return Files.isRegularFile(folder.resolve("lib/glomers.jar"));
    }

    private Path either(String inPackage, String inCheckout) {
        return folder.resolve(isPackage() ? inPackage : inCheckout);
    }

    public Path nodeLauncher() {
        return either("bin/glomers-node", "node/bin/node");
    }

    /** The directory of our patch, for Maelstrom's class path. */
    public Path maelstromPatch() {
        return either("lib/maelstrom-patch", "docker/maelstrom-patch");
    }

    public Path nodeJar() {
        return either("lib/glomers.jar", "node/target/node.jar");
    }

    public InputFiles inputFiles() {
        Path jar = folder.resolve("runner/target/glomers.jar");
        return new InputFiles(
                folder.resolve("experiments"), checkout().isThere() ? Optional.of(jar) : Optional.empty(), isImage());
    }

    /** Whether this Glomers is the one in our image. */
    public boolean isImage() {
        return folder.equals(IN_IMAGE) && !checkout().isThere() && !isPackage();
    }

    public Checkout checkout() {
        return new Checkout(folder);
    }

    /** This package, or the one that the build makes in a checkout. */
    public Path unpackedPackage() {
        String name = "glomers-" + Version.number();
        return isPackage() ? folder : folder.resolve("runner/target/" + name + "/" + name);
    }

    public ExperimentFiles experiments() {
        return new ExperimentFiles(folder.resolve("experiments"));
    }

    /** The files that can change the results of these cells: our jars, and the user's nodes. */
    public SortedMap<String, Path> executables(List<Cell> cells) {
        SortedMap<String, Path> files = new TreeMap<>();
        files.put("node-jar", nodeJar());
        files.put("glomers-jar", either("lib/glomers.jar", "runner/target/glomers.jar"));
        for (Cell cell : cells) {
            if (cell.node() instanceof NodeSpec.Services services) {
                files.put("node " + services.label(), services.file().path());
            } else if (cell.node() instanceof NodeSpec.Command command
                    && command.workplace().isEmpty()) {
                Path path = command.mainFile();
                // Two nodes may have the same name.
                Path other = files.putIfAbsent(Provenance.factsOf(cell, command), path);
                if (other != null && !other.equals(path)) {
                    files.put("node " + path, path);
                }
            }
        }
        return files;
    }
}
