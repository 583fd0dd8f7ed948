package dev.glomers.runner.run.identity;

import dev.glomers.bench.input.ProjectRoot;
import dev.glomers.bench.support.PrivatePaths;
import dev.glomers.bench.support.WorkingDirectory;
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
 */
record FileNames(Path anchor, Path project, Optional<Built> built) {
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
        FileNames ofUser = around(WorkingDirectory.get(), built);
        return !node.startsWith(ofExperiment.project) && node.startsWith(ofUser.project) ? ofUser : ofExperiment;
    }

    private static FileNames around(Path directory, Optional<Built> built) {
        Path anchor = directory.normalize();
        List<Path> chain = ProjectRoot.chainFrom(anchor);
        return new FileNames(anchor, chain.isEmpty() ? anchor : chain.get(chain.size() - 1), built);
    }

    /** The name begins with {@code ./}, {@code ../} or {@code /}. */
    String nameOf(Path path) {
        Path original = built.map(its -> its.originOf(path)).orElse(path);
        if (!original.startsWith(project) || project.getNameCount() == 0 || PrivatePaths.entersHome(anchor, original)) {
            return original.toString();
        }
        Path relative = anchor.relativize(original);
        return relative.startsWith("..") ? relative.toString() : "./" + relative;
    }

    Path pathOf(String name) {
        Path path = anchor.resolve(name).normalize();
        return built.filter(its -> its.checkout().isEmpty())
                .map(its -> its.placeOf(path))
                .orElse(path);
    }

    /** Whether the path is in the checkout of a revision, or leads to it. */
    boolean isOfCheckout(Path path) {
        return built.flatMap(Built::checkout)
                .filter(checkout -> path.startsWith(checkout) || checkout.startsWith(path))
                .isPresent();
    }

    /** Replaces the temporary directories in a text. */
    String relocated(String text) {
        if (built.isEmpty()) {
            return text;
        }
        String original = text.replace(
                built.get().place().toString(), built.get().origin().toString());
        return built.get()
                .checkout()
                .map(checkout -> original.replace(checkout.toString(), "/checkout"))
                .orElse(original);
    }
}
