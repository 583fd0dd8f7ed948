package dev.glomers.runner.cli.single;

import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.input.SavedStores;
import dev.glomers.bench.input.SavedTests;
import dev.glomers.bench.input.TestDraft;
import dev.glomers.bench.input.UnshrunkTest;
import dev.glomers.bench.input.WrittenBy;
import dev.glomers.bench.regression.OldFailure;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.runner.archive.CellStatus;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Finds out where a stored test has come from.
 *
 * @param path the file or the directory from which the test was loaded
 */
record StoredFailure(Path path, LoadedTest loaded) {
    /** A scenario with more events and rules has not been shrunk. */
    static final int MAX_LINES = 40;

    static boolean isSmall(Scenario scenario) {
        return !scenario.events().isEmpty()
                && scenario.events().size() + scenario.messages().size() <= MAX_LINES;
    }

    /** The test from which the scenario was shrunk. A hunt of any version keeps its plan beside the scenario. */
    Optional<UnshrunkTest> unshrunk() {
        PreparedTest test = loaded.test();
        if (test.scenario().isEmpty()) {
            return Optional.empty();
        }
        return UnshrunkTest.of(test.plan(), test.scenario())
                .or(() -> directoryInHunt()
                        .filter(directory -> SavedStores.findPlan(directory).isPresent())
                        .map(directory -> SavedTests.read(directory, Path.of("").toAbsolutePath(), new TestDraft()))
                        .flatMap(whole -> UnshrunkTest.of(whole.plan(), whole.scenario())));
    }

    /** Present if the test has failed, and this build is not known to have stored it. */
    Optional<OldFailure> ofAnotherVersion() {
        if (writer() != WrittenBy.ANOTHER_BUILD || !hasFailed()) {
            return Optional.empty();
        }
        return Optional.of(
                new OldFailure(loaded.earlier().map(EarlierResult::failure).orElse(""), unshrunk()));
    }

    private Optional<Path> directoryInHunt() {
        return ArchivedTests.failureFile(path).map(ArchivedTests::directoryOfFailure);
    }

    private WrittenBy writer() {
        if (loaded.earlier().isEmpty()) {
            return loaded.test().scenario().map(WrittenBy::ofScenario).orElse(WrittenBy.USER);
        }
        Path directory = directoryInHunt().orElse(Files.isDirectory(path) ? path : path.resolveSibling(""));
        return WrittenBy.ofStore(directory).orElse(WrittenBy.ANOTHER_BUILD);
    }

    /** A scenario alone does not say how it ended, but only failures are shrunk. A recording has a rule for each message. */
    private boolean hasFailed() {
        if (loaded.earlier().isPresent()) {
            return loaded.earlier()
                    .get()
                    .status()
                    .filter(List.of(CellStatus.INVALID, CellStatus.CRASHED, CellStatus.HUNG)::contains)
                    .isPresent();
        }
        Scenario scenario = loaded.test().scenario().orElseThrow();
        return isSmall(scenario)
                || scenario.messages().size() < scenario.events().size()
                || unshrunk().isPresent();
    }
}
