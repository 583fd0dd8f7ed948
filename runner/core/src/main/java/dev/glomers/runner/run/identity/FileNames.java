package dev.glomers.runner.run.identity;

import dev.glomers.bench.input.ProjectRoot;
import dev.glomers.bench.support.PrivatePaths;
import dev.glomers.runner.archive.TestRecord;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.NodeSetup;
import dev.glomers.runner.experiment.NodeSetup.Built;
import dev.glomers.runner.experiment.NodeSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Gives the files of a test names that are the same in each copy of the project, and wherever a build has put the node.
 *
 * @param anchor the directory in which the relative names begin
 * @param project the root of the files that have such names
 * @param copy the build, if the node runs in a copy of its directory
 * @param checkout the temporary directory with the files of a revision
 */
record FileNames(Path anchor, Path project, Optional<Built> copy, Optional<Path> checkout) {
    private static final Path ROOT = Path.of("/");

    /** Stands before the name of a file that a node has read in its own directory, although it runs in a copy of that. */
    private static final String ORIGINAL = "original:";

    /** The anchor is the directory of the experiment. For a node from elsewhere, it is the one in which the user works. */
    static FileNames of(Cell cell) {
        Optional<Built> built = cell.setup().flatMap(NodeSetup::built);
        FileNames ofExperiment = around(cell.experiment().toAbsolutePath().resolveSibling(""), built);
        if (!(cell.resolvedNode() instanceof NodeSpec.Command command)) {
            return ofExperiment;
        }
        Path node = built.map(Built::origin)
                .or(() -> command.workplace().map(NodeSetup::folder))
                .orElseGet(command::mainFile);
        FileNames ofUser = around(cell.directory(), built);
        return !node.startsWith(ofExperiment.project) && node.startsWith(ofUser.project) ? ofUser : ofExperiment;
    }

    private static FileNames around(Path directory, Optional<Built> built) {
        Path anchor = directory.normalize();
        List<Path> chain = ProjectRoot.chainFrom(anchor);
        return new FileNames(
                anchor,
                chain.isEmpty() ? anchor : chain.get(chain.size() - 1),
                built.filter(its -> its.checkout().isEmpty() && !its.place().equals(its.origin())),
                built.flatMap(Built::checkout));
    }

    /** Names that do not depend on the experiment or on the user's directory. */
    static FileNames absolute(Optional<Path> checkout) {
        return new FileNames(ROOT, ROOT, Optional.empty(), checkout);
    }

    FileNames absolute() {
        return new FileNames(ROOT, ROOT, copy, checkout);
    }

    String nameOf(Path path) {
        if (isInCheckout(path)) {
            return TestRecord.CHECKOUT + checkout.orElseThrow().relativize(path);
        }
        if (copy.isEmpty() || path.startsWith(copy.get().place())) {
            return inProject(copy.map(its -> its.originOf(path)).orElse(path));
        }
        return (path.startsWith(copy.get().origin()) ? ORIGINAL : "") + inProject(path);
    }

    /** The name begins with {@code ./}, {@code ../} or {@code /}. */
    private String inProject(Path path) {
        if (!path.startsWith(project) || project.getNameCount() == 0 || PrivatePaths.entersHome(anchor, path)) {
            return path.toString();
        }
        Path relative = anchor.relativize(path);
        return relative.startsWith("..") ? relative.toString() : "./" + relative;
    }

    Path pathOf(String name) {
        if (name.startsWith(TestRecord.CHECKOUT)) {
            return checkout.orElse(anchor).resolve(name.substring(TestRecord.CHECKOUT.length()));
        }
        if (name.startsWith(ORIGINAL)) {
            return anchor.resolve(name.substring(ORIGINAL.length())).normalize();
        }
        Path path = anchor.resolve(name).normalize();
        return copy.map(its -> its.placeOf(path)).orElse(path);
    }

    boolean isInCheckout(Path path) {
        return checkout.filter(path::startsWith).isPresent();
    }

    boolean leadsToCheckout(Path path) {
        return checkout.filter(tree -> tree.startsWith(path)).isPresent();
    }

    /** Replaces the temporary directories in a text. */
    String relocated(String text) {
        String original = copy.map(
                        its -> text.replace(its.place().toString(), its.origin().toString()))
                .orElse(text);
        return checkout.map(tree -> original.replace(tree.toString(), "/checkout"))
                .orElse(original);
    }
}
