package dev.glomers.bench.mutants;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.SeedCount;
import dev.glomers.bench.simulation.Outcome;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What hunts are measured with: each mistake can be found, and nothing else is there to be found. */
class RealMistakesIT {
    private static final int SEEDS = SeedCount.atLeast(6, 20);
    private static final List<Mistake> ALL = RealMistakes.all();

    static List<Mistake> mistakesThatWereFound() {
        return ALL.stream().filter(each -> each.test() > 0).toList();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("mistakesThatWereFound")
    void aMistakeShowsInThePlayThatIsNamed(Mistake mistake) {
        Outcome outcome = mistake.replay();
        assertTrue(mistake.isFoundIn(outcome), outcome::toString);
        assertNothingIsFound(mistake, mistake.test());
    }

    /** One for each right program, and the way it is run. */
    static Collection<Mistake> programs() {
        Map<Twin, Mistake> programs = new LinkedHashMap<>();
        ALL.forEach(each -> programs.putIfAbsent(each.mutant().twin(), each));
        return programs.values();
    }

    @ParameterizedTest(name = "beside {0}")
    @MethodSource("programs")
    void aRightProgramStandsTheSameWithAnySeed(Mistake mistake) {
        LongStream.rangeClosed(1, SEEDS).parallel().forEach(seed -> assertNothingIsFound(mistake, seed));
    }

    private static void assertNothingIsFound(Mistake mistake, long seed) {
        Outcome outcome = mistake.mutant().twin().run(seed);
        assertFalse(mistake.isFoundIn(outcome), () -> "seed " + seed + ": " + outcome);
    }
}
