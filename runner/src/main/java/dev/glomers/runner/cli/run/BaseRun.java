package dev.glomers.runner.cli.run;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellGroup;
import dev.glomers.runner.archive.Run;
import dev.glomers.runner.archive.RunWriter;
import dev.glomers.runner.run.KnownRuns;
import dev.glomers.runner.run.RunOptions;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The base's side of a gate. It is built and run only if the archive has no run of its commit with all the seeds that are needed. */
final class BaseRun implements UntilDecided.Growing, AutoCloseable {
    private final RunOptions options;
    private final Archive archive;
    private final RunView view;
    private final KnownRuns known;

    private NewRun planned;
    private Optional<Run> archived = Optional.empty();
    private volatile @Nullable OpenRun own;
    private volatile boolean isStopped;

    BaseRun(NewRun planned, RunOptions options, Archive archive, RunView view) {
        this.planned = planned;
        this.options = planned.withRaceTests(options);
        this.archive = archive;
        this.view = view;
        this.known = new KnownRuns(
                archive,
                planned.cells(),
                planned.manifest(archive),
                planned.chosen().engine(),
                this.options);
    }

    /** Finds or makes the results of the planned tests. Returns false if that was cut short. */
    boolean begin() {
        archived = known.find(planned.cells());
        if (archived.isPresent()) {
            return !isStopped;
        }
        RunWriter writer = planned.start(archive, planned.manifest(archive), options, view.outputs());
        OpenRun started = new OpenRun(planned, options, writer, view);
        own = started;
        if (isStopped) {
            started.stop();
        }
        started.begin(planned.cells());
        return started.canGoOn();
    }

    @Override
    public boolean extend(List<CellGroup> groups, int repeats) {
        planned = planned.withRepeats(groups, repeats);
        OpenRun started = own;
        return started == null ? begin() : started.extend(groups, repeats);
    }

    @Override
    public Run run() {
        return archived.orElseGet(() -> Objects.requireNonNull(own).run());
    }

    /** Ends a new run, and lets later gates find it. */
    void finish() {
        OpenRun started = own;
        if (started != null) {
            known.add(started.finish(archive).run(), started.filesOutsideCheckouts());
        }
    }

    void stop() {
        isStopped = true;
        Optional.ofNullable(own).ifPresent(OpenRun::stop);
    }

    @Override
    public void close() {
        Optional.ofNullable(own).ifPresent(OpenRun::close);
    }
}
