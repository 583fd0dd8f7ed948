package dev.glomers.bench.process.tracer;

import dev.glomers.bench.sim.Seconds;
import dev.glomers.checkers.text.Sentences;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/** How much CPU time the processes of nodes took in virtual time, where computing takes no time. */
public final class NodeCpu {
    private long totalNanos;
    private long busiestNanos;

    /** Adds a life of a node: its CPU time in all, and in its busiest second. */
    void add(long nanos, long inBusiestSecond) {
        totalNanos += nanos;
        busiestNanos = Math.max(busiestNanos, inBusiestSecond);
    }

    /** The CPU time of all nodes; 0 if none was a process in virtual time. */
    public double totalSeconds() {
        return totalNanos / 1e9;
    }

    /** The CPU time that one node took in its busiest second, after its start. */
    public double busiestSecond() {
        return busiestNanos / 1e9;
    }

    /** What is wrong with a node whose start needed more CPU time than it has for {@code init}, without a subject. */
    public static Sentences slowStart(Duration cpuTime, Duration limit) {
        return Sentences.withHint(
                "needed " + Seconds.shown(cpuTime.toNanos())
                        + " of CPU time to start, but init must be answered within "
                        + Seconds.shown(limit.toNanos())
                        + ". Computing takes no virtual time, but on the real clock, the test is likely to crash",
                "compile the node before the test, and answer init before any long computation");
    }

    /** A warning if this was more than one CPU can give, see {@link #busiestSecond}. */
    public static Optional<String> warning(double busiestSecond) {
        return busiestSecond <= 1
                ? Optional.empty()
                : Optional.of(String.format(
                        Locale.ROOT,
                        "In its busiest second, a node needed %.1f s of CPU time. On the real clock it could be late:"
                                + " try --clock real.",
                        busiestSecond));
    }
}
