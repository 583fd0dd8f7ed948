package dev.glomers.bench.session;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.input.lookup.WorkloadLoader;
import dev.glomers.bench.needs.Need;
import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.plan.FaultPlan;
import dev.glomers.bench.plan.Launch;
import dev.glomers.bench.plan.PlanBuilder;
import dev.glomers.bench.plan.Readiness;
import dev.glomers.bench.plan.Role;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.process.program.SearchPath;
import dev.glomers.bench.simulation.Outcome;
import dev.glomers.bench.simulation.Simulation;
import dev.glomers.checkers.edn.Keyword;
import dev.glomers.checkers.history.Op;
import dev.glomers.checkers.history.OpType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two instances of an application and their database: three nodes with two roles. */
final class RolesIT {
    private static final Path SYSTEM = Path.of("src/test/resources/roles").toAbsolutePath();
    private static final Duration START = Duration.ofSeconds(2);

    @TempDir
    private Path directory = Path.of("");

    @BeforeAll
    static void needsTheTracerAndPython() {
        needs(Need.VIRTUAL_TIME, Need.PYTHON);
    }

    private static Launch.AsProcess python(String... arguments) {
        return Launch.process(SearchPath.ours().find("python3").orElseThrow(), List.of(arguments))
                .withDirectory(SYSTEM);
    }

    private Role database(int probedPort) {
        Launch launch = python(SYSTEM.resolve("database.py").toString(), "$ADDRESS")
                .withDirectory(directory)
                .withVariable("SENDERS", directory.resolve("senders").toString());
        return Role.backing("db", 1, launch, new Readiness.OpenPort(probedPort, START));
    }

    private static Role application(String database, String mode) {
        Launch launch = python("app.py", "$ADDRESS", mode).withVariable("DATABASE", database);
        return Role.serving("app", 2, launch, new Readiness.HttpRequest(8080, "GET /stock", START));
    }

    private static PlanBuilder plan(Role first, Role second) {
        return TestPlan.builder(WorkloadLoader.find("stock.yaml", SYSTEM))
                .role(first)
                .role(second)
                .concurrency(4)
                .options(Map.of(TestOption.RATE, "30", TestOption.TIME_LIMIT, "2", TestOption.LATENCY, "5"))
                .seed(1);
    }

    private static Outcome run(PlanBuilder plan) {
        return Simulation.of(plan.build()).run();
    }

    @Test
    void bothApplicationsUseTheDatabaseAndNoClientDoes() throws IOException {
        Outcome outcome = run(plan(database(5432), application("$NODES(db):5432", "atomic")));

        outcome.assertValid();
        assertEquals(List.of("n0", "n1", "n2"), outcome.plan().nodes());
        assertTrue(outcome.history().clientOps().allMatch(op -> op.type() == OpType.INVOKE || op.type() == OpType.OK));
        Set<String> senders = new TreeSet<>(Files.readAllLines(directory.resolve("senders")));
        assertEquals(List.of("198.18.0.2", "198.18.0.3"), List.copyOf(senders));
    }

    @Test
    void anUpdateThatTheApplicationsLoseIsFound() {
        Outcome outcome = run(plan(database(5432), application("db:5432", "read-then-write")));

        outcome.assertInvalid();
        assertEquals(
                List.of("counter-too-low"),
                outcome.anomalies().stream()
                        .map(anomaly -> anomaly.kind().name())
                        .distinct()
                        .toList());
    }

    @Test
    void theSystemSurvivesKillsAndPartitionsAndItsSeedReproducesTheHistory() {
        PlanBuilder plan = plan(database(5432), application("db-1:5432", "atomic"))
                .faults(FaultPlan.of(Fault.KILL, Fault.PARTITION).withIntervalSeconds(0.5));
        Outcome outcome = run(plan);

        outcome.assertValid();
        List<Op> faults = outcome.history().nemesisOps();
        assertTrue(faults.stream().anyMatch(op -> op.f().equals(Fault.PARTITION.begins())), faults::toString);
        assertTrue(faults.stream().anyMatch(op -> killed(op, "n0")), faults::toString);
        assertTrue(faults.stream().anyMatch(op -> killed(op, "n1") || killed(op, "n2")), faults::toString);
        assertEquals(outcome.history().ops(), run(plan).history().ops());
    }

    private static boolean killed(Op op, String node) {
        return op.value() instanceof Map<?, ?> results && Keyword.of("killed").equals(results.get(node));
    }

    @Test
    void aRoleDoesNotStartBeforeTheEarlierOneIsReady() {
        Outcome outcome = run(plan(database(5433), application("db:5432", "atomic")));

        String why = assertInstanceOf(Outcome.Crashed.class, outcome).why();
        assertTrue(why.startsWith("Node n0 of the role db was not ready"), why);
        assertFalse(Files.exists(directory.resolve("senders")));
    }

    @Test
    void aMissingWorkingDirectoryIsNamed() {
        Path missing = directory.resolve("missing");
        Role database = database(5432).withLaunch(python("database.py").withDirectory(missing));
        Outcome outcome = run(plan(database, application("db:5432", "atomic")));

        String why = assertInstanceOf(Outcome.Crashed.class, outcome).why();
        assertTrue(why.contains(missing + ", because there is no such directory"), why);
    }
}
