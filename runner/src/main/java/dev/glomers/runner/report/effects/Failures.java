package dev.glomers.runner.report.effects;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.support.statistics.PassRate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A value of a condition at which clearly fewer cells are valid than at its other values.
 *
 * @param notValid how many cells with this value have each other status
 */
public record Failures(
        Condition condition, String value, PassRate here, PassRate elsewhere, SortedMap<CellStatus, Long> notValid) {
    /**
     * At most one value of each condition, the one that makes the largest difference. None if chance explains where
     * cells fail.
     */
    static List<Failures> of(Variant variant) {
        List<CellRecord> tried = variant.cells().stream()
                .filter(cell -> CellGroup.wasTried(cell) && !cell.hasEngineFailed())
                .toList();
        PassRate all = valid(tried);
        List<Failures> worst = new ArrayList<>();
        for (Condition condition : variant.conditions()) {
            List<Failures> found = new ArrayList<>();
            CellGroup.by(tried, condition::of).forEach((value, cells) -> {
                PassRate here = valid(cells);
                PassRate elsewhere = new PassRate(all.passes() - here.passes(), all.total() - here.total());
                boolean areSeveral = here.total() - here.passes() > 1;
                if (areSeveral && here.riseTo(elsewhere).isAboveZero()) {
                    found.add(new Failures(condition, value, here, elsewhere, notValid(cells)));
                }
            });
            found.stream()
                    .max(Comparator.comparingDouble(it -> it.elsewhere.fraction() - it.here.fraction()))
                    .ifPresent(worst::add);
        }
        return worst;
    }

    private static SortedMap<CellStatus, Long> notValid(List<CellRecord> cells) {
        return cells.stream()
                .filter(it -> it.status() != CellStatus.VALID)
                .collect(groupingBy(CellRecord::status, TreeMap::new, counting()));
    }

    private static PassRate valid(List<CellRecord> cells) {
        long valid =
                cells.stream().filter(it -> it.status() == CellStatus.VALID).count();
        return new PassRate((int) valid, cells.size());
    }
}
