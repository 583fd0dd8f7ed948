package dev.glomers.bench.serial;

import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.support.Seed;
import dev.glomers.checkers.Obligation;
import dev.glomers.checkers.serial.Pair;
import dev.glomers.checkers.serial.Side;

/** A pair that a test tries, and the obligation that this serves. */
record Task(Pair pair, Depth depth, Obligation obligation) {
    /** The request A. */
    String request() {
        return pair.request(Side.A);
    }

    Task late() {
        return new Task(pair.late(), depth, obligation);
    }

    Seed seed(TestPlan plan) {
        return new Seed(plan.seed()).fork("pair " + pair);
    }
}
