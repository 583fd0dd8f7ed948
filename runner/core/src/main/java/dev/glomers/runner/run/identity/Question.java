package dev.glomers.runner.run.identity;

import dev.glomers.bench.input.PlanFacts;
import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.input.lookup.WorkloadLoader;
import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.process.cache.UsedFiles;
import dev.glomers.bench.process.os.OwnedDirectories;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.NodeSetup;
import dev.glomers.runner.experiment.NodeSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * All that a result depends on, as far as that is known before its nodes run. Which files they use shows only afterwards.
 *
 * @param facts their texts must be the same in each process
 * @param checkout the temporary directory with the files of a revision. Its name and its commit do not count, but its files do
 * @param mainFile the script or the program of the node
 * @param hasProcesses whether the nodes must have used files
 */
public record Question(List<String> facts, Optional<Path> checkout, Optional<Path> mainFile, boolean hasProcesses) {
    private static final String CHECKOUT = "checkout:";

    /** A test of a cell whose node is built. Empty if nobody sees which files its nodes, or the user's checkers, use. */
    public static Optional<Question> ofTest(Cell cell, PreparedTest test, Engine engine) {
        PlanFacts plan = new PlanFacts(test);
        if (plan.hasImages() || WorkloadLoader.hasClassOfUser(test.plan().workload())) {
            return Optional.empty();
        }
        Optional<Path> checkout = cell.setup().flatMap(NodeSetup::built).flatMap(NodeSetup.Built::checkout);
        Question question = new Question(
                List.of(plan.digest(text -> relocated(text, checkout))),
                checkout,
                cell.node() instanceof NodeSpec.Command command ? Optional.of(command.mainFile()) : Optional.empty(),
                cell.node().hasProcesses());
        return Optional.of(question.and(engine.conditions(), engine.argv(test), cell.timeout()));
    }

    static Question ofProbe(Launch.AsProcess program, Optional<Path> checkout) {
        Path mainFile = new NodeSpec.Command(program.program(), program.arguments()).mainFile();
        return new Question(List.of(), checkout, Optional.of(mainFile), true)
                .and(program, program.command().inheritedVariables());
    }

    /** A question whose answer depends on no file. */
    public static Question of(Object... facts) {
        return new Question(List.of(), Optional.empty(), Optional.empty(), false).and(facts);
    }

    public Question and(Object... more) {
        List<String> all = new ArrayList<>(facts);
        Stream.of(more).forEach(fact -> all.add(relocated(String.valueOf(fact), checkout)));
        return new Question(all, checkout, mainFile, hasProcesses);
    }

    private static String relocated(String text, Optional<Path> checkout) {
        return checkout.map(tree -> text.replace(tree.toString(), CHECKOUT)).orElse(text);
    }

    /**
     * The paths on which the result of a test depends. Empty if anything else may have decided it.
     *
     * @param own the directory in which the test has kept its own files, unless that is a temporary one
     */
    public Optional<List<Path>> inputs(UsedFiles used, Optional<Path> own) {
        Optional<Path> ownFiles =
                own.map(directory -> directory.toAbsolutePath().normalize());
        UsedPaths paths = new UsedPaths(
                used,
                path -> !isInCheckout(path)
                        && (ownFiles.filter(path::startsWith).isPresent() || isTemporary(path)));
        boolean isCertain = used.isComplete()
                && !used.dependsOnChance()
                && !(hasProcesses && used.all().isEmpty())
                && paths.written().isEmpty();
        return isCertain ? Optional.of(List.copyOf(paths.inputs(mainFile))) : Optional.empty();
    }

    private boolean isTemporary(Path path) {
        return checkout.filter(tree -> tree.startsWith(path)).isPresent() || OwnedDirectories.contain(path);
    }

    private boolean isInCheckout(Path path) {
        return checkout.filter(path::startsWith).isPresent();
    }

    String nameOf(Path input) {
        return isInCheckout(input) ? CHECKOUT + checkout.orElseThrow().relativize(input) : input.toString();
    }

    Path pathOf(String name) {
        return checkout.filter(any -> name.startsWith(CHECKOUT))
                .map(tree -> tree.resolve(name.substring(CHECKOUT.length())))
                .orElseGet(() -> Path.of(name));
    }
}
