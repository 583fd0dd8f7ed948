package dev.glomers.bench.picture;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.picture.Script;
import java.util.List;
import org.junit.jupiter.api.Test;

class SpacetimeRowsTest {
    @Test
    void eventsThatAreSecondsApartHaveTheirOwnRowsAndTimes() {
        Script script = new Script().call(0, 2, OpType.OK, 0, "write", 5L).call(4_000, 1, OpType.OK, 1, "read", null);

        String svg = new Spacetime(script.scene(), new MessageJournal(() -> 0), List.of(), List.of())
                .svg()
                .orElseThrow();

        assertTrue(Script.texts(Script.parsed(svg), "text").contains("4,000 ms"), svg);
    }
}
