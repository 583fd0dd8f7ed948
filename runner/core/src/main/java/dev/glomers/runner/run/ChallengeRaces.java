package dev.glomers.runner.run;

import dev.glomers.bench.explain.Signature;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.process.program.Launchers;
import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.runner.archive.results.CellResult;
import dev.glomers.runner.archive.results.HarnessFailure;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Experiment;
import dev.glomers.runner.experiment.NodeSpec;
import dev.glomers.runner.experiment.RecordedFaults;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The dense test with preemptions that follows a challenge whose node is a user's program, where races are the most common
 * bug. Preemptions are slow and change latencies, so the cell's own test has none. An experiment asks for it
 * with the key {@code race-tests}.
 */
public final class ChallengeRaces {
    /** The directory of a cell in which the plan of a test stays that has failed, but not because of a race. */
    static final String DIRECTORY = "dense-test";

    /** The length for a quiet challenge, whose solutions may get slow with many more values than it sends. */
    private static final int MIN_SECONDS = 6;

    /** At a lower rate, requests seldom overlap even if one of them is paused. */
    private static final int RATE_PER_NODE = 100;

    /** In a large cluster, the messages between the nodes overlap too. */
    private static final int RATE_OF_CLUSTER = 300;

    /** From this rate on, even a short test surveys its node three times. */
    private static final int BUSY_RATE_PER_NODE = 200;

    private static final int CLIENTS_PER_NODE = 4;

    private ChallengeRaces() {}

    /**
     * Returns the ids of up to two challenges for each program and workload: the first with one node, and the first with
     * several. A program may solve only the former, and runs more code in the latter.
     */
    public static Set<String> chooseCells(Experiment experiment, Engine engine) {
        Map<List<Object>, String> chosen = new LinkedHashMap<>();
        for (Cell cell : wantedCells(experiment)) {
            if (isCandidate(cell, engine)) {
                String student = cell.parameters().getOrDefault(Experiment.NODE, "");
                chosen.putIfAbsent(List.of(student, cell.node(), cell.workload(), nodeCount(cell) > 1), cell.id());
            }
        }
        return new LinkedHashSet<>(chosen.values());
    }

    static List<Cell> wantedCells(Experiment experiment) {
        return experiment.raceTests().orElse(false) ? experiment.cells() : List.of();
    }

    private static boolean isCandidate(Cell cell, Engine engine) {
        boolean isDecided = cell.options().containsKey(TestOption.PREEMPT.label()) || cell.hasScenario();
        boolean isPossible =
                cell.node() instanceof NodeSpec.Command && engine.isBench() && CellTask.isVirtual(cell, engine);
        return isPossible && !isDecided;
    }

    private static int nodeCount(Cell cell) {
        return (int) cell.number(TestOption.NODE_COUNT);
    }

    private static double requests(Cell cell) {
        return cell.number(TestOption.RATE) * cell.number(TestOption.TIME_LIMIT);
    }

    private static int rate(Cell cell) {
        return Math.max((int) cell.number(TestOption.RATE), Math.min(RATE_OF_CLUSTER, RATE_PER_NODE * nodeCount(cell)));
    }

    /** Such a cluster needs only one short test, because all of its nodes run the same program and are preempted at once. */
    private static boolean isBusyCluster(Cell cell) {
        return nodeCount(cell) > 1 && rate(cell) >= BUSY_RATE_PER_NODE * nodeCount(cell);
    }

    /** Usually long enough for as many requests as the challenge has, since each may be the one that meets a race. */
    private static int seconds(Cell cell) {
        if (isBusyCluster(cell)) {
            return MIN_SECONDS;
        }
        return Math.max(MIN_SECONDS, (int) Math.ceil(requests(cell) / rate(cell)));
    }

    /** A quiet test repeats with other seeds for as long as the challenge lasts, since its one survey may miss a handler. */
    static int rounds(Cell cell) {
        return isBusyCluster(cell) ? 1 : (int) Math.ceil(cell.number(TestOption.TIME_LIMIT) / seconds(cell));
    }

    /** The cell as such a test. It keeps its number of nodes, since a solution may rely on that. */
    static Cell testOf(Cell cell, boolean preempts) {
        return RecordedFaults.withScript(cell, "")
                .withoutLimits()
                .withOptions(Map.of(
                        TestOption.PREEMPT, Boolean.toString(preempts),
                        TestOption.TIME_LIMIT, Integer.toString(seconds(cell)),
                        TestOption.RATE, Integer.toString(rate(cell)),
                        TestOption.CONCURRENCY, CLIENTS_PER_NODE + "n",
                        TestOption.NEMESIS, "none"));
    }

    /** The conditions of a test that has found a race. */
    static String forRaces(Cell cell) {
        return "for races, with " + load(cell);
    }

    /** The conditions of a test that has had a wrong response even without preemptions. */
    static String underLoad(Cell cell) {
        return "under a higher load, with " + load(cell) + ". It fails even without preemptions of threads";
    }

    /** Grades a cell whose search has reached the timeout. A faster machine might have found a race, so it has not passed. */
    static Grading gradeTimedOut(Cell cell, CellResult own, CellResult timedOut) {
        HarnessFailure failure = new HarnessFailure(timedOut.status(), unfinished(timedOut));
        return Grading.of(cell, own.with(failure), Optional.empty());
    }

    static String unfinished(CellResult last) {
        return "The challenge's own test was valid, but a further test for races did not end. " + last.explanation();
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
        return "The challenge's own test was valid, but a further test with " + load(cell) + " failed: "
                + shown.failure().signature() + "." + other
                + " The experiment does not ask for this load, but the failure may be a bug of the node. To see it, run:\n"
                + replayCommand(kept);
    }

    static String replayCommand(Path kept) {
        return Launchers.shell(
                List.of("glomers", "replay", Launchers.argument(Path.of("").toAbsolutePath(), kept)));
    }

    /** @param failed the test that had failed by then, if any */
    static String interruption(Optional<Grading> failed) {
        String found = failed.map(test -> " A test of that search had failed, perhaps because of a race: "
                        + test.failure().signature() + ".")
                .orElse("");
        return "The challenge's own test was valid, but the run was stopped before its search for races had ended."
                + found;
    }

    static Sentences notReproduced(Cell cell, Grading failed) {
        return new Sentences(
                "The challenge's own test was valid, and the files are from it. A further test with " + load(cell)
                        + " failed: " + failed.failure().signature()
                        + ". That failure did not happen again with the same seed.",
                "look for what else decides the nodes' behaviour, such as a file that outlasts a test");
    }

    private static String load(Cell cell) {
        return Plural.of(rate(cell), "request") + " per second from " + CLIENTS_PER_NODE
                + " clients per node for up to " + seconds(cell) + " s";
    }
}
