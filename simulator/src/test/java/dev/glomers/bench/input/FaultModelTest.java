package dev.glomers.bench.input;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.result.TestResult;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.bench.scenario.ScenarioException;
import dev.glomers.bench.session.Session;
import dev.glomers.bench.sim.FaultModel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FaultModelTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({
        "'', 3",
        "--date 2027-12-14T22:13:20Z, 3",
        "--date 2027-12-14T22:13:20Z --fault-model 1, 1",
        "--date 2023-11-14T22:13:20Z --fault-model 6, 6"
    })
    void aSavedTestKeepsItsModelInEveryFormAndAtAnotherDate(String flags, int model) throws IOException {
        Path original = scenario(flags);
        PreparedTest test = read(original, Map.of());
        Path copy = directory.resolve("copy.txt");
        ScenarioFile.write(copy, test.plan(), test.scenario().orElseThrow());
        StoredPlan.write(test, directory);

        assertEquals(model, test.plan().faultModel().version());
        assertTrue(Files.readString(copy).contains("--fault-model " + model));
        for (Path file : List.of(original, copy, directory.resolve("plan.json"))) {
            assertEquals(
                    model,
                    read(file, Map.of(TestOption.DATE, "2030-01-01"))
                            .plan()
                            .faultModel()
                            .version(),
                    file::toString);
        }
    }

    @ParameterizedTest
    @CsvSource({"bench 1.3.0, --seed 1, 3", "bench 1.5.0, --seed 1, 3", "bench 1.6.0, --fault-model 4, 4"})
    void aRecordWithoutAPlanIsOfAnEarlierModel(String harness, String flags, int model) {
        List<String> argv = List.of(("test -w echo --bin /bin/cat --clock virtual " + flags).split(" ", -1));

        assertEquals(
                model,
                SavedTests.fromRecord(argv, harness, directory, new TestDraft())
                        .plan()
                        .faultModel()
                        .version());
    }

    @ParameterizedTest
    @CsvSource({"'#: written-by 1.5.0', 3", "'#: bug lost-element', 3", "'# By a user', 7"})
    void aScenarioOfAJavaProtocolKeepsTheModelThatEarlierReleasesDidNotState(String comment, int model)
            throws IOException {
        Path file = Files.writeString(directory.resolve("saved.txt"), "test -w echo --program echo\n" + comment + "\n");
        PreparedTest test = read(file, Map.of());
        Path copy = directory.resolve("copy.txt");
        ScenarioFile.write(copy, test.plan(), test.scenario().orElseThrow());
        TestPlan fresh = SavedTests.fromCommandLine(List.of("test", "-w", "echo", "--program", "echo"), directory)
                .plan();

        assertEquals(model, test.plan().faultModel().version());
        assertEquals(model, read(copy, Map.of()).plan().faultModel().version());
        assertEquals(
                model,
                ScenarioDate.applyTo(fresh, Scenario.read(file)).faultModel().version());
        assertEquals(
                4,
                read(file, Map.of(TestOption.FAULT_MODEL, "4"))
                        .plan()
                        .faultModel()
                        .version());
    }

    @Test
    void aRecordOrAPlanOfAJavaProtocolWithoutAModelHasTheThird() throws IOException {
        List<String> argv = List.of("test", "-w", "echo", "--program", "echo", "--seed", "1");
        StoredPlan.write(SavedTests.fromCommandLine(argv, directory), directory);
        Path plan = directory.resolve("plan.json");
        assertEquals(
                FaultModel.LATEST.version(),
                read(plan, Map.of()).plan().faultModel().version());
        Files.writeString(plan, Files.readString(plan).replaceAll("\"fault-model\": *\"[^\"]*\",", ""));
        assertEquals(FaultModel.LATEST, read(plan, Map.of()).plan().faultModel());
        Files.writeString(plan, Files.readString(plan).replace("\"schema\": 3", "\"schema\": 2"));

        assertEquals(3, read(plan, Map.of()).plan().faultModel().version());
        assertEquals(
                3,
                SavedTests.fromRecord(argv, "bench 1.3.0", directory, new TestDraft())
                        .plan()
                        .faultModel()
                        .version());
    }

    @ParameterizedTest
    @CsvSource({"1, true", "6, true", "7, false"})
    void everyModelRunsUnderTodaysRulesAndAnEarlierOneGetsAWarning(String model, boolean isEarlier) {
        List<String> argv = List.of("test -w echo --program echo --time-limit 2 --latency 5 --seed 1".split(" ", -1));
        TestPlan today = SavedTests.fromCommandLine(argv, directory).plan();

        TestResult result = Session.run(today.with(TestOption.FAULT_MODEL, model), Optional.empty());

        assertEquals(
                Session.run(today, Optional.empty()).historyOrEmpty().ops(),
                result.historyOrEmpty().ops());
        assertEquals(isEarlier, result.warnings().toString().contains("saved under an earlier fault model"));
    }

    @Test
    void aNewerModelAsksForAnUpgrade() throws IOException {
        StoredPlan.write(read(scenario(""), Map.of()), directory);
        Path plan = directory.resolve("plan.json");
        Files.writeString(plan, Files.readString(plan).replace("\"fault-model\": \"3\"", "\"fault-model\": 99"));

        for (Path file : List.of(plan, scenario("--fault-model 99"))) {
            String message = assertThrows(InvalidTestException.class, () -> read(file, Map.of()))
                    .toString();
            assertTrue(message.contains("only a newer release has this fault model"), message);
        }
    }

    @Test
    void aScenarioOfTheCurrentFormatIsNotMigrated() throws IOException {
        Path file = scenario("");
        Instant firstDate = Instant.parse("2023-11-14T22:13:20Z");
        assertEquals(firstDate, read(file, Map.of()).plan().date());

        Files.writeString(file, ScenarioFormat.line() + "\r\n", StandardOpenOption.APPEND);
        TestPlan plan = read(file, Map.of()).plan();
        assertEquals(FaultModel.LATEST, plan.faultModel());
        assertNotEquals(firstDate, plan.date());
    }

    @ParameterizedTest
    @CsvSource({"3, Upgrade Glomers", "two, expected a whole number", "0, expected a whole number"})
    void anUnknownFormatIsRefused(String format, String advice) throws IOException {
        Path file = Files.writeString(scenario(""), "#: format " + format + "\n", StandardOpenOption.APPEND);

        String message = assertThrows(ScenarioException.class, () -> read(file, Map.of()))
                .toString();
        assertTrue(message.contains("saved.txt") && message.contains(advice), message);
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
