package dev.glomers.bench.process.races;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.random.RandomGenerator;

/** The sites of one program, from which preemptions are drawn. */
final class Sites {
    /** A survey does not see every pass, so a third of the preemptions skip up to this many times the known hits. */
    private static final int UNSEEN_HITS_FACTOR = 16;

    private static final int MAX_SKIP = 400;
    private static final int MAX_ORDER = 9999;

    private final Map<String, Site> byLocation = new LinkedHashMap<>();

    /** The locations that the current round has not tried. Drawing without replacement misses no site for long. */
    private final List<String> untried = new ArrayList<>();

    void add(Site site) {
        if (byLocation.put(site.location(), site) == null) {
            untried.addAll(tickets(site));
        }
    }

    /** Programs have few locks, and most races are next to one of them. */
    private static List<String> tickets(Site site) {
        return Collections.nCopies(site.kind() == Site.Kind.ATOMIC ? 2 : 1, site.location());
    }

    boolean isEmpty() {
        return byLocation.isEmpty();
    }

    Preemption draw(RandomGenerator random, long millis) {
        if (untried.isEmpty()) {
            byLocation.values().forEach(site -> untried.addAll(tickets(site)));
        }
        Collections.swap(untried, random.nextInt(untried.size()), untried.size() - 1);
        Site site = Objects.requireNonNull(byLocation.get(untried.remove(untried.size() - 1)));
        int skip = random.nextInt(3) > 0
                ? random.nextInt(site.hits())
                : (int) StrictMath.pow(site.hits() * UNSEEN_HITS_FACTOR, random.nextDouble());
        return new Preemption(site.location(), millis, Math.min(skip, MAX_SKIP), 1 + random.nextInt(MAX_ORDER));
    }
}
