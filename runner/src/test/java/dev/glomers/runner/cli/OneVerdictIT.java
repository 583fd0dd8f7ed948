package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.glomers.bench.input.SavedTests;
import dev.glomers.bench.needs.Need;
import dev.glomers.bench.simulation.Outcome;
import dev.glomers.bench.simulation.Simulation;
import dev.glomers.bench.support.ShellWords;
import dev.glomers.checkers.text.Sentences;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.wire.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/**
 * Each plan of a table has the same status in the Java API, {@code test}, {@code run}, {@code hunt} and {@code replay}.
 * Every command that these print is executed, and so are the commands that those print.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class OneVerdictIT {
    private static final Path PLAN_SCHEMA =
            Path.of("../simulator/src/main/resources/dev/glomers/bench/input/plan-3.schema.json");
    private static final Pattern NEXT = Pattern.compile("(?m)^Next: (\\S*glomers .*)$");
    private static final Pattern ALTERNATIVE = Pattern.compile("(?:With the same path,|, and) `glomers (\\w+)`");
    private static final Pattern HEADLINE = Pattern.compile("(?m)^[✓✗?] (\\w+)");
    private static final String HTTP_WORKLOAD = """
            workload:
              requests:
                add: {value: $1..5, http: POST /add/$value}
                read: {read-only: true, http: GET /sum, reply: int}
              check: counter
              recovery-limit: 10 s
            """;

    /** What is tested. Each has one node that serves clients. */
    enum Subject {
        PROTOCOL,
        PROCESS,
        HTTP,
        SYSTEM;

        String yaml(Ending ending) {
            return switch (this) {
                // The program unique-ids refuses every request of a counter.
                case PROTOCOL ->
                    "workload: g-counter\nnode: {program: " + (ending == Ending.INVALID ? "unique-ids" : "g-counter")
                            + "}\n";
                case PROCESS -> "workload: g-counter\nnode: {command: [./counter.py, stdio, " + ending.bug + "]}\n";
                case HTTP -> HTTP_WORKLOAD + "node: {command: [./counter.py, http, " + ending.bug + "]}\n";
                case SYSTEM -> HTTP_WORKLOAD + """
                        services:
                          store: {command: [./counter.py, http, %s], ready: GET /}
                          app: {command: [./counter.py, front, none], ready: GET /, after: [store], serves-clients: true}
                        """.formatted(ending.bug);
            };
        }
    }

    /** How a test ends, with the bug of {@code counter.py} and the options that bring this about. */
    enum Ending {
        VALID(CellStatus.VALID, "none", "", 0),
        INVALID(CellStatus.INVALID, "forget", "", 1),
        /** The test ends before its fault begins. */
        MISSED_FAULT(CellStatus.UNKNOWN, "none", ", nemesis: kill, nemesis-warmup: 60", 4),
        /** The node is muted before the final reads. */
        MISSING_EVIDENCE(CellStatus.UNKNOWN, "babble", "", 1),
        HUNG(CellStatus.HUNG, "deadlock", "", 1),
        CRASHED(CellStatus.CRASHED, "crash", "", 1),
        MISSED_LIMIT(CellStatus.VALID, "none", "", 1);

        private final CellStatus status;
        private final String bug;
        private final String options;
        private final int exitCode;

        Ending(CellStatus status, String bug, String options, int exitCode) {
            this.status = status;
            this.bug = bug;
            this.options = options;
            this.exitCode = exitCode;
        }
    }

    private Path directory = Path.of("");
    private GlomersInDirectory glomers;
    private Ending ending = Ending.VALID;

    /** The kinds of printed commands that have run for the current plan. */
    private final Set<String> followed = new HashSet<>();

    private final List<Executable> checks = new ArrayList<>();

    @BeforeAll
    void start(@TempDir Path temporary) throws IOException {
        directory = temporary.toRealPath();
        glomers = new GlomersInDirectory(directory);
        Path node = Path.of("src/test/resources/one-verdict/counter.py");
        Files.copy(node, directory.resolve("counter.py"), StandardCopyOption.COPY_ATTRIBUTES);
    }

    @AfterAll
    void stop() throws IOException {
        glomers.close();
    }

    @ParameterizedTest
    @CsvSource({"PROTOCOL,VALID", "PROTOCOL,INVALID", "PROTOCOL,MISSED_FAULT", "PROTOCOL,MISSED_LIMIT", "PROCESS,HUNG"})
    void aPlanHasOneStatus(Subject subject, Ending expected) throws Exception {
        if (subject != Subject.PROTOCOL) {
            needs(Need.VIRTUAL_TIME, Need.PYTHON);
        }
        prepare(subject, expected);

        String explanation = run();
        test(explanation);
        hunt();
        checkPlans();
        if (expected.status != CellStatus.VALID && expected != Ending.MISSED_FAULT) {
            checkThatTheFailureCanBeWorkedOn(subject);
        }

        assertAll(checks);
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({
        "PROCESS,VALID",
        "PROCESS,INVALID",
        "PROCESS,MISSED_FAULT",
        "PROCESS,MISSING_EVIDENCE",
        "PROCESS,CRASHED",
        "PROCESS,MISSED_LIMIT",
        "HTTP,VALID",
        "HTTP,INVALID",
        "HTTP,MISSED_FAULT",
        "HTTP,HUNG",
        "HTTP,CRASHED",
        "HTTP,MISSED_LIMIT",
        "SYSTEM,VALID",
        "SYSTEM,INVALID",
        "SYSTEM,MISSED_FAULT",
        "SYSTEM,HUNG",
        "SYSTEM,CRASHED",
        "SYSTEM,MISSED_LIMIT"
    })
    @Tag("release")
    void soHasEveryOtherPlanOfProcesses(Subject subject, Ending expected) throws Exception {
        aPlanHasOneStatus(subject, expected);
    }

    private void prepare(Subject subject, Ending expected) throws IOException {
        ending = expected;
        followed.clear();
        checks.clear();
        for (String name : List.of("results", "regressions")) {
            if (Files.exists(directory.resolve(name))) {
                PathUtils.delete(directory.resolve(name));
            }
        }
        String nodes = subject == Subject.SYSTEM ? "" : "node-count: 1, ";
        Files.writeString(
                directory.resolve("counter.yaml"),
                "question: Does it count?\n" + subject.yaml(expected)
                        + "options: {%sconcurrency: 2, rate: 5, time-limit: 2, latency: 5%s}\n"
                                .formatted(nodes, expected.options)
                        + (expected == Ending.MISSED_LIMIT ? "expectations: {op-latency.max: < 0 ms}\n" : ""));
    }

    /** Returns the cell's explanation. */
    private String run() throws Exception {
        Printed printed = glomers.run(List.of("run", "counter.yaml", "--engine", "simulator", "--seed", "1"));
        List<Path> runs = find("run.json");
        assertEquals(1, runs.size(), printed::toString);
        CellRecord cell = Archive.read(runs.get(0).resolveSibling("")).cells().get(0);

        expect(ending.status, cell.status(), "run", printed);
        expect(ending.exitCode, printed.exitCode(), "run", printed);
        follow("run", printed);
        return cell.explanation();
    }

    /** Runs the cell with {@code test}, and the plan that this has stored with {@code replay} and the Java API. */
    private void test(String explanationOfCell) throws Exception {
        Printed printed = glomers.run(List.of("test", "counter.yaml", "--seed", "1"));
        expectHeadline("test", printed);
        expect(ending.exitCode, printed.exitCode(), "test", printed);
        Path store = directory.resolve("results/tests/store/latest").toRealPath();
        follow("test", printed);

        Printed replayed = glomers.run(List.of("replay", store.toString(), "--format", "json"));
        JsonNode json = Json.parse(replayed.out());
        expect(ending.status.label(), json.path("verdict").asString(), "replay", replayed);
        expect(true, json.path("reproduced").asBoolean(), "replay", replayed);

        Outcome outcome =
                Simulation.of(SavedTests.load(store, directory).plan()).run();
        expect(ending.status.label(), outcome.status().label(), "the Java API", printed);
        expect(ending.status == CellStatus.VALID, outcome.isValid(), "the Java API", printed);

        if (ending.status != CellStatus.VALID) {
            String reason =
                    Sentences.firstSentence(json.path("findings").path(0).asString());
            expect(true, explanationOfCell.startsWith(reason), "run, with " + explanationOfCell, replayed);
            expect(reason, Sentences.firstSentence(outcome.explanations().get(0)), "the Java API", replayed);
        }
    }

    private void hunt() throws Exception {
        Printed printed =
                glomers.run(bounded(List.of("hunt", "counter.yaml", "--seeds", "1", "--hunt", "seeds", "--jobs", "1")));
        List<String> statuses = new ArrayList<>();
        for (Path file : find("seed=1.json")) {
            statuses.add(Json.parse(Files.readString(file)).path("status").asString());
        }
        // A hunt reports a fault that never took effect as its own shortcoming, and not as a failure of the nodes.
        boolean isFailure = ending != Ending.VALID && ending != Ending.MISSED_FAULT;
        expect(isFailure ? List.of(ending.status.label()) : List.of(), statuses, "hunt", printed);
        expect(ending.exitCode, printed.exitCode(), "hunt", printed);
        expect(ending == Ending.MISSED_FAULT, printed.out().contains("Not decided for "), "hunt", printed);
        follow("hunt", printed);
    }

    /** Executes the commands that another one has printed. Commands that differ only in their file run once. */
    private void follow(String printer, Printed printed) throws Exception {
        assertFalse(printed.out().contains("cd " + directory), printed::toString);
        for (List<String> command : suggestedBy(printed)) {
            String kind = command.get(0) + " " + command.get(1).replaceAll(".*?(\\.txt|\\.json)?$", "$1")
                    + command.subList(2, command.size());
            if (followed.add(printer + " " + kind)) {
                Printed next = glomers.run(bounded(command));
                expectPromise(command, printer + " printed " + command, next);
                // What a replay prints is what test prints.
                follow(command.get(0).equals("replay") ? "test" : command.get(0), next);
            }
        }
    }

    /** A few trials show that a search keeps the status. Without a bound, it would start processes for half a minute. */
    private static List<String> bounded(List<String> command) {
        List<String> bounds = switch (command.get(0)) {
            case "shrink" -> List.of("--trials", "3");
            case "keep" -> List.of("--trials", "3", "--variations", "1");
            case "hunt" -> List.of("--shrink-budget", "1s");
            default -> List.of();
        };
        return Stream.concat(command.stream(), bounds.stream()).toList();
    }

    /** The arguments of the next step, and of the commands that are said to take the same path. */
    private static List<List<String>> suggestedBy(Printed printed) {
        List<MatchResult> steps = NEXT.matcher(printed.out()).results().toList();
        if (steps.isEmpty()) {
            return List.of();
        }
        assertEquals(1, steps.size(), printed::toString);
        List<String> words = ShellWords.split(steps.get(0).group(1)).orElseThrow();
        List<List<String>> commands = new ArrayList<>(List.of(words.subList(1, words.size())));
        ALTERNATIVE
                .matcher(printed.out())
                .results()
                .forEach(name -> commands.add(List.of(name.group(1), words.get(2))));
        return commands;
    }

    private void expectPromise(List<String> command, String what, Printed printed) {
        switch (command.get(0)) {
            case "logs", "debug", "shrink", "keep" -> expect(0, printed.exitCode(), what, printed);
            // A regression test fails for as long as the bug is there, and a hunt of one seed finds it again.
            case "run", "hunt" -> expect(1, printed.exitCode(), what, printed);
            case "test", "replay" -> expectHeadline(what, printed);
            default -> fail("Say what this command promises: " + what);
        }
    }

    private void checkThatTheFailureCanBeWorkedOn(Subject subject) {
        List<String> steps = new ArrayList<>(
                List.of("test shrink", "shrink replay", "test logs", "test keep", "keep run", "hunt replay"));
        if (subject != Subject.PROTOCOL) {
            steps.add("test debug");
        }
        steps.removeIf(step -> followed.stream().anyMatch(each -> each.startsWith(step)));
        checks.add(() -> assertEquals(List.of(), steps, "commands that were not printed"));
    }

    private void checkPlans() throws IOException {
        Schema schema = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
                .getSchema(Files.readString(PLAN_SCHEMA), InputFormat.JSON);
        List<Path> plans = find("plan.json");
        assertFalse(plans.isEmpty());
        for (Path plan : plans) {
            List<?> errors = schema.validate(Files.readString(plan), InputFormat.JSON);
            assertTrue(errors.isEmpty(), () -> plan + ": " + errors);
        }
    }

    private void expectHeadline(String what, Printed printed) {
        String status = HEADLINE.matcher(printed.out())
                .results()
                .map(line -> line.group(1))
                .findFirst()
                .orElse("");
        expect(ending.status.label(), status, what, printed);
    }

    /** Defers the assertion, so that a failure of this test lists all commands that disagree. */
    private void expect(Object expected, Object actual, String what, Printed printed) {
        checks.add(() -> assertEquals(expected, actual, () -> what + "\n" + printed.out() + printed.err()));
    }

    private List<Path> find(String suffix) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> file.toString().endsWith(suffix)).toList();
        }
    }
}
