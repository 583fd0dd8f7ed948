package dev.glomers.runner.search.tune;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.support.Seed;
import dev.glomers.runner.experiment.Tunable;
import dev.glomers.runner.search.tune.Search.Outcome;
import dev.glomers.runner.search.tune.Search.Trial;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SearchTest {
    private static Tunable range(int size) {
        return new Tunable(
                "range", IntStream.range(0, size).mapToObj(String::valueOf).toList(), true);
    }

    private static final Tunable WAYS = new Tunable("way", List.of("a", "b", "c"), false);

    /** Tries settings as a tuning does. The limit is 1. */
    private static List<Trial> search(
            List<Tunable> space,
            long seed,
            int count,
            ToDoubleFunction<List<Integer>> cost,
            ToDoubleFunction<List<Integer>> limited) {
        Search search = new Search(space, new Seed(seed));
        List<Trial> trials = new ArrayList<>();
        while (trials.size() < count) {
            List<List<Integer>> batch = search.next(Search.BATCH);
            if (batch.isEmpty()) {
                return trials;
            }
            for (List<Integer> setting : batch) {
                double excess = Math.max(0, limited.applyAsDouble(setting) - 1);
                Outcome outcome = excess == 0 ? Outcome.KEEPS_LIMITS : Outcome.MISSES_LIMITS;
                Trial trial = new Trial(setting, List.of(), outcome, cost.applyAsDouble(setting), excess);
                trials.add(trial);
                search.add(trial);
            }
        }
        return trials;
    }

    private static Trial best(List<Trial> trials) {
        return trials.stream()
                .filter(Trial::keepsLimits)
                .min(Comparator.comparingDouble(Trial::cost))
                .orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void theLastValueWithinALimitIsFoundInFortyTrials(long seed) {
        List<Trial> trials = search(
                List.of(range(740)), seed, 40, setting -> 1000.0 - setting.get(0), setting -> setting.get(0) / 613.0);
        int found = best(trials).setting().get(0);
        assertTrue(found >= 607 && found <= 613, () -> "seed " + seed + " found " + found);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void theRightWayIsFoundAmongOthersWithTheirOwnParameters(long seed) {
        // Way c is the cheapest, and only its own parameter, the second, matters.
        List<Trial> trials = search(
                List.of(WAYS, range(200), range(200)),
                seed,
                80,
                setting -> setting.get(0) == 2 ? 300 - setting.get(2) : 1000 - setting.get(1),
                setting -> setting.get(setting.get(0) == 2 ? 2 : 1) / 120.0);
        Trial best = best(trials);
        assertTrue(best.cost() <= 190, () -> "seed " + seed + " found " + best + ", and 180 is possible");
    }

    @Test
    void theSameSeedTriesTheSameSettings() {
        List<List<Trial>> all = new ArrayList<>();
        for (long seed : List.of(7L, 7L, 8L)) {
            all.add(search(List.of(range(500), WAYS), seed, 32, setting -> setting.get(0), setting -> 0));
        }
        assertEquals(all.get(0), all.get(1));
        assertNotEquals(all.get(0), all.get(2));
    }

    @Test
    void eachSettingIsTriedOnceAndThenTheSearchEnds() {
        List<Trial> trials = search(List.of(WAYS, range(4)), 1, 1000, setting -> 1, setting -> 2);
        assertEquals(12, trials.size());
        assertEquals(12, new LinkedHashSet<>(trials).size());
    }
}
