package dev.glomers.bench.input;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.plan.FaultPlan;
import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.Readiness;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.plan.Stop;
import dev.glomers.bench.plan.Supervision;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.plan.TestPlan.Clock;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.wire.Json;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Plans that are written to stores and scenario files, and loaded again. No test runs here. */
final class SavedTestsTest {
    private static final String WORKLOAD = """
            workload:
              mocks:
                payments:
                  charge: {http: POST /charges, value: $body.order}
              requests:
                buy: {value: $unique, http: POST /orders, send: {id: $value}}
              check: {once: {request: buy, effects: charge}}
            """;
    private static final Scenario SCENARIO = Scenario.read("buy.txt", "seed 7\n10 client 0 buy 1\n");

    private Path root;
    private Path project;
    private Path store;

    @BeforeEach
    void createProject(@TempDir Path temporary) throws IOException {
        root = temporary.toRealPath();
        project = Files.createDirectories(root.resolve("shop"));
        Files.createDirectory(project.resolve(".git"));
        Files.createFile(project.resolve("app.py"));
        Files.writeString(project.resolve("orders.yaml"), WORKLOAD);
        store = Files.createDirectories(project.resolve("store/orders/1"));
    }

    /** A database and two applications. It uses the real clock, which every machine has. */
    private TestPlan plan(Path in) {
        Launch database = Launch.process(Path.of("/usr/bin/redis-server"), List.of(in + "/redis.conf"))
                .withNamedIn(root);
        Launch application = Launch.process(in.resolve("app.py"), List.of("$ADDRESS", "a \"b\"\u00a0c"))
                .withDirectory(in)
                .withVariable("PYTHONPATH", in + "/lib")
                .withNamedIn(root);
        return TestPlan.builder(WorkloadFiles.find("orders.yaml", in))
                .role(Role.backing("db", 1, database, new Readiness.OpenPort(6379, Duration.ofSeconds(3))))
                .role(Role.serving(
                        "app", 2, application, new Readiness.HttpRequest(80, "GET /up", Duration.ofMillis(1500))))
                .options(Map.of(
                        TestOption.NEMESIS, "kill,partition", TestOption.LATENCY, "5", TestOption.STRICT, "false"))
                .concurrency(4)
                .seed(7)
                .clock(Clock.REAL)
                .build();
    }

    /** Workloads contain functions, so they are compared by their files and definitions. */
    private static void assertSamePlan(TestPlan expected, TestPlan found) {
        assertEquals(expected.workload().flag(), found.workload().flag());
        assertEquals(expected.workload().definition(), found.workload().definition());
        assertEquals(expected, found.toBuilder().workload(expected.workload()).build());
    }

    private void save() throws IOException {
        StoredPlan.write(PreparedTest.of(plan(project)).withScenario(SCENARIO), store);
    }

    @Test
    void aStoreHasTheWholePlanAfterItsProjectHasMoved() throws IOException {
        save();
        Path moved = Files.move(project, root.resolve("elsewhere"));
        PreparedTest loaded = SavedTests.load(Path.of("elsewhere/store/orders/1"), root);
        assertSamePlan(plan(moved), loaded.plan());
        assertEquals(SCENARIO.text(), loaded.scenario().orElseThrow().text());
        assertEquals(List.of(), loaded.notes());
    }

    @Test
    void aScenarioWithSeveralRolesHasNoPathOfItsMachine() throws IOException {
        ScenarioFile.write(project.resolve("tests/buy.txt"), plan(project), SCENARIO);
        assertFalse(Files.readString(project.resolve("tests/buy.txt")).contains(root.toString()));
        Path moved = Files.move(project, root.resolve("elsewhere"));
        PreparedTest loaded = SavedTests.load(moved.resolve("tests/buy.txt"), root);
        // The scenario's own lines replace the random faults.
        assertSamePlan(plan(moved).withFaults(FaultPlan.NONE), loaded.plan());
    }

    @Test
    void aStoreThatIsMovedIntoAnArchiveAndPackedStillFindsItsFiles() throws IOException {
        save();
        Path archived =
                Files.createDirectories(project.resolve("results/run/cells/a")).resolve("store");
        StoredPlan.moved(Files.move(store, archived));
        for (String name : List.of("plan.json", "scenario.txt")) {
            try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(archived.resolve(name + ".gz")))) {
                Files.copy(archived.resolve(name), out);
            }
            Files.delete(archived.resolve(name));
        }
        Path moved = Files.move(project, root.resolve("elsewhere"));
        PreparedTest loaded = SavedTests.load(moved.resolve("results/run/cells/a"), root);
        assertSamePlan(plan(moved), loaded.plan());
        assertEquals(List.of(), loaded.notes());
    }

    @Test
    void aPlanThatIsKeptWithoutItsStoreIsComplete() throws IOException {
        save();
        StoredPlan.copy(store, project.resolve("results/hunt/finds/a,seed=7"));
        Path moved = Files.move(project, root.resolve("elsewhere"));
        PreparedTest loaded = SavedTests.load(moved.resolve("results/hunt/finds/a,seed=7"), root);
        assertSamePlan(plan(moved), loaded.plan());
        assertEquals(SCENARIO.text(), loaded.scenario().orElseThrow().text());
        assertEquals(List.of(), loaded.notes());
    }

    @Test
    void aStoreThatLeftItsProjectFindsItWhereItWasWritten() throws IOException {
        save();
        PreparedTest loaded = SavedTests.load(Files.move(store, root.resolve("attachment")), root);
        assertSamePlan(plan(project), loaded.plan());
        assertEquals(1, loaded.notes().size());
    }

    @Test
    void aWorkloadThatHasChangedRunsAsItWasAndTravelsWithTheScenario() throws IOException {
        save();
        Files.writeString(project.resolve("orders.yaml"), WORKLOAD.replace("/orders", "/v2/orders"));
        PreparedTest loaded = SavedTests.load(store, root);
        assertEquals(Optional.of(WORKLOAD), loaded.plan().workload().definition());
        assertEquals(1, loaded.notes().size());

        ScenarioFile.write(project.resolve("buy.txt"), loaded.plan(), SCENARIO);
        assertEquals(
                Optional.of(WORKLOAD),
                SavedTests.load(project.resolve("buy.txt"), root)
                        .plan()
                        .workload()
                        .definition());
    }

    @Test
    void overridesChangeOnlyTheRoleThatServesClients() throws IOException {
        save();
        TestDraft overrides = new TestDraft()
                .node(new NodeChoice.Executable(Path.of("/bin/cat")))
                .values(Map.of(TestOption.NODE_COUNT, "3"))
                .seed(8);
        TestPlan plan = SavedTests.load(store, root, overrides).plan();
        assertEquals(plan(project).roles().get(0), plan.roles().get(0));
        assertEquals(List.of("n1", "n2", "n3"), plan.clients().nodes());
        assertEquals(
                Launch.process(Path.of("/bin/cat"), List.of()).withNamedIn(root),
                plan.roleOf("n3").launch());
        assertEquals(8, plan.seed());
    }

    @Test
    void thePlanDoesNotRecordTheInheritedEnvironment() throws IOException {
        save();
        JsonNode roles =
                Json.parse(Files.readString(store.resolve("plan.json"))).path("roles");
        assertEquals("{}", Json.text(roles.path(0).path("launch").path("environment")));
        assertEquals(
                Set.of("PYTHONPATH"),
                Set.copyOf(roles.path(1).path("launch").path("environment").propertyNames()));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '\'',
            value = {
                "\"schema\": 3 | \"schema\": 4, \"future\": 1 | schema 4",
                "\"schema\": 3, | '' | \"schema\"",
                "\"roles\": [ | \"roles\": [[ | damaged",
                "\"seed\": 7 | \"sead\": 7 | sead:",
                "\"port\": 6379 | \"port\": \"6379\" | roles[0].readiness.port:",
                "\"port\": 6379 | \"port\": 70000 | roles[0].readiness: A port is",
                "\"port\": 6379, | '' | roles[0].readiness.port: expected",
                "\"type\": \"port\" | \"type\": \"tcp\" | roles[0].readiness.type: expected one of init, port",
                "\"never\" | \"no\" | roles[0].launch.restart: expected one of never, on-failure, always",
                "\"directory\" | \"directroy\" | did you mean directory?",
                "\"latency\": \"5\" | \"latency\": \"soon\" | settings.latency:",
                "\"n2\" | \"../n2\" | roles[1].nodes[1]:",
                "\"n2\" | \"n0\" | roles[1].nodes[1]:",
                "\"$ADDRESS\" | 5 | roles[1].launch.arguments[0]:",
                "\"servesClients\": true | \"servesClients\": false | roles:",
                "\"scenario.txt\" | \"gone.txt\" | gone.txt"
            })
    void anErrorInAPlanNamesItsPlace(String right, String wrong, String location) throws IOException {
        save();
        Path file = store.resolve("plan.json");
        Files.writeString(file, Files.readString(file).replace(right, wrong));
        String message = String.valueOf(assertThrows(InvalidTestException.class, () -> SavedTests.load(store, root))
                .getMessage());
        assertTrue(message.contains(store.toString()) && message.contains(location), message);
    }

    @Test
    void aServiceInAnImageKeepsWhatSchema1SavedInVariables() throws IOException {
        Files.writeString(store.resolve("plan.json"), """
                {"schema": 1, "workload": {"name": "g-set"}, "protocol": {"type": "messages"}, "roles": [
                  {"name": "db", "nodes": ["db"], "servesClients": false,
                   "launch": {"type": "image", "image": "db:1", "digest": "sha256:%s", "command": ["serve"],
                     "volumes": [{"target": "/data", "name": "data"}, {"target": "/etc/db", "source": "/etc", "readOnly": true}],
                     "environment": {"A": "1", "GLOMERS_DIRECTORY": "/srv", "GLOMERS_INIT": "prepare", "GLOMERS_RESTART": "on-failure",
                       "GLOMERS_FILE_NAME_0": "db.conf", "GLOMERS_FILE_0": "port 1", "GLOMERS_READY_0": "ping", "GLOMERS_READY_1": "-q",
                       "GLOMERS_READY_TEXT": "The readiness command has succeeded."}},
                   "readiness": {"type": "log", "text": "The readiness command has succeeded.", "timeoutMs": 5000}},
                  {"name": "app", "nodes": ["app"], "launch": {"type": "process", "executable": "/bin/cat"}}]}
                """.formatted("0".repeat(64)));
        Role db = SavedTests.read(store, root, new TestDraft()).plan().roleOf("db");
        Launch.AsProcess launch = (Launch.AsProcess) db.launch();
        assertEquals(Map.of("A", "1"), launch.environment());
        assertEquals(Optional.of(Path.of("/srv")), launch.directory());
        assertEquals(
                new Supervision(
                        new TreeMap<>(Map.of("db.conf", "port 1")),
                        Optional.of("prepare"),
                        Supervision.Restart.ON_FAILURE,
                        false,
                        Stop.DEFAULT),
                launch.supervision());
        assertEquals(new Readiness.Command(List.of("ping", "-q"), Duration.ofSeconds(5)), db.readiness());
        assertEquals(2, launch.container().orElseThrow().volumes().size());
    }

    @Test
    void aPortThatSchema1HadBesideTheWorkloadsIsNotIgnoredSilently() throws IOException {
        save();
        Path file = store.resolve("plan.json");
        String protocol = "\"schema\": 1, \"protocol\": {\"type\": \"http\", \"port\": 81, \"keepAlive\": true}";
        Files.writeString(file, Files.readString(file).replace("\"schema\": 3", protocol));
        assertTrue(SavedTests.load(store, root).notes().toString().contains("write port: 81"));
    }

    @Test
    void aScenarioOfAnEarlierReleaseHasPathsThatStartInTheWorkingDirectory() throws IOException {
        Path file = Files.createDirectory(project.resolve("tests")).resolve("old.txt");
        Files.writeString(file, "test -w ./orders.yaml --bin app.py --clock real --node-count=2\n10 client 0 buy 1\n");
        Files.createFile(file.resolveSibling("app.py"));
        TestPlan plan = SavedTests.load(file, project).plan();
        assertEquals(project + "/orders.yaml", plan.workload().flag());
        assertEquals(
                project.resolve("app.py"), ((Launch.AsProcess) plan.roleOf("n1").launch()).program());
    }

    @Test
    void aStoreOfAnEarlierReleaseIsReadFromItsLog() throws IOException {
        Files.writeString(store.resolve("jepsen.log"), """
                T+0.000 INFO test runner Running test:
                {:workload :broadcast
                 :program ["broadcast" "--strategy" "tree"]
                 :nodes ["n0" "n1"]
                 :concurrency 4
                 :latency {:mean 20 :dist :uniform}
                 :nemesis [:partition]
                 :seed 3
                 :clock :virtual}
                """);
        assertEquals(
                "-w broadcast --program broadcast --node-count 2 --concurrency 4 --latency 20 --latency-dist uniform"
                        + " --nemesis partition --fault-model 3 --seed 3 -- --strategy tree",
                String.join(
                        " ",
                        PlanFlags.forCommand(SavedTests.load(store, root).plan(), root)
                                .orElseThrow()));
    }
}
