package dev.glomers.runner.combinations;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class PairsTest {
    private static final List<Combination> GENERATED = Stream.of(Engine.values())
            .flatMap(engine -> Pairs.generate(engine, Pairs.SEED).stream())
            .toList();

    @Test
    void eachPairIsEitherGeneratedOrDeclaredInfeasible() {
        List<Pair> wrong = Pair.all().stream()
                .filter(pair -> GENERATED.stream().anyMatch(pair::isIn) == Infeasible.contains(pair))
                .toList();

        assertEquals(List.of(), wrong, "seed " + Pairs.SEED);
    }

    @Test
    void theNameInAFailureSelectsItsCombination() {
        assertEquals(
                GENERATED,
                GENERATED.stream()
                        .map(Combination::toString)
                        .map(Combination::parse)
                        .toList(),
                "seed " + Pairs.SEED);
    }
}
