package dev.glomers.bench.regression;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.input.SavedTests;
import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.node.Node;
import dev.glomers.node.Protocol;
import dev.glomers.wire.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

/** A regression test whose own bug is gone, but whose variations find another. */
final class OtherFailureTest {
    @TempDir
    private Path directory;

    /** Answers every request to n0 correctly, and those to other nodes with a wrong value. */
    private static void echoOnlyOnFirstNode(Node node) {
        node.on("echo", request -> {
            ObjectNode reply = Json.body("echo_ok").put("echo", "wrong");
            if (node.id().equals("n0")) {
                reply.set("echo", request.body().get("echo"));
            }
            node.reply(request, reply);
        });
    }

    private Regression.Decision decide(String comments) throws IOException {
        Path file = Files.writeString(directory.resolve("kept.txt"), "#: bug lost-element\n" + comments + """
                test -w echo --program echo --node-count 2
                100 client 0 echo "hello"  # succeeded
                """);
        PreparedTest test = SavedTests.load(file, directory);
        Protocol protocol = OtherFailureTest::echoOnlyOnFirstNode;
        TestPlan plan = test.plan().toBuilder()
                .equalNodes(
                        new Launch.InThisJvm(List.of(), () -> protocol),
                        test.plan().nodes())
                .build();
        return Regression.decide(test.withPlan(plan)).orElseThrow();
    }

    @Test
    void theScenarioAlonePasses() throws IOException {
        assertTrue(decide("#: variations 0\n").outcome().isValid());
    }

    @Test
    void anotherFailureOfAVariationOrOfTheUnshrunkTestFailsTheTest() throws IOException {
        for (String comments : List.of("#: variations 8\n", "#: variations 0\n#: unshrunk --time-limit 2 --seed 7\n")) {
            Regression.Decision decision = decide(comments);

            assertFalse(decision.outcome().isValid(), comments);
            assertTrue(String.join("", decision.test().notes()).contains("another failure"), comments);
        }
    }
}
