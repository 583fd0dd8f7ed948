package dev.glomers.bench.hunt;

import dev.glomers.bench.nemesis.FaultTiming;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.support.Seed;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;

/** A way to search for failures. It chooses the options of each run. */
@FunctionalInterface
public interface Hunt {
    /** Repeats the test with the seeds 1, 2, 3, and so on. */
    Hunt SEEDS = TestPlan::withSeed;

    /** Also changes the options for each test, and aims the faults. */
    Hunt SWARM = new Swarm();

    /**
     * Chooses the options of a test. They determine the whole test, so that flags can replay it.
     *
     * @param usual the user's options
     * @param number the seed of all random choices
     */
    TestPlan play(TestPlan usual, long number);

    /** The hunts {@code seeds} and {@code swarm}, and one for each technique of a swarm. */
    static SortedMap<String, Hunt> byName() {
        SortedMap<String, Hunt> hunts = new TreeMap<>();
        hunts.put("seeds", SEEDS);
        hunts.put("swarm", SWARM);
        for (HuntTechnique technique : HuntTechnique.values()) {
            hunts.put(technique.name().toLowerCase(Locale.ROOT).replace('_', '-'), technique);
        }
        return hunts;
    }

    /**
     * Draws the options of each test. It never adds faults, nodes or clients, but changes times, latencies and rates.
     * The first test and every fourth after it keep the options of the test. All of these but the first preempt the
     * threads of processes, so that a request without a response can be blamed on a deadlock, and not on the options.
     * Real servers under faults cost so much more that they have {@linkplain ServerSwarm their own sequence of tests}.
     *
     * <p>This follows Groce and others, <em>Swarm Testing</em> (ISSTA 2012).
     */
    final class Swarm implements Hunt {
        private static final int USUAL = 4;
        private static final int CYCLE = 8;

        /** These also hide some failures, so only half of the tests use each. */
        private static final List<HuntTechnique> SOMETIMES = List.of(
                HuntTechnique.FAULTS,
                HuntTechnique.INTERVALS,
                HuntTechnique.PACE,
                HuntTechnique.LATENCIES,
                HuntTechnique.LATECOMERS,
                HuntTechnique.PIECES,
                HuntTechnique.PREEMPTIONS,
                HuntTechnique.TRANSACTIONS,
                HuntTechnique.BURSTS,
                HuntTechnique.FRESH_KEYS);

        @Override
        public TestPlan play(TestPlan usual, long number) {
            if (usual.workload().sendsPairs()) {
                // The seed chooses the pairs and the points, and random conditions would only blur the serial rounds.
                return usual.withSeed(number);
            }
            if (ServerSwarm.suits(usual)) {
                return new ServerSwarm().play(usual, number);
            }
            TestPlan varied = usual.withSeed(number);
            if (number % USUAL == 1) {
                return number > 1 && usual.hasProcesses() ? varied.with(TestOption.PREEMPT, true) : varied;
            }
            varied = HuntTechnique.someOf(varied, SOMETIMES).with(TestOption.OVERTAKING, true);
            if (usual.hasServers() && number % CYCLE == 6) {
                varied = HuntTechnique.forRaces(varied, new Seed(number).fork("races").stream());
            }
            boolean hasEpisodes = number % USUAL == 3
                    && !usual.faults().isEmpty()
                    && usual.workload().clientProgram().isEmpty();
            return varied.withFaults(
                    varied.faults().withTiming(hasEpisodes ? FaultTiming.EPISODES : FaultTiming.MESSAGES));
        }
    }
}
