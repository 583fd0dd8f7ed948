package dev.glomers.bench.explain.causes;

import dev.glomers.bench.picture.MessageJournal.Message;
import dev.glomers.checkers.text.Sentences;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Explains a wrong sum of a counter that the nodes keep in a service. Additions cannot be told apart by their values, so
 * this compares what the nodes acknowledged with what they added to the keys.
 */
final class CounterInService {

    private final KeyValueLog services;
    private final AnsweredRequest wrong;
    private final Additions adds;
    /** The last change of each key that holds a part of the sum. */
    private final Map<String, KeyAccess> sums = new LinkedHashMap<>();

    CounterInService(TestTraffic traffic, AnsweredRequest wrong) {
        this.services = traffic.services();
        this.wrong = wrong;
        this.adds = new Additions(traffic.acknowledged("add"));
        // Nodes also write keys only to get a current read, and never read those.
        Set<String> read = new TreeSet<>();
        services.all().stream()
                .filter(access -> access.isRead() || access.isCas())
                .forEach(access -> read.add(access.register()));
        services.all().stream()
                .filter(access -> access.isChange()
                        && (access.value().isNumber()
                                || !NestedNumbers.byField(access.value()).isEmpty()))
                .filter(access -> read.isEmpty() || read.contains(access.register()))
                .forEach(access -> sums.put(access.register(), access));
    }

    Optional<Sentences> find() {
        long acknowledged = adds.sum();
        if (storedSum() == acknowledged
                || sums.values().stream().anyMatch(last -> NestedNumbers.sum(last.value()) == acknowledged)) {
            return wrongRead();
        }
        return adds.stream()
                .filter(add -> Additions.delta(add) != 0 && isMiscounted(add.node()))
                .flatMap(add -> wrongAddition(add).stream())
                .findFirst()
                .or(this::overwrite)
                .or(this::droppedBatch)
                .or(this::imbalance)
                .or(this::wrongRead);
    }

    /** For a read that has counted too much, which a stale value or a lost addition cannot cause. */
    Optional<Sentences> findExcess() {
        return adds.stream()
                .filter(add -> Additions.delta(add) != 0 && isMiscounted(add.node()) && isOvercounted(add))
                .flatMap(add -> wrongAddition(add).stream())
                .findFirst()
                .or(() -> isSumTooLarge() ? imbalance() : Optional.empty());
    }

    private boolean isOvercounted(AnsweredRequest add) {
        return add.request().sentNanos() <= wrong.answeredNanos()
                && Math.abs(storedDuring(add)) > Math.abs(Additions.delta(add));
    }

    private long storedDuring(AnsweredRequest add) {
        return writes(services.during(add.span()))
                .filter(access -> access.call.isOk() && access.isChange())
                .mapToLong(KeyAccess::increase)
                .sum();
    }

    private boolean isSumTooLarge() {
        return Math.abs(storedSum()) > Math.abs(adds.sum());
    }

    private long storedSum() {
        return sums.values().stream()
                .mapToLong(last -> NestedNumbers.sum(last.value()))
                .sum();
    }

    private Optional<Sentences> wrongRead() {
        return sums.values().stream()
                .flatMap(last -> services.missed(KeyValueLog.shown(last.value()), last, wrong.span()).stream())
                .findFirst();
    }

    private Stream<KeyAccess> writes(List<KeyAccess> accesses) {
        return accesses.stream().filter(access -> !access.isRead() && sums.containsKey(access.register()));
    }

    private long storedBy(String node) {
        return writes(services.all())
                .filter(access -> access.node().equals(node) && access.isChange())
                .mapToLong(KeyAccess::increase)
                .sum();
    }

    /** A node may make up for a failed attempt after its response. */
    private boolean isMiscounted(String node) {
        return storedBy(node) != adds.of(node).sum();
    }

    private Optional<Sentences> wrongAddition(AnsweredRequest add) {
        List<KeyAccess> attempts = writes(services.during(add.span())).toList();
        List<KeyAccess> changes =
                attempts.stream().filter(access -> access.call.isOk()).toList();
        long concurrent = adds.of(add.node()).stream()
                .filter(other -> other.span().overlaps(add.span()))
                .count();
        if (storedDuring(add) == Additions.delta(add) || attempts.isEmpty() || concurrent > 1) {
            return Optional.empty();
        }
        String addition = "an addition of " + Additions.delta(add);
        if (changes.isEmpty()) {
            KeyAccess cas = attempts.get(attempts.size() - 1);
            return Optional.of(cas)
                    .filter(any ->
                            cas.timeNanos() <= add.answeredNanos() && cas.intendedIncrease() == Additions.delta(add))
                    .flatMap(any -> services.ignoredRefusal(addition, List.of(cas)));
        }
        KeyAccess last = changes.get(changes.size() - 1);
        if (changes.size() > 1
                && changes.stream()
                        .allMatch(change -> change.register().equals(last.register())
                                && change.increase() == Additions.delta(add))) {
            Message success = changes.get(0).call.response();
            boolean hasGivenUp = services.during(add.span()).stream()
                    .map(access -> access.call.request())
                    .filter(next ->
                            next.number() > changes.get(0).call.request().number())
                    .anyMatch(next -> !success.isReceived() || next.sentNanos() < success.receivedNanos());
            return Optional.of(Hint.RETRY_ONLY_AFTER_ERROR.afterIf(
                    hasGivenUp,
                    "%s applied %s to %s %s times: it tried again after a %s that had succeeded"
                            .formatted(add.node(), addition, last.location(), changes.size(), last.call.type())));
        }
        Optional<Sentences> retry = KeyValueLog.outdatedRetry(last, attempts);
        if (retry.isPresent() || changes.size() > 1) {
            return retry;
        }
        String values = KeyValueLog.shown(last.current()) + " to " + KeyValueLog.shown(last.value());
        Sentences wrongValue =
                Hint.none("For %s, %s changed %s from %s".formatted(addition, add.node(), last.location(), values));
        return KeyValueLog.lostUpdate(last)
                .or(() -> Optional.of(wrongValue).filter(any -> writesOnlyForRequests(add.node())));
    }

    /** A write of a timer may fall into a request by chance. */
    private boolean writesOnlyForRequests(String node) {
        return adds.of(node).withoutZeros().stream()
                .allMatch(add -> writes(services.during(add.span())).findAny().isPresent());
    }

    private Optional<Sentences> overwrite() {
        boolean onlyGrows = adds.onlyGrow();
        return writes(services.all())
                .filter(change -> change.isChange() && isMiscounted(change.node()))
                .filter(change -> (onlyGrows && change.increase() < 0)
                        || change.lastChange
                                .filter(before -> !before.node().equals(change.node()))
                                .isPresent())
                .flatMap(change -> KeyValueLog.lostUpdate(change).stream())
                .findFirst();
    }

    /** Finds a node whose failed cas requests add up to exactly what is missing of its additions. */
    private Optional<Sentences> droppedBatch() {
        Map<String, List<KeyAccess>> refused = writes(services.all())
                .filter(KeyAccess::isRefusedCas)
                .collect(Collectors.groupingBy(KeyAccess::node, TreeMap::new, Collectors.toList()));
        for (List<KeyAccess> ofNode : refused.values()) {
            KeyAccess cas = ofNode.get(0);
            long missing = adds.of(cas.node()).sum() - storedBy(cas.node());
            long dropped =
                    ofNode.stream().mapToLong(KeyAccess::intendedIncrease).sum();
            if (missing != 0 && missing == dropped) {
                return Optional.of(Hint.KEEP_PENDING.after(
                        "%s never stored additions of %s after its cas of %s with them had failed"
                                .formatted(cas.node(), cas.intendedIncrease(), cas.location())));
            }
        }
        return Optional.empty();
    }

    /** Nodes that forward their additions store nothing, so this needs each node to have tried. */
    private Optional<Sentences> imbalance() {
        List<String> nodes = adds.stream().map(AnsweredRequest::node).distinct().toList();
        long stored = nodes.stream().mapToLong(this::storedBy).sum();
        boolean isWhatReadsSee = services.lastBefore(wrong.span()).values().stream()
                        .filter(access -> sums.containsKey(access.register()))
                        .mapToLong(access -> NestedNumbers.sum(access.value()))
                        .sum()
                == wrong.answer().path("value").asLong(0);
        if (stored == 0
                || !isWhatReadsSee
                || nodes.stream()
                        .anyMatch(node -> writes(services.all())
                                .noneMatch(access -> access.node().equals(node)))) {
            return Optional.empty();
        }
        String service = sums.values().iterator().next().service();
        return nodes.stream()
                .filter(this::isMiscounted)
                .findFirst()
                .map(node -> Hint.none("%s acknowledged additions of %s in all, but added %s to the sum in %s"
                        .formatted(node, adds.of(node).sum(), storedBy(node), service)));
    }
}
