package dev.glomers.runner.search.tune;

import dev.glomers.bench.support.Seed;
import dev.glomers.runner.experiment.Tunable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Chooses the settings to try. The cheapest setting that keeps a limit is usually next to one that misses it, so most
 * new settings lie between the two. Others fill the gaps between good settings, or change a good one. The same seed and
 * results always lead to the same settings. The search is our own: Jenetics needs Java 25, and Hipparchus' CMA-ES takes
 * only numbers, and runs one test at a time.
 */
final class Search {
    /** Does not depend on the number of cores, so that all machines try the same. */
    static final int BATCH = 8;

    private final List<Tunable> space;
    private final RandomGenerator random;
    private final Set<List<Integer>> asked = new LinkedHashSet<>();
    private final List<Trial> trials = new ArrayList<>();

    /**
     * A tried setting: the index of each parameter's value, its runs, their mean cost, and how far the worst is beyond
     * the limits.
     */
    record Trial(List<Integer> setting, List<Measurement> runs, Outcome outcome, double cost, double excess) {
        boolean keepsLimits() {
            return outcome == Outcome.KEEPS_LIMITS;
        }
    }

    enum Outcome {
        KEEPS_LIMITS,
        MISSES_LIMITS,
        /** Another one costs less, and is no closer to any limit. */
        DOMINATED
    }

    Search(List<Tunable> space, Seed seed) {
        this.space = List.copyOf(space);
        this.random = seed.fork("settings").stream();
    }

    void add(Trial trial) {
        trials.add(trial);
    }

    /** The next settings, each with the index of each parameter's value; none if all were tried. */
    List<List<Integer>> next(int count) {
        List<List<Integer>> batch = new ArrayList<>(trials.isEmpty() ? spread(count) : List.of());
        batch.removeIf(setting -> !asked.add(setting));
        int misses = 0;
        while (batch.size() < count && misses < 1_000) {
            // Late misses mean that all settings nearby were tried.
            List<Integer> setting = misses < 100 && !trials.isEmpty() ? propose(batch.size()) : any();
            if (asked.add(setting)) {
                batch.add(setting);
            } else {
                misses++;
            }
        }
        return batch;
    }

    /** Settings that divide each range evenly: a Latin hypercube. */
    private List<List<Integer>> spread(int count) {
        List<List<Integer>> columns = new ArrayList<>();
        for (Tunable tunable : space) {
            List<Integer> column = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                double coordinate = (i + random.nextDouble()) / count;
                int value = (int) (coordinate * tunable.values().size());
                column.add(random.nextInt(i + 1), value);
            }
            columns.add(column);
        }
        return IntStream.range(0, count)
                .mapToObj(row -> columns.stream().map(column -> column.get(row)).toList())
                .toList();
    }

    private List<Integer> any() {
        return space.stream()
                .map(tunable -> random.nextInt(tunable.values().size()))
                .toList();
    }

    private List<Integer> propose(int index) {
        List<Trial> good = trials.stream()
                .filter(Trial::keepsLimits)
                .sorted(Comparator.comparingDouble(Trial::cost))
                .toList();
        if (good.isEmpty()) {
            List<Trial> closest = trials.stream()
                    .sorted(Comparator.comparingDouble(Trial::excess))
                    .toList();
            return changed(closest.get(random.nextInt(Math.min(3, closest.size()))));
        }
        return switch (index % 4) {
            case 0, 1 -> towardsLimit(good.get(random.nextInt(Math.min(2, good.size()))));
            case 2 -> inWidestGap(good);
            default -> changed(good.get(random.nextInt(good.size())));
        };
    }

    /** Between a good setting and the closest one that costs less, but misses a limit. */
    private List<Integer> towardsLimit(Trial good) {
        return trials.stream()
                .filter(trial -> trial.outcome() == Outcome.MISSES_LIMITS && trial.cost() < good.cost())
                .min(Comparator.comparingDouble(trial -> distance(trial, good)))
                .map(beyond -> between(good, beyond, 0.1 + 0.8 * random.nextDouble()))
                .orElseGet(() -> changed(good));
    }

    private List<Integer> inWidestGap(List<Trial> good) {
        int widest = 0;
        for (int i = 1; i + 1 < good.size(); i++) {
            if (gap(good, i) > gap(good, widest)) {
                widest = i;
            }
        }
        return good.size() < 2 ? changed(good.get(0)) : between(good.get(widest), good.get(widest + 1), 0.5);
    }

    private static double gap(List<Trial> byCost, int index) {
        return byCost.get(index + 1).cost() / Math.max(byCost.get(index).cost(), 1e-9);
    }

    /** Steps of all sizes are equally likely. Usually only one parameter changes. */
    private List<Integer> changed(Trial trial) {
        List<Integer> setting = new ArrayList<>(trial.setting());
        int always = random.nextInt(space.size());
        for (int i = 0; i < setting.size(); i++) {
            if (i == always || random.nextInt(4) == 0) {
                int size = space.get(i).values().size();
                double step = size * Math.pow(2, -1 - 7 * random.nextDouble());
                int moved = setting.get(i) + (int) Math.ceil(step) * (random.nextBoolean() ? 1 : -1);
                setting.set(i, space.get(i).isRange() ? Math.max(0, Math.min(size - 1, moved)) : random.nextInt(size));
            }
        }
        return List.copyOf(setting);
    }

    /** Values of a list can't be mixed, so they come from the first. */
    private List<Integer> between(Trial from, Trial to, double part) {
        List<Integer> setting = new ArrayList<>(from.setting());
        for (int i = 0; i < setting.size(); i++) {
            if (space.get(i).isRange()) {
                int steps = to.setting().get(i) - setting.get(i);
                setting.set(i, (int) Math.round(setting.get(i) + part * steps));
            }
        }
        return List.copyOf(setting);
    }

    private double distance(Trial one, Trial other) {
        double sum = 0;
        for (int i = 0; i < space.size(); i++) {
            int steps = Math.abs(one.setting().get(i) - other.setting().get(i));
            int size = space.get(i).values().size();
            sum += space.get(i).isRange() ? (double) steps / size : Math.min(1, steps);
        }
        return sum;
    }
}
