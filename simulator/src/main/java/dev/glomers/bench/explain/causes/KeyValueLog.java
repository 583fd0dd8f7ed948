package dev.glomers.bench.explain.causes;

import dev.glomers.checkers.text.Sentences;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Follows values through Maelstrom's key-value services. Stale reads, refused cas requests and overwrites are also part of
 * correct programs, so a caller asks only about the accesses that belong to a wrong result.
 */
final class KeyValueLog {
    private final List<KeyAccess> all = new ArrayList<>();
    private final NavigableMap<Long, List<KeyAccess>> bySendTime = new TreeMap<>();

    private final NodeHabits habits;

    KeyValueLog(List<AnsweredRequest> calls, NodeHabits habits) {
        this.habits = habits;
        Map<String, KeyAccess> changes = new LinkedHashMap<>();
        Map<String, NavigableMap<Long, KeyAccess>> reads = new LinkedHashMap<>();
        for (AnsweredRequest call : calls) {
            String register = call.node() + " " + call.key();
            long sentNanos = call.request().sentNanos();
            NavigableMap<Long, KeyAccess> own =
                    reads.computeIfAbsent(call.caller() + " " + register, first -> new TreeMap<>());
            KeyAccess access = new KeyAccess(
                    call,
                    Optional.ofNullable(changes.get(register)),
                    Optional.ofNullable(own.floorEntry(sentNanos)).map(Map.Entry::getValue));
            if (access.isChange()) {
                changes.put(register, access);
            } else if (access.isRead() && call.response().isReceived()) {
                own.put(call.response().receivedNanos(), access);
            }
            all.add(access);
            bySendTime.computeIfAbsent(sentNanos, first -> new ArrayList<>()).add(access);
        }
    }

    /** In the order in which the services handled them. */
    List<KeyAccess> all() {
        return all;
    }

    /** What the node asked of services in this time. */
    List<KeyAccess> during(Span span) {
        return bySendTime
                .subMap(span.fromNanos(), true, Math.max(span.fromNanos(), span.toNanos()), true)
                .values()
                .stream()
                .flatMap(List::stream)
                .filter(access -> access.node().equals(span.node()))
                .toList();
    }

    /** The node's last access to each key that the service handled before the node answered. */
    Map<String, KeyAccess> lastBefore(Span span) {
        Map<String, KeyAccess> last = new LinkedHashMap<>();
        all.stream()
                .filter(access -> access.node().equals(span.node()) && access.timeNanos() <= span.toNanos())
                .filter(access -> access.isRead() || access.isChange())
                .forEach(access -> last.put(access.register(), access));
        return last;
    }

    /** Explains why a node answered without a value that was stored. Empty if the node has read that value. */
    Optional<Sentences> missed(String value, KeyAccess stored, Span reader) {
        KeyAccess last = lastBefore(reader).get(stored.register());
        if (last != null && last.timeNanos() >= stored.timeNanos()) {
            return Optional.of(last).filter(KeyAccess::isStaleRead).map(KeyValueLog::staleRead);
        }
        return Optional.of(Hint.READ_SHARED.after("%s stored %s in %s, but %s answered without reading that key%s"
                .formatted(stored.node(), value, stored.location(), reader.node(), last == null ? "" : " again")));
    }

    static Sentences staleRead(KeyAccess read) {
        String key = TestTraffic.shown(read.call.key());
        String cause = "%s gave %s an old value of key %s, %s instead of %s, which its consistency model allows"
                .formatted(read.service(), read.node(), key, shown(read.value()), shown(read.current()));
        return (read.service().equals("seq-kv") ? Hint.WRITE_BEFORE_READ : Hint.USE_LIN_KV).after(cause);
    }

    /** Explains a change that has undone another one. Empty if its node knew the value that it replaced. */
    static Optional<Sentences> lostUpdate(KeyAccess change) {
        if (!change.isChange() || change.lastChange.isEmpty()) {
            return Optional.empty();
        }
        if (change.isCas()) {
            String cause = "%s's cas of %s succeeded on an old value, %s instead of %s, which that service allows"
                    .formatted(change.node(), change.location(), shown(change.expected()), shown(change.current()));
            return change.expected().equals(change.current())
                    ? Optional.empty()
                    : Optional.of(Hint.USE_LIN_KV.after(cause));
        }
        KeyAccess replaced = change.lastChange.get();
        String other = replaced.node().equals(change.node()) ? "another of its requests" : replaced.node();
        String cause = "%s's write to %s replaced what %s had written there"
                .formatted(change.node(), change.location(), other);
        if (change.lastRead.isEmpty()) {
            return Optional.of(Hint.USE_CAS.after(cause + ", without reading it"));
        }
        KeyAccess read = change.lastRead.get();
        if (read.value().equals(replaced.value())) {
            return Optional.empty();
        }
        String when =
                read.timeNanos() < replaced.timeNanos() ? " since %s read it" : ", after %s had read an older value";
        return Optional.of(Hint.USE_CAS.after(cause + when.formatted(change.node())));
    }

    /** Explains a value that a node acknowledged, although none of these attempts had stored it. */
    Optional<Sentences> ignoredRefusal(String value, List<KeyAccess> attempts) {
        return attempts.stream()
                .filter(KeyAccess::isRefusedCas)
                .findFirst()
                .map(cas -> Hint.RETRY_CAS.afterIf(
                        habits.neverRetriesCas(),
                        "%s acknowledged %s although its cas of %s had failed with error %s"
                                .formatted(cas.node(), value, cas.location(), cas.call.errorCode())));
    }

    /** Explains a cas that succeeded with the same new value as one that the node had tried before. */
    static Optional<Sentences> outdatedRetry(KeyAccess cas, List<KeyAccess> ofRequest) {
        return ofRequest.stream()
                .filter(first -> cas.isCas() && cas.call.isOk() && first.isRefusedCas())
                .filter(first -> first.register().equals(cas.register()) && first.timeNanos() < cas.timeNanos())
                .filter(first ->
                        first.value().equals(cas.value()) && !first.expected().equals(cas.expected()))
                .findFirst()
                .map(first -> Hint.RECOMPUTE.after(
                        "%s retried a failed cas of %s with a new \"from\", %s, but with the old \"to\", %s"
                                .formatted(cas.node(), cas.location(), shown(cas.expected()), shown(cas.value()))));
    }

    /**
     * Explains how two requests drew the same number from a service.
     *
     * @param number such as {@code offset 3 of key 9}
     * @param isClaim whether a write or cas would have reserved that number
     */
    Optional<Sentences> sharedNumber(String number, Span one, Span other, Predicate<KeyAccess> isClaim) {
        List<KeyAccess> claims = Stream.of(one, other)
                .flatMap(span -> during(span).stream())
                .filter(access -> !access.isRead() && isClaim.test(access))
                .distinct()
                .toList();
        for (KeyAccess claim : claims) {
            boolean undoes = claim.lastChange.filter(claims::contains).isPresent()
                    && (!claim.value().isNumber() || claim.increase() <= 0);
            Optional<Sentences> cause =
                    outdatedRetry(claim, claims).or(() -> undoes ? lostUpdate(claim) : Optional.empty());
            if (cause.isPresent()) {
                return cause.map(found -> found.after("Two clients got " + number + ": "));
            }
        }
        for (KeyAccess refused : claims) {
            boolean wasTaken = claims.stream()
                    .anyMatch(taken -> taken.isChange() && taken.register().equals(refused.register()));
            if (refused.isRefusedCas() && wasTaken) {
                String cause = "Two clients got %s: %s gave it out although its cas of %s had failed"
                        .formatted(number, refused.node(), refused.location());
                return Optional.of(Hint.RETRY_CAS.afterIf(habits.neverRetriesCas(), cause));
            }
        }
        return Optional.empty();
    }

    static String shown(JsonNode value) {
        return value.isMissingNode() ? "nothing" : TestTraffic.shown(value);
    }
}
