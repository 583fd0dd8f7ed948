package dev.glomers.bench.serial;

import dev.glomers.bench.application.PairRun;
import dev.glomers.bench.support.Enumeration;
import dev.glomers.bench.workload.RoundClient;
import dev.glomers.checkers.Obligation;
import dev.glomers.checkers.serial.Pair;
import dev.glomers.checkers.serial.Side;
import dev.glomers.checkers.text.Plural;
import dev.glomers.checkers.text.Sentences;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * All pairs of a workload, divided among the tests of consecutive seeds. First come those that a hunt owes: each write
 * against itself, and alone with its restart. The others follow, the most promising first.
 */
final class Pairs {
    /** A test takes one pair for so many seconds of its time limit. */
    private static final int SECONDS_PER_PAIR = 7;

    private static final double SECONDS_PER_QUICK_PAIR = 2.5;

    private static final int MAX_NAMED = 5;

    /** How closely two requests are related. Most races are between the closest. */
    private enum Closeness {
        OWED,
        NEAREST,
        SAME_RESOURCE,
        SAME_PARENT,
        DISTANT
    }

    private final RequestGraph graph;
    private final Map<String, List<String>> setUps = new TreeMap<>();
    private final Map<Pair, Closeness> all = new LinkedHashMap<>();
    private final long seed;
    private final List<List<Pair>> firstPass;
    private final List<List<Pair>> laterPass;

    Pairs(RequestGraph graph, long seed, long timeLimitSeconds) {
        this.graph = graph;
        // Hunts count from 1, but a scenario without a seed has 0.
        this.seed = seed == 0 ? 1 : seed;
        // Most rules are about actions on what exists already. Edits and plain creations have fewer.
        List<RoundClient.Outline> writes = graph.writes().stream()
                .sorted(Comparator.comparing((RoundClient.Outline write) -> -write.weight())
                        .thenComparing(this::needsNoResource)
                        .thenComparing(Pairs::addressesItem))
                .toList();
        for (int i = 0; i < writes.size(); i++) {
            RoundClient.Outline write = writes.get(i);
            addOwnPairs(write);
            int rivals = 0;
            for (int j = i - 1; j >= 0; j--) {
                Closeness closeness = closeness(writes.get(j), write).orElse(null);
                if (closeness != null) {
                    // A resource can have dozens of writes, whose pairs must not hold up all other resources.
                    boolean isNearest =
                            closeness == Closeness.SAME_RESOURCE && !areVariants(writes.get(j), write) && rivals++ == 0;
                    all.put(Pair.of(writes.get(j).name(), write.name()), isNearest ? Closeness.NEAREST : closeness);
                }
            }
        }
        this.firstPass = divided((long) (timeLimitSeconds / SECONDS_PER_QUICK_PAIR));
        this.laterPass = divided(timeLimitSeconds / SECONDS_PER_PAIR);
    }

    /** The pairs of each test of a pass. Those that one write owes stay together, since they share its survey. */
    private List<List<Pair>> divided(long pairsPerTest) {
        double count = testsWith(pairsPerTest);
        List<Pair> current = new ArrayList<>();
        List<List<Pair>> tests = new ArrayList<>(List.of(current));
        for (Pair pair : ranked()) {
            if (current.size() >= all.size() / count && (pair.isSingle() || !isOwed(pair))) {
                current = new ArrayList<>();
                tests.add(current);
            }
            current.add(pair);
        }
        return tests.stream().map(this::selfRacesFirst).toList();
    }

    private int testsWith(long pairsPerTest) {
        return (int) Math.max(1, Math.ceil((double) all.size() / Math.max(1, pairsPerTest)));
    }

    /** Most races are those of a write with itself. */
    private List<Pair> selfRacesFirst(List<Pair> pairs) {
        return pairs.stream()
                .sorted(Comparator.comparing(pair -> !obligationOf(pair).isOwed()))
                .toList();
    }

    private void addOwnPairs(RoundClient.Outline write) {
        List<String> twice = List.of(write.name(), write.name());
        all.put(Pair.of(write.name()), Closeness.OWED);
        all.put(new Pair(twice, false, ""), Closeness.OWED);
        if (write.varies()) {
            all.put(
                    new Pair(twice, true, ""),
                    addressesItem(write) && !needsNoResource(write) ? Closeness.SAME_PARENT : Closeness.OWED);
        }
        for (String need : write.needs()) {
            if (!graph.get(need).isRead()
                    && graph.ownSetUpOf(write.name(), need).size()
                            < setUp(write).size()) {
                all.put(new Pair(twice, false, need), isSession(need) ? Closeness.DISTANT : Closeness.SAME_RESOURCE);
            }
            // A read that overlaps with a write can leave the old value in a cache.
            graph.reads().stream()
                    .map(graph::get)
                    .filter(read -> resourceOf(read).equals(need))
                    .min(Comparator.comparing(
                                    (RoundClient.Outline read) -> !read.target().equals(write.target()))
                            .thenComparing(read -> !addressesItem(read)))
                    .ifPresent(read -> all.put(Pair.of(read.name(), write.name()), closenessOfRead(read, write)));
        }
    }

    /** One write for each URL shows whether it has a cache that goes stale. */
    private Closeness closenessOfRead(RoundClient.Outline read, RoundClient.Outline write) {
        if (addressesItem(read) && read.target().equals(write.target())) {
            boolean isFirst = all.entrySet().stream()
                    .noneMatch(each -> each.getValue() == Closeness.NEAREST
                            && each.getKey().requests().contains(read.name()));
            return isFirst ? Closeness.NEAREST : Closeness.SAME_PARENT;
        }
        return isSession(resourceOf(read)) ? Closeness.DISTANT : Closeness.SAME_PARENT;
    }

    /** Whether it only serves the set-up of all writes, as the login of a round's user does. That says little about any of them. */
    private boolean isSession(String request) {
        return graph.get(request).weight() == 0
                && graph.writes().stream().allMatch(write -> setUp(write).contains(request));
    }

    private boolean needsNoResource(RoundClient.Outline write) {
        return write.needs().stream().allMatch(this::isSession);
    }

    static boolean addressesItem(RoundClient.Outline request) {
        return request.target().matches(".*\\*/?");
    }

    private List<String> setUp(RoundClient.Outline request) {
        return setUps.computeIfAbsent(request.name(), name -> graph.setUpOf(List.of(name)));
    }

    /** The last write of a request's set-up, or an empty string. */
    private String resourceOf(RoundClient.Outline request) {
        return setUp(request).stream().filter(name -> !graph.get(name).isRead()).reduce("", (earlier, later) -> later);
    }

    /** Two forms of one creation mostly race as each does with itself. Edits of two fields do not. */
    private static boolean areVariants(RoundClient.Outline one, RoundClient.Outline other) {
        return one.target().equals(other.target()) && !addressesItem(one);
    }

    private Optional<Closeness> closeness(RoundClient.Outline one, RoundClient.Outline other) {
        if (one.target().equals(other.target())
                || one.needs().contains(resourceOf(other)) && other.needs().contains(resourceOf(one))) {
            return Optional.of(Closeness.SAME_RESOURCE);
        }
        if (Collections.disjoint(setUp(one), setUp(other))) {
            return Optional.empty();
        }
        if (setUp(one).stream().filter(setUp(other)::contains).allMatch(this::isSession)) {
            return Optional.of(Closeness.DISTANT);
        }
        boolean isNested =
                setUp(one).contains(resourceOf(other)) || setUp(other).contains(resourceOf(one));
        return Optional.of(isNested ? Closeness.SAME_PARENT : Closeness.DISTANT);
    }

    List<Pair> ranked() {
        return all.keySet().stream()
                .sorted(Comparator.comparing(pair -> all.getOrDefault(pair, Closeness.DISTANT)))
                .toList();
    }

    /** Those of this seed. */
    List<Pair> ofTest() {
        List<List<Pair>> pass = isFirstPass() ? firstPass : laterPass;
        return pass.get(Math.floorMod(seed - 1 - firstPass.size(), pass.size()));
    }

    private boolean isOwed(Pair pair) {
        return all.get(pair) == Closeness.OWED;
    }

    /** The owed pairs with these {@linkplain #shortName names}, of which {@link SerialRun#ALL_WRITES} stands for each write against itself. */
    List<Pair> owed(List<String> names) {
        return selfRacesFirst(ranked().stream()
                .filter(pair -> isOwed(pair))
                .filter(pair ->
                        names.contains(shortName(pair)) || pair.isWithItself() && names.contains(PairRun.ALL_WRITES))
                .toList());
    }

    /** Such as {@code buy} or {@code buy+buy}. */
    static String shortName(Pair pair) {
        return String.join("+", pair.requests());
    }

    /** The writes whose owed pairs each test of the first pass has. */
    List<List<String>> writesByTest() {
        return firstPass.stream()
                .map(test ->
                        test.stream().filter(Pair::isSingle).map(Pair::name).toList())
                .toList();
    }

    Obligation obligationOf(Pair pair) {
        return pair.isWithItself() && isOwed(pair)
                ? new Obligation(Obligation.Kind.SELF_RACE, pair.request(Side.A))
                : new Obligation(Obligation.Kind.PAIR, nameOf(pair));
    }

    /** Whether a hunt from seed 1 meets this test's pairs for the first time. It then tries only the likeliest points. */
    boolean isFirstPass() {
        return seed >= 1 && seed <= firstPass.size();
    }

    /** Names the pairs that a test with these ones leaves to other seeds, if there are any. */
    Optional<String> remark(Set<Pair> tried) {
        List<String> left = ranked().stream()
                .filter(pair -> !tried.contains(pair))
                .map(Pairs::nameOf)
                .toList();
        if (left.isEmpty()) {
            return Optional.empty();
        }
        String cause = "The test did not try %s of the workload's %s pairs: %s"
                .formatted(left.size(), all.size(), Enumeration.some(left, MAX_NAMED));
        return Optional.of(
                Sentences.withHint(cause, "glomers hunt tries all of them in " + Plural.of(firstPass.size(), "test"))
                        .text());
    }

    private static String nameOf(Pair pair) {
        return pair + (pair.isSingle() ? " alone" : "");
    }
}
