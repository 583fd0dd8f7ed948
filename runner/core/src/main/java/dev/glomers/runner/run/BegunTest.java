package dev.glomers.runner.run;

import dev.glomers.bench.process.cache.UsedFiles;
import dev.glomers.runner.run.identity.Recorder;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/**
 * A test of a run that has begun, with what its nodes have used so far in all its tries and searches.
 *
 * @param start this time is compared with those of files, so it cannot come from the run's clock
 */
record BegunTest(Recorder recorder, UsedFiles used, Instant start) {
    BegunTest(Recorder recorder) {
        this(recorder, new UsedFiles(), Instant.now());
    }

    /** @param run the directory in which the test has its own files */
    Recorder.Inputs inputs(Path run) {
        return recorder.inputs(used, start, Optional.of(run));
    }
}
