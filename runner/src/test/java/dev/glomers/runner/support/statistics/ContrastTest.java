package dev.glomers.runner.support.statistics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.runner.support.statistics.Contrast.BlockedTerm;
import dev.glomers.runner.support.statistics.Contrast.Term;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The samples are Student's sleep data, and the expected figures are those of R's {@code t.test}. */
final class ContrastTest {
    private static final List<Double> FIRST = List.of(0.7, -1.6, -0.2, -1.2, -0.1, 3.4, 3.7, 0.8, 0.0, 2.0);
    private static final List<Double> SECOND = List.of(1.9, 0.8, 1.1, 0.1, -0.1, 4.4, 5.5, 1.6, 4.6, 3.4);

    @Test
    void twoStrataGiveWelchsTest() {
        Estimate estimate = Contrast.of(List.of(new Term(-1, "a", FIRST), new Term(1, "b", SECOND)))
                .orElseThrow();
        assertEquals(1.58, estimate.value(), 1e-9);
        assertEquals(17.776, estimate.degreesOfFreedom(), 1e-3);
        assertEquals(0.07939, estimate.pValue(), 1e-5);
    }

    @Test
    void oneStratumGivesStudentsTest() {
        Estimate estimate = Contrast.of(List.of(new Term(-1, "a", FIRST), new Term(1, "a", SECOND)))
                .orElseThrow();
        assertEquals(18, estimate.degreesOfFreedom(), 1e-9);
        assertEquals(0.07919, estimate.pValue(), 1e-5);
    }

    @Test
    void completeBlocksGiveThePairedTest() {
        Estimate estimate = Contrast.ofBlocks(List.of(blocked(-1, FIRST), blocked(1, SECOND)))
                .orElseThrow();
        assertEquals(0.002833, estimate.pValue(), 1e-6);
        assertEquals(2.4598858, estimate.value() + estimate.margin(), 1e-6);
    }

    @Test
    void singleValuesGiveNoEstimate() {
        assertEquals(Optional.empty(), Contrast.of(List.of(new Term(-1, "a", FIRST), new Term(1, "b", List.of(1.0)))));
        assertEquals(Optional.empty(), Contrast.ofBlocks(List.of(blocked(-1, FIRST), blocked(1, List.of(1.0)))));
    }

    private static BlockedTerm blocked(double weight, List<Double> values) {
        SortedMap<String, Double> byPatient = new TreeMap<>();
        values.forEach(value -> byPatient.put("patient " + byPatient.size(), value));
        return new BlockedTerm(weight, byPatient);
    }
}
