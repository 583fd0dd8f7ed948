package dev.glomers.runner.archive;

import dev.glomers.checkers.text.UnitFormat;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * How the number of different behaviours has grown in a hunt. Tests count in the order of their seeds, so the curve is
 * the same for any number of cores or shards.
 *
 * @param steps one for each seed that has shown something new
 * @param tests the number of all tests
 */
public record BehaviourCurve(List<Step> steps, long tests) {
    /** Fewer tests say too little about the next ones. */
    private static final int MIN_TESTS = 20;

    /** After this many tests, the hunt had seen this many behaviours. */
    public record Step(long tests, long behaviours) {}

    /** Empty if no test has reported a behaviour. */
    public static Optional<BehaviourCurve> of(HuntRecord hunt) {
        long firstSeed = hunt.manifest().run().seed();
        Map<String, BitSet> tested = new TreeMap<>();
        hunt.cells().forEach(tally -> tested.put(tally.cell().id(), tally.seeds()));
        FirstSeeds first = new FirstSeeds();
        BehaviourFile.read(hunt.directory(), row -> {
            BitSet seeds = tested.get(row.cell());
            long index = row.seed() - firstSeed;
            if (seeds != null && index >= 0 && index < Integer.MAX_VALUE && seeds.get((int) index)) {
                first.add(row.cell(), row.seed(), row.behaviours());
            }
        });
        long[] seeds = first.seeds().toArray();
        List<Step> steps = new ArrayList<>();
        long tests = 0;
        int counted = 0;
        for (int i = 0; i < seeds.length; i++) {
            if (i + 1 == seeds.length || seeds[i + 1] != seeds[i]) {
                int end = (int) (seeds[i] - firstSeed) + 1;
                for (BitSet ofCell : tested.values()) {
                    tests += ofCell.get(counted, end).cardinality();
                }
                counted = end;
                steps.add(new Step(tests, i + 1L));
            }
        }
        return steps.isEmpty() ? Optional.empty() : Optional.of(new BehaviourCurve(steps, hunt.testCount()));
    }

    public long behaviours() {
        return last().behaviours();
    }

    private Step last() {
        return steps.get(steps.size() - 1);
    }

    /** Whether the hunt has had enough tests to say anything about further ones. */
    public boolean showsATrend() {
        return tests >= MIN_TESTS;
    }

    /** Whether the second half of the tests has shown nothing new. */
    public boolean isFlat() {
        return showsATrend() && last().tests() <= tests / 2;
    }

    /** Says how many behaviours the hunt has seen, and whether it still finds new ones. */
    public String describe() {
        String seen = UnitFormat.count(behaviours()) + " seen";
        if (!showsATrend()) {
            return seen + ", in too few tests to tell whether more would follow.";
        }
        if (isFlat()) {
            return seen + ", and no new one in the last " + UnitFormat.count(tests - last().tests()) + " tests.";
        }
        long early = steps.stream()
                .filter(step -> step.tests() <= tests / 2)
                .mapToLong(Step::behaviours)
                .max()
                .orElse(0);
        return seen + ", " + UnitFormat.count(behaviours() - early)
                + " of them only in the second half of the tests. The" + " last new one came in test "
                + UnitFormat.count(last().tests()) + " of " + UnitFormat.count(tests) + ".";
    }
}
