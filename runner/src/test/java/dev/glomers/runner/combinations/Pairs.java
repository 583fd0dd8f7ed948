package dev.glomers.runner.combinations;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/** Generates few combinations in which each feasible pair of values occurs. */
public final class Pairs {
    static final long SEED = Long.getLong("glomers.seed", 0);

    /** More candidates for each combination save hardly any. */
    private static final int CANDIDATES = 500;

    private static final List<Combination> FEASIBLE = feasible();

    private Pairs() {}

    /** The combinations to test on this engine, or only the one that the property {@code glomers.combination} names. */
    public static List<Combination> on(Engine engine) {
        String only = System.getProperty("glomers.combination");
        return only == null
                ? generate(engine, SEED)
                : Stream.of(Combination.parse(only))
                        .filter(named -> named.engine() == engine)
                        .toList();
    }

    /** The simulator covers all pairs that it can, so that Maelstrom, which is slower, needs only its own. */
    static List<Combination> generate(Engine engine, long seed) {
        Random random = new Random(seed);
        List<Combination> candidates = new ArrayList<>(FEASIBLE);
        candidates.removeIf(candidate -> candidate.engine() != engine);
        Set<Object> missing = new LinkedHashSet<>();
        candidates.forEach(candidate -> missing.addAll(goalsOf(candidate)));
        missing.removeIf(goal -> engine != Engine.SIMULATOR && !(goal instanceof Pair pair && pair.first() == engine));
        List<Combination> chosen = new ArrayList<>();
        if (engine != Engine.SIMULATOR) {
            candidates.stream().filter(Pairs::isPlain).forEach(chosen::add);
            chosen.forEach(plain -> goalsOf(plain).forEach(missing::remove));
        }
        while (!missing.isEmpty()) {
            Collections.shuffle(candidates, random);
            Object next = missing.iterator().next();
            Combination best = candidates.stream()
                    .filter(candidate -> goalsOf(candidate).contains(next))
                    .limit(CANDIDATES)
                    .max(Comparator.comparingLong(candidate -> goalsOf(candidate).stream()
                            .filter(missing::contains)
                            .count()))
                    .orElseThrow();
            chosen.add(best);
            goalsOf(best).forEach(missing::remove);
        }
        return chosen;
    }

    /** Each form has its own files, and each way its own second half. So each two of them meet an edit that follows a test. */
    private record EditBetweenHalves(Form form, Way way) {}

    /** What a combination adds to the coverage. */
    private static List<Object> goalsOf(Combination combination) {
        List<Object> goals = new ArrayList<>(Pair.in(combination));
        if (combination.defect().isEdit()
                && combination.interruption() != Interruption.IN_BUILD
                && combination.way() != Way.NODE_FLAG) {
            goals.add(new EditBetweenHalves(combination.form(), combination.way()));
        }
        return goals;
    }

    /**
     * Among few combinations, an axis would meet just one node, whose further keys can hide a fault. So each axis also meets
     * the node that most users begin with: a script, named by one word.
     */
    private static boolean isPlain(Combination combination) {
        return combination.isWholeAndSound()
                && combination.form() == Form.SCRIPT
                && combination.input() == Input.NO_DATA;
    }

    private static List<Combination> feasible() {
        Stream<List<Enum<?>>> product = Stream.of(List.of());
        for (List<Enum<?>> dimension : Combination.DIMENSIONS) {
            product = product.flatMap(start -> dimension.stream()
                    .map(value ->
                            Stream.concat(start.stream(), Stream.of(value)).toList()));
        }
        return product.map(Combination::of)
                .filter(combination -> !Infeasible.contains(combination))
                .toList();
    }
}
