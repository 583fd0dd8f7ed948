package dev.glomers.bench.simulation;

import dev.glomers.bench.explain.Explanation;
import dev.glomers.bench.input.BenchHints;
import dev.glomers.bench.input.ScenarioFile;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.session.Status;
import dev.glomers.bench.sim.NetworkStats;
import dev.glomers.checkers.Anomaly;
import dev.glomers.checkers.Validity;
import dev.glomers.checkers.Verdict;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.text.Warning;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The result of a simulation: either the checkers have {@link Judged} its history, or a node has {@link Crashed}. Its
 * {@code toString} describes the result in sentences, and says how to reproduce it. To do so, it replays a failure once,
 * as {@link #isReproducible} does. A failed assertion does the same, so your supplier is asked for new protocols.
 *
 * <p>An exception that escapes from a protocol's handler, timer task or callback makes the run invalid.
 */
public sealed interface Outcome {
    /** The test that ran. {@link Simulation#of(TestPlan)} sets it up again. */
    TestPlan plan();

    /** The operations and faults; empty if the nodes could not be set up. */
    History history();

    /** The last events, the oldest first: operations in Jepsen's columns, and lines from the nodes' logs. */
    List<String> lastEvents();

    /** The checkers' verdict, which can be valid although the run is not. After a crash, it is unknown. */
    Verdict verdict();

    /** How the run ended. {@code glomers test} reports the same status for the same test. */
    default Status status() {
        return ((BaseOutcome) this).result.status();
    }

    /** Why the run is not valid, in sentences, the most important reason first. Empty for a valid run. */
    default List<String> explanations() {
        return ((BaseOutcome) this)
                .result.explanations().stream().map(Explanation::fullText).toList();
    }

    /** Valid if the {@link #status} is, invalid if the checkers found an anomaly, and unknown otherwise. */
    default Validity validity() {
        if (isValid()) {
            return Validity.VALID;
        }
        return anomalies().isEmpty() ? Validity.UNKNOWN : Validity.INVALID;
    }

    /** Whether the run is valid. False does not mean that it is invalid: see {@link #status}. */
    default boolean isValid() {
        return status() == Status.VALID;
    }

    /** What the checkers found, the clearest first. There is at least one if the run is invalid, and none otherwise. */
    default List<Anomaly> anomalies() {
        return verdict().anomalies();
    }

    /** Sentences about the nodes and the test that the verdict does not show, such as late responses. */
    List<String> warnings();

    /**
     * Runs the test again at the first call, and returns whether the second run had the same history and ended in the
     * same way. A script does not run again: the scenario that it has produced is replayed. False on the real clock.
     */
    boolean isReproducible();

    /** Throws an {@link AssertionError} if the run is not valid. Otherwise, prints its warnings to stderr. */
    void assertValid();

    /**
     * Throws an {@link AssertionError} unless the checkers found an anomaly. A crash or an unknown result is not
     * enough.
     */
    void assertInvalid();

    /**
     * The scenario that reproduces this run when it is replayed with the same {@link #plan}. If the seed has decided
     * the operations and faults, the test runs once more to record them.
     *
     * @throws IllegalStateException if that is necessary, but the test ran on the wall clock
     */
    Scenario scenario();

    /** Writes the {@link #scenario} to a file for {@link Simulation#scenario(Path)} or {@code glomers replay}. */
    default void saveScenario(Path file) {
        try {
            ScenarioFile.write(file, plan(), scenario());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Calls {@link #shrink(Duration)} with a budget of one minute. */
    default Outcome shrink() {
        return shrink(Duration.ofMinutes(1));
    }

    /**
     * Removes operations, faults, clients and nodes for as long as the test fails in the same way, and returns the
     * smallest failing run that was found. Its {@link #plan} may have fewer nodes and clients than this one.
     *
     * @param budget the wall-clock time after which the search stops. A search that ends earlier is deterministic
     * @throws IllegalStateException if the run has not failed, or does not fail again
     */
    Outcome shrink(Duration budget);

    /**
     * The shell command that reproduces the run. Empty for a protocol in this JVM unless {@link Simulation#command} was
     * called, and for a run that followed a scenario or a script: use {@link #saveScenario} for these.
     */
    default Optional<String> replay() {
        return BenchHints.test(plan());
    }

    /** A run that reached its end, and whose history was checked. */
    final class Judged extends BaseOutcome implements Outcome {
        Judged(RunOrigin origin, TestResult result, List<String> lastEvents) {
            super(origin, result, lastEvents);
        }

        @Override
        public History history() {
            return result.historyOrEmpty();
        }

        @Override
        public List<String> lastEvents() {
            return lastEvents;
        }

        @Override
        public Verdict verdict() {
            return result.verdict().orElseThrow();
        }

        @Override
        public List<String> warnings() {
            return result.warnings().stream().map(Warning::text).toList();
        }

        /** How many messages were sent and received. */
        public NetworkStats networkStats() {
            return result.metrics().messages();
        }
    }

    /** A run that ended early, because a node could not start, exited by itself, or computes without end. */
    final class Crashed extends BaseOutcome implements Outcome {
        Crashed(RunOrigin origin, TestResult result, List<String> lastEvents) {
            super(origin, result, lastEvents);
        }

        /** Which node crashed, and what is known about the cause. */
        public String why() {
            StringBuilder why =
                    new StringBuilder(result.earlyEnd().orElseThrow().fullText());
            result.warnings().stream()
                    .filter(warning -> warning.kind() == Warning.Kind.ISOLATION)
                    .forEach(warning -> why.append('\n').append(warning.text()));
            return why.toString();
        }

        @Override
        public History history() {
            return result.historyOrEmpty();
        }

        @Override
        public List<String> lastEvents() {
            return lastEvents;
        }

        @Override
        public Verdict verdict() {
            return Verdict.unknown(why());
        }

        @Override
        public List<String> warnings() {
            return result.warnings().stream()
                    .filter(warning -> warning.kind() == Warning.Kind.NOTE)
                    .map(Warning::text)
                    .toList();
        }
    }
}
