package dev.glomers.runner.experiment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.support.yaml.Problem;
import dev.glomers.runner.experiment.ExperimentReader.ReadResult;
import java.nio.file.Path;
import java.util.List;

/** Reads experiments from texts, beside the built-in experiments. */
final class ExperimentTexts {
    private static final ExperimentFiles FILES = new ExperimentFiles(Path.of("../../experiments"));

    private ExperimentTexts() {}

    static Experiment accepted(String yaml) {
        ReadResult result = read(yaml);
        return assertInstanceOf(ReadResult.Accepted.class, result, result::toString)
                .experiment();
    }

    static List<String> ids(String yaml) {
        return accepted(yaml).cells().stream().map(Cell::id).toList();
    }

    /** Asserts that the experiment has exactly one mistake, whose message contains this text. */
    static void assertRejected(String yaml, String message) {
        List<Problem> problems =
                assertInstanceOf(ReadResult.Rejected.class, read(yaml)).problems();
        assertEquals(1, problems.size(), problems::toString);
        assertTrue(problems.get(0).toString().contains(message), problems::toString);
    }

    private static ReadResult read(String yaml) {
        return new ExperimentReader(FILES).read(Path.of("x.yaml"), yaml);
    }
}
