package dev.glomers.bench.explain.causes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.bench.explain.Propagation;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.OpType;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.picture.Script;
import dev.glomers.wire.Json;
import dev.glomers.wire.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

/** Three nodes, of which n0 gets the values 0, 1 and 2 at 100, 200 and 300 ms. A message between nodes takes 100 ms. */
class ValueFollowerTest {
    private static final long MILLI = 1_000_000;
    /** The clock of the messages is ahead of that of the history, as on Maelstrom. */
    private static final long ORIGIN = 77_000;

    private static final String ALL = "{'type':'gossip','values':[0,1,2]}";

    private final ValueFollower follower = ValueFollower.of("broadcast").orElseThrow();
    private final Script history = new Script();
    private final Map<Long, List<Runnable>> events = new TreeMap<>();
    private long ids;

    ValueFollowerTest() {
        for (long value = 0; value < 3; value++) {
            long millis = 100 * (value + 1);
            history.call(millis, 1, OpType.OK, 0, "broadcast", value);
            arrive(millis, lose(millis, "c0", "n0", "{'type':'broadcast','message':" + value + "}"));
        }
    }

    private void at(long millis, Runnable event) {
        events.computeIfAbsent(millis, first -> new ArrayList<>()).add(event);
    }

    private long lose(long millis, String src, String dest, String body) {
        long id = ids++;
        Message message = new Message(src, dest, (ObjectNode) Json.parse(body.replace('\'', '"')));
        at(millis, () -> follower.sent(message, id, (ORIGIN + millis) * MILLI));
        return id;
    }

    private void arrive(long millis, long id) {
        at(millis, () -> follower.received(id, (ORIGIN + millis) * MILLI));
    }

    private void send(long millis, String src, String dest, String body) {
        arrive(millis + 100, lose(millis, src, dest, body));
    }

    private void read(long millis, String node, String returned) {
        arrive(millis, lose(millis, "c1", node, "{'type':'read','msg_id':" + millis + "}"));
        lose(millis + 1, node, "c1", "{'type':'read_ok','in_reply_to':" + millis + ",'messages':" + returned + "}");
    }

    /** The values reach n1 at 500 ms, and n2 at 1,100 ms. */
    private void relay(String body) {
        send(400, "n0", "n1", body);
        send(1000, "n1", "n2", body);
    }

    private Optional<Propagation> propagation(int nodeCount) {
        events.values().forEach(together -> together.forEach(Runnable::run));
        List<String> nodes =
                IntStream.range(0, nodeCount).mapToObj(i -> "n" + i).toList();
        return follower.propagation(new Scene("broadcast", "", nodes, nodeCount, Fault.kinds(), history.history()));
    }

    private void assertMillis(Long... expected) {
        List<Long> nanos = propagation(3).map(Propagation::nanos).orElse(List.of());
        assertEquals(List.of(expected), nanos.stream().map(time -> time / MILLI).toList());
    }

    private void assertNoResult() {
        assertEquals(Optional.empty(), propagation(3));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ALL,
                "{'logs':{'n0.k3x':[12,0,1,2]}}",
                "{'set':{'0':true,'1':true,'2':true}}",
                "{'type':'log','entries':[[70,0],[71,1],[72,2]]}",
                "{'type':'log','by':{'n0':[{'seq':9,'value':0},{'seq':8,'value':1},{'seq':7,'value':2}]}}"
            })
    void eachValueTakesFromItsRequestUntilTheLastNodeHasIt(String body) {
        relay(body);
        read(900, "n2", "[]");
        read(1200, "n2", "[0,1,2]");
        Propagation found = propagation(3).orElseThrow();

        assertEquals(Map.of(0L, 800.0, 0.5, 900.0, 0.95, 1000.0, 0.99, 1000.0, 1L, 1000.0), found.quantiles());
        assertEquals(0, found.slowest());
        assertEquals(
                List.of("n0", "n1", "n2"),
                found.route().stream().map(Propagation.Hop::dest).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"{'ranges':[[0,2]]}", "{'from':0,'to':2}", "{'bits':7}", "{'text':'0,1,2'}"})
    void anEncodingThatHidesValuesHasNoResult(String body) {
        relay(body);
        assertNoResult();
    }

    @Test
    void aValueThatNeverReachesANodeLeavesNoResultRatherThanABetterOne() {
        send(400, "n0", "n1", ALL);
        send(400, "n0", "n2", "{'type':'gossip','values':[0,2]}");
        assertNoResult();
    }

    @Test
    void aLostMessageBringsNothingAndASecondCopyNothingNew() {
        lose(400, "n0", "n2", ALL);
        relay(ALL);
        arrive(2000, ids - 1);
        assertMillis(800L, 900L, 1000L);
    }

    @Test
    void idsAndCountersAreNoValues() {
        send(350, "n0", "n2", "{'type':'ping','msg_id':0,'in_reply_to':1,'round':2,'term':0}");
        send(360, "n0", "n2", "{'type':'ping','round':3}");
        send(370, "n2", "n0", "{'type':'ping','term':0}");
        relay(ALL);
        assertMillis(800L, 900L, 1000L);
    }

    @Test
    void aFieldThatOnlyAnnouncesValuesIsShownUpByARead() {
        send(400, "n0", "n2", "{'type':'have','values':[0,1,2]}");
        read(600, "n2", "[]");
        relay(ALL);
        assertMillis(800L, 900L, 1000L);
    }

    @Test
    void theFirstItemOfAListIsNoValueIfTheOthersAreNone() {
        send(400, "n0", "n2", "{'type':'bitmap','words':[1,4096]}");
        relay(ALL);
        assertMillis(800L, 900L, 1000L);
    }

    @Test
    void aReadThatRacesWithAMessageMayMissItsValues() {
        relay(ALL);
        read(1101, "n2", "[]");
        assertMillis(800L, 900L, 1000L);
    }

    @Test
    void aReadThatReturnsAValueBeforeAnyMessageShowsItLeavesNoResult() {
        send(400, "n0", "n2", "{'bits':7}");
        read(600, "n2", "[0,1,2]");
        relay(ALL);
        assertNoResult();
    }

    @Test
    void aServiceRelaysValuesButNeedNotGetThem() {
        send(400, "n0", "n1", ALL);
        send(400, "n0", "lin-kv", "{'type':'write','key':'all','value':[0,1,2]}");
        send(400, "n0", "seq-kv", "{'type':'write','key':'first','value':[0]}");
        send(700, "lin-kv", "n2", "{'type':'read_ok','value':[0,1,2]}");
        assertMillis(500L, 600L, 700L);
    }

    @Test
    void aPausedNodeGetsItsValuesWhenItRunsAgain() {
        relay(ALL);
        history.nemesis(900, "pause", Map.of("n2", Keyword.of("paused")));
        history.nemesis(3000, "resume", Map.of("n2", Keyword.of("resumed")));
        arrive(2000, lose(2000, "c1", "n2", "{'type':'read','msg_id':1}"));
        lose(3001, "n2", "c1", "{'type':'read_ok','in_reply_to':1,'messages':[]}");
        assertMillis(2700L, 2800L, 2900L);
    }

    @Test
    void aNodeThatWasKilledMayHaveForgottenItsValues() {
        relay(ALL);
        history.nemesis(2000, "kill", Map.of("n2", Keyword.of("killed")));
        assertNoResult();
    }

    @Test
    void aValueThatClientsAddTwiceHasNoSingleStart() {
        relay(ALL);
        arrive(310, lose(310, "c2", "n2", "{'type':'broadcast','message':0}"));
        assertNoResult();
    }

    @Test
    void aSingleNodePropagatesNothing() {
        assertEquals(Optional.empty(), propagation(1));
    }
}
