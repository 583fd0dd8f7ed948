package dev.glomers.runner.report.effects;

import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Grade;
import dev.glomers.runner.archive.Outcome;
import dev.glomers.runner.report.format.Axes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One program with one set of arguments in one case. Its cells differ only in their conditions and seeds.
 *
 * @param label the case's name and what distinguishes the variant within its case: {@code strategy star}. Empty for the
 *     only variant of a run without cases
 */
public record Variant(String label, List<CellRecord> cells) {

    public static List<Variant> of(List<CellRecord> cells) {
        List<Variant> variants = new ArrayList<>();
        CellGroup.by(cells, CellRecord::name).forEach((name, ofCase) -> {
            Map<SortedMap<String, String>, List<CellRecord>> byIdentity = CellGroup.by(ofCase, Variant::identity);
            byIdentity.forEach((identity, own) -> {
                List<String> words = new ArrayList<>(name.isEmpty() ? List.of() : List.of(name));
                identity.forEach((parameter, value) -> {
                    if (byIdentity.keySet().stream().anyMatch(other -> !value.equals(other.get(parameter)))) {
                        words.add(parameter + " " + value);
                    }
                });
                boolean isUnnamedAmongOthers = words.isEmpty() && own.size() < cells.size();
                String label = isUnnamedAmongOthers ? "default arguments" : String.join(", ", words);
                variants.add(new Variant(label, own));
            });
        });
        return variants;
    }

    /** The parameters that all cells of a variant share. */
    public static SortedMap<String, String> identity(CellRecord cell) {
        SortedMap<String, String> parameters = new TreeMap<>(cell.parameters());
        parameters.keySet().removeIf(name -> Axes.isOption(name) || CellGroup.REPETITION.contains(name));
        return parameters;
    }

    /** Whether a cell's metrics count. A node that gives wrong answers, may yet be found to, or runs on a busy machine, says nothing about costs. */
    public static boolean isMeasured(CellRecord cell) {
        return cell.status() == CellStatus.VALID
                && cell.grade() != Grade.DISTURBED
                && cell.outcome() != Outcome.UNFINISHED;
    }
}
