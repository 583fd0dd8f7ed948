package dev.glomers.bench.support;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NearestTest {
    @ParameterizedTest
    @CsvSource({
        "node.py, node.py, 0",
        "node.py, Node.PY, 0",
        "pyhton3, python3, 1",
        "nod.py, node.py, 1",
        "node.pyy, node.py, 1",
        "ca, abc, 3",
        "'', abc, 3"
    })
    void aLetterLeftOutPutInMistakenOrSwappedIsOneStep(String one, String other, int distance) {
        assertEquals(distance, Nearest.distance(one, other));
        assertEquals(distance, Nearest.distance(other, one));
    }

    @Test
    void theMostSimilarNameIsFound() {
        List<String> known = List.of("rate", "latency", "node-count");
        assertEquals(Optional.of("node-count"), Nearest.to("node-cuont", known));
        assertEquals("did you mean rate?", Nearest.hint("rat", known));
        assertEquals("", Nearest.hint("nemesis", known));
        assertEquals("did you mean run?", Nearest.hint("rum", List.of("rm", "run")));
    }
}
