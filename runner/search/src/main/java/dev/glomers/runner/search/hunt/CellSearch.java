package dev.glomers.runner.search.hunt;

import dev.glomers.bench.explain.Signature;
import dev.glomers.bench.hunt.Hunt;
import dev.glomers.bench.hunt.Obligations;
import dev.glomers.bench.hunt.OwedShapes;
import dev.glomers.bench.hunt.Sweeps;
import dev.glomers.bench.input.PreparedTest;
import dev.glomers.checkers.Obligation;
import dev.glomers.checkers.Observation;
import dev.glomers.runner.archive.CauseEvidence;
import dev.glomers.runner.archive.HuntManifest;
import dev.glomers.runner.archive.InjectionFile;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.search.hunt.HuntRun.HuntPart;
import dev.glomers.runner.search.hunt.HuntRun.Limits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * The search in one cell: what its tests have shown so far, and what follows from that for later ones. Thread-safe, since each
 * of its parts has a lock of its own, under which it calls nothing else of the hunt.
 */
final class CellSearch {
    private final Cell cell;
    private final String method;
    private final long firstSeed;
    private final HuntPart part;
    private final boolean seeksCauses;
    private final boolean maySweep;
    private final OpenItems openItems;
    private final CellLedger ledger = new CellLedger();
    private final CellCauses causes = new CellCauses();

    /** The seeds of earlier sessions, counted from the first seed. They are set before any test begins. */
    private final BitSet earlierSeeds = new BitSet();

    /** Whether a test of this session has shown that the starts of the nodes are expensive. */
    private volatile boolean doSweepsPayOff;

    /** A test, and the causes of earlier failures that it avoids. */
    record Assignment(HuntTest test, Avoidance avoidance) {}

    CellSearch(Cell cell, String method, Limits limits, HuntPart part) {
        this.cell = cell;
        this.method = method;
        this.firstSeed = limits.firstSeed();
        this.part = part;
        PreparedTest test = cell.test(firstSeed);
        this.seeksCauses = !method.equals(HuntManifest.SEEDS) && test.plan().canAvoidFaults();
        this.maySweep = Hunt.SWARM.equals(Hunt.byName().get(method)) && Sweeps.suit(test.plan());
        List<Obligation> owed = new ArrayList<>(HuntObservations.obligationsOf(cell, test));
        List<Obligation> shapes = OwedShapes.of(test.plan());
        // A single seed repeats one test, which need not have each shape.
        if (!shapes.isEmpty() && limits.seeds() > 1 && HuntTest.hasEpisodes(cell, method)) {
            owed.addAll(shapes);
        }
        this.openItems = new OpenItems(owed, part, open -> Obligations.batches(test.plan(), open));
    }

    Cell cell() {
        return cell;
    }

    OpenItems openItems() {
        return openItems;
    }

    CellLedger ledger() {
        return ledger;
    }

    boolean seeksCauses() {
        return seeksCauses;
    }

    void resume(BitSet seeds) {
        earlierSeeds.or(seeds);
    }

    boolean hasRun(long seed) {
        long offset = seed - firstSeed;
        return offset >= 0 && offset <= Integer.MAX_VALUE && earlierSeeds.get((int) offset);
    }

    /** Waits for the earlier tests from which this one learns, so the caller must hold no lock. */
    Assignment awaitAssignment(long seed) throws InterruptedException {
        int number = numberOf(seed);
        HuntTest drawn = HuntTest.of(cell, seed, method).aimedAt(openItems.awaitFor(number));
        HuntTest informed = drawn.learns() ? drawn.knowing(ledger.awaitFor(number)) : drawn;
        // Only a test that learns has waited for the earlier ones, which measure the cost of a start.
        if (drawn.learns() && awaitIsSweepDue(number)) {
            HuntTest sweep = HuntTest.sweep(cell, seed);
            // A sweep would only repeat a failure that partitions are known to cause.
            if (awaitAvoidance(sweep, number).equals(Avoidance.NONE)) {
                return new Assignment(sweep, Avoidance.NONE);
            }
        }
        Avoidance avoidance = awaitAvoidance(drawn, number);
        return new Assignment(informed.avoiding(avoidance.patterns()), avoidance);
    }

    private boolean awaitIsSweepDue(int number) throws InterruptedException {
        return maySweep
                && doSweepsPayOff
                && Sweeps.isDue(number)
                && openItems.awaitIsCoveredBy(CellLedger.testsKnownTo(number));
    }

    private Avoidance awaitAvoidance(HuntTest planned, int number) throws InterruptedException {
        return planned.mayAvoid()
                ? causes.awaitFor(number)
                        .forTest(number, planned.test().plan().faults().kinds())
                : Avoidance.NONE;
    }

    void noteStartCost(Duration cpuTime) {
        if (Sweeps.payOff(cpuTime)) {
            doSweepsPayOff = true;
        }
    }

    /** Whether the search for the cause of this failure may begin with this test. */
    boolean mayBeFirst(long seed, Signature failure) {
        return causes.mayBeFirst(numberOf(seed), failure.toString());
    }

    void addInjections(long seed, List<InjectionFile.Count> points) {
        ledger.add(numberOf(seed), points);
    }

    void addCauses(long seed, CauseEvidence evidence) {
        causes.add(numberOf(seed), evidence);
    }

    void addObservations(long seed, List<Observation> observations) {
        openItems.add(numberOf(seed), observations);
    }

    /** Keeps later tests from waiting for one that was left out or cut off. What the test has already added stays. */
    void release(long seed) {
        addCauses(seed, CauseEvidence.NONE);
        addInjections(seed, List.of());
        addObservations(seed, List.of());
    }

    /** The position of a seed among those of this part, from 0. */
    private int numberOf(long seed) {
        return (int) ((seed - firstSeed) / part.count());
    }
}
