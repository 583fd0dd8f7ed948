package dev.glomers.bench.workload.generator;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.support.Seed;
import dev.glomers.checkers.history.Op;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BurstsTest {
    private static final Generator WRITES = Generators.repeat(Plan.invoke("write", null));

    /** Two ops per second for 2,000 seconds. */
    private static List<Op> begun(int clients, Generator ops) {
        Generator bursts = Generators.bursts(new Seed(1), 0.5, ops);
        return GeneratorRun.of(clients, Generators.timeLimit(2000, Generators.clients(bursts)))
                .begun();
    }

    private static Set<Long> sizes(List<Op> ops) {
        return Set.copyOf(
                ops.stream().collect(groupingBy(Op::timeNanos, counting())).values());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 12})
    void theMeanRateStays(int clients) {
        assertEquals(4000, begun(clients, WRITES).size(), 200);
    }

    @Test
    void twoToSixOpsBeginAtTheSameMoment() {
        assertEquals(Set.of(2L, 3L, 4L, 5L, 6L), sizes(begun(12, WRITES)));
    }

    @Test
    void anOpThatIsPlannedForLaterJoinsTheBurst() {
        assertEquals(Set.of(2L, 3L, 4L, 5L, 6L), sizes(begun(12, Generators.stagger(new Seed(2), 10, WRITES))));
    }
}
