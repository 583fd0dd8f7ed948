package dev.glomers.bench.client;

import dev.glomers.checkers.text.Sentences;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Collects the mistakes in a workload that the traffic of one test reveals, such as a wrong path, a syntax error or a
 * wrong password. Faults can cause the same symptoms, so a mistake only ends the test if nothing contradicts it, and otherwise becomes a warning.
 */
public final class Mistakes {
    /** After this many mistakes without a valid response, further requests would show nothing new. */
    private static final int MAX_MISTAKES = 20;

    /** By a key that is the same for all occurrences of a mistake. */
    private final Map<String, Counted> counted = new TreeMap<>();

    private final Map<String, Sentences> remarks = new TreeMap<>();

    private boolean sawValidResponse;
    private Optional<Sentences> certain = Optional.empty();

    /** The first error of each request to a database, by the request's name. */
    private final Map<String, String> errors = new LinkedHashMap<>();

    /** The first response to each request that the workload does not account for, by the request's name. */
    private final Map<String, Sentences> unexpected = new LinkedHashMap<>();

    private final Set<String> working = new TreeSet<>();

    /** The server of each request for which a connection could not be opened, by the request's name. */
    private final Map<String, String> unreached = new LinkedHashMap<>();

    private final Set<String> reachedServers = new TreeSet<>();

    private record Counted(Sentences advice, int count) {
        Sentences withCount() {
            String times = count == 1 ? "" : " (" + count + " times)";
            return advice.withCause(advice.cause() + times);
        }
    }

    /** Counts a mistake that is {@link #hopeless} unless some response is valid. Of those with one key, the user sees the first. */
    public void count(String key, Sentences advice) {
        counted.merge(key, new Counted(advice, 1), (first, again) -> new Counted(first.advice, first.count + 1));
    }

    /** Counts a response that the workload does not account for. */
    public void countResponse(String request, Sentences advice) {
        count(advice.cause(), advice);
        unexpected.putIfAbsent(request, advice);
    }

    /** Takes back one {@link #countResponse}, because the client sends the request again. */
    public void excuseResponse(String request, Sentences advice) {
        Counted rest = counted.computeIfPresent(
                advice.cause(), (key, all) -> all.count == 1 ? null : new Counted(all.advice, all.count - 1));
        if (rest == null) {
            unexpected.remove(request, advice);
        }
    }

    /** Adds a warning that never ends a test. Of those with one key, the user sees the first. */
    public void remark(String key, Sentences advice) {
        remarks.putIfAbsent(key, advice);
    }

    public void withdrawRemark(String key) {
        remarks.remove(key);
    }

    /** As {@link WorkloadClient#mismatch}. */
    public Optional<Sentences> mismatch() {
        return unexpected.entrySet().stream()
                .filter(each -> !working.contains(each.getKey()))
                .findFirst()
                .map(each -> each.getValue()
                        .after("The test has no verdict, because the request " + each.getKey() + " never succeeded: "));
    }

    public void recordValidResponse() {
        sawValidResponse = true;
    }

    /** Records a mistake that is an {@link #error} unless this very request works at some time. */
    public void recordError(String request, String error) {
        errors.putIfAbsent(request, error);
    }

    /** Records an {@link #error} that no fault can explain. The user sees the first one. */
    public void recordCertain(Sentences advice) {
        certain = certain.or(() -> Optional.of(advice));
    }

    public void recordWorking(String request) {
        working.add(request);
    }

    public void recordUnreached(String request, String server) {
        unreached.putIfAbsent(request, server);
    }

    public void recordReached(String server) {
        reachedServers.add(server);
    }

    /** As {@link WorkloadClient#hopeless}. */
    public Optional<Sentences> hopeless(boolean isConclusive) {
        if (sawValidResponse || counted.isEmpty()) {
            return Optional.empty();
        }
        int total = counted.values().stream().mapToInt(Counted::count).sum();
        if (!isConclusive && total < MAX_MISTAKES) {
            return Optional.empty();
        }
        return counted.values().stream()
                .max(Comparator.comparingInt(Counted::count))
                .map(Counted::withCount);
    }

    public Optional<Sentences> error() {
        if (certain.isPresent()) {
            return certain;
        }
        Map<String, String> all = new LinkedHashMap<>(errors);
        // Faults can explain a refused connection, unless the server never accepted one.
        unreached.forEach((request, server) -> {
            if (!reachedServers.contains(server)) {
                all.putIfAbsent(request, server + " never accepted a connection");
            }
        });
        return all.entrySet().stream()
                .filter(each -> !working.contains(each.getKey()))
                .findFirst()
                .map(each -> new Sentences(
                        "The test has no verdict, because the request " + each.getKey() + " never succeeded: "
                                + each.getValue(),
                        "correct the request, or its entry below databases"));
    }

    /** One warning for each kind of mistake. */
    public List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        counted.values().forEach(each -> warnings.add(each.withCount().text()));
        remarks.values().forEach(each -> warnings.add(each.text()));
        errors.forEach((request, error) -> {
            if (working.contains(request)) {
                warnings.add(new Sentences("The request " + request + " got an unexpected error: " + error, "").text());
            }
        });
        return warnings;
    }
}
