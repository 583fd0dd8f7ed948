package dev.glomers.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.input.SavedTests;
import dev.glomers.bench.input.ScenarioDate;
import dev.glomers.bench.input.ScenarioFile;
import dev.glomers.bench.plan.StartDate;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes see a date at which their certificates and files work, and a saved test keeps its date. */
class StartDateIT {
    private static final Instant FIRST_DATE = Instant.parse("2023-11-14T22:13:20Z");
    private static final String TEST = "test -w system.yaml --system system.yaml --seed 1";

    @TempDir
    Path directory;

    private void writeSystem(String script) throws IOException {
        Files.writeString(directory.resolve("check.sh"), script);
        Files.writeString(
                directory.resolve("system.yaml"),
                "workload: {client: check}\nservices: {check: {command: [sh, check.sh]}}");
    }

    private void shell(String command) throws IOException, InterruptedException {
        assertEquals(
                0,
                new ProcessBuilder("sh", "-c", command)
                        .directory(directory.toFile())
                        .start()
                        .waitFor());
    }

    private String log(String command) {
        return BenchRun.of(directory, List.of(command.split(" ", -1)))
                .text("node-logs/check.log")
                .strip();
    }

    private TestPlan plan(String command) {
        return SavedTests.fromCommandLine(List.of(command.split(" ", -1)), directory)
                .plan();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 30, 365})
    void aNewCertificateIsValidAndTheUsersFilesAreOlderThanThoseOfTheNode(int days) throws Exception {
        writeSystem(
                "openssl verify -CAfile tls/a.pem tls/a.pem >&2; echo >/tmp/new; [ /tmp/new -nt check.sh ] && echo newer >&2");
        shell(
                "mkdir tls; openssl req -x509 -newkey ed25519 -nodes -keyout tls/key.pem -out tls/a.pem -subj /CN=a -days "
                        + days);

        assertEquals("tls/a.pem: OK\nnewer", log(TEST));
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"JKS", "PKCS12"})
    void aNewKeyStoreIsValid(String type) throws Exception {
        writeSystem("");
        shell(System.getProperty("java.home")
                + "/bin/keytool -genkeypair -keyalg EC -dname CN=a -validity 30 -keystore a.jks"
                + " -storepass example -keypass example -storetype " + type);

        Duration ahead = Duration.between(Instant.now(), plan(TEST).date());
        assertTrue(!ahead.isNegative() && ahead.toDays() < 30, ahead::toString);
    }

    @Test
    void aReplayHasTheDateOfItsPlanOrElseThatOfEarlierReleases() throws Exception {
        writeSystem("date -u +%F >&2");

        assertEquals("2028-02-29", log(TEST + " --date 2028-02-29"));
        assertEquals("2028-02-29", log("test --plan store/latest"));
        Path plan = directory.resolve("store/latest/plan.json");
        String ofSchema2 = Files.readString(plan).replace("\"schema\": 3", "\"schema\": 2");
        Files.writeString(plan, ofSchema2.replaceAll("\"(date|fault-model)\": *\"[^\"]*\",", ""));
        assertEquals("2023-11-14", log("test --plan store/latest"));
    }

    @Test
    void aNewerProgramMovesTheDateButOtherFilesDoNot() throws Exception {
        writeSystem("");
        shell("touch -d 2027-01-01 check.sh; touch -d 2040-01-01 output");
        assertEquals(StartDate.USUAL, plan(TEST).date());

        shell("touch -d 2030-01-01 check.sh");
        assertEquals(Instant.parse("2030-12-14T22:13:20Z"), plan(TEST).date());
    }

    @ParameterizedTest
    @ValueSource(strings = {TEST, "test -w echo --bin /bin/cat"})
    void aScenarioKeepsItsDate(String command) throws IOException {
        writeSystem("");
        Path file = directory.resolve("scenario.txt");
        TestPlan plan = plan(command);
        ScenarioFile.write(file, plan, new Scenario("", List.of(), OptionalLong.of(1), List.of(), List.of()));

        assertEquals(plan.date(), SavedTests.load(file, directory).plan().date());
        assertEquals(
                plan.date(),
                ScenarioDate.applyTo(plan(command + " --date 2040-01-01"), Scenario.read(file))
                        .date());

        // A user's own scenario runs like any new test.
        Files.writeString(file, command + "\n");
        assertEquals(plan.date(), plan("test --scenario scenario.txt").date());
        assertEquals(
                plan.date(), ScenarioDate.applyTo(plan, Scenario.read(file)).date());

        Files.writeString(file, command + "\n#: bug lost-element\n");
        assertEquals(FIRST_DATE, plan("test --scenario scenario.txt").date());

        Files.writeString(file, command + "\n\n# Events: time in ms, who, what.\n");
        assertEquals(FIRST_DATE, SavedTests.load(file, directory).plan().date());
        assertEquals(FIRST_DATE, ScenarioDate.applyTo(plan, Scenario.read(file)).date());
        assertEquals(
                plan.date(), plan("test --scenario scenario.txt --date auto").date());
    }
}
