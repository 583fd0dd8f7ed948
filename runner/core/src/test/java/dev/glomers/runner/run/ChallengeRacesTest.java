package dev.glomers.runner.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.experiment.Cell;
import dev.glomers.runner.experiment.Experiment;
import dev.glomers.runner.experiment.ExperimentFiles;
import dev.glomers.runner.experiment.ExperimentReader;
import dev.glomers.runner.experiment.ExperimentReader.ReadResult;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChallengeRacesTest {
    private static final Path BUILT_IN = Path.of("../../experiments");
    private static final String START = "question: Does it race?\nworkload: broadcast\n";
    private static final String CASES =
            START + "node: /bin/cat\ncases: [{name: 3b}, {name: 25-nodes}, {name: small}]\n";

    private static ReadResult read(String yaml) {
        return new ExperimentReader(new ExperimentFiles(BUILT_IN)).read(Path.of("x.yaml"), yaml);
    }

    private static Experiment accepted(String yaml) {
        return assertInstanceOf(ReadResult.Accepted.class, read(yaml)).experiment();
    }

    private static List<String> wanted(String yaml) {
        return ChallengeRaces.wantedCells(accepted(yaml)).stream()
                .map(Cell::name)
                .toList();
    }

    @Test
    void theKeyDecidesWhateverTheNamesAre() {
        assertEquals(List.of("3b", "25-nodes", "small"), wanted(CASES + "race-tests: true"));
        assertEquals(List.of(), wanted(CASES + "race-tests: false"));
    }

    @Test
    void theNameOfAChallengeDoesNotAskForThem() {
        assertEquals(List.of(), wanted(CASES));
    }

    @Test
    void aCopyOfTheChallengesWithoutTheKeyGetsAWarning() {
        String copy = START + "node: /bin/cat\ncases: [{name: 3a}, {name: 3b}]\n";

        assertTrue(accepted(copy).warnings().toString().contains("add race-tests: true"));
        assertEquals(List.of(), accepted(copy + "race-tests: false").warnings());
    }

    @Test
    void aClassTakesTheKeyWithTheCasesUnlessItHasItsOwn() {
        String yaml = "question: Who passes?\ncases: gossip-glomers\nnodes: {student: /bin/cat}\n";

        assertEquals(Optional.of(true), accepted(yaml).raceTests());
        assertEquals(List.of(), wanted(yaml + "race-tests: false"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {CASES + "race-tests: maybe", START + "services: {app: {command: [/bin/cat]}}\nrace-tests: true"})
    void aKeyThatWouldHaveNoEffectIsRefused(String yaml) {
        String problems = assertInstanceOf(ReadResult.Rejected.class, read(yaml))
                .problems()
                .toString();

        assertTrue(problems.contains("race-tests: found"), problems);
    }
}
