package dev.glomers.runner.search.tune;

import dev.glomers.bench.support.Seed;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Expectation;
import dev.glomers.runner.experiment.Tunable;
import dev.glomers.runner.run.TestPool;
import dev.glomers.runner.search.tune.Search.Outcome;
import dev.glomers.runner.search.tune.Search.Trial;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Searches the parameters of a cell's node, and picks the settings that are worth a check with new seeds. */
public final class Tuning {
    private static final int MAX_GOOD = 6;
    /** How many of the cheapest get all new seeds. The others only show the price of a limit. */
    private static final int CHECKED = 4;

    private static final int SEEDS_FOR_OTHERS = 3;
    /** How much less the settings beyond the limits cost that show what a looser limit would save. */
    private static final List<Double> BEYOND = List.of(0.97, 0.85);

    private static final long SEEDS_OF_A_SEARCH = 1_000;
    private static final long FIRST_NEW_SEED = 101;
    /** The excess of a run with a wrong verdict, or without measurements. */
    private static final double HOPELESS = 1e6;

    private final Cell cell;
    private final Metric cost;
    private final List<Expectation.Figure> limits;
    private final Plan plan;
    private final TestPool tests;
    private final Runnable ended;
    private final List<Trial> trials = new ArrayList<>();

    /**
     * How many settings to try, with how many seeds each, and with how many new seeds to check the best. The last is
     * the search's own.
     */
    public record Plan(int trials, int seeds, int check, long seed) {
        private List<Long> seeds(long first, int count) {
            return LongStream.range(0, count)
                    .mapToObj(index -> seed * SEEDS_OF_A_SEARCH + first + index)
                    .toList();
        }
    }

    /** The cost is minimized. Several threads call {@code ended}, each after a test. */
    public Tuning(Cell cell, Metric cost, Plan plan, TestPool tests, Runnable ended) {
        // The less, the better, so there is no limit.
        this.cell = cell.withoutLimit(cost);
        this.cost = cost;
        this.limits = this.cell.expectations().stream()
                .filter(Expectation.Figure.class::isInstance)
                .map(Expectation.Figure.class::cast)
                .toList();
        this.plan = plan;
        this.tests = tests;
        this.ended = ended;
    }

    /** Returns the cells to check: each of the best settings with its new seeds. */
    public List<Cell> search() throws InterruptedException {
        Search search = new Search(cell.tunables(), new Seed(plan.seed()));
        while (trials.size() < plan.trials()) {
            List<List<Integer>> batch = search.next(Math.min(Search.BATCH, plan.trials() - trials.size()));
            if (batch.isEmpty()) {
                break;
            }
            List<Trial> tried = tryAll(batch);
            tried.forEach(search::add);
            trials.addAll(tried);
        }
        Set<SortedMap<String, String>> settings = new LinkedHashSet<>(List.of(Collections.emptySortedMap()));
        for (Trial trial : worthChecking()) {
            settings.add(withoutEffectless(trial));
        }
        List<Cell> cells = new ArrayList<>();
        int index = 0;
        for (SortedMap<String, String> setting : settings) {
            int count = index++ <= CHECKED ? plan.check() : Math.min(SEEDS_FOR_OTHERS, plan.check());
            cells.addAll(cells(setting, plan.seeds(FIRST_NEW_SEED, count)));
        }
        return cells;
    }

    /** How many candidates were tried, and how many of them were kept. */
    public String describe() {
        long good = trials.stream().filter(Trial::keepsLimits).count();
        long tested = trials.stream().mapToLong(trial -> trial.runs().size()).sum();
        return trials.size() + " candidates in " + tested + " tests; " + good
                + " met the expectations and were not beaten by an earlier one";
    }

    /** Runs all settings with the first seed, and those that are not hopeless with the others. */
    private List<Trial> tryAll(List<List<Integer>> settings) throws InterruptedException {
        List<Long> seeds = plan.seeds(1, plan.seeds());
        List<List<Measurement>> runs = run(settings, seeds.subList(0, 1));
        List<Integer> promising = IntStream.range(0, settings.size())
                .filter(index -> outcome(runs.get(index)) == Outcome.KEEPS_LIMITS)
                .boxed()
                .toList();
        List<List<Measurement>> more =
                run(promising.stream().map(settings::get).toList(), seeds.subList(1, seeds.size()));
        for (int i = 0; i < promising.size(); i++) {
            runs.get(promising.get(i)).addAll(more.get(i));
        }
        List<Trial> tried = new ArrayList<>();
        for (int i = 0; i < settings.size(); i++) {
            List<Measurement> own = runs.get(i);
            double mean = own.stream().mapToDouble(this::cost).average().orElse(Double.POSITIVE_INFINITY);
            double excess = own.stream().mapToDouble(this::excess).max().orElse(0);
            tried.add(new Trial(settings.get(i), own, outcome(own), mean, excess));
        }
        return tried;
    }

    private Outcome outcome(List<Measurement> runs) {
        if (!runs.stream().allMatch(Measurement::isMet)) {
            return Outcome.MISSES_LIMITS;
        }
        boolean isBeaten = trials.stream()
                .filter(Trial::keepsLimits)
                .anyMatch(trial -> beats(trial.runs().get(0), runs.get(0)));
        return isBeaten ? Outcome.DOMINATED : Outcome.KEEPS_LIMITS;
    }

    private double cost(Measurement run) {
        return run.metrics().getOrDefault(cost.label(), Double.POSITIVE_INFINITY);
    }

    /** How far a run is beyond the limits, as a part of them. */
    private double excess(Measurement run) {
        if (run.isMet()) {
            return 0;
        }
        double sum = 0;
        for (Expectation.Figure limit : limits) {
            Double measurement = run.metrics().get(limit.metric());
            if (measurement == null) {
                return HOPELESS;
            }
            double bound = limit.limit().bound();
            sum += limit.limit().isMetBy(measurement) ? 0 : Math.abs(measurement - bound) / Math.max(bound, 1e-3);
        }
        return sum == 0 ? HOPELESS : Math.min(sum, HOPELESS);
    }

    /** Whether one run costs less than another, and is no closer to any limit. */
    private boolean beats(Measurement one, Measurement other) {
        return cost(one) < cost(other) && limits.stream().allMatch(limit -> margin(one, limit) >= margin(other, limit));
    }

    /** The distance to a limit; the larger, the better. */
    private static double margin(Measurement run, Expectation.Figure limit) {
        double measurement = run.metrics().getOrDefault(limit.metric(), Double.NaN);
        return switch (limit.limit().comparison()) {
            case AT_LEAST, MORE -> measurement;
            case EQUAL -> 0;
            default -> -measurement;
        };
    }

    private List<List<Measurement>> run(List<List<Integer>> settings, List<Long> seeds) throws InterruptedException {
        List<Cell> cells = settings.stream()
                .flatMap(setting -> cells(values(setting), seeds).stream())
                .toList();
        List<Measurement> all = Measurement.ofAll(cells, tests, ended);
        List<List<Measurement>> bySetting = new ArrayList<>();
        for (int i = 0; i < settings.size(); i++) {
            bySetting.add(new ArrayList<>(all.subList(i * seeds.size(), (i + 1) * seeds.size())));
        }
        return bySetting;
    }

    private SortedMap<String, String> values(List<Integer> setting) {
        SortedMap<String, String> values = new TreeMap<>();
        for (int i = 0; i < setting.size(); i++) {
            Tunable tunable = cell.tunables().get(i);
            values.put(tunable.name(), tunable.values().get(setting.get(i)));
        }
        return values;
    }

    /**
     * The label of a setting is {@code 683ms}, or {@code max-latency=683ms strategy=epoch} if there are several
     * parameters.
     */
    private List<Cell> cells(SortedMap<String, String> values, List<Long> seeds) {
        boolean isSingle = cell.tunables().size() == 1;
        String name = isSingle ? cell.tunables().get(0).name() : "parameters";
        String label = values.entrySet().stream()
                .map(each -> isSingle ? each.getValue() : each.getKey() + "=" + each.getValue())
                .collect(Collectors.joining(" "));
        return seeds.stream()
                .map(seed -> cell.tuned(values, name, label.isEmpty() ? "as written" : label, seed))
                .toList();
    }

    /**
     * The cheapest settings that keep the limits, some that cost more, in case that these fail with new seeds, and some
     * beyond them.
     */
    private List<Trial> worthChecking() {
        List<Trial> byCost = trials.stream()
                .filter(trial -> trial.cost() < Double.POSITIVE_INFINITY)
                .sorted(Comparator.comparingDouble(Trial::cost))
                .toList();
        List<Trial> chosen = new ArrayList<>();
        double step = 0.01;
        double next = 0;
        for (Trial trial : byCost) {
            if (trial.keepsLimits() && trial.cost() >= next && chosen.size() < MAX_GOOD) {
                chosen.add(trial);
                next = trial.cost() * (1 + step);
                step *= 2;
            }
        }
        double best = chosen.stream().mapToDouble(Trial::cost).findFirst().orElse(Double.POSITIVE_INFINITY);
        List<Trial> closest = byCost.stream()
                .filter(trial -> trial.outcome() == Outcome.MISSES_LIMITS)
                .sorted(Comparator.comparingDouble(Trial::excess))
                .toList();
        for (double part : BEYOND) {
            closest.stream()
                    .filter(trial -> trial.cost() <= part * best && !chosen.contains(trial))
                    .findFirst()
                    .ifPresent(chosen::add);
        }
        return chosen;
    }

    /** The trial's values without those that change nothing, such as the fan-out of a star. */
    private SortedMap<String, String> withoutEffectless(Trial trial) throws InterruptedException {
        SortedMap<String, String> all = values(trial.setting());
        if (all.size() == 1) {
            return all;
        }
        List<String> names = List.copyOf(all.keySet());
        List<Cell> without = new ArrayList<>();
        for (String name : names) {
            SortedMap<String, String> others = new TreeMap<>(all);
            others.remove(name);
            without.addAll(cells(others, plan.seeds(1, 1)));
        }
        List<Measurement> runs = Measurement.ofAll(without, tests, ended);
        SortedMap<String, String> effective = new TreeMap<>(all);
        for (int i = 0; i < names.size(); i++) {
            if (measurements(runs.get(i)).equals(measurements(trial.runs().get(0)))) {
                effective.remove(names.get(i));
            }
        }
        return effective;
    }

    private static SortedMap<String, Double> measurements(Measurement run) {
        SortedMap<String, Double> measurements = new TreeMap<>(run.metrics());
        // It is measured in real time.
        measurements.remove(Metric.CPU_PER_OP.label());
        return measurements;
    }
}
