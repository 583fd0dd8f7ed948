package dev.glomers.bench.explain.causes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.client.traffic.Labels;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.picture.MessageJournal;
import dev.glomers.bench.sim.Packet;
import dev.glomers.bench.sim.Segment;
import dev.glomers.checkers.Anomaly;
import dev.glomers.checkers.SetChecker;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.picture.Finding;
import dev.glomers.checkers.picture.MissingValue;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.picture.Script;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each test has the messages of a node with one mistake. */
final class MessageCausesTest {
    private static final String KEEP_READING =
            "\nHint: if the loop that reads messages waits for this response, wait for it elsewhere.";

    private long now;
    private final MessageJournal journal = new MessageJournal(() -> now);
    private final Script script = new Script();

    @BeforeEach
    void begin() {
        journal.begin();
    }

    private Packet lost(long millis, String src, String dest, String body) {
        now = millis * 1_000_000;
        String json = "{\"src\":\"" + src + "\",\"dest\":\"" + dest + "\",\"body\":{\"type\":" + body + "}}";
        Packet packet = new Packet(src, dest, json.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
        journal.sent(packet);
        return packet;
    }

    /** @param body with simple quotes, from the value of its type on */
    private void send(long millis, String src, String dest, String body) {
        Packet packet = lost(millis, src, dest, body);
        now += 1_000_000;
        journal.received(packet);
    }

    /** A request to a service, with its answer. */
    private void ask(long millis, String node, String service, int id, String request, String answer) {
        send(millis, node, service, request + ",'msg_id':" + id);
        send(millis + 2, service, node, answer + ",'in_reply_to':" + id);
    }

    /** What is found if the last op of a client is wrong, or if the element of its first op was lost. */
    private String cause(boolean isLost) {
        History history = script.history();
        List<Op> ended =
                history.clientOps().filter(op -> op.type() != OpType.INVOKE).toList();
        Op last = ended.get(ended.size() - 1);
        Optional<MissingValue> missing =
                isLost ? Optional.of(new MissingValue(null, 7L, ended.get(0), Optional.empty())) : Optional.empty();
        Scene scene = new Scene("demo", "", List.of("n0", "n1", "n2"), 3, Fault.kinds(), history);
        Finding finding = new Finding("wrong", "", List.of(last), missing);
        List<Anomaly> anomalies = List.of(Anomaly.deferred(SetChecker.LOST_ELEMENT, () -> finding));
        return MessageCauses.find(scene, journal, anomalies, false).orElse("");
    }

    /** A client's request, long after all other messages. */
    private void askLate(String node, boolean isRead) {
        Packet request = lost(5000, "c0", node, "'read','msg_id':2");
        request.setLeftInStdin(!isRead);
        journal.received(request);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void nodesThatWaitForEachOtherAreNamedAndToldToReadOnlyIfTheyDoNot(boolean areReading) {
        script.call(100, 10, OpType.INFO, 0, "broadcast", 7L);
        send(100, "c0", "n0", "'broadcast','message':7,'msg_id':1");
        send(100, "c1", "n1", "'broadcast','message':8,'msg_id':1");
        send(101, "n0", "n1", "'broadcast','message':7,'msg_id':2");
        send(101, "n1", "n0", "'broadcast','message':8,'msg_id':2");
        assertEquals("", cause(false));
        askLate("n0", areReading);
        askLate("n1", areReading);
        String hint = areReading ? "" : KEEP_READING;
        assertEquals("n0 and n1 have sent nothing since their requests to each other." + hint, cause(false));
        send(5001, "n0", "c0", "'read_ok','in_reply_to':2");
        assertEquals("n1 has sent nothing since its request to n0." + hint, cause(false));
        send(5002, "n1", "c0", "'read_ok','in_reply_to':2");
        assertEquals("", cause(false));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNodeThatIsSilentAfterTheAnswerOfAServiceIsToldToReadOnlyIfItDoesNot(boolean isReading) {
        script.call(100, 10, OpType.INFO, 0, "read", null);
        ask(100, "n0", "lin-kv", 1, "'read','key':'x'", "'read_ok','value':3");
        askLate("n0", isReading);
        assertEquals(
                "n0 has sent nothing since its request to lin-kv." + (isReading ? "" : KEEP_READING), cause(false));
    }

    @Test
    void nodesThatHaveGotPastEachOthersResponsesBeforeAreNotToldToRead() {
        script.call(100, 10, OpType.INFO, 0, "read", null);
        ask(100, "n0", "n1", 1, "'share'", "'share_ok'");
        ask(110, "n1", "n0", 1, "'share'", "'share_ok'");
        // Both responses are also the last requests.
        ask(200, "n0", "n1", 2, "'share'", "'share_ok','msg_id':3");
        send(210, "n0", "n1", "'share_ok','in_reply_to':3,'msg_id':4");
        askLate("n0", false);
        askLate("n1", false);
        assertEquals("n0 and n1 have sent nothing since their requests to each other.", cause(false));
    }

    @Test
    void anOldValueOfSeqKvExplainsAWrongRead() {
        script.call(900, 200, OpType.OK, 1, "read", 3L);
        ask(100, "n0", "seq-kv", 1, "'cas','key':'sum','from':0,'to':3", "'cas_ok'");
        ask(200, "n0", "seq-kv", 2, "'cas','key':'sum','from':3,'to':5", "'cas_ok'");
        // This changes nothing, so it can succeed on an old state.
        ask(300, "n2", "seq-kv", 1, "'cas','key':'sum','from':3,'to':3", "'cas_ok'");
        ask(950, "n1", "seq-kv", 1, "'read','key':'sum'", "'read_ok','value':3");
        assertEquals(
                "seq-kv gave n1 an old value of key sum, 3 instead of 5, which its consistency model allows.\n"
                        + "Hint: if this read must be current, write a new value to any key before it.",
                cause(false));
        ask(960, "n1", "seq-kv", 2, "'read','key':'sum'", "'read_ok','value':5");
        assertEquals("", cause(false));
    }

    @Test
    void aWriteThatReplacesWhatItsNodeHasNotReadIsNamed() {
        script.call(900, 200, OpType.OK, 1, "poll", null);
        ask(100, "n0", "lin-kv", 1, "'read','key':'5'", "'read_ok','value':[1]");
        ask(110, "n1", "lin-kv", 1, "'read','key':'5'", "'read_ok','value':[1]");
        ask(120, "n0", "lin-kv", 2, "'write','key':'5','value':[1,2]", "'write_ok'");
        assertEquals("", cause(false));
        ask(130, "n1", "lin-kv", 2, "'write','key':'5','value':[1,3]", "'write_ok'");
        assertEquals(
                "n1's write to key 5 of lin-kv replaced what n0 had written there since n1 read it.\n"
                        + "Hint: change the key with cas instead of write, and read it again if that fails.",
                cause(false));
    }

    @Test
    void aLaterAcknowledgementIsNotBlamedIfTheNodeNeverRetransmits() {
        script.call(1000, 10, OpType.OK, 0, "broadcast", 7L)
                .call(1100, 10, OpType.OK, 0, "broadcast", 8L)
                .call(20_000, 10, OpType.OK, 2, "read", List.of());
        lost(1005, "n0", "n2", "'gossip','values':[7]");
        send(1105, "n0", "n2", "'gossip','values':[8]");
        send(1107, "n2", "n0", "'gossip_ok'");
        assertEquals(
                "n0 sent 7 to n2 once, but it never arrived.\nFix: send it again until n2 has acknowledged it.",
                cause(true));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'ranges':[[6,8]]",
                "'runs':[[6,3]]",
                "'low':6,'high':8",
                "'all':'BgcI'",
                "'mask':448",
                "'all':'6 7 8'"
            })
    void aValueThatALaterMessageMayHideIsNotSaidToHaveNeverArrived(String fields) {
        script.call(1000, 10, OpType.OK, 0, "broadcast", 7L)
                .call(1100, 10, OpType.OK, 0, "broadcast", 6L)
                .call(1200, 10, OpType.OK, 0, "broadcast", 8L)
                .call(20_000, 10, OpType.OK, 2, "read", List.of());
        lost(1005, "n0", "n2", "'gossip','values':[7]");
        send(1205, "n0", "n2", "'gossip','values':[6,8]");
        assertEquals(
                "n0 sent 7 to n2 once, but it never arrived.",
                cause(true).lines().findFirst().orElseThrow());

        send(2000, "n0", "n2", "'sync'," + fields);
        assertEquals("", cause(true));
    }

    @Test
    void aNodeIsNotCalledSilentIfTheJournalEndsEarly() {
        script.call(100, 10, OpType.INFO, 0, "read", null);
        ask(100, "n0", "lin-kv", 1, "'read','key':'x'", "'read_ok','value':3");
        send(5000, "c0", "n0", "'read','msg_id':2");
        journal.markIncomplete();

        assertEquals("", cause(false));
    }

    @Test
    void aGrowingBackoffIsNotBlamedOnAnAcknowledgement() {
        script.call(1000, 10, OpType.OK, 0, "broadcast", 7L).call(20_000, 10, OpType.OK, 2, "read", List.of());
        List.of(1005, 1405, 4605).forEach(millis -> lost(millis, "n0", "n2", "'gossip','values':[7]"));
        send(5000, "n2", "n0", "'gossip_ok'");

        assertEquals(
                "n0 sent 7 to n2 3 times, but it never arrived.\nHint: the pauses between the retries grew, so limit the retry timer to a second or two.",
                cause(true));
    }

    @Test
    void aSenderThatWasKilledGetsNoAdviceToRetransmit() {
        script.call(1000, 10, OpType.OK, 0, "broadcast", 7L)
                .nemesis(1100, "kill", Map.of("n0", Keyword.of("killed")))
                .nemesis(2000, "start", Map.of("n0", Keyword.of("started")))
                .call(20_000, 10, OpType.OK, 2, "read", List.of());
        lost(1005, "n0", "n2", "'gossip','values':[7]");
        assertEquals("", cause(true));
    }

    @Test
    void aServerGetsNoAdviceToRetransmit() {
        script.call(1000, 10, OpType.OK, 0, "add", 7L).call(20_000, 10, OpType.OK, 2, "read", List.of());
        now = 1_005_000_000;
        String command = "*3\r\n$4\r\nSADD\r\n$7\r\nnumbers\r\n$1\r\n7\r\n";
        journal.sent(
                Packet.ofSegment("n0", "n2", Segment.of("198.18.0.1:6379", "198.18.0.3:10000", command), Labels::of));
        assertEquals("", cause(true));
    }

    @Test
    void itIsToldWhatStoppedANodeFromSendingAValueAgain() {
        script.call(1000, 10, OpType.OK, 0, "broadcast", 7L).call(20_000, 10, OpType.OK, 2, "read", List.of());
        send(1005, "n0", "n1", "'gossip','values':[7]");
        lost(1005, "n0", "n2", "'gossip','values':[7]");
        assertEquals(
                "n0 sent 7 to n2 once, but it never arrived.\n" + "Fix: send it again until n2 has acknowledged it.",
                cause(true));
        lost(2005, "n0", "n2", "'gossip','values':[7]");
        send(2100, "n2", "n0", "'gossip_ok','values':[8]");
        assertEquals(
                "n0 sent 7 to n2 2 times, but it never arrived. n0 did not send it again after a gossip_ok from n2.\n"
                        + "Hint: if that response ended the retries, let it acknowledge only the values in its request.",
                cause(true));
    }
}
