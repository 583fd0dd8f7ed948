package dev.glomers.runner.support.statistics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The samples are Student's sleep data, and the expected figures are those of R's {@code t.test}. */
final class JackknifeTest {
    private static final List<Double> FIRST = List.of(0.7, -1.6, -0.2, -1.2, -0.1, 3.4, 3.7, 0.8, 0.0, 2.0);
    private static final List<Double> SECOND = List.of(1.9, 0.8, 1.1, 0.1, -0.1, 4.4, 5.5, 1.6, 4.6, 3.4);

    @Test
    void differentSeedsGiveWelchsTest() {
        Estimate estimate = Jackknife.of(List.of(term(-1, "a", FIRST), term(1, "b", SECOND)), mean -> mean);
        assertEquals(1.58, estimate.value(), 1e-9);
        assertEquals(17.776, estimate.degreesOfFreedom(), 1e-3);
        assertEquals(0.07939, estimate.pValue(), 1e-5);
    }

    @Test
    void sharedSeedsGiveThePairedTest() {
        Estimate estimate = Jackknife.of(List.of(term(-1, "a", FIRST), term(1, "a", SECOND)), mean -> mean);
        assertEquals(0.002833, estimate.pValue(), 1e-6);
        assertEquals(2.4598858, estimate.interval(0.05).high(), 1e-6);
    }

    private static Jackknife.Term term(double weight, String prefix, List<Double> values) {
        SortedMap<String, Double> bySeed = new TreeMap<>();
        values.forEach(value -> bySeed.put(prefix + bySeed.size(), value));
        return new Jackknife.Term(weight, bySeed);
    }
}
