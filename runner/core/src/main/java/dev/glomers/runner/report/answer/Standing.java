package dev.glomers.runner.report.answer;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Who leads among competing values, in one setting or on average over several.
 *
 * @param leads the gaps from the value with the best mean to each other one, the closest first
 */
record Standing(Comparison comparison, List<Gap> leads) {
    static Standing of(Comparison comparison, List<Contest> settings) {
        List<Integer> ranked = new ArrayList<>(comparison.ascending(settings));
        if (!comparison.metric().lessIsBetter()) {
            Collections.reverse(ranked);
        }
        return new Standing(
                comparison,
                ranked.stream()
                        .skip(1)
                        .map(rival -> comparison.gap(ranked.get(0), rival, settings))
                        .toList());
    }

    int leader() {
        return leads.get(0).from();
    }

    Contest setting() {
        return leads.get(0).settings().get(0);
    }

    /** The lead over a rival, if a sentence can state it. */
    Optional<Gap> leadOver(int rival) {
        return leads.stream().filter(gap -> gap.to() == rival && gap.isShown()).findFirst();
    }

    /** The gaps to the rivals that are not shown to be worse. */
    List<Gap> ties() {
        return leads.stream().filter(gap -> !gap.isShown()).toList();
    }

    /** The leader and those rivals, in the order of the axis. */
    List<Integer> contenders() {
        return Stream.concat(Stream.of(leader()), ties().stream().map(Gap::to))
                .sorted()
                .toList();
    }

    /** The entry of a map: {@code tree}, {@code tree?}, {@code star = tree} or {@code star or tree}. */
    String text() {
        List<Gap> ties = ties();
        if (ties.isEmpty()) {
            return comparison.name(leader()) + (leads.stream().allMatch(Gap::isClear) ? "" : SettingMap.DOUBT);
        }
        boolean areLevel = ties.stream().allMatch(Gap::isNegligible);
        if (ties.size() == leads.size()) {
            return areLevel ? "tie" : "unclear";
        }
        return contenders().stream().map(comparison::name).collect(joining(areLevel ? " = " : " or "));
    }
}
