package dev.glomers.bench.scenario;

import dev.glomers.bench.scenario.MessageRule.MessageKey.MessageNumbers;
import dev.glomers.bench.sim.Network.DeliveryPolicy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Records the decisions of a {@link DeliveryPolicy}. */
public final class DeliveryRecorder {
    private final MessageNumbers numbers = new MessageNumbers();
    private final List<MessageRule> decided = new ArrayList<>();
    private final List<Long> sentNanos = new ArrayList<>();

    /** The same policy, but it records its decisions. */
    public DeliveryPolicy of(DeliveryPolicy policy) {
        return (packet, nowNanos, usual) -> {
            List<Long> delaysNanos = policy.decide(packet, nowNanos, usual);
            sentNanos.add(nowNanos);
            decided.add(MessageRule.of(numbers.next(packet), delaysNanos));
            return delaysNanos;
        };
    }

    /** The decision for each message so far, in the order in which they were sent. */
    public List<MessageRule> recordedRules() {
        return Collections.unmodifiableList(decided);
    }

    /**
     * The decisions for messages that were lost, doubled, or late by at least {@code lateNanos}. Unlike those of
     * {@link #decided}, these rules match by time, up to {@code slackNanos} earlier or later, so also if the senders
     * send fewer messages before.
     */
    public List<MessageRule> decidedByTime(long startNanos, long lateNanos, long slackNanos) {
        List<MessageRule> rules = new ArrayList<>();
        for (int i = 0; i < decided.size(); i++) {
            MessageRule rule = decided.get(i);
            long timeNanos = sentNanos.get(i) - startNanos;
            List<Long> delays = rule.delaysNanos();
            boolean isUsual = delays.size() == 1 && delays.get(0) < lateNanos;
            if (timeNanos >= 0 && !isUsual) {
                rules.add(rule.during(Math.max(0, timeNanos - slackNanos), timeNanos + slackNanos + 1));
            }
        }
        return rules;
    }

    /** The one of these nodes that took part in most messages between them in a period. Empty if there were none. */
    public Optional<String> busiest(List<String> nodes, long fromNanos, long untilNanos) {
        Map<String, Integer> counts = new TreeMap<>();
        between(nodes, fromNanos, untilNanos).forEach(message -> {
            counts.merge(message.src().get(0), 1, Integer::sum);
            counts.merge(message.dest().get(0), 1, Integer::sum);
        });
        return counts.entrySet().stream().max(Map.Entry.comparingByValue()).map(Map.Entry::getKey);
    }

    /** The mean delay between these nodes since a time, without the slowest twentieth. Empty if there was no message. */
    public OptionalLong usualDelayNanos(List<String> nodes, long fromNanos) {
        List<Long> delays = between(nodes, fromNanos, Long.MAX_VALUE)
                .flatMap(message -> message.delaysNanos().stream())
                .sorted()
                .toList();
        int count = delays.size() - delays.size() / 20;
        return count == 0
                ? OptionalLong.empty()
                : OptionalLong.of(
                        delays.stream().limit(count).mapToLong(nanos -> nanos).sum() / count);
    }

    private Stream<MessageRule> between(List<String> nodes, long fromNanos, long untilNanos) {
        return IntStream.range(0, decided.size())
                .filter(i -> sentNanos.get(i) >= fromNanos && sentNanos.get(i) < untilNanos)
                .mapToObj(decided::get)
                .filter(message -> nodes.containsAll(message.src())
                        && nodes.containsAll(message.dest())
                        && !message.src().equals(message.dest()));
    }
}
