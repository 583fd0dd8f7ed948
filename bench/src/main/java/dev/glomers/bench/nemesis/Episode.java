package dev.glomers.bench.nemesis;

import java.util.function.Consumer;

/** A few faults that belong together. All of them have ended when the episode is over. */
interface Episode {
    boolean isOver();

    /** Waits for the moment of the next step, and only then chooses that step. */
    void awaitStep(Consumer<AimedOp> chosen);
}
