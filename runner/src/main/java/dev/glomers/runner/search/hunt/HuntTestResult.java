package dev.glomers.runner.search.hunt;

import dev.glomers.bench.input.StoredPlan;
import dev.glomers.bench.nemesis.FaultEffects;
import dev.glomers.bench.session.AssertionCoverage;
import dev.glomers.runner.archive.HuntFailure;
import dev.glomers.runner.archive.NodeStorage;
import dev.glomers.runner.run.WatchedTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.SortedMap;
import org.apache.commons.io.file.PathUtils;

/**
 * The result of one test of a hunt.
 *
 * @param conditions the options that differ from the cell's
 * @param find the failure; empty if the test passed
 */
public record HuntTestResult(
        SortedMap<String, String> conditions, Reached reached, Optional<HuntFailure> find, Output output) {
    /**
     * What happened in the test, of all that has to happen in some test of the hunt.
     *
     * @param hasGrounds whether clients had a chance between the faults
     */
    public record Reached(FaultEffects faults, boolean hasGrounds, AssertionCoverage assertions) {}

    /** The files of the test. They exist until the test's directory is removed. */
    public record Output(WatchedTest test, Path console) {
        /**
         * Keeps the files in a directory. Does nothing if the test left no store.
         *
         * @param isReproducible whether the seed reproduces the test. Then its plan is enough, if its store has one
         */
        void keepIn(Path directory, boolean isReproducible) throws IOException {
            Optional<Path> store = test.outcome().store();
            if (store.isEmpty()) {
                return;
            }
            if (Files.exists(directory)) {
                PathUtils.delete(directory);
            }
            if (isReproducible && Files.exists(store.get().resolve(StoredPlan.FILE))) {
                StoredPlan.copy(store.get(), directory);
                return;
            }
            Files.createDirectories(directory);
            test.keepFiles(console, directory);
            NodeStorage.pack(directory.resolve("store"));
        }
    }
}
