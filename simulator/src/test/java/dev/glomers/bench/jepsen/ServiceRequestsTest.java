package dev.glomers.bench.jepsen;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.checkers.edn.Edn;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The journals are those of the real Maelstrom. */
final class ServiceRequestsTest {
    private static final Map<?, ?> RESULTS = Edn.map("net", Edn.map("valid?", true));

    private static Map<?, ?> resultsOf(String store) {
        return StoredMessages.of(Optional.of(Path.of("src/test/resources", store)))
                .services()
                .addTo(RESULTS);
    }

    /** Maelstrom counted 76 messages among the servers of this test, which are 38 requests with their responses. */
    @Test
    void theRequestsOfACounterAreCountedByOutcome() {
        Map<?, ?> results = resultsOf("services-store");

        assertEquals(
                Map.of(
                        "seq-kv",
                        Map.of(
                                "cas", Map.of("ok", 6L, "precondition-failed", 2L),
                                "read", Map.of("ok", 17L, "key-does-not-exist", 2L),
                                "write", Map.of("ok", 11L))),
                Edn.at(results, "net", "services"));
    }

    @Test
    void aTestWithoutServicesKeepsItsResults() {
        assertEquals(RESULTS, resultsOf("maelstrom-store"));
    }
}
