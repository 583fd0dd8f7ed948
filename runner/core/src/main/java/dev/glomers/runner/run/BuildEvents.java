package dev.glomers.runner.run;

import dev.glomers.runner.archive.ArchiveException;
import dev.glomers.runner.programs.build.BuildOwner;
import dev.glomers.runner.programs.project.BuildFailedException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Turns the progress of one node's build into the events of a run. */
record BuildEvents(String node, String remark, Path log, StopSwitch stopSwitch, Consumer<RunEvent> events)
        implements BuildOwner {
    @Override
    public void began(String description) {
        events.accept(new RunEvent.BuildBegan(node, description + (remark.isEmpty() ? "" : "," + remark)));
    }

    @Override
    public void warn(String warning) {
        events.accept(new RunEvent.BuildSkipped(node, warning));
    }

    @Override
    public void ended(Duration took, Optional<BuildFailedException> failure, boolean isPartial) {
        events.accept(new RunEvent.BuildEnded(
                node,
                failure.isEmpty(),
                took.toMillis() / 1000.0,
                failure.map(BuildFailedException::explanation).orElse(""),
                log.toString(),
                failure.map(BuildFailedException::output).orElse(List.of()),
                isPartial));
    }

    @Override
    public boolean await(Process process, Duration limit) throws InterruptedException {
        return stopSwitch.get(() -> process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS));
    }

    @Override
    public void stop() {
        stopSwitch.stop();
    }

    @Override
    public String describe(Duration limit) {
        return Timing.show(limit) + " (build-timeout: sets the limit)";
    }

    @Override
    public RuntimeException logNotWritten(IOException cause) {
        return ArchiveException.notWritten(log, cause);
    }
}
