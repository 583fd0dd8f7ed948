package dev.glomers.runner.experiment;

import dev.glomers.bench.input.system.CommandReader;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.scenario.ScenarioException;
import dev.glomers.bench.support.yaml.Yaml;
import dev.glomers.checkers.text.Secrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Collectors;

/** The scenario that all cells of a case play. Its name is the file's path from the experiment's directory. */
record CaseScenario(Yaml.Scalar name, Path file, Scenario scenario) {
    static final String KEY = "scenario";
    private static final String EXPECTED = ExperimentKeys.expected(KEY);

    static Optional<CaseScenario> read(Path directory, Yaml value) {
        Optional<Yaml.Scalar> name = value.asValue(EXPECTED);
        if (name.isEmpty()) {
            return Optional.empty();
        }
        Optional<Path> file = CommandReader.path(directory, name.get().text()).filter(Files::isRegularFile);
        if (file.isEmpty()) {
            return value.refuse(value.describe() + ", which is not a file in the experiment's directory", EXPECTED, "");
        }
        try {
            Scenario scenario = Scenario.read(name.get().text(), file.get());
            return Optional.of(new CaseScenario(name.get(), file.get(), scenario));
        } catch (ScenarioException | IOException e) {
            return value.refuse("a scenario that cannot be read: " + e.getMessage(), EXPECTED, "");
        }
    }

    /** Reports each axis of a matrix that has no effect, or contradicts the file. */
    void refuse(Matrix matrix) {
        boolean hasEvents = !scenario.events().isEmpty();
        for (Matrix.Axis axis : matrix.axes()) {
            Optional<TestOption> option = TestOption.of(axis.parameter());
            if (option.filter(it -> hasEvents && it.isOfScenario() || isMarked("--" + it.label()))
                    .isPresent()) {
                String found = "several values of an option that " + name.text() + " sets";
                String fix = "remove it from the matrix, or from the scenario";
                axis.position().refuse(found, "parameters that the scenario does not set", fix);
            }
        }
    }

    private boolean isMarked(String flag) {
        return scenario.flags().stream().anyMatch(word -> word.equals(flag) || word.startsWith(flag + "="));
    }

    /** The file's text as a comment, which the archive keeps with the experiment. */
    String comment() {
        return comment("The scenario " + name.text(), scenario.text());
    }

    /** The text of another file, to be added to that of an experiment. */
    static String comment(String title, String text) {
        return "\n# " + title + ":\n"
                + Secrets.mask(text).lines().map(line -> "# " + line + "\n").collect(Collectors.joining());
    }
}
