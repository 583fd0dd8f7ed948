package dev.glomers.bench.client.redis;

import dev.glomers.bench.client.database.TextValues;
import dev.glomers.wire.Json;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.NullNode;

/** Converts replies to JSON. Redis has only strings, so this reverses {@link TextValues#bytes}. */
final class RedisValues {
    /** The commands of sorted sets, and scripts, which can call them. */
    private static final Pattern MAY_RETURN_SCORES = Pattern.compile("(B?Z|EVAL|FCALL).*");

    /** Before version 7.2, Redis prints a score with this many digits, so that 1.1 comes back as 1.1000000000000001. */
    private static final MathContext SCORE_DIGITS = new MathContext(17, RoundingMode.HALF_EVEN);

    private RedisValues() {}

    /** @param command the name in capitals */
    static JsonNode json(String command, RedisReply reply) {
        return json(reply, MAY_RETURN_SCORES.matcher(command).matches());
    }

    private static JsonNode json(RedisReply reply, boolean mayHaveScores) {
        if (reply.kind() == RedisReply.Kind.ARRAY) {
            ArrayNode list = Json.array();
            reply.elements().forEach(element -> list.add(json(element, mayHaveScores)));
            return list;
        }
        if (reply.kind() == RedisReply.Kind.NIL) {
            return NullNode.instance;
        }
        return TextValues.ofBytes(reply.bytes(), text -> mayHaveScores ? ofScore(text) : ofText(text));
    }

    private static JsonNode ofScore(String text) {
        JsonNode score = TextValues.ofFloat(text);
        if (!score.isDouble() || !Double.isFinite(score.doubleValue()) || score.doubleValue() == 0) {
            return ofText(text);
        }
        BigDecimal printed = new BigDecimal(score.doubleValue(), SCORE_DIGITS).stripTrailingZeros();
        return printed.equals(new BigDecimal(text.strip())) ? score : ofText(text);
    }

    /** A text stays a string if its value would stand for another reply, as those of 007, 1.10 and null would. */
    private static JsonNode ofText(String text) {
        JsonNode json = TextValues.ofJson(text);
        boolean isFaithful = json.isContainer()
                ? !TextValues.mayStandForBytes(json)
                : !json.isNull() && TextValues.text(json).equals(text);
        return isFaithful ? json : TextValues.ofString(text);
    }
}
