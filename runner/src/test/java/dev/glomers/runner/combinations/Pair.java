package dev.glomers.runner.combinations;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Two values of different dimensions, in the order of the components of {@link Combination}. */
record Pair(Enum<?> first, Enum<?> second) {
    static List<Pair> in(Combination combination) {
        List<Enum<?>> values = combination.values();
        List<Pair> pairs = new ArrayList<>();
        for (int i = 0; i < values.size(); i++) {
            for (Enum<?> later : values.subList(i + 1, values.size())) {
                pairs.add(new Pair(values.get(i), later));
            }
        }
        return pairs;
    }

    static Stream<Pair> between(List<? extends Enum<?>> firsts, List<? extends Enum<?>> seconds) {
        return firsts.stream().flatMap(first -> seconds.stream().map(second -> new Pair(first, second)));
    }

    static List<Pair> all() {
        List<List<Enum<?>>> dimensions = Combination.DIMENSIONS;
        List<Pair> pairs = new ArrayList<>();
        for (int i = 0; i < dimensions.size(); i++) {
            for (List<Enum<?>> later : dimensions.subList(i + 1, dimensions.size())) {
                between(dimensions.get(i), later).forEach(pairs::add);
            }
        }
        return pairs;
    }

    boolean isIn(Combination combination) {
        List<Enum<?>> values = combination.values();
        return values.contains(first) && values.contains(second);
    }
}
