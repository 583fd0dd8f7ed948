package dev.glomers.runner.cli.run;

import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.report.compare.ComparisonReport;
import dev.glomers.runner.report.effects.ChangeRule;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.function.Supplier;

/**
 * Adds seeds to the configurations that leave a question open. It asks only at the {@link ChangeRule#LOOKS}, because each look is
 * another chance to be wrong. The next step follows from the results alone, so a resumed run takes the same steps.
 */
public final class UntilDecided {
    private UntilDecided() {}

    /** A run that can get more seeds. */
    public interface Growing {
        /** The results so far. */
        Run run();

        /** Gives these configurations this many repeats. Returns false if it cannot, which ends the search. */
        boolean extend(List<CellGroup> groups, int repeats);
    }

    /**
     * Returns once nothing is undecided, or once the undecided configurations have {@code limit} repeats.
     *
     * @param undecided finds these configurations among the present results of the runs
     */
    public static void repeat(List<? extends Growing> runs, Supplier<List<CellGroup>> undecided, int limit) {
        while (true) {
            List<CellGroup> open = undecided.get();
            // A configuration that has dropped out and come back catches up, before the others get more.
            int fewest = open.stream().mapToInt(UntilDecided::seedsOf).min().orElse(limit);
            if (fewest >= limit) {
                return;
            }
            int repeats = Math.min(limit, ChangeRule.nextLook(fewest));
            boolean hasGrown = false;
            for (Growing each : runs) {
                List<CellGroup> lacking = CellGroup.of(each.run().cells()).stream()
                        .filter(group -> seedsOf(group) < repeats && open.contains(group))
                        .toList();
                if (!lacking.isEmpty() && !each.extend(lacking, repeats)) {
                    return;
                }
                hasGrown |= !lacking.isEmpty();
            }
            if (!hasGrown) {
                throw new IllegalStateException(
                        "no run has the undecided configuration " + open.get(0).id());
            }
        }
    }

    /** The configurations, in any of its runs, whose further seeds could decide a comparison. */
    public static List<CellGroup> undecidedIn(ComparisonReport comparison) {
        return comparison.undecided().stream()
                .flatMap(side -> side.groups().stream())
                .toList();
    }

    /** The repeats of a configuration, without those that an interruption has left out. */
    public static int seedsOf(CellGroup group) {
        return (int) group.cells().stream()
                .filter(test -> test.status() != CellStatus.NOT_RUN)
                .count();
    }

    /** {@code 3 to 12 seeds for each configuration}. */
    static String seeds(List<CellGroup> groups) {
        IntSummaryStatistics counts =
                groups.stream().mapToInt(UntilDecided::seedsOf).summaryStatistics();
        String range = counts.getMin() < counts.getMax() ? counts.getMin() + " to " : "";
        return range + Plural.of(counts.getMax(), "seed") + (groups.size() > 1 ? " for each configuration" : "");
    }
}
