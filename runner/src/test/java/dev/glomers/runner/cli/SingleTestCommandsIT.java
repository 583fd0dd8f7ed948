package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.checkers.history.History;
import dev.glomers.checkers.history.HistoryFile;
import dev.glomers.runner.archive.Archive;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** {@code glomers test}, {@code shrink}, {@code replay} and {@code check}, from the command line to the exit code. */
final class SingleTestCommandsIT {
    private static final String SHORT = " --node-count 1 --time-limit 2s";
    /** The program unique-ids answers every echo with an error. */
    private static final String FAILING = "echo --program unique-ids" + SHORT;

    private static final String EXPERIMENT = """
        question: Does it echo?
        workload: echo
        options: {node-count: 1, time-limit: 2, rate: 100}
        cases:
          - {name: right, node: echo}
          - {name: wrong, node: unique-ids}
          - {name: busy, node: echo, expectations: {ops: "< 3"}}
        """;

    private static final String STALE_READ = """
        {:process 0, :type :invoke, :f :write, :value 1}
        {:process 0, :type :ok, :f :write, :value 1}
        {:process 0, :type :invoke, :f :write, :value 2}
        {:process 0, :type :ok, :f :write, :value 2}
        {:process 1, :type :invoke, :f :read, :value nil}
        {:process 1, :type :ok, :f :read, :value 1}
        """;

    @TempDir
    private Path directory;

    /** In the line, {@code @} stands for the temporary directory, and {@code LATEST} for the newest store. */
    private Printed glomers(int exitCode, String line) {
        String whole = line.replace("LATEST", "@/results/tests/store/latest").replace("@", directory.toString());
        List<String> words = new ArrayList<>(List.of(whole.split(" ", -1)));
        words.addAll(1, List.of("--results", directory.resolve("results").toString()));
        Printed printed = Printed.by(words);
        assertEquals(exitCode, printed.exitCode(), printed::toString);
        return printed;
    }

    private JsonNode json(int exitCode, String line) {
        return new JsonMapper()
                .readTree(glomers(exitCode, line.replaceFirst(" ", " --format json "))
                        .out());
    }

    private void write(String name, String text) throws IOException {
        Files.writeString(directory.resolve(name), text);
    }

    private static History history(JsonNode test) throws IOException {
        return HistoryFile.read(Path.of(test.get("store").asString(), "history.edn"));
    }

    private Path onlyRun() {
        return Archive.open(directory.resolve("results")).runs().get(0);
    }

    @Test
    void aWorkloadNeedsNoExperimentAndHasTheSeedZero() {
        JsonNode test = json(0, "test echo --program echo" + SHORT);

        assertEquals("valid", test.get("verdict").asString());
        assertEquals(0, test.get("seed").asLong());
        assertTrue(Path.of(test.get("store").asString()).startsWith(directory.resolve("results/tests")));
    }

    @Test
    void aFailureIsExplainedWithoutEdnAndItsHintShrinksIt() {
        String screen = glomers(1, "test " + FAILING).out();
        assertFalse(screen.contains(":valid?"), screen);
        assertTrue(glomers(1, "test --format edn " + FAILING).out().contains(":valid? false"));
        Matcher hint = Pattern.compile("glomers (shrink \\S+)").matcher(screen);
        assertTrue(hint.find(), screen);

        JsonNode shrunk = json(0, hint.group(1) + " --budget 60s --scenario-out @/small.txt");

        assertEquals(1, shrunk.get("ops").asInt());
        assertTrue(json(1, "replay @/small.txt").get("reproduced").isNull());
        assertEquals(
                "invalid",
                json(1, "replay @/small.txt --all-orders --scenario-out @/order.txt")
                        .get("verdict")
                        .asString());
        glomers(1, "replay @/order.txt");
        glomers(0, "replay @/small.txt --program echo --all-orders --late 50ms");
    }

    @Test
    void aReplayComparesItselfWithTheStoredTestThoughItMovesTheLinkToIt() {
        glomers(1, "test " + FAILING);

        assertTrue(json(1, "replay LATEST").get("reproduced").asBoolean());
        assertFalse(json(0, "replay LATEST --program echo").get("reproduced").asBoolean());
        assertFalse(json(0, "replay LATEST --seed 9").get("reproduced").asBoolean());
    }

    @Test
    void aTestThatDoesNotFailLeavesNothingToShrink() {
        glomers(4, "shrink echo --program echo --scenario-out @/small.txt" + SHORT);

        assertFalse(Files.exists(directory.resolve("small.txt")));
    }

    @Test
    void aFaultThatNeverHitsGivesNoVerdict() {
        JsonNode test = json(4, "test echo --program echo --nemesis partition" + SHORT);

        assertEquals("unknown", test.get("verdict").asString());
    }

    @Test
    @Tag("short")
    void aCellIsTheSameTestInARunAndAloneAndFromTheArchive() throws IOException {
        write("x.yaml", EXPERIMENT);
        glomers(1, "run @/x.yaml --seed 5");
        Path cell = Archive.cellFolder(onlyRun(), "right");
        Path packed = cell.resolve("store/history.edn.gz");
        assertTrue(Files.exists(packed));

        assertEquals(
                HistoryFile.read(packed).ops(),
                history(json(0, "test @/x.yaml --cell right --seed 5")).ops());
        assertNotEquals(
                HistoryFile.read(packed).ops(),
                history(json(0, "test @/x.yaml --cell right")).ops());
        assertTrue(json(0, "replay " + cell).get("reproduced").asBoolean());
        assertTrue(json(1, "replay @/x.yaml --only wr*").get("reproduced").asBoolean());
        glomers(0, "check " + cell);
        glomers(1, "check " + onlyRun() + " --cell wrong");
        glomers(2, "replay @/x.yaml");

        glomers(0, "clean --stores --yes " + onlyRun());
        assertTrue(json(0, "replay " + cell).get("reproduced").asBoolean());
        glomers(2, "check " + cell);
    }

    @Test
    void aMissedLimitFailsTheTestAndCanBeShrunk() throws IOException {
        write("x.yaml", EXPERIMENT);

        assertEquals(
                "valid", json(1, "test @/x.yaml --cell busy").get("verdict").asString());
        assertEquals(
                3,
                json(0, "shrink @/x.yaml --cell busy --rate 10 --scenario-out @/s.txt")
                        .get("ops")
                        .asInt());
        String screen =
                glomers(0, "shrink @/x.yaml --cell busy --scenario-out @/s.txt").out();
        assertTrue(screen.contains("The limit is meant for the whole test"), screen);
    }

    @Test
    void aFailureOfAHuntReplaysFromItsRecordAndFromItsScenario() throws IOException {
        write("x.yaml", EXPERIMENT);
        glomers(1, "hunt @/x.yaml --cell wrong --seeds 1");
        Path hunt = Archive.open(directory.resolve("results")).hunts().get(0);

        for (String name : List.of("", "/finds/wrong,seed=1", "/finds/wrong,seed=1.txt")) {
            assertTrue(json(1, "replay " + hunt + name).get("reproduced").asBoolean(), name);
        }
    }

    @Test
    void aNodeIsBuiltAndGetsItsEnvironment() throws IOException {
        needs(Need.VIRTUAL_TIME);
        write("node.sh", "#!/bin/sh\necho \"greeting $GREETING\" >&2\nexit 7\n");
        write("x.yaml", """
            question: Does it start?
            workload: echo
            options: {node-count: 1}
            node: {command: ./node, build: cp node.sh node && chmod +x node, env: {GREETING: hello}}
            """);

        JsonNode test = json(1, "test @/x.yaml");

        assertEquals("crashed", test.get("verdict").asString());
        assertTrue(test.get("findings").toString().contains("greeting hello"), test::toString);
    }

    @Test
    void aHistoryIsCheckedAndAGuessThatDecidesGivesNoVerdict() throws IOException {
        write("stale.edn", STALE_READ);
        write("right.edn", STALE_READ.replace(":read, :value 1", ":read, :value 2"));

        assertFalse(json(1, "check @/stale.edn").get("anomalies").isEmpty());
        assertFalse(glomers(1, "check @/stale.edn --out @/found").out().contains(":valid?"));
        assertTrue(Files.exists(directory.resolve("found/results.edn")));
        glomers(0, "check @/right.edn --checker linearizable --model cas-register");
        write(
                "open.edn",
                "{:process 1, :type :invoke, :f :read, :value nil}\n{:process 1, :type :ok, :f :read, :value 7}\n"
                        + STALE_READ.replace(":read, :value 1", ":read, :value 2"));
        glomers(4, "check @/open.edn");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "test echo --no-such-flag | --no-such-flag",
                "test echo | echo",
                "test ecoh --program echo | ecoh",
                "test echo --binary /bin/cat | --binary",
                "test echo --program ecoh | --program",
                "test echo --program echo surplus | surplus",
                "test echo --program echo --nemesis partion | --nemesis",
                "test echo --program echo --time-limit 1500ms | --time-limit",
                "test echo --program echo --scenario-out @/no/such.txt | --scenario-out",
                "test gossip-glomers | gossip-glomers",
                "shrink echo --program echo --budget soon | --budget",
                "shrink echo --program echo --fails 3/2 | --fails",
                "replay @/none.txt | @/none.txt",
                "replay echo --program echo | echo",
                "replay @/none.txt --late 1s | --late",
                "check @/none.edn | @/none.edn",
                "check @/none.edn --checker nothing | --checker"
            })
    void aWrongCommandLineHasTheExitCodeTwoAndNamesItsMistake(String line, String mistake) {
        String error = glomers(2, line).err();

        assertTrue(error.startsWith(mistake.replace("@", directory.toString()) + ": "), error);
    }

    @ParameterizedTest
    @CsvSource({
        "test, question: Does it hold?",
        "shrink, question: Does it hold?",
        "shrink, '#: bug wrong-echo\ntest -w echo'"
    })
    void aScenarioReplacesNeitherAnExperimentNorARegressionTest(String command, String text) throws IOException {
        Path file = Files.writeString(directory.resolve("mine.txt"), text);

        String error = glomers(2, command + " echo --program unique-ids --scenario-out @/mine.txt")
                .err();

        assertTrue(error.startsWith("--scenario-out: "), error);
        assertEquals(text, Files.readString(file));
    }

    @Test
    void thePictureOfAScenarioReplacesNoPageOfTheUser() throws IOException {
        Path page = Files.writeString(directory.resolve("index.html"), "<p>Mine</p>");

        glomers(2, "shrink echo --program unique-ids --scenario-out @/index.txt");

        assertEquals("<p>Mine</p>", Files.readString(page));
    }
}
