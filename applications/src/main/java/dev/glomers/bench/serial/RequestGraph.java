package dev.glomers.bench.serial;

import dev.glomers.bench.workload.RoundClient;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** The requests of a workload, and which of them need which others. */
record RequestGraph(Map<String, RoundClient.Outline> requests) {
    RoundClient.Outline get(String name) {
        return Objects.requireNonNull(requests.get(name), name);
    }

    List<RoundClient.Outline> writes() {
        return requests.values().stream()
                .filter(each -> !each.isRead() && each.weight() > 0)
                .toList();
    }

    List<String> reads() {
        return requests.values().stream()
                .filter(each -> each.isRead() && each.weight() > 0)
                .map(RoundClient.Outline::name)
                .toList();
    }

    /** The reads without those of shared data whose paths have nothing to do with this write or its set-up. */
    List<String> readsNear(String write) {
        List<String> targets = Stream.concat(Stream.of(write), setUpOf(List.of(write)).stream())
                .map(name -> get(name).target())
                .toList();
        return reads().stream()
                .filter(read -> !get(read).needs().isEmpty()
                        || targets.stream()
                                .anyMatch(target -> target.startsWith(get(read).target())))
                .toList();
    }

    /** The write whose test must show that this request works: itself, or for a read the last write that it needs. */
    String writeFor(String request) {
        List<String> writes = writes().stream().map(RoundClient.Outline::name).toList();
        return Stream.of(writes.stream().limit(1), setUpOf(List.of(request)).stream(), Stream.of(request))
                .flatMap(names -> names.filter(writes::contains))
                .reduce(request, (earlier, later) -> later);
    }

    /** The requests that seem to create the user of these writes' rounds: each has new values, and precedes a login. */
    List<String> registrationsFor(List<String> writes) {
        List<String> ofSession = setUpOf(writes).stream()
                .filter(name -> get(name).weight() == 0
                        && !get(name).isRead()
                        && get(name).hasFixedUrl())
                .toList();
        return setUpOf(ofSession).stream()
                .filter(name -> ofSession.contains(name) && get(name).varies())
                .toList();
    }

    /** What must be sent before these requests, in order. */
    List<String> setUpOf(List<String> names) {
        Set<String> setUp = new LinkedHashSet<>();
        names.forEach(name -> addNeeds(name, setUp));
        // A read that fetches a version must follow the writes of both set-ups.
        Set<String> ordered = new LinkedHashSet<>();
        requests.keySet().stream()
                .filter(setUp::contains)
                .sorted(Comparator.comparing(name -> get(name).isRead()))
                .forEach(name -> {
                    addNeeds(name, ordered);
                    ordered.add(name);
                });
        return List.copyOf(ordered);
    }

    private void addNeeds(String name, Set<String> setUp) {
        for (String need : get(name).needs()) {
            if (!setUp.contains(need)) {
                addNeeds(need, setUp);
                setUp.add(need);
            }
        }
    }

    /** The part of a request's set-up that must be sent again to give it its own resource of this name. */
    List<String> ownSetUpOf(String request, String own) {
        return setUpOf(List.of(request)).stream()
                .filter(name -> name.equals(own) || setUpOf(List.of(name)).contains(own))
                .toList();
    }
}
