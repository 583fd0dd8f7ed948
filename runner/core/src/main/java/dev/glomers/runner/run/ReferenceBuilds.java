package dev.glomers.runner.run;

import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.experiment.Cell;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The builds that a shard makes only so that {@code merge} can compare them. Builds with different variables leave
 * different files, so two shards that have no build in common could not show that their sources were the same.
 */
public final class ReferenceBuilds {
    private ReferenceBuilds() {}

    /**
     * For each node of the shard, the first cell of the whole run, unless the shard has that cell's build anyway. A
     * revision needs none, since its commit stands for its sources.
     */
    public static List<Cell> of(List<Cell> whole, List<Cell> shard) {
        Set<Cell> own = new HashSet<>(shard);
        return CellGroup.by(
                        SharedBuild.of(whole),
                        build -> List.of(build.setup().folder(), build.setup().build()))
                .values()
                .stream()
                .filter(builds -> builds.stream().anyMatch(build -> !Collections.disjoint(own, build.cells())))
                .map(builds -> builds.get(0))
                .filter(first -> Collections.disjoint(own, first.cells()))
                .filter(first -> first.setup().build().orElseThrow().revision().isEmpty())
                .map(first -> first.cells().get(0))
                .toList();
    }
}
