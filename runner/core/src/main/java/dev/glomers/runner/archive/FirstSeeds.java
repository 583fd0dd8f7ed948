package dev.glomers.runner.archive;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

/** The lowest seed with which each cell has shown each behaviour. The order in which tests are added does not matter. */
public final class FirstSeeds {
    private final Map<String, Map<Long, Long>> byCell = new HashMap<>();

    /** Adds a test, and returns those of its behaviours that no test with a lower seed has shown so far. */
    public List<Long> add(String cell, long seed, Collection<Long> behaviours) {
        Map<Long, Long> seeds = byCell.computeIfAbsent(cell, first -> new HashMap<>());
        List<Long> news = new ArrayList<>();
        for (Long behaviour : behaviours) {
            if (seed < seeds.getOrDefault(behaviour, Long.MAX_VALUE)) {
                seeds.put(behaviour, seed);
                news.add(behaviour);
            }
        }
        return news;
    }

    /** The seed of each behaviour of each cell, in ascending order. */
    LongStream seeds() {
        return byCell.values().stream()
                .flatMap(seeds -> seeds.values().stream())
                .mapToLong(Long::longValue)
                .sorted();
    }
}
