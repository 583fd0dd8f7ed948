package dev.glomers.bench.explain.causes;

import dev.glomers.bench.explain.causes.CounterReplay.Input;
import dev.glomers.bench.picture.MessageJournal.Message;
import dev.glomers.checkers.text.Sentences;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Finds the rule by which a node merges messages into its counter, and the addition that this has lost or repeated. */
record CounterMerges(TestTraffic traffic, String node, Additions adds, CounterReplay replay, boolean mayBeTooHigh) {
    private static final int MAX_FIELDS = 8;

    Optional<Sentences> find() {
        return replay.fields().stream()
                .limit(MAX_FIELDS)
                .flatMap(field -> byMergeOf(field).stream())
                .findFirst();
    }

    private Optional<Sentences> byMergeOf(String field) {
        List<Input> inputs = replay.with(field);
        if (replay.matches(field, List.of(), BigInteger::add)) {
            return Optional.empty();
        }
        String type = TestTraffic.typeOf(inputs.get(0).message());
        if (replay.matches(field, inputs, BigInteger::add)) {
            return areTotals(field)
                    ? merges("adds the whole total of each " + type
                            + " to its own, so it counts the same additions again and again")
                    : repeated(field).or(() -> lost(field, inputs));
        }
        boolean isOneNumber = inputs.stream()
                .allMatch(
                        input -> input.numbers().getOrDefault(field, List.of()).size() == 1);
        boolean mayKeepLarger = isOneNumber && replay.matches(field, inputs, BigInteger::max);
        boolean mayReplace = isOneNumber && replay.matches(field, inputs, (own, other) -> other);
        if (mayKeepLarger && mayReplace) {
            return merges("takes over the total in a " + type + ", which drops its own additions");
        }
        if (mayKeepLarger) {
            return merges(
                    "keeps the larger of its own total and that in a " + type + ", which drops concurrent additions");
        }
        if (mayReplace) {
            return merges("replaces its total by that in each " + type + ", which drops its own additions");
        }
        List<Input> distinct = firstOfEach(inputs, input -> input.src() + input.content());
        for (String name : inputs.get(0).body().propertyNames()) {
            List<Input> applied =
                    firstOfEach(inputs, input -> input.body().path(name).toString());
            if (replay.matches(field, applied, BigInteger::add)) {
                return lost(field, applied).or(() -> mistakenForRepeat(name, distinct, applied));
            }
        }
        return replay.matches(field, distinct, BigInteger::add) ? lost(field, distinct) : Optional.empty();
    }

    private Optional<Sentences> mistakenForRepeat(String name, List<Input> distinct, List<Input> applied) {
        for (Input ignored : distinct) {
            JsonNode id = ignored.body().path(name);
            Input first = applied.stream()
                    .filter(input -> input.body().path(name).equals(id))
                    .findFirst()
                    .orElse(ignored);
            if (!first.content().equals(ignored.content())) {
                String shared = "\"%s\", %s".formatted(TestTraffic.shown(name), TestTraffic.shown(id));
                return Optional.of(Hint.IDENTIFY_BY_ORIGIN.after(
                        "%s did not count a %s from %s, whose %s, was also that of an earlier one from %s"
                                .formatted(
                                        node,
                                        TestTraffic.typeOf(ignored.message()),
                                        ignored.src(),
                                        shared,
                                        first.src())));
            }
        }
        return Optional.empty();
    }

    private Optional<Sentences> merges(String how) {
        return Optional.of(Hint.SUM_PER_NODE.after(node + "'s reads show that it " + how));
    }

    private static List<Input> firstOfEach(List<Input> inputs, Function<Input, String> identity) {
        Set<String> seen = new TreeSet<>();
        return inputs.stream().filter(input -> seen.add(identity.apply(input))).toList();
    }

    /** Whether the numbers of a sender only grow, and beyond any single addition. */
    private boolean areTotals(String field) {
        List<Input> inputs = replay.with(field);
        List<BigInteger> sent = inputs.stream()
                .filter(input -> input.src().equals(inputs.get(0).src()))
                .sorted(Comparator.comparingInt(input -> input.message().number()))
                .map(input -> input.amount(field))
                .toList();
        long maxDelta = adds.stream().mapToLong(Additions::delta).max().orElse(0);
        return sent.size() > 2
                && sent.equals(sent.stream().sorted().toList())
                && sent.get(sent.size() - 1).doubleValue() > maxDelta;
    }

    /** Finds the first message with which the node has got more from the others than their clients had added. */
    private Optional<Sentences> repeated(String field) {
        List<Input> inputs = replay.with(field);
        Map<String, Long> received = new TreeMap<>();
        for (Input input : inputs) {
            long amount = input.amount(field).longValue();
            long added = adds.of(input.src()).stream()
                    .filter(add -> add.span().fromNanos() <= input.timeNanos())
                    .mapToLong(add -> Math.abs(Additions.delta(add)))
                    .sum();
            if (received.merge(input.src(), Math.abs(amount), Long::sum) > added && mayBeTooHigh) {
                List<Message> copies = inputs.stream()
                        .filter(other -> other.timeNanos() <= input.timeNanos()
                                && other.content().equals(input.content()))
                        .sorted(Comparator.comparing(other -> other.src().equals(input.src())))
                        .map(Input::message)
                        .distinct()
                        .toList();
                String excess = "it added %s from %s messages, when %s's clients had added %s"
                        .formatted(received.get(input.src()), TestTraffic.nameOf(input.message()), input.src(), added);
                Sentences inSum = Hint.SUM_PER_NODE.after(node + " counted additions more than once: " + excess);
                List<Message> lastTwo = copies.subList(Math.max(0, copies.size() - 2), copies.size());
                return trail(input, field, lastTwo).repeatedAt(node).or(() -> Optional.of(inSum));
            }
        }
        return Optional.empty();
    }

    private Trail trail(Input input, String field, List<Message> carriers) {
        long sentNanos = input.message().sentNanos();
        return new Trail(
                traffic,
                "an addition of " + input.amount(field),
                new Span(input.src(), sentNanos, sentNanos),
                carriers,
                () -> traffic.between(input.src(), node)
                        .filter(message -> message.sentNanos() >= sentNanos
                                && !message.type().equals(input.message().type()))
                        .filter(traffic.legibility()::isEncoded)
                        .toList());
    }

    /** Finds a node of whose additions too few have arrived, and the first message with one that was lost. */
    private Optional<Sentences> lost(String field, List<Input> applied) {
        for (String src : traffic.scene().nodes()) {
            List<Input> sent = traffic.between(src, node)
                    .map(message -> Input.of(message, message.sentNanos()))
                    .filter(input -> input.amount(field).signum() != 0)
                    .toList();
            long added = adds.of(src).sum();
            long arrived = sum(applied.stream().filter(input -> input.src().equals(src)), field);
            // Equal messages are different additions if all of them together make up the sender's sum.
            boolean isEachSentOnce = sum(sent.stream(), field) == added;
            Map<String, List<Input>> attempts = sent.stream()
                    .collect(Collectors.groupingBy(
                            input -> isEachSentOnce
                                    ? String.valueOf(input.message().number())
                                    : input.content(),
                            LinkedHashMap::new,
                            Collectors.toList()));
            Optional<Sentences> cause = attempts.values().stream()
                    .map(copies -> trail(
                            copies.get(0),
                            field,
                            copies.stream().map(Input::message).toList()))
                    .flatMap(trail -> trail.lastLoss(node::equals).map(trail::neverArrived).stream())
                    .findFirst();
            if (arrived != added && cause.isPresent()) {
                return cause.map(loss -> loss.fix().isEmpty()
                        ? loss
                        : new Sentences(
                                loss.cause(),
                                loss.fix() + ", and let " + node + " count it only once",
                                "",
                                loss.isGuess()));
            }
            long losses =
                    sent.stream().filter(input -> !input.message().isReceived()).count();
            if (arrived < added
                    && losses > 0
                    && applied.size() == replay.with(field).size()
                    && traffic.isComplete()) {
                String shortfall = "%s acknowledged additions of %s in all, but only %s reached %s"
                        .formatted(src, added, arrived, node);
                return Silence.find(traffic, src, node, 0, Long.MAX_VALUE)
                        .map(silence -> silence.explain(traffic, shortfall))
                        .or(() -> Optional.of(
                                Hint.none(shortfall + ": " + losses + " of its messages with them were lost")));
            }
        }
        return Optional.empty();
    }

    private static long sum(Stream<Input> inputs, String field) {
        return inputs.mapToLong(input -> input.amount(field).longValue()).sum();
    }
}
