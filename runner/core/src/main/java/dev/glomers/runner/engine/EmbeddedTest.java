package dev.glomers.runner.engine;

import dev.glomers.bench.cli.screen.Abort;
import dev.glomers.bench.cli.screen.ConsoleOutput;
import dev.glomers.bench.cli.screen.TestScreen;
import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.input.lookup.WorkloadLoader;
import dev.glomers.bench.plan.TestPlan.Clock;
import dev.glomers.bench.process.TestThreads;
import dev.glomers.bench.process.cache.UsedFiles;
import dev.glomers.bench.process.tracer.TracerFailure;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.session.output.StoreDetail;
import dev.glomers.bench.session.output.UnfinishedTest;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One test on the bench in this JVM. It runs on a thread of its own, which is interrupted at the test's time limit. */
final class EmbeddedTest {
    private static final Duration BETWEEN_REPORTS = Duration.ofSeconds(1);

    private final Supplier<PreparedTest> planned;
    private final StoreDetail detail;
    private final Attempt attempt;
    private volatile @Nullable TestScreen screen;
    private volatile long endNanos;
    private volatile boolean isStopped;

    /** @param planned is called on the test's thread, and may refuse the test with an exception */
    EmbeddedTest(Supplier<PreparedTest> planned, StoreDetail detail, Attempt attempt) {
        this.planned = planned;
        this.detail = detail;
        this.attempt = attempt;
    }

    HarnessOutcome run() throws InterruptedException {
        HarnessOutcome outcome = runWithinLimit();
        attempt.used().ifPresent(files -> {
            Tracer.collect(usedFilesList(), files, Optional::of);
            outcome.plan().stream()
                    .flatMap(plan -> WorkloadLoader.jarsOfCheckers(plan.workload()).stream())
                    .forEach(jar -> files.add(jar, UsedFiles.Use.READ));
            // The test may have left virtual time after a first attempt.
            if (outcome.plan().filter(plan -> plan.clock() == Clock.REAL).isPresent()) {
                files.noteGap();
            }
        });
        return outcome;
    }

    private Path usedFilesList() {
        return attempt.directory().toAbsolutePath().resolve("used-files");
    }

    private HarnessOutcome runWithinLimit() throws InterruptedException {
        FutureTask<HarnessOutcome> test = new FutureTask<>(this::runOnThisThread);
        Thread thread = new Thread(test, "bench " + attempt.label());
        thread.setDaemon(true);
        startTimeLimit();
        thread.start();
        try {
            await(thread);
            if (!thread.isAlive()) {
                return test.get();
            }
        } catch (InterruptedException e) {
            stop(thread);
            throw e;
        } catch (ExecutionException e) {
            Throwable cause = e.getCause();
            return new HarnessOutcome.Failed(
                    cause instanceof TracerFailure
                            ? String.valueOf(cause.getMessage())
                            : "the simulator failed: " + cause);
        }
        Optional<String> silentNode = TestThreads.busyNode(thread)
                .map(busy -> "node " + busy.node() + " had not answered for " + busy.seconds() + " s");
        stop(thread);
        return new HarnessOutcome.TimedOut(attempt.store(), silentNode, unfinished());
    }

    /** Waits until the test has ended or its time is up, and meanwhile reports how far it has come. */
    private void await(Thread thread) throws InterruptedException {
        while (thread.isAlive() && System.nanoTime() - endNanos < 0) {
            TimeUnit.NANOSECONDS.timedJoin(thread, Math.min(BETWEEN_REPORTS.toNanos(), endNanos - System.nanoTime()));
            if (thread.isAlive()) {
                Optional.ofNullable(screen).flatMap(TestScreen::status).ifPresent(attempt.onStatus());
            }
        }
    }

    private HarnessOutcome runOnThisThread() throws IOException, InterruptedException {
        OutputStream console;
        try {
            console = Files.newOutputStream(attempt.console());
        } catch (IOException e) {
            return new HarnessOutcome.Failed(attempt.console() + " can't be written: " + e);
        }
        try (PrintStream file = new PrintStream(console, false, StandardCharsets.UTF_8)) {
            return runOn(new ConsoleOutput(file));
        }
    }

    private HarnessOutcome runOn(ConsoleOutput out) throws IOException, InterruptedException {
        Path directory = attempt.directory().toAbsolutePath();
        TestScreen own = new TestScreen(directory, detail, out);
        attempt.used().ifPresent(files -> own.listUsedFilesIn(usedFilesList()));
        screen = own;
        try {
            PreparedTest test = attempt.recordsSyscalls() ? planned.get().withSyscallRecords() : planned.get();
            return new HarnessOutcome.Completed(
                    attempt.search().isPresent()
                            ? own.runForFailure(
                                    test,
                                    this::hasPassed,
                                    attempt.search().get().mustWindDown(),
                                    attempt.search().get().observer())
                            : own.run(test));
        } catch (IOException | InterruptedException | RuntimeException | Error e) {
            Optional<Abort> abort = Abort.of(e, directory);
            if (abort.isEmpty()) {
                throw e;
            }
            out.println(abort.get().message());
            return new HarnessOutcome.Aborted(abort.get(), unfinished());
        } finally {
            out.flush();
        }
    }

    private void startTimeLimit() {
        endNanos = System.nanoTime() + attempt.limit().toNanos();
    }

    /** Judges the first run of a search's test. One whose nodes we have killed shows nothing, and needs no second run. */
    private boolean hasPassed(TestResult first) {
        startTimeLimit();
        return isStopped || attempt.search().orElseThrow().hasPassed().test(first);
    }

    private Optional<UnfinishedTest> unfinished() {
        return Optional.ofNullable(screen).flatMap(TestScreen::unfinished);
    }

    private void stop(Thread thread) {
        isStopped = true;
        TestThreads.stop(thread);
    }
}
