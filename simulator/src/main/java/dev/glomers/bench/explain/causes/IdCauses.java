package dev.glomers.bench.explain.causes;

import dev.glomers.bench.sim.Seconds;
import dev.glomers.checkers.text.RoundedNumbers;
import dev.glomers.checkers.text.Sentences;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/** Explains the first id that was given out twice, by where it came from and by how the other ids of its nodes develop. */
record IdCauses(TestTraffic traffic, AnsweredRequest first, AnsweredRequest second) {
    /** Fewer ids show no pattern. */
    private static final int MIN_IDS = 20;
    /** How far a node's reading of its clock may be from the time of its response. */
    private static final double CLOCK_SLACK_NANOS = 3e6;

    /** Longer random ids have too many bits to collide within a test. */
    private static final int MAX_RANDOM_LENGTH = 12;

    static Optional<Sentences> find(TestTraffic traffic) {
        Map<JsonNode, AnsweredRequest> given = new LinkedHashMap<>();
        for (AnsweredRequest call : traffic.acknowledged("generate")) {
            AnsweredRequest earlier = given.putIfAbsent(id(call), call);
            if (earlier != null) {
                return new IdCauses(traffic, earlier, call).explain();
            }
        }
        return Optional.empty();
    }

    private static JsonNode id(AnsweredRequest call) {
        return call.answer().path("id");
    }

    private boolean isOneNode() {
        return first.node().equals(second.node());
    }

    private Optional<Sentences> because(String fact, Hint hint, Object... details) {
        return Optional.of(hint.after(duplicate() + fact, details));
    }

    private String duplicate() {
        String id = TestTraffic.shown(id(first));
        return isOneNode()
                ? "%s gave out %s twice".formatted(first.node(), id)
                : "%s and %s both gave out %s".formatted(first.node(), second.node(), id);
    }

    private Optional<Sentences> explain() {
        if (traffic.usesServices()) {
            return fromService();
        }
        if (isOneNode() && traffic.hasRestarted(first.node(), first.answeredNanos(), second.answeredNanos())) {
            return because(", before and after a restart", Hint.STORE_DURABLY, "the counter");
        }
        List<AnsweredRequest> calls = traffic.acknowledged("generate", second.node());
        if (calls.size() < MIN_IDS || !traffic.betweenNodes().isEmpty()) {
            return Optional.empty();
        }
        if (RoundedNumbers.hint(calls.stream()
                        .map(call -> id(call).isIntegralNumber() ? id(call).bigIntegerValue() : "")
                        .toList())
                .isPresent()) {
            return because(". The ids are above 2^53, and look rounded to floating-point numbers", Hint.AVOID_ROUNDING);
        }
        if (followsClock(calls)) {
            return because(
                    ", " + Seconds.gap(second.answeredNanos() - first.answeredNanos())
                            + " apart. The ids follow the clock",
                    Hint.COUNT_INSTEAD_OF_CLOCK);
        }
        return (isOneNode() ? withinNode(calls) : betweenNodes(calls)).or(() -> scattered(calls));
    }

    private Optional<Sentences> fromService() {
        String id = "the id " + TestTraffic.shown(id(first));
        return traffic.services().sharedNumber(id, sinceLastClaim(first), sinceLastClaim(second), access -> true);
    }

    /** A node may have reserved a block of ids before the request. */
    private Span sinceLastClaim(AnsweredRequest call) {
        long claimNanos = traffic.services().during(new Span(call.node(), 0, call.answeredNanos())).stream()
                .mapToLong(access -> access.call.request().sentNanos())
                .max()
                .orElse(0);
        return new Span(call.node(), Math.min(claimNanos, call.span().fromNanos()), call.answeredNanos());
    }

    private Optional<Sentences> withinNode(List<AnsweredRequest> calls) {
        if (!first.caller().equals(second.caller()) && repeatMessageIds(calls)) {
            return because(
                    ", to two clients. Each id contains the msg_id of its request", Hint.COUNT_INSTEAD_OF_MSG_ID);
        }
        List<JsonNode> ids = calls.stream().map(IdCauses::id).toList();
        int start = calls.indexOf(first);
        int period = calls.indexOf(second) - start;
        if (ids.size() - start - period >= MIN_IDS
                && ids.subList(start, ids.size() - period).equals(ids.subList(start + period, ids.size()))) {
            return period == 1
                    ? Optional.of(Hint.none(duplicate() + ", and no other id from then on" + traffic.recordedPart()))
                    : because(". Its ids start over after every " + period + " requests", Hint.DO_NOT_WRAP);
        }
        if (Span.touchIfEqual(calls, IdCauses::id)) {
            return because(
                    ", to two requests that it served at the same time",
                    Hint.ONE_STEP,
                    "increment and read the counter");
        }
        return Optional.empty();
    }

    private static boolean repeatMessageIds(List<AnsweredRequest> calls) {
        return calls.stream()
                .allMatch(call -> NestedNumbers.inText(id(call).toString())
                        .contains(call.asked().path("msg_id").toString()));
    }

    private Optional<Sentences> betweenNodes(List<AnsweredRequest> calls) {
        List<JsonNode> own = calls.stream().limit(MIN_IDS).map(IdCauses::id).toList();
        List<JsonNode> others = traffic.acknowledged("generate", first.node()).stream()
                .limit(MIN_IDS)
                .map(IdCauses::id)
                .toList();
        boolean counts = shareOfRises(calls) == 1;
        if (!own.equals(others)) {
            return counts
                    ? because(
                            ". Each node counts by itself, from %s and from %s, and their ranges overlap"
                                    .formatted(TestTraffic.shown(others.get(0)), TestTraffic.shown(own.get(0))),
                            Hint.SEPARATE_RANGES)
                    : Optional.empty();
        }
        return because(". They give out the same sequence, in which nothing tells the nodes apart", Hint.ADD_NODE_ID);
    }

    private Optional<Sentences> scattered(List<AnsweredRequest> calls) {
        double rises = shareOfRises(calls);
        boolean repeatsAtOnce = calls.indexOf(second) > 0
                && calls.get(calls.indexOf(second) - 1).equals(first);
        boolean isShort = id(first).asString("").length() <= MAX_RANDOM_LENGTH;
        return isShort && rises > 0.3 && rises < 0.7 && !repeatsAtOnce
                ? because(". The ids come in no order, as random ones do", Hint.MORE_RANDOM_BITS)
                : Optional.empty();
    }

    /** How often an id is greater than the one before it, from 0 to 1. */
    private static double shareOfRises(List<AnsweredRequest> calls) {
        Comparator<String> order = Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder());
        List<String> ids = calls.stream().map(call -> id(call).toString()).toList();
        return IntStream.range(1, ids.size())
                        .filter(i -> order.compare(ids.get(i - 1), ids.get(i)) < 0)
                        .count()
                / (ids.size() - 1.0);
    }

    /** Whether a number in the ids is a linear function of time. A counter is not, since requests come irregularly. */
    private static boolean followsClock(List<AnsweredRequest> calls) {
        List<List<String>> numbers = calls.stream()
                .map(call -> NestedNumbers.inText(id(call).toString()))
                .toList();
        int indexes = numbers.stream().mapToInt(List::size).min().orElse(0);
        return IntStream.range(0, indexes)
                .anyMatch(index -> isLinear(
                        calls,
                        numbers.stream()
                                .map(each -> Double.valueOf(each.get(index)))
                                .toList()));
    }

    private static boolean isLinear(List<AnsweredRequest> calls, List<Double> readings) {
        int last = calls.size() - 1;
        double[] steps = IntStream.range(0, last)
                .mapToDouble(i -> readings.get(i + 1) - readings.get(i))
                .distinct()
                .toArray();
        double range = readings.get(last) - readings.get(0);
        if (range <= 0 || steps.length == 1 || readings.get(0) < calls.size()) {
            return false;
        }
        long startNanos = calls.get(0).answeredNanos();
        double unitNanos = (calls.get(last).answeredNanos() - startNanos) / range;
        double tickNanos =
                unitNanos * Arrays.stream(steps).filter(step -> step > 0).min().orElseThrow();
        return IntStream.range(0, last).allMatch(i -> {
            double expectedNanos = startNanos + (readings.get(i) - readings.get(0)) * unitNanos;
            return Math.abs(calls.get(i).answeredNanos() - expectedNanos) <= 2 * tickNanos + CLOCK_SLACK_NANOS;
        });
    }
}
