package dev.glomers.bench.explain.causes;

import dev.glomers.bench.picture.MessageJournal;
import dev.glomers.bench.picture.MessageJournal.Message;
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Tests a guess at how a node computes its counter: it replays what the node received, and compares the result with the
 * node's reads. So it needs no knowledge of the messages between the nodes.
 */
final class CounterReplay {
    /** Threads may reorder a read and a message that arrive together. */
    private static final double MIN_MATCHES = 0.9;

    private final List<Input> inputs = new ArrayList<>();
    private final Map<Message, JsonNode> answers = new LinkedHashMap<>();

    /** @param numbers the integers of the message, by its type and their field */
    record Input(Message message, long timeNanos, JsonNode body, Map<String, List<BigInteger>> numbers) {
        static Input of(Message message, long timeNanos) {
            JsonNode body = message.body();
            Map<String, List<BigInteger>> numbers = new LinkedHashMap<>();
            NestedNumbers.byField(body).forEach((field, all) -> numbers.put(message.type() + field, all));
            return new Input(message, timeNanos, body, numbers);
        }

        String src() {
            return message.src();
        }

        BigInteger amount(String field) {
            return numbers.getOrDefault(field, List.of()).stream().reduce(BigInteger.ZERO, BigInteger::add);
        }

        /** What stays the same when the message is sent again. */
        String content() {
            return body.propertyStream()
                    .filter(field -> !field.getKey().equals("msg_id"))
                    .toList()
                    .toString();
        }
    }

    /** @param last the read at which the replay ends */
    CounterReplay(TestTraffic traffic, AnsweredRequest last) {
        for (AnsweredRequest call : traffic.ofClients()) {
            if (call.node().equals(last.node()) && call.isOk() && call.answeredNanos() <= last.answeredNanos()) {
                answers.put(call.request(), call.answer());
            }
        }
        // Only the journal has the order of messages that arrive at the same time.
        for (MessageJournal.Event event : traffic.journal().events()) {
            Message message = event.message();
            boolean isInput = message.dest().equals(last.node())
                    && (!message.packet().involvesClient() || answers.containsKey(message));
            if (isInput && !event.isSend() && event.timeNanos() <= last.answeredNanos()) {
                inputs.add(Input.of(message, event.timeNanos()));
            }
        }
    }

    private Stream<Input> fromNodes() {
        return inputs.stream().filter(input -> !answers.containsKey(input.message));
    }

    /** The fields in which other nodes have sent integers. */
    List<String> fields() {
        return fromNodes()
                .flatMap(input -> input.numbers.keySet().stream())
                .distinct()
                .toList();
    }

    List<Input> with(String field) {
        return fromNodes().filter(input -> input.numbers.containsKey(field)).toList();
    }

    /** Whether the reads are those of a node that adds what its clients send, and merges these inputs in this way. */
    boolean matches(String field, List<Input> applied, BinaryOperator<BigInteger> merge) {
        Deque<Input> pending = new ArrayDeque<>(applied);
        BigInteger sum = BigInteger.ZERO;
        int reads = 0;
        int matches = 0;
        boolean isMatch = false;
        for (Input input : inputs) {
            JsonNode answer = answers.get(input.message);
            if (input.equals(pending.peek())) {
                sum = merge.apply(sum, pending.remove().amount(field));
            } else if (answer != null && answer.has("value")) {
                isMatch = answer.path("value").toString().equals(sum.toString());
                reads++;
                matches += isMatch ? 1 : 0;
            } else if (answer != null) {
                sum = sum.add(input.amount("add.delta"));
            }
        }
        return isMatch && matches >= MIN_MATCHES * reads;
    }
}
