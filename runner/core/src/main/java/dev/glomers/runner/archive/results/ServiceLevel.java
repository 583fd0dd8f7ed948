package dev.glomers.runner.archive.results;

import static java.util.Comparator.comparingLong;

import dev.glomers.bench.workload.Workloads;
import dev.glomers.checkers.text.UnitFormat;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * How many requests a system served while its clients were sending them, and when it served none. The wait for the
 * final reads, and those reads, are not part of that time.
 *
 * @param throughput the requests that were served per second
 * @param outages in the order of time
 * @param measured the time in which clients were sending requests
 */
record ServiceLevel(double throughput, List<Period> outages, Period measured) {
    /** While some nodes serve and others do not, shorter times without a served request occur by chance. */
    static final long MIN_OUTAGE_NANOS = Duration.ofSeconds(1).toNanos();

    /** A wait that ends with a response is an outage only from this multiple of the median latency on. */
    private static final int MIN_STALL_IN_LATENCIES = 5;

    private static final long REST_NANOS = Workloads.RECOVERY_NANOS;

    /** Empty if the clients sent requests for no time at all. */
    static Optional<ServiceLevel> of(List<Request> all, int clients) {
        List<Request> requests = beforeFinalReads(all);
        if (requests.isEmpty()) {
            return Optional.empty();
        }
        Period measured = new Period(requests.get(0).startNanos(), endNanos(requests, clients));
        if (measured.nanos() <= 0) {
            return Optional.empty();
        }
        long served = requests.stream()
                .filter(request -> request.isServed() && request.endNanos() <= measured.toNanos())
                .count();
        double throughput = served / UnitFormat.secondsOf(measured.nanos());
        return Optional.of(new ServiceLevel(throughput, outages(requests, measured), measured));
    }

    Duration downtime() {
        return Duration.ofNanos(outages.stream().mapToLong(Period::nanos).sum());
    }

    Duration longestOutage() {
        return Duration.ofNanos(outages.stream().mapToLong(Period::nanos).max().orElse(0));
    }

    /**
     * The longest time for which an outage went on after all faults had ended. Empty if no fault ended while clients
     * were sending requests.
     */
    Optional<Duration> timeToRecover(List<Period> afterFaults) {
        return afterFaults.stream()
                .filter(healed -> healed.fromNanos() < measured.toNanos())
                .map(this::timeToRecover)
                .max(Duration::compareTo);
    }

    private Duration timeToRecover(Period healed) {
        // The end of a fault can itself cause an outage, as when a node comes back and forces an election.
        long latestStart = Math.min(healed.fromNanos() + MIN_OUTAGE_NANOS, healed.toNanos());
        return outages.stream()
                .filter(outage -> outage.fromNanos() < latestStart && outage.toNanos() > healed.fromNanos())
                .map(outage -> Duration.ofNanos(Math.min(outage.toNanos(), healed.toNanos()) - healed.fromNanos()))
                .max(Duration::compareTo)
                .orElse(Duration.ZERO);
    }

    /** Not all workloads mark their final reads, but those always follow the last rest. */
    private static List<Request> beforeFinalReads(List<Request> requests) {
        if (requests.stream().anyMatch(Request::isFinal)) {
            return requests.stream().takeWhile(request -> !request.isFinal()).toList();
        }
        int afterRest = requests.size();
        long busyUntil = 0;
        for (int i = 0; i < requests.size(); i++) {
            if (i > 0 && requests.get(i).startNanos() - REST_NANOS >= busyUntil) {
                afterRest = i;
            }
            busyUntil = Math.max(busyUntil, requests.get(i).endNanos());
        }
        return requests.subList(0, afterRest);
    }

    /**
     * The time of the last invocation. If all clients were then waiting, none could have sent more, so the measurement
     * goes on until the first of them is free.
     */
    private static long endNanos(List<Request> requests, int clients) {
        long last = requests.get(requests.size() - 1).startNanos();
        List<Long> pending = requests.stream()
                .map(Request::endNanos)
                .filter(end -> end > last)
                .toList();
        return pending.size() < clients
                ? last
                : pending.stream()
                        .filter(end -> end != Long.MAX_VALUE)
                        .min(Long::compare)
                        .orElse(last);
    }

    /** Looks at each stretch between two served requests. */
    private static List<Period> outages(List<Request> requests, Period measured) {
        List<Request> served = requests.stream()
                .filter(Request::isServed)
                .sorted(comparingLong(Request::endNanos))
                .toList();
        long minStallNanos = Math.max(MIN_OUTAGE_NANOS, MIN_STALL_IN_LATENCIES * medianLatencyNanos(served));
        List<Period> outages = new ArrayList<>();
        long since = measured.fromNanos();
        int first = 0;
        for (Request next : served) {
            Period stretch = new Period(since, Math.min(next.endNanos(), measured.toNanos()));
            if (stretch.nanos() >= MIN_OUTAGE_NANOS) {
                outages.addAll(outagesIn(stretch, requests.subList(first, requests.size()), minStallNanos));
            }
            since = next.endNanos();
            // A request that a later one has overtaken shows a failed node, and not a failed system.
            while (first < requests.size()
                    && (requests.get(first).startNanos() < next.startNanos()
                            || requests.get(first).endNanos() <= since)) {
                first++;
            }
        }
        Period last = new Period(since, measured.toNanos());
        outages.addAll(outagesIn(last, requests.subList(first, requests.size()), minStallNanos));
        return outages;
    }

    /** The parts of a stretch without a served request in which clients were asking for one. */
    private static List<Period> outagesIn(Period stretch, List<Request> candidates, long minStallNanos) {
        List<Request> waiting = candidates.stream()
                .takeWhile(request -> request.startNanos() <= stretch.toNanos())
                .filter(request -> request.endNanos() >= stretch.fromNanos())
                .toList();
        Optional<Period> denied = span(waiting, false, stretch);
        Optional<Period> stalled = span(waiting, true, stretch);
        List<Period> outages = new ArrayList<>();
        if (denied.isPresent() && stalled.isPresent() && denied.get().touches(stalled.get())) {
            outages.add(denied.get().joinedWith(stalled.get()));
        } else {
            denied.ifPresent(outages::add);
            stalled.filter(wait -> wait.nanos() >= minStallNanos).ifPresent(outages::add);
        }
        outages.removeIf(outage -> outage.nanos() < MIN_OUTAGE_NANOS);
        return outages;
    }

    /** From the first invocation to the last completion of the requests that were served, or of the others. */
    private static Optional<Period> span(List<Request> requests, boolean areServed, Period stretch) {
        return requests.stream()
                .filter(request -> request.isServed() == areServed)
                .map(request -> new Period(
                        Math.max(request.startNanos(), stretch.fromNanos()),
                        Math.min(request.endNanos(), stretch.toNanos())))
                .reduce(Period::joinedWith);
    }

    private static long medianLatencyNanos(List<Request> served) {
        return served.stream()
                .mapToLong(request -> request.endNanos() - request.startNanos())
                .sorted()
                .skip(Math.max(0, served.size() - 1) / 2)
                .findFirst()
                .orElse(0);
    }
}
