package dev.glomers.runner.search.bisect;

import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.experiment.Git;
import dev.glomers.runner.experiment.NodeInGit;
import dev.glomers.runner.run.TestPool;
import dev.glomers.runner.search.bisect.RevisionTests.Result;
import dev.glomers.runner.search.bisect.RevisionTests.Trial;
import dev.glomers.runner.search.bisect.Suspects.Commit;
import dev.glomers.runner.support.UserError;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Tests the two ends, chooses the cell and its seeds, and then tests commits between them until one is left. */
public final class Bisection {
    /** How probable it may be that a bad commit passes. */
    private static final double RISK = 0.01;
    /** So many failures of the bad end tell how often it fails. */
    private static final int FAILURES = 5;

    private final List<NodeInGit> nodes;
    private final Revisions revisions;
    private final TestPool pool;
    private final int maxSeeds;
    private final BisectProgress progress;
    private final Suspects suspects;
    /** The seeds that failed, the newest first. */
    private final List<Trial> failing = new ArrayList<>();

    private String testing = "";
    private int tested;
    private long nanos;

    /** The fewest passes on which a good commit rests, if undecided tests have left it with fewer than planned. */
    private int fewestPasses = Integer.MAX_VALUE;

    /**
     * The end of the search.
     *
     * @param suspects the first bad commit; several if the commits between them can't be tested, or are undecided
     * @param failure the last failure that was seen
     * @param risk the probability that a bad commit passed by chance
     */
    public record Conclusion(List<Commit> suspects, Result failure, double risk) {}

    /** @param maxSeeds a commit is tested with at most this many seeds */
    public Bisection(List<NodeInGit> nodes, Revisions revisions, TestPool pool, int maxSeeds, BisectProgress progress) {
        this.nodes = nodes;
        this.revisions = revisions;
        this.pool = pool;
        this.maxSeeds = maxSeeds;
        this.progress = progress;
        this.suspects = new Suspects(nodes.get(0).folder(), revisions.goodCommit(), revisions.badCommit());
    }

    /** @throws UserError if the good end does not pass, or if the bad end does not fail or can't be built */
    public Conclusion run() throws InterruptedException {
        progress.began(suspects.count(), suspects.steps());
        Ends ends = ends();
        Result failure = ends.failure();
        List<NodeInGit> siblings = siblings(failure.trial());
        int needed = ends.rate().testsFor(RISK, maxSeeds);
        long nanosLeft = nanos / Math.max(1, tested) * suspects.steps() * (needed + 2) / 2;
        progress.planned(ends.rate(), needed, suspects.steps(), Duration.ofNanos(nanosLeft));
        for (Optional<String> next = suspects.next(); next.isPresent(); next = suspects.next()) {
            Commit commit = suspects.commit(next.get());
            try (RevisionTests built = build(siblings, commit.id(), commit.hash())) {
                Result last = judge(built, siblings, needed);
                if (last.hasPassed()) {
                    suspects.addGood(commit.hash());
                } else if (isBad(last, failure)) {
                    suspects.addBad(commit.hash());
                    failing.remove(last.trial());
                    failing.add(0, last.trial());
                    failure = last;
                } else {
                    suspects.skip(commit.hash());
                    progress.skipped(commit, last.explanation());
                    continue;
                }
                progress.judged(commit, last.hasPassed(), suspects.count());
            }
        }
        List<Commit> left = suspects.all().stream().map(suspects::commit).toList();
        return new Conclusion(left, failure, ends.rate().missedBy(Math.min(needed, fewestPasses)));
    }

    /** An undecided test proves nothing, and a node that can't even run says nothing about a wrong answer. */
    private static boolean isBad(Result result, Result failure) {
        CellStatus status = result.status();
        return result.hasFailed() && (status.isVerdict() || status == CellStatus.HUNG || status == failure.status());
    }

    /** @param failure of the bad end, in a cell that passes at the good end */
    private record Ends(Result failure, FailureRate rate) {}

    private Ends ends() throws InterruptedException {
        try (RevisionTests bad = build(nodes, revisions.bad(), revisions.badCommit())) {
            List<Result> failures = failures(bad);
            try (RevisionTests good = build(nodes, revisions.good(), revisions.goodCommit())) {
                Result failure = regression(failures, good);
                List<NodeInGit> siblings = siblings(failure.trial());
                FailureRate rate = rate(bad, siblings);
                Result last = judge(good, siblings, rate.testsFor(RISK, maxSeeds));
                if (!last.hasPassed()) {
                    throw isNotGood(last);
                }
                progress.confirmedEnd(suspects.commit(revisions.goodCommit()), revisions.good(), true);
                return new Ends(failure, rate);
            }
        }
    }

    /** The cells that fail at the bad end, each with its first failure. */
    private List<Result> failures(RevisionTests bad) throws InterruptedException {
        List<Result> results = new ArrayList<>(test(bad, trials(nodes, 0, 1), false));
        for (Result result : results) {
            if (result.status() == CellStatus.NOT_BUILT) {
                boolean hasBuild = nodes.stream()
                        .anyMatch(node ->
                                !node.setup().build().orElseThrow().script().isEmpty());
                throw new UserError("--bad: found " + revisions.bad() + ", whose node can't be tested\n    "
                        + result.explanation()
                        + (hasBuild ? "" : "\n    if it has to be built, add --build COMMAND"));
            }
        }
        if (results.stream().noneMatch(Result::hasFailed)) {
            List<NodeInGit> seeded =
                    nodes.stream().filter(node -> node.cell().seed().isEmpty()).toList();
            results.addAll(test(bad, trials(seeded, 1, maxSeeds), true));
        }
        List<Result> failures = results.stream().filter(Result::hasFailed).toList();
        if (failures.isEmpty()) {
            long passes = results.stream().filter(Result::hasPassed).count();
            if (passes == 0) {
                throw new UserError("--bad: found " + revisions.bad() + ", which is undecided\n    "
                        + describe(results.get(0)) + "\n    expected a revision that fails");
            }
            boolean isDirty = Git.isDirty(nodes.get(0).folder(), false).orElse(false);
            throw new UserError("--bad: found " + revisions.bad() + ", which passes " + Plural.of(passes, "test")
                    + (isDirty
                            ? "\n    only commits are tested, so your uncommitted changes may be what fails"
                            : "\n    expected a revision that fails; more --seeds may find a rare failure"));
        }
        progress.confirmedEnd(suspects.commit(revisions.badCommit()), revisions.bad(), false);
        return failures;
    }

    /** The first failure that the good end does not have. */
    private Result regression(List<Result> failures, RevisionTests good) throws InterruptedException {
        List<Result> before = test(good, failures.stream().map(Result::trial).toList(), false);
        for (int i = 0; i < before.size(); i++) {
            if (!before.get(i).hasFailed()) {
                Result failure = failures.get(i);
                progress.foundRegression(failure);
                return failure;
            }
        }
        throw isNotGood(before.get(0));
    }

    private UserError isNotGood(Result result) {
        return new UserError("--good: found " + revisions.good() + ", which "
                + (result.hasFailed() ? "fails, too" : "is undecided") + "\n    " + describe(result)
                + "\n    expected a revision that passes");
    }

    private static String describe(Result result) {
        return name(result.trial()) + ": " + result.explanation();
    }

    /** How many of the decided tests of the bad end fail. */
    private FailureRate rate(RevisionTests bad, List<NodeInGit> siblings) throws InterruptedException {
        List<Trial> all = trials(siblings, maxSeeds);
        int done = 0;
        int passes = 0;
        while (done < all.size() && failing.size() < FAILURES) {
            for (Result result : test(bad, all.subList(done, Math.min(all.size(), done + FAILURES)), false)) {
                if (result.hasFailed()) {
                    failing.add(result.trial());
                }
                passes += result.hasPassed() ? 1 : 0;
                done++;
            }
        }
        return new FailureRate(failing.size(), failing.size() + passes);
    }

    /** The cells that differ from this one only in their repetition or seed. */
    private List<NodeInGit> siblings(Trial trial) {
        String id = nodes.stream()
                .map(NodeInGit::cell)
                .filter(cell -> cell.id().equals(trial.cell()))
                .findFirst()
                .orElseThrow()
                .withoutRepetition()
                .id();
        return nodes.stream()
                .filter(node -> node.cell().withoutRepetition().id().equals(id))
                .toList();
    }

    /** The seeds for a commit: first those that have failed. */
    private List<Trial> trials(List<NodeInGit> siblings, int count) {
        boolean isFixed = siblings.get(0).cell().seed().isPresent();
        Set<Trial> trials = new LinkedHashSet<>(failing);
        trials.addAll(trials(siblings, 0, isFixed ? 1 : count));
        return trials.stream().limit(count).toList();
    }

    private static List<Trial> trials(List<NodeInGit> some, int firstSeed, int endSeed) {
        return IntStream.range(firstSeed, endSeed)
                .boxed()
                .flatMap(seed -> some.stream().map(node -> new Trial(node.cell().id(), seed)))
                .toList();
    }

    private RevisionTests build(List<NodeInGit> some, String name, String commit) throws InterruptedException {
        testing = name;
        return new RevisionTests(
                pool, some.stream().map(node -> node.at(name, commit)).toList());
    }

    /**
     * Tests a commit until a test fails, or enough have passed. Further seeds replace those of undecided tests, unless
     * all of the first tests are undecided.
     *
     * @return the failure, or else a pass, or else an undecided test
     */
    private Result judge(RevisionTests built, List<NodeInGit> siblings, int needed) throws InterruptedException {
        List<Trial> all = trials(siblings, maxSeeds);
        List<Result> passes = new ArrayList<>();
        int done = 0;
        while (done < all.size() && passes.size() < needed) {
            int end = Math.min(all.size(), done + needed - passes.size());
            List<Result> results = test(built, all.subList(done, end), true);
            results.stream().filter(Result::hasPassed).forEach(passes::add);
            Result last = results.get(results.size() - 1);
            if (last.hasFailed() || passes.isEmpty()) {
                return last;
            }
            done = end;
        }
        if (passes.size() < Math.min(needed, all.size())) {
            fewestPasses = Math.min(fewestPasses, passes.size());
        }
        return passes.get(0);
    }

    private List<Result> test(RevisionTests built, List<Trial> trials, boolean untilFailure)
            throws InterruptedException {
        progress.testing(testing, trials.size());
        long start = System.nanoTime();
        List<Result> results = built.test(trials, untilFailure);
        progress.tested();
        nanos += System.nanoTime() - start;
        tested += results.size();
        return results;
    }

    /** How messages name a test: its cell, and its seed unless that is the default. */
    public static String name(Trial trial) {
        return trial.cell() + (trial.seed() == 0 ? "" : ", seed " + trial.seed());
    }
}
