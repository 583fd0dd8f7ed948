package dev.glomers.bench.mutants;

import dev.glomers.bench.hunt.shrink.FailureCriterion;
import dev.glomers.bench.hunt.shrink.ScenarioRun;
import dev.glomers.bench.hunt.shrink.Shrinking;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.simulation.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * How small the failing runs of all mutants become, and how long that takes: what {@code measurements/shrink}
 * runs.
 */
public final class BenchmarkShrink {
    private static final String EXPENSIVE = "--expensive";
    private static final int EXPENSIVE_TRIALS = 20;
    private static final long SEEDS = 20;
    private static final double NANOS_PER_SECOND = 1e9;
    private static final double BUDGET_SECONDS = 30;
    private static final double MEDIAN = 0.5;
    private static final double NINE_OF_TEN = 0.9;

    /** What is told of each mutant, in this order. */
    private static final List<String> COLUMNS =
            List.of("ops", "faults", "nodes", "messages", "ops before", "faults before", "trials", "seconds");

    private final List<List<Double>> rows = new ArrayList<>();

    /** Whether to allow only the few trials that real servers get. */
    private final boolean isExpensive;

    private BenchmarkShrink(boolean isExpensive) {
        this.isExpensive = isExpensive;
    }

    /**
     * A figure that is to be reached.
     *
     * @param quantile of all mutants
     */
    private record Goal(double quantile, String column, double most) {}

    private static final List<Goal> GOALS = List.of(
            new Goal(MEDIAN, "ops", 5),
            new Goal(NINE_OF_TEN, "ops", 10),
            new Goal(MEDIAN, "faults", 1),
            new Goal(MEDIAN, "nodes", 3),
            new Goal(MEDIAN, "messages", 20),
            new Goal(MEDIAN, "seconds", 10));

    /**
     * Prints a row for each mutant whose name holds one of these words, all if there are none; exit code 1 below the
     * goals.
     */
    public static void main(String[] words) {
        BenchmarkShrink benchmark = new BenchmarkShrink(List.of(words).contains(EXPENSIVE));
        List<String> names =
                Stream.of(words).filter(word -> !word.equals(EXPENSIVE)).toList();
        System.out.println("mutant | " + String.join(" | ", COLUMNS) + " | what it fails on");
        candidates(names).forEach(each -> each.run().ifPresent(found -> benchmark.row(each.mutant(), found)));
        System.exit(benchmark.reachesItsGoals() ? 0 : 1);
    }

    /** A mutant, and the seeds that may show it. */
    private record Candidate(Mutant mutant, LongStream seeds) {
        String name() {
            return mutant.toString();
        }

        Optional<TestPlan> run() {
            return seeds.mapToObj(mutant::run)
                    .filter(mutant::isCaughtIn)
                    .map(Outcome::plan)
                    .findFirst();
        }
    }

    private static Stream<Candidate> candidates(List<String> words) {
        Stream<Candidate> plain = WrongNodes.byChecker().values().stream()
                .flatMap(List::stream)
                .map(mutant -> new Candidate(mutant, LongStream.rangeClosed(1, SEEDS)));
        Stream<Candidate> subtle = RealMistakes.all().stream()
                .filter(each -> each.test() > 0)
                .map(each -> new Candidate(each.mutant(), LongStream.of(each.test())));
        return Stream.concat(plain, subtle)
                .filter(each -> words.isEmpty() || words.stream().anyMatch(each.name()::contains));
    }

    private void row(Mutant mutant, TestPlan plan) {
        long begin = System.nanoTime();
        Shrinking shrinking = new Shrinking(
                plan,
                Optional.empty(),
                FailureCriterion.ONCE,
                smaller -> {},
                trials -> isExpensive
                        ? trials < EXPENSIVE_TRIALS
                        : System.nanoTime() - begin < BUDGET_SECONDS * NANOS_PER_SECOND);
        ScenarioRun before = shrinking.smallest();
        ScenarioRun after = shrinking.run();
        double seconds = (System.nanoTime() - begin) / NANOS_PER_SECOND;
        List<Double> figures = List.of(
                (double) after.ops(),
                (double) after.faults(),
                (double) after.plan().nodes().size(),
                (double) after.play().metrics().messages().servers().sent(),
                (double) before.ops(),
                (double) before.faults(),
                (double) shrinking.trials(),
                seconds);
        rows.add(figures);
        String failure = shrinking.failure().orElse("");
        System.out.println(mutant + " | " + String.join(" | ", shown(figures)) + " | " + failure
                + (mutant.twin().failsAlike(after, failure) ? "; right nodes, too" : ""));
    }

    private static List<String> shown(List<Double> figures) {
        return figures.stream()
                .map(figure -> String.format(Locale.ROOT, figure == Math.rint(figure) ? "%.0f" : "%.1f", figure))
                .toList();
    }

    private boolean reachesItsGoals() {
        if (rows.isEmpty()) {
            System.out.println("no such mutant fails");
            return false;
        }
        System.out.println("median | " + String.join(" | ", shown(quantiles(MEDIAN))));
        System.out.println("nine of ten | " + String.join(" | ", shown(quantiles(NINE_OF_TEN))));
        List<Goal> missed = GOALS.stream()
                .filter(goal -> quantiles(goal.quantile).get(COLUMNS.indexOf(goal.column)) > goal.most)
                .toList();
        missed.forEach(goal -> System.out.println("missed: " + goal));
        return missed.isEmpty();
    }

    private List<Double> quantiles(double quantile) {
        return IntStream.range(0, COLUMNS.size())
                .mapToObj(column ->
                        rows.stream().map(row -> row.get(column)).sorted().toList())
                .map(sorted -> sorted.get((int) Math.ceil(quantile * sorted.size()) - 1))
                .toList();
    }
}
