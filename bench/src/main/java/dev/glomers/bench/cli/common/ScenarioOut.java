package dev.glomers.bench.cli.common;

import dev.glomers.bench.hunt.shrink.ScenarioRun;
import dev.glomers.bench.input.InvalidTestException;
import dev.glomers.bench.input.ScenarioFile;
import dev.glomers.bench.input.WrittenBy;
import dev.glomers.bench.picture.PictureFile;
import dev.glomers.bench.regression.RegressionFile;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.scenario.ScenarioException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Keeps {@code --scenario-out}, and its default, from replacing a file of the user. */
public final class ScenarioOut {

    private ScenarioOut() {}

    /**
     * Returns the file if it is new, empty, or holds a scenario by Glomers that is not a regression test.
     *
     * @throws InvalidTestException otherwise
     */
    public static Path checked(Path file) {
        checkScenario(file);
        for (PictureFile kind : PictureFile.values()) {
            checkPicture(ScenarioRun.pictureOf(file, kind.ending()), kind);
        }
        return file;
    }

    private static void checkScenario(Path file) {
        // /dev/stdout may lead to a log that has other text.
        if (!Files.isRegularFile(file)
                || file.startsWith("/dev")
                || file.toFile().length() == 0) {
            return;
        }
        Scenario scenario;
        boolean isRegressionTest;
        try {
            scenario = ScenarioFile.read(file.toString(), Path.of(""));
            isRegressionTest = RegressionFile.read(file).isPresent();
        } catch (InvalidTestException | ScenarioException | IOException e) {
            throw refusal(file, "is not a scenario");
        }
        if (isRegressionTest) {
            throw refusal(file, "is a regression test");
        }
        if (!WrittenBy.isGenerated(ScenarioFile.textOf(scenario))) {
            throw refusal(file, "is a scenario that Glomers has not written");
        }
    }

    /** Refuses to shrink a scenario into its own file, which the user may have written. The default file is ours. */
    public static void checkIsNotInput(Path file, Optional<Scenario> input, Path directory) throws IOException {
        Optional<Path> source =
                input.map(scenario -> directory.resolve(scenario.name())).filter(Files::isRegularFile);
        if (source.isPresent()
                && Files.exists(file)
                && Files.isSameFile(file, source.get())
                && !file.endsWith(ShrinkFlags.DEFAULT_FILE)) {
            throw new InvalidTestException("--scenario-out: found " + file
                    + ", which is the scenario to shrink and would be overwritten; name another file");
        }
    }

    /** A scenario is drawn beside its file. Only an earlier picture may be replaced there. */
    private static void checkPicture(Path picture, PictureFile kind) {
        if (!Files.isRegularFile(picture) || picture.toFile().length() == 0) {
            return;
        }
        try {
            if (!kind.recognizes(picture)) {
                throw refusal(picture, "has the name of the scenario's picture");
            }
        } catch (IOException e) {
            throw refusal(picture, "cannot be read");
        }
    }

    private static InvalidTestException refusal(Path file, String what) {
        return new InvalidTestException("--scenario-out: found " + file + ", which " + what
                + " and would be overwritten; name another file, or delete this one");
    }
}
