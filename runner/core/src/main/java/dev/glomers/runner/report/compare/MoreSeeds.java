package dev.glomers.runner.report.compare;

import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.report.effects.ChangeRule;
import java.util.List;
import java.util.Optional;

/**
 * Adds repeats to the undecided groups of a comparison. It judges again only when their number has doubled, because each
 * look is another chance to be wrong.
 */
public final class MoreSeeds {
    /** The limit of a group's repeats, unless the user names another. */
    public static final int USUAL_LIMIT = ChangeRule.MOST_REPEATS;

    public static final int HIGHEST_LIMIT = 2048;

    private MoreSeeds() {}

    /** Runs tests. */
    public interface Source {
        /** Returns the run with this many repeats of these groups; empty if it can't get them, which ends the search. */
        Optional<Run> extend(Run run, List<CellGroup> groups, int repeats) throws InterruptedException;
    }

    /** Returns the comparison once nothing is undecided, or once the undecided groups have {@code limit} repeats. */
    public static ComparisonReport untilDecided(ComparisonReport first, int limit, Source source)
            throws InterruptedException {
        ComparisonReport report = first;
        for (int look = ChangeRule.FEWEST_REPEATS; ; look = ChangeRule.nextLook(look)) {
            int repeats = Math.min(look, limit);
            for (ComparisonReport.Undecided side : report.undecided()) {
                List<CellGroup> lacking = side.groups().stream()
                        .filter(group -> started(group) < repeats)
                        .toList();
                if (!lacking.isEmpty()) {
                    Optional<Run> grown = source.extend(side.run(), lacking, repeats);
                    if (grown.isEmpty()) {
                        return report;
                    }
                    report = report.with(grown.get());
                }
            }
            if (repeats == limit) {
                return report;
            }
        }
    }

    /** The repeats of a group, without those that an interruption has left out. */
    public static int started(CellGroup group) {
        return (int)
                group.cells().stream().filter(it -> it.status().isStarted()).count();
    }
}
