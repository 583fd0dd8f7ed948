package dev.glomers.runner.report.compare;

import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.Run;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Adds repeats to the undecided groups of a comparison. It judges again only when their number has doubled, because each
 * look is another chance to be wrong.
 */
public final class MoreSeeds {
    /** The limit of a group's repeats, unless the user names another. */
    public static final int USUAL_LIMIT = 128;
    /** This limit takes nine looks after the first. */
    public static final int HIGHEST_LIMIT = 2048;

    private static final int FIRST_LOOK = 8;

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
        for (int look = FIRST_LOOK; ; look *= 2) {
            int repeats = Math.min(look, limit);
            for (Undecided side : undecided(report)) {
                List<CellGroup> lacking = side.groups().stream()
                        .filter(group -> started(group) < repeats)
                        .distinct()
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

    private record Undecided(Run run, List<CellGroup> groups) {}

    /** The base comes first: its node is the one that may be gone, and then the other runs need no more repeats. */
    private static List<Undecided> undecided(ComparisonReport report) {
        Map<Path, Undecided> sides = new LinkedHashMap<>();
        for (RunComparison runs : report.runs()) {
            for (CellComparison cell : runs.undecidedCells()) {
                side(sides, runs.base()).groups().add(cell.base());
                side(sides, runs.run()).groups().add(cell.other());
            }
        }
        return List.copyOf(sides.values());
    }

    private static Undecided side(Map<Path, Undecided> sides, Run run) {
        return sides.computeIfAbsent(run.directory(), any -> new Undecided(run, new ArrayList<>()));
    }
}
