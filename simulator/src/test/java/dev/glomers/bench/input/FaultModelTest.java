package dev.glomers.bench.input;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.sim.FaultModel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FaultModelTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({
        "'', V1",
        "--date 2023-11-14T22:13:20Z, V1",
        "--date 2027-12-14T22:13:20Z, V2",
        "--date 2027-12-14T22:13:20Z --fault-model 1, V1",
        "--date 2023-11-14T22:13:20Z --fault-model 2, V2"
    })
    void aSavedTestKeepsItsModelInEveryFormAndAtAnotherDate(String flags, FaultModel model) throws IOException {
        Path original = scenario(flags);
        PreparedTest test = read(original, Map.of());
        Path copy = directory.resolve("copy.txt");
        ScenarioFile.write(copy, test.plan(), test.scenario().orElseThrow());
        StoredPlan.write(test, directory);

        assertEquals(model, test.plan().faultModel());
        assertTrue(Files.readString(copy).contains("--fault-model " + model.label()));
        for (Path file : List.of(original, copy, directory.resolve("plan.json"))) {
            assertEquals(
                    model,
                    read(file, Map.of(TestOption.DATE, "2030-01-01")).plan().faultModel(),
                    file::toString);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "bench 1.3.0, --seed 1, V1",
        "bench 1.4.0, --seed 1, V2",
        "bench 1.4.0, --date 2023-11-14T22:13:20Z, V1",
        "bench 1.4.0, --fault-model 3, V3",
        "bench 1.5.0, --seed 1, V3",
        "bench 1.5.0, --fault-model 4, V4"
    })
    void aRecordWithoutAPlanKeepsTheModelOfItsRelease(String harness, String flags, FaultModel model) {
        List<String> argv = List.of(("test -w echo --bin /bin/cat --clock virtual " + flags).split(" ", -1));

        assertEquals(
                model,
                SavedTests.fromRecord(argv, harness, directory, new TestDraft())
                        .plan()
                        .faultModel());
    }

    @ParameterizedTest
    @CsvSource({"'#: written-by 1.5.0', V3", "'#: bug lost-element', V3", "'# By a user', V6"})
    void aScenarioOfAJavaProtocolKeepsTheModelThatEarlierReleasesDidNotState(String comment, FaultModel model)
            throws IOException {
        Path file = Files.writeString(directory.resolve("saved.txt"), "test -w echo --program echo\n" + comment + "\n");
        PreparedTest test = read(file, Map.of());
        Path copy = directory.resolve("copy.txt");
        ScenarioFile.write(copy, test.plan(), test.scenario().orElseThrow());
        TestPlan fresh = SavedTests.fromCommandLine(List.of("test", "-w", "echo", "--program", "echo"), directory)
                .plan();

        assertEquals(model, test.plan().faultModel());
        assertEquals(model, read(copy, Map.of()).plan().faultModel());
        assertEquals(model, ScenarioDate.applyTo(fresh, Scenario.read(file)).faultModel());
        assertEquals(
                FaultModel.V4,
                read(file, Map.of(TestOption.FAULT_MODEL, "4")).plan().faultModel());
    }

    @Test
    void aRecordOrAPlanOfAJavaProtocolWithoutAModelHasTheThird() throws IOException {
        List<String> argv = List.of("test", "-w", "echo", "--program", "echo", "--seed", "1");
        StoredPlan.write(SavedTests.fromCommandLine(argv, directory), directory);
        Path plan = directory.resolve("plan.json");
        assertEquals(FaultModel.LATEST, read(plan, Map.of()).plan().faultModel());
        Files.writeString(plan, Files.readString(plan).replaceAll("\"fault-model\": *\"[^\"]*\",", ""));

        assertEquals(FaultModel.V3, read(plan, Map.of()).plan().faultModel());
        assertEquals(
                FaultModel.V3,
                SavedTests.fromRecord(argv, "bench 1.3.0", directory, new TestDraft())
                        .plan()
                        .faultModel());
    }

    @Test
    void aNewerModelAsksForAnUpgrade() throws IOException {
        StoredPlan.write(read(scenario(""), Map.of()), directory);
        Path plan = directory.resolve("plan.json");
        Files.writeString(plan, Files.readString(plan).replace("\"fault-model\": \"1\"", "\"fault-model\": 99"));

        for (Path file : List.of(plan, scenario("--fault-model 99"))) {
            String message = assertThrows(InvalidTestException.class, () -> read(file, Map.of()))
                    .toString();
            assertTrue(message.contains("only a newer release has this fault model"), message);
        }
    }

    private Path scenario(String flags) throws IOException {
        return Files.writeString(
                directory.resolve("saved.txt"),
                "test -w echo --bin /bin/cat --clock virtual " + flags + "\n#: bug lost-element\n");
    }

    private PreparedTest read(Path file, Map<TestOption, String> overrides) {
        return SavedTests.read(file, directory, new TestDraft().values(overrides));
    }
}
