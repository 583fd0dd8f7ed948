package dev.glomers.runner.search.hunt;

import dev.glomers.bench.hunt.Control;
import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.process.TestThreads;
import dev.glomers.runner.archive.ControlRecord;
import dev.glomers.runner.archive.HuntRecord;
import dev.glomers.runner.engine.Engine;
import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.run.CellTask;
import dev.glomers.runner.run.Timing;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs a {@link Control} on a thread of its own, so that no error and no endless loop in it can affect a hunt. */
public final class ControlRun {
    /** A control may take as long as its hunt, and at least this long, unless the experiment's timeout is shorter. */
    private static final Duration MIN_LIMIT = Duration.ofMinutes(3);

    private volatile @Nullable FutureTask<Control.Result> running;
    private volatile boolean isStopped;

    /** The cells that claim to survive crashes, and whose disks this engine can simulate. */
    public static List<Cell> candidates(List<Cell> cells, Engine engine) {
        return cells.stream()
                .filter(cell -> engine.isBench() && CellTask.isVirtual(cell, engine))
                .filter(cell -> !HuntTest.mustFail(cell))
                .filter(cell -> hasRandomCrashes(cell.test(1)))
                .toList();
    }

    private static boolean hasRandomCrashes(PreparedTest test) {
        return test.scenario().isEmpty() && Control.appliesTo(test.plan());
    }

    /** Runs the control of the first candidate among those with the fewest known failures. */
    public ControlRecord after(HuntRecord hunt, List<Cell> candidates, Engine engine) {
        Duration allowed = Collections.max(List.of(MIN_LIMIT, Duration.ofMillis(hunt.spentMs())));
        Cell cell = Collections.min(
                candidates, Comparator.comparingInt(each -> knownIn(hunt, each).size()));
        return run(
                cell,
                hunt.manifest().run().seed(),
                knownIn(hunt, cell),
                Collections.min(List.of(allowed, Timing.limit(cell, engine))));
    }

    /** All failures of a hunt that has passed are known. */
    private static List<String> knownIn(HuntRecord hunt, Cell cell) {
        return hunt.finds().stream()
                .filter(find -> find.cell().equals(cell.id()))
                .flatMap(find -> find.signatures().stream())
                .toList();
    }

    /** @param known the signatures of the failures that the cell has without any loss */
    public ControlRecord run(Cell cell, long seed, List<String> known, Duration limit) {
        Control.Result result = within(
                limit,
                () -> new Control(cell.test(seed).onThisMachine().plan(), failure -> known.contains(failure.toString()))
                        .run());
        return new ControlRecord(
                cell.id(), ControlRecord.Outcome.valueOf(result.outcome().name()), result.detail());
    }

    Control.Result within(Duration limit, Supplier<Control.Result> control) {
        FutureTask<Control.Result> task = new FutureTask<>(control::get);
        Thread thread = new Thread(task, "control");
        thread.setDaemon(true);
        running = task;
        if (isStopped) {
            task.cancel(false);
        }
        thread.start();
        try {
            return task.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            return Control.Result.undecided("the self-test did not end within " + Timing.show(limit));
        } catch (ExecutionException e) {
            return Control.Result.undecided("the simulator failed ("
                    + String.valueOf(e.getCause()).lines().findFirst().orElse("") + ")");
        } catch (InterruptedException | CancellationException e) {
            // The hunt still has to write its report, which an interrupted thread could not do.
            isStopped = true;
            return Control.Result.undecided("the self-test was interrupted");
        } finally {
            TestThreads.stop(thread);
        }
    }

    /** Ends the running control and all later ones. Another thread may call this. */
    public void stop() {
        isStopped = true;
        Optional.ofNullable(running).ifPresent(task -> task.cancel(false));
    }
}
