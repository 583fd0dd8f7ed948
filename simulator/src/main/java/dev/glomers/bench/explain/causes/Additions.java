package dev.glomers.bench.explain.causes;

import java.util.List;
import java.util.stream.Stream;

/** The acknowledged additions to a counter, in the order of their responses. */
record Additions(List<AnsweredRequest> requests) {
    static long delta(AnsweredRequest add) {
        return add.asked().path("delta").asLong(0);
    }

    Stream<AnsweredRequest> stream() {
        return requests.stream();
    }

    Additions of(String node) {
        return new Additions(stream().filter(add -> add.node().equals(node)).toList());
    }

    Additions withoutZeros() {
        return new Additions(stream().filter(add -> delta(add) != 0).toList());
    }

    long sum() {
        return sumUntil(Long.MAX_VALUE);
    }

    long sumUntil(long timeNanos) {
        return stream()
                .filter(add -> add.answeredNanos() <= timeNanos)
                .mapToLong(Additions::delta)
                .sum();
    }

    boolean onlyGrow() {
        return stream().allMatch(add -> delta(add) >= 0);
    }
}
