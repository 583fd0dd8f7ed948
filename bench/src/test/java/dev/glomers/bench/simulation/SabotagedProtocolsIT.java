package dev.glomers.bench.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.result.ObservedKinds;
import dev.glomers.bench.session.Status;
import dev.glomers.node.Node;
import dev.glomers.node.Protocol;
import dev.glomers.wire.ErrorCode;
import dev.glomers.wire.Json;
import dev.glomers.wire.Message;
import dev.glomers.wire.RpcError;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

/** A protocol that misbehaves only now and then does not pass silently, and its failure is told once. */
final class SabotagedProtocolsIT {
    private static final Duration SOON = Duration.ofMillis(10);

    /** Gives out correct ids, but leaves each third request to the saboteur. */
    private static Simulation ids(BiConsumer<Node, Message> saboteur) {
        Protocol protocol = node -> {
            int[] count = {0};
            node.on("generate", request -> {
                if (++count[0] % 3 == 0) {
                    saboteur.accept(node, request);
                } else {
                    node.reply(request, Json.body("generate_ok").put("id", node.id() + "-" + count[0]));
                }
            });
        };
        return Simulation.of("unique-ids", () -> protocol).nodes(2).rate(2).timeLimit(Duration.ofSeconds(20));
    }

    private static void breakInvariant() {
        throw new IllegalStateException("no ticket");
    }

    private static List<String> failure(Outcome outcome) {
        return String.valueOf(
                        assertThrows(AssertionError.class, outcome::assertValid).getMessage())
                .lines()
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"handler", "timer", "periodic", "response", "timeout"})
    void anUncaughtExceptionFailsTheTestAndShowsItsStackFirst(String place) {
        Outcome outcome = ids((node, request) -> {
                    switch (place) {
                        case "handler" -> breakInvariant();
                        case "timer" -> node.after(SOON, () -> breakInvariant());
                        case "periodic" -> node.every(Duration.ofSeconds(5), () -> breakInvariant());
                        default ->
                            node.rpc(
                                    "lin-kv",
                                    Json.body("read").put("key", 1),
                                    place.equals("timeout") ? Duration.ofNanos(1) : SOON,
                                    result -> breakInvariant());
                    }
                    node.reply(request, Json.body("generate_ok").put("id", node.id() + "@" + node.nowNanos()));
                })
                .run();

        assertEquals(Status.INVALID, outcome.status());
        assertEquals(
                ObservedKinds.UNCAUGHT_EXCEPTION, outcome.anomalies().get(0).kind());
        List<String> lines = failure(outcome);
        assertTrue(lines.get(0).contains("no ticket") && lines.get(1).contains("breakInvariant"), outcome::toString);
        assertEquals(
                1, lines.stream().filter(line -> line.contains("no ticket")).count(), outcome::toString);
    }

    @Test
    void anExceptionCanBeShrunk() {
        Outcome smallest = ids((node, request) -> breakInvariant())
                .nodes(1)
                .timeLimit(Duration.ofSeconds(5))
                .run()
                .shrink();
        assertEquals(3, smallest.scenario().events().size(), smallest::toString);
    }

    @Test
    void anErrorThatIsThrownOnPurposeIsOnlyAResponse() {
        Outcome outcome = ids((node, request) -> {
                    throw new RpcError(ErrorCode.TXN_CONFLICT, "try again");
                })
                .run();
        outcome.assertValid();
        assertEquals(List.of(), outcome.warnings());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"type":"error","number":30,"reason":"conflict"} | code
            {"type":"error","code":"13"}                     | code
            {"type":"error","code":13,"text":"out of range"} | out of range
            {"type":"error","code":10}                       | not-supported
            {"type":"error","code":11}                       | temporarily-unavailable
            """)
    void aVerdictOfMaelstromStaysWithAWarningThatNamesTheCause(String response, String cause) {
        Outcome outcome = ids((node, request) -> node.reply(request, (ObjectNode) Json.parse(response)))
                .run();
        assertEquals(Status.VALID, outcome.status());
        assertTrue(outcome.warnings().toString().contains(cause), outcome::toString);
    }

    @Test
    void aMalformedResponseFailsUnlessMaelstromsVerdictIsWanted() {
        Simulation malformed = ids((node, request) -> node.reply(request, Json.body("generate_ok")));

        Outcome outcome = malformed.run();

        assertEquals(Status.INVALID, outcome.status());
        assertTrue(outcome.toString().contains("id is missing"), outcome::toString);
        assertEquals(Status.VALID, malformed.strict(false).run().status());
    }

    @Test
    void requestsThatAreNeverAnsweredCauseAWarning() {
        Outcome outcome = ids((node, request) -> {}).run();
        assertTrue(outcome.warnings().toString().contains("in time"), outcome::toString);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ["r",9,1]                                  | a read in txn must return a list
            ["r",9,"a value that the schema omits"]    | a read in txn must return a list
            ["r",9]                                    | its function, key and value
            ["w",9,1]                                  | the function "w"
            """)
    void aMalformedStepIsExplainedWithoutAWrongFix(String step, String cause) {
        Protocol protocol = node -> node.on(
                "txn", request -> node.reply(request, Json.body("txn_ok").set("txn", Json.parse("[" + step + "]"))));
        String warning = Simulation.of("txn-list-append", () -> protocol)
                .timeLimit(Duration.ofSeconds(1))
                .run()
                .warnings()
                .get(0);
        assertTrue(warning.contains(cause), warning);
        assertFalse(warning.contains("Fix:"), warning);
    }

    @Test
    void largeIdsOfDifferentNodesAreNotBlamedOnRounding() {
        Protocol protocol = node -> {
            long[] count = {1L << 38};
            node.on(
                    "generate",
                    request -> node.reply(request, Json.body("generate_ok").put("id", ++count[0] << 22)));
        };
        List<String> lines = Simulation.of("unique-ids", () -> protocol)
                .timeLimit(Duration.ofSeconds(1))
                .run()
                .explanations()
                .get(0)
                .lines()
                .toList();
        assertTrue(lines.get(0).contains("Different nodes") && lines.get(1).startsWith("Hint: "), lines::toString);
    }

    @Test
    void aSeriesOfSeedsDescribesEachFailureOnce() {
        Simulation throwing = ids((node, request) -> breakInvariant());
        Simulation repeating = ids(
                (node, request) -> node.reply(request, Json.body("generate_ok").put("id", "same")));
        SeedSeries series = new SeedSeries();
        try (series) {
            assertTrue(failure(throwing.seed(1).run()).size() > 1);
            assertEquals(1, failure(throwing.seed(2).run()).size());
            assertTrue(failure(repeating.seed(3).run()).size() > 1);
        }
    }
}
