package dev.glomers.bench.jepsen;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.explain.Propagation;
import dev.glomers.checkers.edn.Edn;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class StoredMessagesTest {
    /**
     * The store is one of the real Maelstrom. Its nodes sent batches along a line, with counters and acknowledgements, and logged
     * when they first had each value. The expected times are from these logs. The median stable latency was 59 ms.
     */
    @Test
    void theJournalGivesThePropagationTimesThatTheNodesHaveLogged() throws IOException {
        Path store = Path.of("src/test/resources/broadcast-store");
        StoredRun run = new StoredRun(Optional.of(store), store.resolve("console.txt"), TestContext.NONE);
        Map<?, ?> results = run.checked().result().verdict().orElseThrow().results();
        Map<?, ?> millis = (Map<?, ?>) requireNonNull(Edn.at(results, "net", Propagation.KEY));

        assertEquals(286.6, (Double) requireNonNull(millis.get(0.5)), 0.5);
        assertEquals(448.2, (Double) requireNonNull(millis.get(1L)), 0.5);
    }
}
