package dev.glomers.bench.result;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.glomers.checkers.history.History;
import dev.glomers.checkers.picture.Scene;
import dev.glomers.checkers.text.Warning;
import dev.glomers.wire.Json;
import dev.glomers.wire.Message;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** Each warning appears for its mistake, and not for correct nodes whose messages look similar. */
class MessageWarningsTest {
    private static final long MILLI = 1_000_000;

    private final MessageWarnings warnings = new MessageWarnings();
    private long nowMs;
    private long lastId;

    private long request(String src, String dest, String type) {
        warnings.sent(new Message(src, dest, Json.body(type).put("key", "k").put("msg_id", ++lastId)), nowMs * MILLI);
        return lastId;
    }

    private void respond(String src, String dest, ObjectNode body, long id) {
        warnings.sent(new Message(src, dest, body.put("in_reply_to", id)), nowMs * MILLI);
    }

    private void refuseForSixSeconds(String type, int code, long pauseMs) {
        for (long end = nowMs + 6000; nowMs < end; nowMs += pauseMs) {
            respond("lin-kv", "n0", Json.body("error").put("code", code), request("n0", "lin-kv", type));
        }
    }

    private List<Warning.Kind> kinds() {
        Scene scene = new Scene("", "", List.of("n0", "n1"), 1, List.of(), new History(List.of()));
        return warnings.in(scene).stream().map(Warning::kind).toList();
    }

    @Test
    void anErrorAfterAResponseIsASecondResponse() {
        long first = request("c1", "n0", "add");
        respond("n0", "c1", Json.body("add_ok"), first);
        long second = request("c1", "n0", "add");
        respond("n0", "c1", Json.body("error"), first);
        assertEquals(List.of(), kinds(), "it may be the response to the second request, with a wrong id");

        respond("n0", "c1", Json.body("add_ok"), second);
        assertEquals(List.of(Warning.Kind.SECOND_REPLY), kinds());
    }

    @Test
    void aPeerMayGetSeveralResponses() {
        long id = request("n1", "n0", "gossip");
        respond("n0", "n1", Json.body("gossip_ok"), id);
        respond("n0", "n1", Json.body("gossip_ok"), id);

        assertEquals(List.of(), kinds());
    }

    @Test
    void aLoopWithoutAPauseIsEndlessUntilItSucceeds() {
        refuseForSixSeconds("cas", 22, 1);
        assertEquals(List.of(Warning.Kind.ENDLESS_RETRY), kinds());

        respond("lin-kv", "n0", Json.body("cas_ok"), request("n0", "lin-kv", "cas"));
        assertEquals(List.of(), kinds());
    }

    @Test
    void aVeryFastLoopNeedsNoFiveSeconds() {
        for (int i = 0; i < 20_000; i++) {
            nowMs = i / 10;
            respond("lin-kv", "n0", Json.body("error").put("code", 22), request("n0", "lin-kv", "cas"));
        }

        assertEquals(List.of(Warning.Kind.ENDLESS_RETRY), kinds());
    }

    @Test
    void aLoopThatGivesUpHasEnded() {
        refuseForSixSeconds("cas", 22, 1);
        nowMs += 2000;
        request("n0", "n1", "gossip");

        assertEquals(List.of(), kinds());
    }

    @Test
    void triesOnATimerCountOnlyIfAClientGetsNoResponse() {
        refuseForSixSeconds("cas", 22, 50);
        assertEquals(List.of(), kinds());

        request("c1", "n0", "add");
        assertEquals(List.of(Warning.Kind.ENDLESS_RETRY), kinds());
    }

    @Test
    void aNodeMayPollAKeyThatNobodyWrites() {
        refuseForSixSeconds("read", 20, 1);

        assertEquals(List.of(), kinds());
    }

    @Test
    void resendingAndAcknowledgedGossipAreNoLoops() {
        request("c1", "n0", "broadcast");
        for (; nowMs < 6000; nowMs++) {
            request("n0", "n1", "resent");
            respond("n1", "n0", Json.body("gossip_ok"), request("n0", "n1", "gossip"));
        }

        assertEquals(List.of(), kinds());
    }
}
