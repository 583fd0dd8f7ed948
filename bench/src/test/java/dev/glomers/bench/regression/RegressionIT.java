package dev.glomers.bench.regression;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.input.NodeChoice;
import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.input.SavedTests;
import dev.glomers.bench.input.TestDraft;
import dev.glomers.bench.junit.Regressions;
import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.session.Status;
import dev.glomers.node.Node;
import dev.glomers.node.Protocol;
import dev.glomers.wire.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

final class RegressionIT {
    private static final String LOST_MESSAGE = """
        #: bug lost-element
        test -w g-set --program g-set --node-count 2
        100 client 0 add 1  # succeeded
        10200 client 0 read nil {:final? true}  # succeeded
        10200 client 1 read nil {:final? true}  # succeeded
        n0 -> n1 share 1 lost
        """;

    private static final String PARTITION =
            LOST_MESSAGE.replace("n0 -> n1 share 1 lost", "50 start-partition n0 | n1\n200 stop-partition");

    @TempDir
    private Path directory;

    /** A set that sends its elements to the other nodes. */
    private record SharedSet(String type, int attempts, Predicate<Node> accepts) implements Protocol {
        @Override
        public void start(Node node) {
            SortedSet<Integer> elements = new TreeSet<>();
            node.on("add", request -> {
                if (!accepts.test(node)) {
                    node.reply(request, Json.body("error").put("code", 11));
                    return;
                }
                int element = request.body().get("element").asInt();
                elements.add(element);
                for (int attempt = 0; attempt < attempts; attempt++) {
                    node.after(
                            Duration.ofSeconds(2L * attempt),
                            () -> node.peers()
                                    .forEach(peer ->
                                            node.send(peer, Json.body(type).put("element", element))));
                }
                node.reply(request, Json.body("add_ok"));
            });
            node.on(type, message -> elements.add(message.body().get("element").asInt()));
            node.on("read", request -> {
                ObjectNode reply = Json.body("read_ok");
                elements.forEach(reply.putArray("value")::add);
                node.reply(request, reply);
            });
        }
    }

    private static Supplier<Protocol> set(String type, int attempts) {
        return () -> new SharedSet(type, attempts, node -> true);
    }

    /** A set that refuses to add elements until this time. */
    private static Supplier<Protocol> slowSet(int attempts, Duration readyAfter) {
        return () -> node -> {
            boolean[] isReady = {false};
            node.after(readyAfter, () -> isReady[0] = true);
            new SharedSet("share", attempts, any -> isReady[0]).start(node);
        };
    }

    private Regression.Decision decide(String text, Supplier<Protocol> protocol) throws IOException {
        Path file = Files.writeString(directory.resolve("kept.txt"), text);
        PreparedTest test = SavedTests.load(file, directory, new TestDraft().node(new NodeChoice.Program("echo")));
        TestPlan plan = test.plan().toBuilder()
                .equalNodes(
                        new Launch.InThisJvm(List.of(), protocol), test.plan().nodes())
                .build();
        return Regression.decide(test.withPlan(plan)).orElseThrow();
    }

    private static void assertDecided(boolean hasPassed, String warning, Regression.Decision decision) {
        List<String> notes = decision.test().notes();
        assertEquals(hasPassed, decision.outcome().isValid(), notes::toString);
        assertEquals(warning.isEmpty() ? 0 : 1, notes.size(), notes::toString);
        assertTrue(String.join("", notes).contains(warning), notes::toString);
    }

    private static void assertUndecided(Regression.Decision decision) {
        assertEquals(Status.UNKNOWN, decision.outcome().status());
        assertFalse(decision.outcome().areNodesToBlame());
    }

    @Test
    void anUnshrunkTestWithoutAVerdictLeavesTheTestUndecided() throws IOException {
        String text = "#: variations 0\n#: unshrunk --time-limit 2 --rate %s --seed 7\n" + PARTITION;

        assertUndecided(decide(text.formatted(0), set("share", 3)));
        assertDecided(true, "", decide(text.formatted(10), set("share", 3)));
    }

    @Test
    void theTestFailsWithTheBugAndPassesQuietlyWithoutIt() throws IOException {
        for (String text : List.of(LOST_MESSAGE, PARTITION)) {
            assertDecided(false, "", decide(text, set("share", 1)));
            assertDecided(true, "", decide(text, set("share", 3)));
        }
    }

    @Test
    void aRenamedMessageDoesNotHideTheBug() throws IOException {
        assertDecided(false, "messages of any type", decide(LOST_MESSAGE, set("gossip", 1)));
        assertDecided(true, "line 6", decide(LOST_MESSAGE, set("gossip", 3)));
    }

    @Test
    void aSlowerStartDoesNotHideTheBug() throws IOException {
        assertDecided(false, "later", decide(PARTITION, slowSet(1, Duration.ofSeconds(3))));
        assertDecided(true, "line 3", decide(PARTITION, slowSet(3, Duration.ofSeconds(3))));
    }

    @Test
    void aBugThatHasMovedToAnotherNodeIsFound() throws IOException {
        Supplier<Protocol> protocol =
                () -> node -> new SharedSet("share", node.id().equals("n0") ? 3 : 1, any -> true).start(node);

        assertDecided(false, "n1 in the place of n0", decide(PARTITION, protocol));
    }

    @Test
    void aProgramThatRefusesEverythingDoesNotPass() throws IOException {
        assertDecided(false, "line 3", decide(PARTITION, slowSet(1, Duration.ofHours(1))));
    }

    @Test
    void aScenarioThatNoLongerAppliesIsUndecidedUntilItsMarkIsDeleted() throws IOException {
        Supplier<Protocol> silent = slowSet(3, Duration.ofSeconds(7));
        Supplier<Protocol> withHeartbeats = () -> node -> {
            silent.get().start(node);
            node.on("heartbeat", message -> {});
            node.every(
                    Duration.ofMillis(100),
                    () -> node.peers().forEach(peer -> node.send(peer, Json.body("heartbeat"))));
        };

        Regression.Decision decision = decide(PARTITION, withHeartbeats);
        assertDecided(false, "line 3", decision);
        assertUndecided(decision);
        String updated = PARTITION.replace("add 1  # succeeded", "add 1\n8000 client 0 add 2  # succeeded");
        assertDecided(true, "", decide(updated.replace("10200", "20200"), withHeartbeats));
        // A partition that drops nothing cannot explain the refusal.
        assertDecided(false, "line 3", decide(PARTITION, silent));
    }

    @Test
    void aRequestThatIsNowRejectedWithoutAnyFaultDoesNotPass() throws IOException {
        String calm = LOST_MESSAGE.replace("n0 -> n1 share 1 lost", "");
        assertDecided(false, "line 3", decide(calm, slowSet(3, Duration.ofSeconds(7))));
    }

    @Test
    void aRequestThatTheFileDoesNotExpectToSucceedCausesNoWarning() throws IOException {
        String text = """
            #: bug impossible-read
            test -w g-counter --program g-counter --node-count 1 --fault-model 7
            100 client 0 add 1
            10200 client 0 read nil {:final? true}  # succeeded
            """;
        Protocol refusesAdds = node -> {
            node.on("add", request -> node.reply(request, Json.body("error").put("code", 11)));
            node.on("read", request -> node.reply(request, Json.body("read_ok").put("value", 0)));
        };

        Regression.Decision decision = decide(text, () -> refusesAdds);

        assertDecided(true, "", decision);
        assertEquals(List.of(), decision.outcome().warnings());
    }

    @Test
    void aPlainScenarioIsNoRegressionTest() throws IOException {
        Path file = Files.writeString(directory.resolve("plain.txt"), PARTITION.replace("#: bug", "# bug"));

        assertFalse(Regression.decide(SavedTests.load(file, directory)).isPresent());
    }

    @Test
    void junitGetsOneTestForEachFileAndNoneWithoutFiles() throws Throwable {
        assertThrows(IllegalArgumentException.class, () -> Regressions.in(directory));
        Files.writeString(directory.resolve("fixed.txt"), PARTITION);
        Files.writeString(
                directory.resolve("open.txt"), LOST_MESSAGE.replace("n0 -> n1 share 1 lost", "n0 -> n1 lost"));

        List<DynamicTest> tests = Regressions.in(directory).toList();

        assertEquals(
                List.of("fixed", "open"),
                tests.stream().map(DynamicTest::getDisplayName).toList());
        tests.get(0).getExecutable().execute();
        assertThrows(AssertionError.class, tests.get(1).getExecutable());
    }
}
