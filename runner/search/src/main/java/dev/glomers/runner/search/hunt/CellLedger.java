package dev.glomers.runner.search.hunt;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.nemesis.coverage.InjectionCounts;
import dev.glomers.bench.nemesis.coverage.PointLedger;
import dev.glomers.runner.archive.InjectionFile;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Carries the points that the tests of one cell have struck to its later tests. A test learns from the first two thirds of
 * the tests before it, and waits for these. So what it learns does not depend on timing or on the number of jobs, and yet
 * more and more tests can run at once. Tests are numbered from 0 within their shard. Thread-safe.
 */
final class CellLedger {
    private final BitSet ended = new BitSet();
    private final NavigableMap<Integer, List<PointLedger.Entry>> injectionsByTest = new TreeMap<>();

    /** The faults, and the combinations of a point and a fault, that this session has archived. */
    private final Set<List<String>> listed = new HashSet<>();

    /** The injections of the first {@link #summedTests} tests. */
    private PointLedger sum = PointLedger.EMPTY;

    private int summedTests;

    /** Notes that a test has ended or is left out. Only the first call for a test counts. */
    synchronized void add(int test, List<InjectionFile.Count> counts) {
        if (ended.get(test)) {
            return;
        }
        for (InjectionFile.Count count : counts) {
            Optional<Fault> fault = Fault.of(count.fault());
            if (count.struck() > 0 && fault.isPresent()) {
                injectionsByTest
                        .computeIfAbsent(test, first -> new ArrayList<>())
                        .add(new PointLedger.Entry(count.point(), count.group(), fault.get(), 0, count.struck()));
            }
        }
        ended.set(test);
        notifyAll();
    }

    static int testsKnownTo(int test) {
        return (int) (2L * test / 3);
    }

    /** What this test may know. Each earlier test must be {@linkplain #add added} at some time, however the hunt ends. */
    synchronized InjectionCounts awaitFor(int test) throws InterruptedException {
        int known = testsKnownTo(test);
        while (ended.nextClearBit(0) < known) {
            wait();
        }
        if (known < summedTests) {
            // A later test has asked first.
            return between(0, known).injections();
        }
        sum = sum.plus(between(summedTests, known));
        summedTests = known;
        return sum.injections();
    }

    private PointLedger between(int first, int end) {
        return new PointLedger(injectionsByTest.subMap(first, end).values().stream()
                .flatMap(List::stream)
                .toList());
    }

    /** Leaves out the faults that never struck, and that the archive has from another test. */
    synchronized InjectionFile.Row toArchive(InjectionFile.Row row) {
        Map<String, Long> faults = new TreeMap<>(row.faults());
        faults.entrySet().removeIf(fault -> !listed.add(List.of(fault.getKey())) && fault.getValue() == 0);
        return new InjectionFile.Row(row.cell(), row.seed(), faults, toArchive(row.points()), row.causes());
    }

    /** Leaves out what a test has only passed, if the archive has it from another test. */
    synchronized List<InjectionFile.Count> toArchive(List<InjectionFile.Count> counts) {
        List<InjectionFile.Count> kept = new ArrayList<>();
        for (InjectionFile.Count count : counts) {
            if (listed.add(List.of(count.point(), count.fault())) || count.struck() > 0) {
                kept.add(count);
            }
        }
        return kept;
    }
}
