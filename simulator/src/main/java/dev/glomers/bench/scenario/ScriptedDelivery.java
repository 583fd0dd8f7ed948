package dev.glomers.bench.scenario;

import dev.glomers.bench.scenario.MessageRule.MessageKey;
import dev.glomers.bench.scenario.MessageRule.MessageKey.MessageNumbers;
import dev.glomers.bench.sim.Network.DeliveryPolicy;
import dev.glomers.bench.sim.Packet;
import dev.glomers.bench.support.Seed;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * Applies the rules of a scenario. Without a rule, a delay depends only on the seed and the message's key, so that other
 * rules and messages don't change it, unless the scenario asks for sequential delays.
 */
final class ScriptedDelivery implements DeliveryPolicy {
    /** A few hops with this delay can outlast a client's timeout, which is a second unless the latency is higher. */
    private static final long HOLD_UP_NANOS = 100_000_000;

    private final Map<MessageKey, List<Long>> single = new LinkedHashMap<>();
    private final List<MessageRule> rules = new ArrayList<>();
    private final Set<MessageRule> decisive = new LinkedHashSet<>();
    private final NavigableSet<Long> holdUps = new TreeSet<>();
    private final MessageNumbers numbers = new MessageNumbers();
    private final Seed seed;
    private final Optional<RandomGenerator> sequence;
    private final LongSupplier startNanos;

    ScriptedDelivery(Scenario scenario, Seed seed, LongSupplier startNanos) {
        for (MessageRule rule : scenario.messages()) {
            rule.only().ifPresentOrElse(key -> single.putIfAbsent(key, rule.delaysNanos()), () -> rules.add(rule));
        }
        this.seed = seed;
        this.sequence = scenario.hasSequentialDelays() ? Optional.of(seed.stream()) : Optional.empty();
        this.startNanos = startNanos;
    }

    @Override
    public List<Long> decide(Packet packet, long nowNanos, Function<RandomGenerator, List<Long>> usual) {
        MessageKey key = numbers.next(packet);
        long timeNanos = nowNanos - startNanos.getAsLong();
        Optional<List<Long>> delays = delaysOfRule(key, timeNanos);
        if (delays.isEmpty()) {
            return usual.apply(sequence.orElseGet(() -> seed.fork(key.toString()).stream()));
        }
        // A lost message has no delay at all.
        if (delays.get().stream().allMatch(delay -> delay >= HOLD_UP_NANOS)) {
            holdUps.add(Math.max(0, timeNanos));
        }
        return delays.get();
    }

    private Optional<List<Long>> delaysOfRule(MessageKey key, long timeNanos) {
        List<Long> decided = single.get(key);
        if (decided != null) {
            return Optional.of(decided);
        }
        for (MessageRule rule : rules) {
            if (rule.fits(key, timeNanos) && isDrawn(rule, key)) {
                decisive.add(rule);
                return Optional.of(rule.delaysNanos());
            }
        }
        return Optional.empty();
    }

    NavigableSet<Long> holdUps() {
        return holdUps;
    }

    /** Decides whether a rule for some messages applies to this one. */
    private boolean isDrawn(MessageRule rule, MessageKey key) {
        return rule.share() == 1
                || seed.fork(key + " of rule " + rules.indexOf(rule)).stream().nextDouble() < rule.share();
    }

    /** Whether the rule can't match any of the messages so far, whenever they are sent. */
    boolean isIdle(MessageRule rule) {
        Map<MessageKey, Integer> sent = numbers.counts();
        // This is fast for rules with a single message. A recorded run has thousands of them.
        return rule.only()
                .map(one -> sent.getOrDefault(one.ofAll(), 0) < one.number())
                .orElseGet(() -> sent.entrySet().stream().noneMatch(way -> rule.isOf(way.getKey(), way.getValue())));
    }

    boolean isDecisive(MessageRule rule) {
        return rule.only().isPresent() ? !isIdle(rule) : decisive.contains(rule);
    }

    /** The types of the messages between the rule's senders and receivers. */
    List<String> types(MessageRule rule) {
        return numbers.counts().keySet().stream()
                .filter(rule::isOfWay)
                .map(MessageKey::type)
                .distinct()
                .sorted()
                .toList();
    }
}
