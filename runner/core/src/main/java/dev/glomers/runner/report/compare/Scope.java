package dev.glomers.runner.report.compare;

import static java.util.stream.Collectors.joining;

import dev.glomers.bench.support.Enumeration;
import dev.glomers.checkers.text.Plural;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.report.effects.Variant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The settings that are judged together: those of one program in one case, either with faults or without.
 *
 * @param name that of the case; may be empty
 * @param traits what distinguishes them within the case, such as {@code strategy=tree} and {@code no faults}
 */
record Scope(String name, List<String> traits, List<CellComparison> cells) {
    static List<Scope> of(List<CellComparison> cells) {
        List<Scope> scopes = new ArrayList<>();
        CellGroup.by(cells, cell -> cell.other().name()).forEach((name, ofCase) -> {
            Map<List<String>, List<CellComparison>> byTraits = CellGroup.by(ofCase, Scope::traitsOf);
            byTraits.forEach((traits, own) -> {
                List<String> telling = traits.stream()
                        .filter(trait -> !byTraits.keySet().stream().allMatch(others -> others.contains(trait)))
                        .toList();
                scopes.add(new Scope(name, telling, own));
            });
        });
        return scopes;
    }

    private static List<String> traitsOf(CellComparison cell) {
        List<String> traits = new ArrayList<>();
        Variant.identity(cell.other().first()).forEach((parameter, value) -> traits.add(parameter + "=" + value));
        traits.add(cell.hasFaults() ? "faults" : "no faults");
        return traits;
    }

    boolean hasSeveralSettings() {
        return cells.size() > 1;
    }

    /** For people: {@code lin-kv with faults}, {@code 4 configurations}, or the id of the only setting. */
    String label() {
        if (!hasSeveralSettings()) {
            return cells.get(0).cell();
        }
        String subject = name.isEmpty() ? Plural.of(cells.size(), "configuration") : name;
        return subject + (traits.isEmpty() ? "" : " with " + Enumeration.and(traits));
    }

    /** For programs: {@code lin-kv,faults,*}. */
    String id() {
        return Stream.of(name, String.join(",", traits), "*")
                .filter(part -> !part.isEmpty())
                .collect(joining(","));
    }
}
