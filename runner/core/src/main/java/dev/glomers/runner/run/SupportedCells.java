package dev.glomers.runner.run;

import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.experiment.Cell;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The cells that a harness can run.
 *
 * @param skipped says how many other cells there are, and what they need; empty if there are none
 */
public record SupportedCells(List<Cell> cells, Optional<String> skipped) {
    /** The fact of the provenance that has {@link #skipped}. {@code runner/bin/verify-matrix} shows it. */
    public static final String FACT = "skipped-tests";

    public static SupportedCells of(List<Cell> all, Preflight.Harness harness) {
        List<Cell> cells = new ArrayList<>();
        Set<String> settings = new LinkedHashSet<>();
        for (Cell cell : all) {
            List<Preflight.Unsupported> unsupported = Preflight.unsupported(cell, harness);
            if (unsupported.isEmpty()) {
                cells.add(cell);
            }
            unsupported.forEach(each -> settings.add(setting(cell, each.key())));
        }
        String skipped = "Skipped %s of %s, because %s does not support %s."
                .formatted(
                        all.size() - cells.size(),
                        Plural.of(all.size(), "test"),
                        harness.name(),
                        String.join(", ", settings));
        return new SupportedCells(List.copyOf(cells), settings.isEmpty() ? Optional.empty() : Optional.of(skipped));
    }

    private static String setting(Cell cell, String key) {
        String value = cell.parameters().get(key);
        return value == null ? key : key + "=" + value;
    }
}
