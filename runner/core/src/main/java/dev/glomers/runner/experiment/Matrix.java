package dev.glomers.runner.experiment;

import dev.glomers.bench.support.yaml.Yaml;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Combinations of parameters. The last axis varies fastest. */
record Matrix(List<Axis> axes, List<Exclude> excludes, List<SortedMap<String, Yaml.Scalar>> includes) {
    static final long MAX_COMBINATIONS = 100_000;

    record Axis(String parameter, Yaml.Position position, List<Yaml.Scalar> values) {}

    /** Leaves out each combination that has one of the given {@link CanonicalValues} for each of the given parameters. */
    record Exclude(Yaml.Position position, SortedMap<String, Set<String>> values) {
        int size() {
            return Math.max(1, values.size());
        }

        private boolean covers(Map<String, String> combination) {
            for (Map.Entry<String, Set<String>> entry : values.entrySet()) {
                String value = combination.get(entry.getKey());
                if (value == null || !entry.getValue().contains(value)) {
                    return false;
                }
            }
            return true;
        }
    }

    long span() {
        long span = 1;
        for (Axis axis : axes) {
            span = Math.min(MAX_COMBINATIONS + 1, span * axis.values().size());
        }
        return span;
    }

    /**
     * The product of the axes without the excluded combinations, and the included ones. Reports an exclude without
     * effect.
     */
    List<SortedMap<String, Yaml.Scalar>> combinations() {
        List<SortedMap<String, Yaml.Scalar>> all = List.of(new TreeMap<>());
        for (Axis axis : axes) {
            all = all.stream()
                    .flatMap(shorter -> axis.values().stream().map(value -> {
                        SortedMap<String, Yaml.Scalar> next = new TreeMap<>(shorter);
                        next.put(axis.parameter(), value);
                        return next;
                    }))
                    .toList();
        }
        List<Map<String, String>> canonical = all.stream()
                .map(combination -> CanonicalValues.of(combination, Yaml.Scalar::text))
                .toList();
        for (Exclude exclude : excludes) {
            if (canonical.stream().noneMatch(exclude::covers)) {
                exclude.position()
                        .refuseAsConsequence(
                                "an exclude that matches no combination",
                                "values that the matrix has",
                                "compare it with the lists in matrix, or remove it");
            }
        }
        Stream<SortedMap<String, Yaml.Scalar>> kept = IntStream.range(0, all.size())
                .filter(i -> excludes.stream().noneMatch(exclude -> exclude.covers(canonical.get(i))))
                .mapToObj(all::get);
        return Stream.concat(kept, includes.stream()).toList();
    }
}
