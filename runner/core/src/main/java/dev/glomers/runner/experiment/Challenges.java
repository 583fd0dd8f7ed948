package dev.glomers.runner.experiment;

import dev.glomers.runner.programs.choice.Challenge;
import java.util.List;

/** Groups cells into the challenges for which programs are chosen. */
public final class Challenges {
    private Challenges() {}

    public static Challenge of(Cell cell) {
        return Challenge.ofCase(cell.name(), cell.workload());
    }

    /** Each once, in the order of the cells. */
    public static List<Challenge> of(List<Cell> cells) {
        return cells.stream().map(Challenges::of).distinct().toList();
    }
}
