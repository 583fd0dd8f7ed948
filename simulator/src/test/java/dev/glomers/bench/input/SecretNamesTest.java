package dev.glomers.bench.input;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.checkers.text.Secrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecretNamesTest {
    @TempDir
    Path directory;

    @AfterEach
    void forget() {
        Secrets.clear();
    }

    @Test
    void scenariosAndPlansReferToTheExperimentForTheVariablesOfANode() throws IOException {
        Path experiment = Files.writeString(directory.resolve("e.yaml"), "node: {env: {A: plum-$NODE}}\n");
        Path scenario = Files.writeString(
                directory.resolve("s.txt"), "test -w echo --bin /bin/cat --env A=plum-$NODE --values-from ./e.yaml\n");
        PreparedTest test = read(scenario);
        ScenarioFile.write(scenario, test.plan(), test.scenario().orElseThrow());
        StoredPlan.write(test, directory);

        List<Path> files = List.of(scenario, directory.resolve("plan.json"));
        for (Path file : files) {
            assertFalse(Files.readString(file).contains("plum"), file::toString);
            assertEquals(test.plan().roles(), read(file).plan().roles());
        }
        Files.writeString(experiment, "node: {env: {A: pear}}\n");
        assertEquals(
                List.of("The value of node.env.A has changed since the test ran." + StoredSecrets.USES_NEW_VALUE),
                SavedTests.shrunkFrom(files.get(1), read(scenario), new TestDraft())
                        .notes());
        Files.delete(experiment);
        files.forEach(file -> assertThrows(InvalidTestException.class, () -> read(file)));
    }

    @Test
    void aPlanKeepsTheSettingsOfItsServicesWhenTheirFileIsEditedAndReadAgain() throws IOException {
        String system = "services: {app: {command: [/bin/cat], env: {A: %s}}}\n";
        Path experiment = Files.writeString(directory.resolve("e.yaml"), system.formatted("plum"));
        Path scenario = Files.writeString(directory.resolve("s.txt"), "test -w echo --system ./e.yaml\n");
        PreparedTest first = read(scenario);
        Files.writeString(experiment, system.formatted("pear"));
        read(scenario);
        Path plan = directory.resolve("plan.json");

        StoredPlan.write(first, directory);

        assertFalse(Files.readString(plan).contains("plum"));
        PreparedTest replay = read(plan);
        assertTrue(replay.notes().toString().contains("app.env.A has changed"), replay.notes()::toString);
        StoredPlan.write(replay, directory);
        assertFalse(Files.readString(plan).contains("pear"));
        assertEquals(List.of(), read(plan).notes());
    }

    /** Reads a test as a new process does. */
    private PreparedTest read(Path file) {
        Secrets.clear();
        return SavedTests.read(file, directory, new TestDraft());
    }
}
