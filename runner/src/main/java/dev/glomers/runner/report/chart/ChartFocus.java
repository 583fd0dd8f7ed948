package dev.glomers.runner.report.chart;

import static java.util.Comparator.comparingInt;
import static java.util.stream.Collectors.joining;

import dev.glomers.checkers.drawing.CellReference;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.report.analysis.Parameter;
import dev.glomers.runner.report.analysis.Variation;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The setting that charts highlight. Cells are only comparable under the same conditions, so charts show those of one
 * setting in front of the others.
 *
 * @param setting its values by parameter; empty if there is only one setting, or cells are cases with names
 * @param places the index of each cell in the run, by id
 * @param groups the page's name for each cell and its repetitions, by id: the index of the first of them, followed by a
 *     star if there are several
 */
public record ChartFocus(SortedMap<String, String> setting, Map<String, Integer> places, Map<String, String> groups) {
    public static ChartFocus of(Variation variation) {
        Map<String, Integer> places = new HashMap<>();
        variation.cells().forEach(cell -> places.put(cell.id(), places.size()));
        Map<String, String> groups = new HashMap<>();
        for (CellGroup group : CellGroup.of(variation.cells())) {
            String name = places.get(group.cells().get(0).id()) + (group.isRepeated() ? "*" : "");
            group.cells().forEach(cell -> groups.put(cell.id(), name));
        }
        return new ChartFocus(variation.named() ? new TreeMap<>() : setting(variation), places, groups);
    }

    /**
     * The setting that has the most neighbours, which differ from it in only one parameter. If an experiment varies one
     * parameter at a time, this is the setting that all curves share. In a full matrix, all settings have equally many
     * neighbours, and this is the one with the largest numbers and the first words.
     */
    private static SortedMap<String, String> setting(Variation variation) {
        Set<SortedMap<String, String>> settings = new LinkedHashSet<>();
        for (CellRecord cell : variation.cells()) {
            if (!cell.metrics().isEmpty()) {
                SortedMap<String, String> setting = new TreeMap<>();
                variation.settings().forEach(it -> setting.put(it.name(), it.of(cell)));
                settings.add(setting);
            }
        }
        Map<Map<String, String>, Integer> neighbours = new HashMap<>();
        settings.forEach(setting ->
                setting.keySet().forEach(name -> neighbours.merge(without(setting, name), 1, Integer::sum)));
        Comparator<SortedMap<String, String>> order = comparingInt(setting -> setting.keySet().stream()
                .mapToInt(name -> neighbours.getOrDefault(without(setting, name), 0))
                .sum());
        for (Parameter parameter : variation.settings()) {
            int direction = parameter.numeric() ? 1 : -1;
            order = order.thenComparingInt(it -> direction * parameter.values().indexOf(it.get(parameter.name())));
        }
        return settings.stream().max(order).orElseGet(TreeMap::new);
    }

    private static Map<String, String> without(SortedMap<String, String> setting, String parameter) {
        Map<String, String> rest = new TreeMap<>(setting);
        rest.remove(parameter);
        return rest;
    }

    /** A key that is the same for all cells of a setting. */
    List<String> settingOf(CellRecord cell) {
        return setting.keySet().stream()
                .map(name -> Parameter.valueOf(cell, name))
                .toList();
    }

    /** A reference to these cells that is always in focus, for charts that show all settings side by side. */
    CellReference all(List<CellRecord> cells) {
        return new CellReference(names(cells), true);
    }

    private List<String> names(List<CellRecord> cells) {
        if (cells.size() == 1) {
            return List.of(String.valueOf(places.get(cells.get(0).id())));
        }
        return cells.stream()
                .map(it -> groups.getOrDefault(it.id(), ""))
                .distinct()
                .toList();
    }

    /** A reference to these cells, in focus if one is. */
    CellReference reference(List<CellRecord> cells) {
        boolean isInFocus = cells.stream().map(this::settingOf).anyMatch(List.copyOf(setting.values())::equals);
        return new CellReference(names(cells), isInFocus);
    }

    public String describe() {
        return setting.keySet().stream().map(it -> it + " " + setting.get(it)).collect(joining(", "));
    }
}
