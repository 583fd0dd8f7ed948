package dev.glomers.runner.report.answer;

import static java.util.Comparator.comparingLong;
import static java.util.stream.Collectors.toCollection;

import dev.glomers.bench.support.Enumeration;
import dev.glomers.runner.report.analysis.Dimension;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Says in which of a case's settings something holds, by as few conditions as possible. */
record SettingScope(List<Contest> all) {
    /** The search for the shortest phrase starts from so many settings. */
    private static final int MAX_STARTS = 12;

    /**
     * A space and then {@code for star with 5 or 15 nodes}; empty if it holds everywhere. If no such phrase covers all of these
     * contests, it covers as many as it can, and names or counts the rest.
     */
    String of(List<Contest> some) {
        if (some.size() == all.size()) {
            return "";
        }
        Set<Map<Dimension, Integer>> settings =
                some.stream().map(Contest::setting).collect(toCollection(LinkedHashSet::new));
        Map<Dimension, List<Integer>> widest = widest(settings);
        matching(widest).forEach(settings::remove);
        if (settings.isEmpty()) {
            return words(widest);
        }
        Map<Dimension, List<Integer>> rest = widest(settings);
        return words(widest)
                + (matching(rest).count() == settings.size()
                        ? ", and" + words(rest)
                        : ", and in " + settings.size() + " more settings");
    }

    private Map<Dimension, List<Integer>> widest(Set<Map<Dimension, Integer>> settings) {
        return settings.stream()
                .limit(MAX_STARTS)
                .map(start -> widened(start, settings))
                .max(comparingLong(values -> matching(values).count()))
                .orElseThrow();
    }

    /** Allows further values of each condition, as long as all settings that match are among these. */
    private Map<Dimension, List<Integer>> widened(
            Map<Dimension, Integer> start, Set<Map<Dimension, Integer>> settings) {
        Map<Dimension, List<Integer>> allowed = new LinkedHashMap<>();
        start.forEach((axis, value) -> allowed.put(axis, List.of(value)));
        for (Dimension axis : start.keySet()) {
            List<Integer> fitting = new ArrayList<>();
            for (int value = 0; value < axis.size(); value++) {
                allowed.put(axis, List.of(value));
                // A combination that was not tested must not be claimed.
                if (matching(allowed).findAny().isPresent() && matching(allowed).allMatch(settings::contains)) {
                    fitting.add(value);
                }
            }
            allowed.put(axis, fitting);
        }
        return allowed;
    }

    private Stream<Map<Dimension, Integer>> matching(Map<Dimension, List<Integer>> allowed) {
        return all.stream()
                .map(Contest::setting)
                .filter(setting -> allowed.entrySet().stream()
                        .allMatch(axis -> axis.getValue().contains(setting.get(axis.getKey()))));
    }

    private static String words(Map<Dimension, List<Integer>> allowed) {
        List<String> programs = new ArrayList<>();
        List<String> conditions = new ArrayList<>();
        allowed.forEach((axis, values) -> {
            if (values.size() < axis.size()) {
                (axis.isOfPrograms() ? programs : conditions).add(axis.words(values));
            }
        });
        return (programs.isEmpty() ? "" : " for " + String.join(", ", programs))
                + (conditions.isEmpty() ? "" : " with " + Enumeration.and(conditions));
    }
}
