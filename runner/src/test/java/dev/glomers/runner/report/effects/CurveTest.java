package dev.glomers.runner.report.effects;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.SampleCells;
import dev.glomers.runner.report.effects.Curve.Shape;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.DoubleUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class CurveTest {
    private static final List<Integer> THREE = List.of(3, 7, 25);
    private static final int TRIALS = 100;

    private final Random random = new Random(7);

    private Optional<Shape> shape(List<Integer> nodeCounts, int repeats, double noise, DoubleUnaryOperator truth) {
        List<CellRecord> cells = new ArrayList<>();
        for (int nodes : nodeCounts) {
            for (int repeat = 1; repeat <= repeats; repeat++) {
                double measured = truth.applyAsDouble(nodes) * StrictMath.exp(noise * random.nextGaussian());
                cells.add(SampleCells.at(Map.of("node-count", "" + nodes, "repeat", "" + repeat))
                        .with(Metric.MSGS_PER_OP, measured)
                        .record());
            }
        }
        Variant variant = Variant.of(cells).get(0);
        return Curve.of(variant, Metric.MSGS_PER_OP, variant.conditions().get(0)).stream()
                .findFirst()
                .flatMap(Curve::shape);
    }

    private static DoubleUnaryOperator truth(Shape shape) {
        return switch (shape) {
            case CONSTANT -> nodes -> 4;
            case LOGARITHMIC -> nodes -> 1 + 2 * StrictMath.log(nodes);
            case LINEAR -> nodes -> 2 * (nodes - 1);
            case QUADRATIC -> nodes -> nodes * (nodes - 1);
        };
    }

    @ParameterizedTest
    @EnumSource(Shape.class)
    void aShapeIsNamedInLittleNoise(Shape shape) {
        assertEquals(Optional.of(shape), shape(THREE, 4, 0.02, truth(shape)));
        assertEquals(Optional.of(shape), shape(List.of(3, 5, 7), 4, 0.01, truth(shape)));
    }

    @ParameterizedTest
    @EnumSource(Shape.class)
    void muchNoiseRarelyGivesAWrongShape(Shape shape) {
        int wrong = 0;
        for (int trial = 0; trial < TRIALS; trial++) {
            wrong += shape(List.of(3, 5, 7), 3, 0.15, truth(shape)).orElse(shape) == shape ? 0 : 1;
        }
        assertTrue(wrong <= 0.05 * TRIALS, wrong + " of " + TRIALS + " shapes were wrong");
    }

    @Test
    void floodingASmallClusterIsQuadratic() {
        List<Integer> small = List.of(3, 5, 7);
        assertEquals(Optional.of(Shape.QUADRATIC), shape(small, 3, 0, nodes -> (nodes - 2) * (nodes - 2)));
        assertEquals(Optional.empty(), shape(small, 3, 0, nodes -> nodes * nodes * nodes));
    }

    @Test
    void oneSeedNeedsFourPoints() {
        assertEquals(Optional.empty(), shape(THREE, 1, 0, truth(Shape.LINEAR)));
        assertEquals(Optional.of(Shape.LINEAR), shape(List.of(3, 7, 15, 25), 1, 0, truth(Shape.LINEAR)));
    }

    @Test
    void aNarrowRangeCannotTellShapesApart() {
        assertEquals(Optional.empty(), shape(List.of(20, 22, 24), 3, 0, truth(Shape.QUADRATIC)));
    }

    @Test
    void otherCurvesHaveNoShape() {
        assertEquals(Optional.empty(), shape(THREE, 3, 0, nodes -> nodes == 7 ? 9 : 4));
        assertEquals(Optional.empty(), shape(THREE, 3, 0, nodes -> 100 / nodes));
        assertEquals(Optional.empty(), shape(List.of(3, 7, 15, 25), 3, 0, Math::sqrt));
    }
}
