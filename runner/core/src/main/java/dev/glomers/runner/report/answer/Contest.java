package dev.glomers.runner.report.answer;

import static java.util.Comparator.comparingInt;
import static java.util.stream.Collectors.joining;

import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.report.analysis.CaseSummary;
import dev.glomers.runner.report.analysis.Dimension;
import dev.glomers.runner.report.format.SettingWords;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The values of one axis under the same conditions.
 *
 * @param setting the index of the value of each other axis
 * @param alternatives one for each value, including those that were not tested here
 */
public record Contest(Map<Dimension, Integer> setting, List<Alternative> alternatives) {
    /** A contest for each tested combination of the other axes, in the order of their values. */
    public static List<Contest> along(Dimension axis, CaseSummary summary) {
        List<Dimension> others = summary.axesBeside(axis);
        Comparator<Contest> order = comparingInt(contest -> 0);
        for (Dimension other : others) {
            order = order.thenComparingInt(contest -> contest.indexOn(other));
        }
        return CellGroup.by(
                        summary.cells(),
                        cell -> others.stream()
                                .map(other -> other.indexOf(cell))
                                .toList())
                .values()
                .stream()
                .map(cells -> of(cells, axis, others))
                .sorted(order)
                .toList();
    }

    static Contest of(List<CellRecord> cells, Dimension axis, List<Dimension> others) {
        Map<Dimension, Integer> setting = new LinkedHashMap<>();
        others.forEach(other -> setting.put(other, other.indexOf(cells.get(0))));
        Map<Integer, List<CellRecord>> byValue = CellGroup.by(cells, axis::indexOf);
        return new Contest(
                setting,
                IntStream.range(0, axis.size())
                        .mapToObj(index -> new Alternative(
                                index, axis.labels().get(index), byValue.getOrDefault(index, List.of())))
                        .toList());
    }

    public int indexOn(Dimension axis) {
        return setting.getOrDefault(axis, 0);
    }

    Alternative at(int value) {
        return alternatives.get(value);
    }

    List<Dimension> axesThatDiffer(Contest other) {
        return setting.keySet().stream()
                .filter(axis -> indexOn(axis) != other.indexOn(axis))
                .toList();
    }

    /** {@code star, 5 nodes}; empty if there is no other axis. */
    public String label() {
        return label(List.copyOf(setting.keySet()));
    }

    String label(List<Dimension> axes) {
        return axes.stream().map(axis -> axis.labels().get(indexOn(axis))).collect(joining(", "));
    }

    /** {@code for star with 5 nodes and 10 ms of latency under slow}; empty if there is no other axis. */
    String where() {
        return SettingWords.together(setting.keySet().stream()
                .map(axis -> axis.place(List.of(indexOn(axis))))
                .toList());
    }

    /** Names some of the settings, or else counts them. */
    static String where(List<Contest> some, List<Contest> all) {
        return name(some, all).orElse("in " + some.size() + " of the " + all.size() + " settings");
    }

    /** The same for those that a sentence has not named yet. */
    static String whereRest(List<Contest> rest, List<Contest> all) {
        return name(rest, all).orElse("in the other " + rest.size() + " settings");
    }

    /** Empty unless it is one setting, or their values on one axis tell them from the others. */
    static Optional<String> name(List<Contest> some, List<Contest> all) {
        if (some.size() == all.size()) {
            return Optional.of(inAll(all.size()));
        }
        for (Dimension axis : some.get(0).setting.keySet()) {
            List<Integer> values =
                    some.stream().map(it -> it.indexOn(axis)).distinct().toList();
            if (all.stream().filter(it -> values.contains(it.indexOn(axis))).count() == some.size()) {
                return Optional.of(axis.where(values));
            }
        }
        return Optional.of(some.get(0).where()).filter(any -> some.size() == 1);
    }

    /** {@code in both settings}, {@code in all 6 settings}. */
    static String inAll(long settings) {
        return "in " + Amounts.all(settings) + " settings";
    }
}
