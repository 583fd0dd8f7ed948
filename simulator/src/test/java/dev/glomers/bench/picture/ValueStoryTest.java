package dev.glomers.bench.picture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.explain.causes.Diagnosis;
import dev.glomers.bench.explain.causes.MessageCauses;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.sim.Packet;
import dev.glomers.bench.sim.Segment;
import dev.glomers.checkers.Anomaly;
import dev.glomers.checkers.SetFullChecker;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.edn.Edn;
import dev.glomers.checkers.evidence.BlamedOps;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.picture.MissingValue;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.picture.Script;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ValueStoryTest {
    private long now;
    private final MessageJournal journal = new MessageJournal(() -> now);
    private final Script script = new Script();
    private final List<LogLine> lines = new ArrayList<>();

    @BeforeEach
    void begin() {
        journal.begin();
    }

    private Packet lost(long millis, String src, String dest, String body) {
        now = millis * 1_000_000;
        String json = "{\"src\":\"" + src + "\",\"dest\":\"" + dest + "\",\"body\":" + body + "}";
        Packet packet = new Packet(src, dest, json.getBytes(StandardCharsets.UTF_8));
        journal.sent(packet);
        return packet;
    }

    private void send(long millis, String src, String dest, String body) {
        Packet packet = lost(millis, src, dest, body);
        now += 10_000_000;
        journal.received(packet);
    }

    /** @param missed whether the last op should have seen the value; otherwise, it is an element of a set */
    private String story(@Nullable Object key, Object value, boolean missed) {
        History history = script.history();
        Op last = history.ops().get(history.size() - 1);
        Op added = history.ops().stream()
                .filter(op -> op.type() == OpType.OK)
                .findFirst()
                .orElseThrow();
        Scene scene = new Scene("demo", "", List.of("n0", "n1", "n2"), 3, Fault.kinds(), history);
        MissingValue missing = new MissingValue(key, value, added, missed ? Optional.of(last) : Optional.empty());
        return new ValueStory(scene, journal, new Legibility(scene, journal), lines, missing).words();
    }

    @Test
    void itIsToldWhereAPartitionStoppedAValue() {
        script.call(1000, 10, OpType.OK, 0, "broadcast", 13L)
                .nemesis(2000, "start-partition", Edn.read("[:isolated {\"n2\" #{\"n0\"}, \"n0\" #{\"n2\"}}]"))
                .call(4000, 10, OpType.OK, 1, "read", List.of(13L))
                .call(5000, 10, OpType.OK, 2, "read", List.of())
                .call(6000, 10, OpType.OK, 2, "read", List.of());
        send(1005, "n0", "n1", "{\"type\":\"gossip\",\"values\":[13]}");
        lost(2500, "n0", "n2", "{\"type\":\"gossip\",\"values\":[13]}");
        lost(2900, "n0", "n2", "{\"type\":\"gossip\",\"values\":[13]}");
        lost(3500, "n0", "n2", "{\"type\":\"gossip\",\"values\":[13]}");
        send(7000, "n0", "n2", "{\"type\":\"gossip\",\"values\":[]}");
        assertEquals(
                "What happened to 13: n0 acknowledged it at 1.01 s; sent it to n2 3 times from 2.50 s to 3.50 s (lost:"
                        + " n0 and n2 were partitioned); n1 received it at 1.02 s; n2 never received it; missing in n2's"
                        + " reads from 5.01 s on.",
                story(null, 13L, false));
    }

    @Test
    void theStoryAndTheCauseTellOfTheSameLostMessage() {
        script.call(1000, 10, OpType.OK, 0, "broadcast", 13L)
                .call(9000, 10, OpType.OK, 1, "read", List.of(13L))
                .call(9100, 10, OpType.OK, 2, "read", List.of());
        lost(1004, "n0", "n2", "{\"type\":\"gossip\",\"values\":[13]}");
        send(1005, "n0", "n1", "{\"type\":\"gossip\",\"values\":[13]}");
        lost(1020, "n1", "n2", "{\"type\":\"gossip\",\"values\":[13]}");
        send(9500, "n0", "n1", "{\"type\":\"gossip\",\"values\":[]}");
        Scene scene = new Scene("broadcast", "", List.of("n0", "n1", "n2"), 3, Fault.kinds(), script.history());
        List<Anomaly> anomalies =
                SetFullChecker.of("broadcast").check(scene.history()).anomalies();

        String cause = MessageCauses.find(scene, journal, anomalies, false).orElseThrow();

        assertTrue(cause.startsWith("n1 sent 13 to n2 once"), cause);
        assertTrue(story(null, 13L, false).contains("n1 sent it to n2 at 1.02 s (lost)"));
    }

    @Test
    void theFindingAboutTheValueOfTheCauseComesFirst() {
        script.call(1000, 10, OpType.OK, 0, "broadcast", 12L)
                .call(1100, 10, OpType.OK, 0, "broadcast", 13L)
                .call(9100, 10, OpType.OK, 2, "read", List.of());
        lost(1105, "n0", "n2", "{\"type\":\"gossip\",\"values\":[13]}");
        send(9500, "n0", "n1", "{\"type\":\"gossip\",\"values\":[]}");
        Scene scene = new Scene("broadcast", "", List.of("n0", "n1", "n2"), 3, Fault.kinds(), script.history());
        Verdict verdict = SetFullChecker.of("broadcast").check(scene.history());

        Diagnosis cause = MessageCauses.diagnose(scene, journal, verdict.anomalies(), false)
                .orElseThrow();
        List<String> stories = Spacetime.stories(scene, journal, cause.leading(BlamedOps.of(verdict, scene.history())));

        assertTrue(cause.text().startsWith("n0 sent 13 to n2 once"), cause::text);
        assertTrue(stories.get(0).startsWith("What happened to 13: "), stories::toString);
    }

    @Test
    void aServerThatTakesOverWithoutTheValueIsAPartOfItsStory() {
        script.nemesis(500, "start-partition", Edn.read("[:isolated {\"n2\" #{\"n0\"}, \"n0\" #{\"n2\"}}]"))
                .call(1000, 10, OpType.OK, 0, "add", 8L)
                .call(1500, 10, OpType.OK, 0, "add", 9L)
                .nemesis(5000, "stop-partition", null)
                .call(9000, 10, OpType.OK, 2, "read", List.of());
        lost(1005, "n0", "n2", "{\"type\":\"SADD numbers 8\"}");
        send(1100, "n1", "n2", "{\"type\":\"tcp 8 bytes\"}");
        send(1200, "n1", "n2", "{\"type\":\"tcp 11 bytes\"}");
        lost(1505, "n0", "n2", "{\"type\":\"SADD numbers 9\"}");
        // It is sent again after the partition, to a connection that n2 has given up.
        send(7000, "n0", "n2", "{\"type\":\"SADD numbers 8\"}");
        Segment reset = new Segment("198.18.0.3:1", "198.18.0.1:2", Segment.Kind.RESET);
        journal.sent(Packet.ofSegment("n2", "n0", reset, UnaryOperator.identity()));
        send(9000, "n1", "n2", "{\"type\":\"PING\"}");
        for (int second : new int[] {0, 3, 4, 10}) {
            lines.add(new LogLine("n2", second * 1_000_000_000L, "1:M * MASTER MODE enabled (user request)", false));
        }
        assertEquals(
                "What happened to 8: n0 acknowledged it at 1.01 s; sent it to n2 2 times from 1.01 s to 7.00 s (lost:"
                        + " n0 and n2 were partitioned); n2 never received it; n2 took over at 3.00 s; missing in n2's reads from 9.01 s"
                        + " on.",
                story(null, 8L, false));
    }

    @Test
    void aCounterThatReachesTheNumberDoesNotCarryTheValue() {
        script.call(1000, 10, OpType.OK, 0, "broadcast", 2L).call(5000, 10, OpType.OK, 1, "read", List.of());
        send(1100, "n0", "n1", "{\"type\":\"beat\",\"seq\":1,\"msg_id\":2,\"clock\":{\"n0\":2}}");
        send(1200, "n0", "n1", "{\"type\":\"beat\",\"seq\":2,\"in_reply_to\":2}");
        send(6000, "n0", "n1", "{\"type\":\"beat\",\"seq\":3}");
        assertEquals(
                "What happened to 2: n0 acknowledged it at 1.01 s; missing in n1's reads from" + " 5.01 s on.",
                story(null, 2L, false));
    }

    @Test
    void aFieldThatANodeFillsBeforeItCanKnowTheValueDoesNotCarryIt() {
        script.call(1000, 10, OpType.OK, 0, "broadcast", 2L)
                .call(1500, 10, OpType.OK, 0, "broadcast", 3L)
                .call(5000, 10, OpType.OK, 1, "read", List.of());
        send(2000, "n1", "n2", "{\"type\":\"beat\",\"round\":2}");
        send(2100, "n0", "n1", "{\"type\":\"beat\",\"round\":2}");
        send(6000, "n0", "n1", "{\"type\":\"beat\",\"round\":3}");
        assertEquals(
                "What happened to 2: n0 acknowledged it at 1.01 s; missing in n1's reads from" + " 5.01 s on.",
                story(null, 2L, false));
    }

    @Test
    void aValueCanBeTheKeyOfAnObject() {
        script.call(1000, 10, OpType.OK, 0, "broadcast", 2L)
                .call(5000, 10, OpType.OK, 1, "read", List.of())
                .call(6000, 10, OpType.OK, 2, "read", List.of());
        send(1100, "n0", "n1", "{\"type\":\"gossip\",\"seen\":{\"2\":true}}");
        send(6000, "n0", "n1", "{\"type\":\"gossip\",\"seen\":{}}");
        assertEquals(
                "What happened to 2: n0 acknowledged it at 1.01 s; n1 received it at 1.11 s; no message took it to n2;"
                        + " missing in all reads from 5.01 s on.",
                story(null, 2L, false));
    }

    @Test
    void aPowerFailureIsNotCalledAKill() {
        script.call(1000, 10, OpType.OK, 0, "add", 2L)
                .nemesis(2000, Fault.POWER_FAILURE.begins(), Edn.read("{\"n0\" :killed}"))
                .nemesis(3000, Fault.POWER_FAILURE.ends(), Edn.read("{\"n0\" :started}"))
                .call(5000, 10, OpType.OK, 0, "read", List.of());
        lost(2500, "n1", "n0", "{\"type\":\"hello\"}");
        send(5000, "c1", "n0", "{\"type\":\"read\"}");
        assertEquals(
                "What happened to 2: n0 acknowledged it at 1.01 s; n0 lost power at 2.00 s; missing in n0's reads from"
                        + " 5.01 s on.",
                story(null, 2L, false));
    }

    @Test
    void aNodeThatWasKilledCanHaveForgottenTheValue() {
        script.call(1000, 10, OpType.OK, 0, "add", 2L)
                .nemesis(2000, "kill", Edn.read("{\"n0\" :killed}"))
                .nemesis(3000, "start", Edn.read("{\"n0\" :started}"))
                .call(5000, 10, OpType.OK, 0, "read", List.of());
        lost(2500, "n1", "n0", "{\"type\":\"hello\"}");
        send(5000, "c1", "n0", "{\"type\":\"read\"}");
        assertEquals(
                "What happened to 2: n0 acknowledged it at 1.01 s; n0 was killed at 2.00 s; missing in n0's reads from"
                        + " 5.01 s on.",
                story(null, 2L, false));
    }

    @Test
    void aRegistersValueIsFollowedWithItsKeyToTheCallThatMissedIt() {
        script.call(1000, 10, OpType.OK, 0, "write", List.of(7L, 4L))
                .call(5000, 10, OpType.OK, 1, "read", List.of(7L, 3L));
        send(1005, "n0", "n2", "{\"type\":\"store\",\"key\":7,\"value\":4}");
        send(1006, "n0", "n1", "{\"type\":\"store\",\"key\":4,\"value\":4}");
        lost(4000, "n0", "n1", "{\"type\":\"store\",\"key\":7,\"value\":4}");
        send(5001, "n0", "n1", "{\"type\":\"store\",\"key\":7,\"value\":4}");
        assertEquals(
                "What happened to 4 of key 7: n0 acknowledged it at 1.01 s; sent it to n1 at 4.00 s (lost); n2"
                        + " received it at 1.02 s; n1 never received it; missing in what n1 returned at 5.01 s.",
                story(7L, 4L, true));
    }

    @Test
    void nothingIsClaimedOfMessagesThatWereNotRecorded() {
        script.call(3000, 10, OpType.OK, 0, "add", 2L).call(5000, 10, OpType.OK, 1, "read", List.of());
        send(1000, "n0", "n1", "{\"type\":\"gossip\",\"values\":[1]}");
        assertEquals(
                "What happened to 2: n0 acknowledged it at 3.01 s; missing in n1's reads from 5.01 s on.",
                story(null, 2L, false));
    }
}
