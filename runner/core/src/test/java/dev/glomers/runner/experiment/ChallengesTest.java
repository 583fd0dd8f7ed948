package dev.glomers.runner.experiment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.programs.choice.Challenge;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ChallengesTest {
    @Test
    void programsAreChosenByTheNamesOfTheBuiltInExperiment() {
        Path experiments = Path.of("../../experiments");
        ExperimentReader.ReadResult read =
                new ExperimentReader(new ExperimentFiles(experiments)).read(experiments.resolve("gossip-glomers.yaml"));
        List<Cell> cells =
                ((ExperimentReader.ReadResult.Accepted) read).experiment().cells();

        assertEquals(Challenge.OF_GOSSIP_GLOMERS, Challenges.of(cells));
        for (Cell cell : cells) {
            Challenge challenge = Challenges.of(cell);
            assertTrue(cell.name().startsWith(challenge.id() + "-" + challenge.title()), cell.name());
        }
    }
}
