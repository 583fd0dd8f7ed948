package dev.glomers.bench.hunt;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.support.Seed;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/** A way to search for failures. It chooses the options of each run. */
@FunctionalInterface
public interface Hunt {
    /** Repeats the test with the seeds 1, 2, 3, and so on. */
    Hunt SEEDS = TestPlan::withSeed;

    /** Also changes the options for each test. */
    Hunt SWARM = new Swarm();

    /** A swarm whose faults mostly wait for progress, and aim at leaders, followers and single links. */
    Hunt AIMED = new AimedHunt();

    /**
     * Chooses the options of a test. They determine the whole test, so that flags can replay it.
     *
     * @param usual the user's options
     * @param number the seed of all random choices
     */
    TestPlan play(TestPlan usual, long number);

    /** The hunts {@code seeds}, {@code swarm} and {@code aimed}, and one for each technique of a swarm. */
    static SortedMap<String, Hunt> byName() {
        SortedMap<String, Hunt> hunts = new TreeMap<>();
        hunts.put("seeds", SEEDS);
        hunts.put("swarm", SWARM);
        hunts.put("aimed", AIMED);
        for (HuntTechnique technique : HuntTechnique.values()) {
            hunts.put(technique.name().toLowerCase(Locale.ROOT), technique);
        }
        return hunts;
    }

    /**
     * Draws the options of each test. It never adds faults, nodes or clients, but changes times, latencies and rates.
     * The first test and every fourth after it keep the options of the test. All of these but the first preempt the
     * threads of processes, so that a request without a response can be blamed on a deadlock, and not on the options.
     *
     * <p>This follows Groce and others, <em>Swarm Testing</em> (ISSTA 2012). benchmarks/hunt measures what
     * each technique contributes.
     */
    final class Swarm implements Hunt {
        private static final int USUAL = 4;

        /**
         * These find more failures of nearly every kind. The others also hide some, so only half of the tests use them.
         */
        private static final Set<HuntTechnique> ALWAYS = EnumSet.of(HuntTechnique.OVERTAKING, HuntTechnique.MOMENTS);

        @Override
        public TestPlan play(TestPlan usual, long number) {
            TestPlan varied = usual.withSeed(number);
            if (number % USUAL == 1) {
                return number > 1 && usual.hasProcesses() ? varied.with(TestOption.PREEMPT, true) : varied;
            }
            RandomGenerator random = new Seed(number).fork("techniques").stream();
            for (HuntTechnique technique : HuntTechnique.values()) {
                if (random.nextBoolean() || ALWAYS.contains(technique)) {
                    varied = technique.play(varied, number);
                }
            }
            return varied;
        }
    }
}
