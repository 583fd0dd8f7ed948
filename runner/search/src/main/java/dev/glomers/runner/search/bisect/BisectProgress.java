package dev.glomers.runner.search.bisect;

import dev.glomers.runner.search.bisect.RevisionTests.Result;
import dev.glomers.runner.search.bisect.Suspects.Commit;
import java.time.Duration;

/** Is told each step of a {@link Bisection}, so that a user who waits can follow it. */
public interface BisectProgress {
    /** The search begins with this many suspects, of which about {@code steps} will be tested. */
    void began(int suspects, int steps);

    /** A batch of tests of a revision begins. */
    void testing(String revision, int tests);

    /** That batch has ended. */
    void tested();

    /** One of the two ends behaves as the user said. */
    void confirmedEnd(Commit commit, String name, boolean isGood);

    /** This failure of the bad end does not happen at the good end, so the search follows it. */
    void foundRegression(Result failure);

    /**
     * The failure rate of the bad end is known.
     *
     * @param seeds how many seeds a commit must pass to count as good
     * @param steps about how many commits are still to be tested
     */
    void planned(FailureRate rate, int seeds, int steps, Duration estimate);

    /** A commit between the ends has been tested, which leaves this many suspects. */
    void judged(Commit commit, boolean isGood, int suspects);

    /** A commit can't be built or started, or its tests are undecided. */
    void skipped(Commit commit, String why);
}
