package dev.glomers.runner.run;

import dev.glomers.bench.explain.Signature;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.process.program.Launchers;
import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.archive.results.CellResult;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.experiment.Cell;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The short, dense test with preemptions that follows a challenge when users test their own nodes, where races are the most
 * common bug. Preemptions are slow and change latencies, so the cell's own test has none.
 */
public final class ChallengeRaces {
    /** The directory of a cell in which the plan of a test stays that has failed, but not because of a race. */
    static final String DIRECTORY = "dense-test";

    /** Most of the CPU time goes into the survey of the sites, which a second test or one of 8 s would repeat. */
    private static final int SECONDS = 6;

    /** At a lower rate, requests seldom overlap even if one of them is paused. */
    private static final int RATE_PER_NODE = 100;

    /** In a large cluster, the messages between the nodes overlap too. */
    private static final int MAX_RATE = 300;

    private ChallengeRaces() {}

    /** Returns the ids of one challenge for each node and workload: the first with several nodes, or else the first. */
    public static Set<String> chooseCells(List<Cell> cells, Engine engine) {
        Map<List<Object>, Cell> chosen = new LinkedHashMap<>();
        for (Cell cell : cells) {
            if (isCandidate(cell, engine)) {
                chosen.merge(
                        List.of(cell.node(), cell.workload()),
                        cell,
                        (first, later) -> nodeCount(first) == 1 && nodeCount(later) > 1 ? later : first);
            }
        }
        // An echo has no state, and the other workloads also cover the reading and writing of messages.
        return chosen.values().stream()
                .filter(cell -> !cell.workload().equals("echo") || chosen.size() == 1)
                .map(Cell::id)
                .collect(Collectors.toUnmodifiableSet());
    }

    private static boolean isCandidate(Cell cell, Engine engine) {
        boolean isChallenge =
                !cell.name().isEmpty() && Character.isDigit(cell.name().charAt(0));
        boolean isDecided = cell.options().containsKey(TestOption.PREEMPT.label());
        boolean isPossible = cell.node().hasProcesses() && engine.isBench() && CellTask.isVirtual(cell, engine);
        return isChallenge && isPossible && !isDecided;
    }

    private static int nodeCount(Cell cell) {
        return (int) cell.number(TestOption.NODE_COUNT);
    }

    private static int rate(Cell cell) {
        return Math.min(MAX_RATE, RATE_PER_NODE * nodeCount(cell));
    }

    /** The cell as such a test. It keeps its number of nodes, since a solution may rely on that. */
    static Cell testOf(Cell cell, boolean preempts) {
        return cell.withoutLimits()
                .withOptions(Map.of(
                        TestOption.PREEMPT, Boolean.toString(preempts),
                        TestOption.TIME_LIMIT, Integer.toString(SECONDS),
                        TestOption.RATE, Integer.toString(rate(cell)),
                        TestOption.CONCURRENCY, "4n",
                        TestOption.NEMESIS, "none"));
    }

    /** Grades a cell whose test for races has failed. The metrics, and so the limits, stay those of the cell's own test. */
    static Grading grade(Cell cell, CellResult own, CellResult failed) {
        CellResult both =
                new CellResult(failed.test(), failed.harnessFailure(), failed.logs(), own::metrics, failed.added());
        Grading grading = Grading.of(cell, both, Optional.empty());
        String remark =
                "The challenge's own test passed, and the metrics are from it. This is a further test for races, with "
                        + load(cell) + ".";
        return new Grading(both, grading.results(), grading.grade(), List.of(remark));
    }

    /**
     * The warning about a cell whose dense test does not pass without preemptions either.
     *
     * @param shown the failure that the plan in {@code kept} reproduces
     * @param preempted the test with preemptions, which may have another failure
     */
    static String warning(Cell cell, Grading shown, Grading preempted, Path kept) {
        Signature withPreemptions = preempted.failure().signature();
        String other = shown.signatures().contains(withPreemptions)
                ? ""
                : " With preemptions of threads, its failure was " + withPreemptions + ".";
        List<String> replay =
                List.of("glomers", "replay", Launchers.argument(Path.of("").toAbsolutePath(), kept));
        return "The challenge passed, but a further test with " + load(cell) + " failed: "
                + shown.failure().signature() + "." + other
                + " The challenge does not ask for this load, but the failure may be a bug of the node. To see it, run:\n"
                + Launchers.shell(replay);
    }

    private static String load(Cell cell) {
        return Plural.of(rate(cell), "request") + " per second for " + SECONDS + " s";
    }
}
