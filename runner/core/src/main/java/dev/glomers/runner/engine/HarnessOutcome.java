package dev.glomers.runner.engine;

import dev.glomers.bench.cli.screen.Abort;
import dev.glomers.bench.cli.screen.ExitCodes;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.session.output.FinishedTest;
import dev.glomers.bench.session.output.UnfinishedTest;
import dev.glomers.bench.support.store.Store;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * What an {@link Engine} returns for a test. The bench in this JVM hands over typed values. A harness in another
 * process leaves an exit code and a store, which the caller has to read.
 */
public sealed interface HarnessOutcome {
    /** The directory with results.edn, history.edn and so on. Files may be missing. */
    default Optional<Path> store() {
        return Optional.empty();
    }

    /** The plan as the bench in this JVM has run it, if that is known. */
    default Optional<TestPlan> plan() {
        return Optional.empty();
    }

    /** The exit code that {@code maelstrom test} has for this outcome. Empty if the harness did not end by itself. */
    default OptionalInt harnessExitCode() {
        return OptionalInt.empty();
    }

    /** The bench in this JVM ran the test to its end. That includes a test in which a node crashed. */
    record Completed(FinishedTest test) implements HarnessOutcome {
        @Override
        public Optional<TestPlan> plan() {
            return Optional.of(test.plan());
        }

        public TestResult result() {
            return test.result();
        }

        @Override
        public Optional<Path> store() {
            return test.store().map(Store::directory);
        }

        @Override
        public OptionalInt harnessExitCode() {
            return OptionalInt.of(ExitCodes.of(test.result()));
        }
    }

    /**
     * The bench in this JVM refused the test, or could not go on.
     *
     * @param test empty if the test had not begun
     */
    record Aborted(Abort cause, Optional<UnfinishedTest> test) implements HarnessOutcome {
        @Override
        public Optional<Path> store() {
            return test.map(unfinished -> unfinished.store().directory());
        }

        @Override
        public OptionalInt harnessExitCode() {
            return OptionalInt.of(cause.exitCode());
        }
    }

    /** A harness in another process has exited. */
    record Ended(int exitCode, Optional<Path> store) implements HarnessOutcome {
        @Override
        public OptionalInt harnessExitCode() {
            return OptionalInt.of(exitCode);
        }
    }

    /**
     * The test was stopped at its time limit.
     *
     * @param lastSeen what it was doing: {@code node n0 had not answered for 60 s}. Empty if that is unknown
     * @param test present if the test had begun on the bench in this JVM
     */
    record TimedOut(Optional<Path> store, Optional<String> lastSeen, Optional<UnfinishedTest> test)
            implements HarnessOutcome {
        /** For a harness in another process. */
        public TimedOut(Optional<Path> store, Optional<String> lastSeen) {
            this(store, lastSeen, Optional.empty());
        }

        @Override
        public Optional<TestPlan> plan() {
            return test.map(UnfinishedTest::plan);
        }
    }

    /**
     * The harness or a node was killed because memory was short.
     *
     * @param what what happened, and a fix
     */
    record OutOfMemory(String what, Optional<Path> store) implements HarnessOutcome {}

    /**
     * The engine could not run the test.
     *
     * @param isForGood whether the engine cannot run other tests either
     */
    record Failed(String reason, boolean isForGood) implements HarnessOutcome {
        public Failed(String reason) {
            this(reason, false);
        }
    }
}
