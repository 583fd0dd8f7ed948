package dev.glomers.runner.report.answer;

import static java.util.Comparator.comparingLong;
import static java.util.stream.Collectors.toCollection;

import dev.glomers.bench.support.Enumeration;
import dev.glomers.runner.report.format.SettingWords;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Says in which of a case's settings something holds, by as few conditions as possible. */
record SettingScope(List<Contest> all) {
    /**
     * A space and then {@code with 5 or 15 nodes}; empty if it holds everywhere. If no such phrase covers all of these
     * contests, it covers as many as it can.
     */
    String of(List<Contest> some) {
        if (some.size() == all.size()) {
            return "";
        }
        Set<Map<String, String>> settings =
                some.stream().map(Contest::setting).collect(toCollection(LinkedHashSet::new));
        Map<String, List<String>> widest = settings.stream()
                .map(start -> widened(start, settings))
                .max(comparingLong(values -> matching(values).count()))
                .orElseThrow();
        return " with " + words(widest);
    }

    /** Allows further values of each condition, as long as all settings that match are among these. */
    private Map<String, List<String>> widened(Map<String, String> start, Set<Map<String, String>> settings) {
        Map<String, List<String>> allowed = new LinkedHashMap<>();
        start.forEach((axis, value) -> allowed.put(axis, List.of(value)));
        for (String axis : start.keySet()) {
            List<String> fitting = new ArrayList<>();
            for (String value : values(axis)) {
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

    private Stream<Map<String, String>> matching(Map<String, List<String>> allowed) {
        return all.stream()
                .map(Contest::setting)
                .filter(setting -> allowed.entrySet().stream()
                        .allMatch(axis -> axis.getValue().contains(setting.get(axis.getKey()))));
    }

    private List<String> values(String axis) {
        return all.stream()
                .map(contest -> contest.setting().getOrDefault(axis, ""))
                .distinct()
                .toList();
    }

    private String words(Map<String, List<String>> allowed) {
        return Enumeration.and(allowed.entrySet().stream()
                .filter(axis -> !axis.getValue().equals(values(axis.getKey())))
                .map(axis -> SettingWords.atAnyOf(axis.getKey(), axis.getValue()))
                .toList());
    }
}
