package dev.glomers.bench.sim;

import dev.glomers.checkers.text.Sentences;
import dev.glomers.wire.Json;
import dev.glomers.wire.Message;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A message that a client ignored while it waited in vain, since {@code in_reply_to} is not the {@code msg_id} of its
 * request.
 */
public record UnmatchedResponse(Message message, String type, long msgId) {
    /** What the node did wrong, with a fix, and the message. */
    public NodeProblem problem() {
        JsonNode found = message.body().get("in_reply_to");
        String kind =
                found == null || found.isIntegralNumber() || found.isNull() ? "" : ", " + JsonKind.of(found) + ",";
        String how = found == null
                ? "without in_reply_to"
                : "with in_reply_to " + Json.shown(found) + kind + " instead of " + msgId;
        String cause = "answered " + message.dest() + "'s " + type + " " + how + ", so the client ignored the response";
        Long number = found != null && found.isIntegralNumber() && found.canConvertToLong() ? found.longValue() : null;
        Sentences advice =
                new Sentences(cause, fix(number, msgId), "It sent: " + QuotedOutput.of(Json.encode(message)));
        return new NodeProblem(NodeProblem.Type.UNMATCHED_REPLY, message.src(), advice);
    }

    /** A fault can make a correct node answer an earlier request twice, and the present one not at all. */
    public boolean isMistake(boolean hasFaults) {
        OptionalLong found = message.inReplyTo();
        boolean isOfEarlierRequest = found.isPresent() && found.getAsLong() > 0 && found.getAsLong() < msgId;
        return !hasFaults || !isOfEarlierRequest;
    }

    /** How to correct a reply with this number in {@code in_reply_to}; null if there is none. */
    public static String fix(@Nullable Long found, long msgId) {
        if (found != null && found != msgId) {
            for (int bits : new int[] {Byte.SIZE, Short.SIZE}) {
                long kept = msgId & ((1L << bits) - 1);
                if (found == kept || found == kept - (1L << bits)) {
                    return "use a larger integer type for msg_id, since the node keeps only " + bits + " bits of it";
                }
            }
        }
        return "copy the msg_id of the request into in_reply_to";
    }
}
