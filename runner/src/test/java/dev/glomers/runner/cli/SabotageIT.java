package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.input.SavedTests;
import dev.glomers.bench.input.ScenarioFile;
import dev.glomers.bench.needs.Need;
import dev.glomers.bench.simulation.Outcome;
import dev.glomers.bench.simulation.Simulation;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.CellRecord;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.manual.CheckDescriptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Breaks experiments that pass, and checks that no command passes silently afterwards. Each must fail, or print a warning
 * that names the cause. The bench's {@code SabotagedProtocolsIT} does the same with the code of Java protocols.
 */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class SabotageIT {
    private static final Path NODE = Path.of("src/test/resources/one-verdict/counter.py");
    private static final String OPTIONS = "options: {concurrency: 4, rate: 10, time-limit: 3, latency: 5}\n";
    private static final String WORKLOAD = """
            workload:
              requests:
                add: {value: $1..5, http: POST /add/$value}
                read: {read-only: true, http: GET /sum, reply: int}
              check: counter
              recovery-limit: 10 s
            """;

    /** For each check but serial, which has a subject of its own, a request of the manual's example that the node will refuse. */
    private static final String REFUSED_REQUESTS = """
            enqueue:   queue total-queue queue-once
            add:       counter set set-full set-with-removal g-counter g-set pn-counter
            write:     convergence fresh linearizable lin-kv
            log:       append-only once same idempotent crud causal-reverse
            txn:       none long-fork list-append rw-register txn-list-append txn-rw-register
            acquire:   lock
            register:  owner
            leader:    leader
            transfer:  bank
            broadcast: broadcast
            echo:      echo
            send:      kafka
            generate:  unique-ids
            """;

    private static final String KNOWN = "known-failures.yaml";
    private static final String TEST = "test counter.yaml --seed 1";
    private static final String RUN = "run counter.yaml --engine simulator --seed 1";
    private static final String HUNT = "hunt counter.yaml --seeds 1 --hunt seeds --jobs 1 --no-shrink";

    /** A counter on one node. */
    enum Subject {
        PROTOCOL("workload: g-counter\nnode: {program: g-counter}\n" + OPTIONS.replace("{", "{node-count: 1, ")),
        PROCESS("workload: g-counter\nnode: {command: [./counter.py, stdio, none]}\n"
                + OPTIONS.replace("{", "{node-count: 1, ")),
        SERVICE("workload: ./workload.yaml\nservices:\n  app: {command: [./counter.py, http, none], ready: GET /}\n"
                + OPTIONS),
        SERIAL("workload: ./pairs.yaml\nservices:\n  app: {command: [./counter.py, http, none], ready: GET /}\n");

        private final String yaml;

        Subject(String yaml) {
            this.yaml = yaml;
        }

        /** The recording of a test that passed. */
        String scenario() {
            return name() + ".txt";
        }

        /** The directory with the same scenario as a regression test. */
        String regressions() {
            return name() + "-regressions";
        }

        List<String> commands() {
            return List.of(TEST, RUN, HUNT, "replay " + scenario(), "run " + regressions());
        }
    }

    private Path directory = Path.of("");
    private GlomersInDirectory glomers;
    private final List<Executable> checks = new ArrayList<>();

    /** The table would prove nothing if a command failed or warned without sabotage. */
    @BeforeAll
    void everythingPassesAtFirst(@TempDir Path temporary) throws Exception {
        needs(Need.NAMESPACES, Need.PYTHON);
        directory = temporary.toRealPath();
        glomers = new GlomersInDirectory(directory);
        for (Subject subject : Subject.values()) {
            restore(subject);
            Printed recorded = run(TEST + " --scenario-out " + subject.scenario());
            assertEquals(0, recorded.exitCode(), recorded::toString);
            Path kept = Files.createDirectory(directory.resolve(subject.regressions()))
                    .resolve("sum.txt");
            Files.writeString(kept, "#: bug wrong-sum\n#: variations 1\n" + scenarioFor(subject, kept));
            for (String command : subject.commands()) {
                Printed printed = run(command);
                assertTrue(printed.exitCode() == 0 && !warns(printed, ""), () -> command + "\n" + printed);
            }
            simulate(subject).assertValid();
        }
    }

    @AfterAll
    void stop() throws IOException {
        if (glomers != null) {
            glomers.close();
        }
    }

    /** @param warning what a command that passes has to say; empty if none may pass */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PROCESS | ignore-adds    | ''
            PROCESS | throw-some     | out of range
            PROCESS | ignore-some    | in time
            SERVICE | refuse-adds    | ''
            SERVICE | throw-some     | 500
            SERIAL  | throw-adds     | ''
            """)
    void aBrokenProgramDoesNotPassSilently(Subject subject, String bug, String warning) throws Exception {
        restore(subject);
        edit("counter.py", "sys.argv[1:3]", "sys.argv[1], \"" + bug + "\"");
        for (String command : subject.commands()) {
            expectNoSilentPass(command, warning);
        }
        Outcome outcome = simulate(subject);
        checks.add(() -> assertTrue(
                !outcome.isValid()
                        || (!warning.isEmpty() && outcome.warnings().toString().contains(warning)),
                () -> "The Java API passed silently: " + outcome.warnings()));
        assertAll(checks);
    }

    @Tag("release")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PROCESS | forget         | ''
            PROCESS | babble         | ''
            PROCESS | exit-late      | ''
            PROCESS | refuse-adds    | ''
            PROCESS | refuse-some    | unavailable
            PROCESS | garble-some    | malformed
            PROCESS | kill-thread    | ZeroDivisionError
            SERVICE | forget         | ''
            SERVICE | deadlock       | ''
            SERVICE | exit-late      | ''
            SERVICE | ignore-adds    | ''
            SERVICE | ignore-some    | add
            SERVICE | garble-some    | read
            SERVICE | kill-thread    | ZeroDivisionError
            SERIAL  | forget         | ''
            SERIAL  | refuse-adds    | ''
            SERIAL  | ignore-adds    | ''
            SERIAL  | deadlock       | ''
            SERIAL  | exit-late      | ''
            """)
    void norDoesAnyOtherBrokenProgram(Subject subject, String bug, String warning) throws Exception {
        aBrokenProgramDoesNotPassSilently(subject, bug, warning);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PROTOCOL | counter.yaml  | program: g-counter | program: echo                           | ''
            PROTOCOL | counter.yaml  | time-limit: 3      | time-limit: 0                           | ''
            PROTOCOL | counter.yaml  | rate: 10           | rate: 0                                 | final reads
            PROTOCOL | counter.yaml  | latency: 5         | nemesis: partition                      | ''
            PROTOCOL | counter.yaml  | latency: 5         | nemesis: kill, nemesis-warmup: 60       | ''
            PROTOCOL | counter.yaml  | latency: 5         | nemsis: kill                            | ''
            PROTOCOL | counter.yaml  | #more              | expectations: {stable-latency.max: < 1 s} | ''
            PROTOCOL | counter.yaml  | #more              | matrix: {latency-dist: []}              | ''
            PROTOCOL | counter.yaml  | #more              | expectations: {verdict: invalid}        | ''
            PROCESS  | counter.yaml  | ./counter.py       | /bin/true                               | ''
            PROCESS  | counter.yaml  | {command           | {build: exit 1, command                 | ''
            PROCESS  | counter.py    | def read():        | def read(:                              | ''
            SERVICE  | workload.yaml | $1..5              | 0                                       | ''
            SERVICE  | workload.yaml | ', reply: int'     | ''                                      | ''
            SERVICE  | workload.yaml | check: counter     | check: []                               | ''
            SERVICE  | workload.yaml | add: {             | 'add: {weight: 0, '                     | ''
            SERVICE  | workload.yaml | GET /sum           | GET /                                   | ''
            SERIAL   | pairs.yaml    | 'volatile: [add]'  | kills: true                             | ''
            SERIAL   | pairs.yaml    | GET /sum           | GET /                                   | ''
            SERIAL   | pairs.yaml    | add: {             | 'add: {weight: 0, '                     | ''
            """)
    void aBrokenExperimentDoesNotPassSilently(Subject subject, String file, String before, String after, String warning)
            throws Exception {
        restore(subject);
        edit(file, before, after);
        for (String command : List.of(TEST, RUN, HUNT)) {
            expectNoSilentPass(command, warning);
        }
        assertAll(checks);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            test counter.yaml --cell nothing
            run counter.yaml --engine simulator --only nothing
            run counter.yaml --engine simulator --repeats 0
            hunt counter.yaml --seeds 1 --only nothing
            hunt counter.yaml --seeds 0
            hunt counter.yaml --budget 0s
            run PROTOCOL-regressions --only nothing
            run empty
            """)
    void aSelectionOrBudgetThatTestsNothingFails(String command) throws Exception {
        restore(Subject.PROTOCOL);
        Files.createDirectories(directory.resolve("empty"));
        Printed printed = run(command);

        assertEquals(2, printed.exitCode(), printed::toString);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            crash       | wrong-sum
            refuse-adds | wrong-sum
            forget      | crashed
            """)
    void aKnownFailureAcceptsNoOther(String bug, String signature) throws Exception {
        restore(Subject.PROCESS);
        edit("counter.yaml", "none", bug);
        Files.writeString(
                directory.resolve(KNOWN),
                "- {signature: " + signature + ", why: It is hard to fix., since: 2026-01-01}\n");
        for (String command : List.of(RUN, HUNT)) {
            Printed printed = run(command);
            assertEquals(1, printed.exitCode(), () -> command + ": " + printed);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PROTOCOL | 0 client 0 add 1 | final read
            PROTOCOL | 0 kill n0 :all   | no ops
            SERVICE  | 0 client 0 add 1 | read
            """)
    void aScenarioThatLostItsReadsDoesNotPassSilently(Subject subject, String event, String warning) throws Exception {
        restore(subject);
        String flags = scenarioFor(subject, directory.resolve("cut.txt"))
                .lines()
                .filter(line -> line.startsWith("test "))
                .findFirst()
                .orElseThrow();
        Files.writeString(directory.resolve("cut.txt"), flags + "\n" + event + "\n");
        expectNoSilentPass("replay cut.txt", warning);
        assertAll(checks);
    }

    /** The node serves no client after about half of its first restarts. With three nodes, the others still do. */
    @ParameterizedTest
    @CsvSource({"run, 1", "run, 3", "hunt --seeds 4 --hunt seeds --jobs 1, 3"})
    void aNodeThatStaysDeadAfterAKillGetsNoLuckierSeed(String command, int nodes) throws Exception {
        Files.writeString(directory.resolve("dead.yaml"), """
                question: Does the node serve its clients again after a kill?
                workload: unique-ids
                node: %s
                options: {node-count: %s, concurrency: 12, rate: 2, time-limit: 60, nemesis: kill, nemesis-interval: 5}
                repeats: 8
                """.formatted(
                        Path.of("src/test/resources/faults/stays_dead.py").toAbsolutePath(), nodes));

        Printed printed = run(command + " dead.yaml --no-shrink");

        assertTrue(
                printed.exitCode() != 0 && printed.out().replaceAll("\\s+", " ").contains("never responded again"),
                printed::toString);
    }

    /** The partition of this seed is too short to meet one of the few messages. */
    @ParameterizedTest
    @CsvSource({"test naive.yaml --seed 15, 4", "run naive.yaml --no-shrink, 1"})
    void aCounterThatNeverResendsDoesNotPassUnderAPartitionThatDropsNothing(String command, int exitCode)
            throws Exception {
        Files.writeString(directory.resolve("naive.yaml"), """
                question: Does the counter survive a partition?
                workload: g-counter
                node: {program: g-counter, args: {strategy: naive}}
                options: {node-count: 2, rate: 1, time-limit: 20, nemesis: partition}
                seeds: [15]
                """);

        Printed printed = run(command);

        assertEquals(exitCode, printed.exitCode(), printed::toString);
    }

    @Test
    void retriesDoNotHideACrashOfANode() throws Exception {
        restore(Subject.PROCESS);
        edit("counter.py", "sys.argv[1:3]", "sys.argv[1], \"exit-late\"");

        run(RUN + " --retries 2 --no-shrink --results retried");

        CellRecord test = Archive.read(
                        Archive.open(directory.resolve("retried")).runs().get(0))
                .cells()
                .get(0);
        assertEquals(CellStatus.CRASHED, test.status());
        assertEquals(1, test.tries());
    }

    static Stream<Arguments> refusedRequests() {
        return REFUSED_REQUESTS
                .lines()
                .map(line -> line.split(":? +", -1))
                .flatMap(words -> Stream.of(words).skip(1).map(check -> Arguments.of(check, words[0])));
    }

    @Test
    void eachCheckHasARow() {
        assertEquals(
                CheckDescriptions.names().stream().sorted().toList(),
                refusedRequests().map(row -> row.get()[0].toString()).sorted().toList());
    }

    @Tag("release")
    @ParameterizedTest
    @MethodSource("refusedRequests")
    void noCheckPassesIfOneOfItsRequestsIsAlwaysRefused(String check, String request) throws Exception {
        restore(Subject.PROTOCOL);
        Files.writeString(
                directory.resolve("counter.yaml"),
                "question: Does it work?\noptions: {node-count: 1, concurrency: 3, rate: 20, time-limit: 5}\n"
                        + CheckDescriptions.experiment(check));
        Printed sound = run(HUNT);
        assertEquals(0, sound.exitCode(), sound::toString);

        edit("counter.yaml", "type: " + request, "type: unknown");
        expectNoSilentPass(HUNT, "");
        assertAll(checks);
    }

    /** The recorded scenario with a line of flags, as {@code glomers keep} writes it to this file. */
    private String scenarioFor(Subject subject, Path file) {
        PreparedTest test = SavedTests.load(directory.resolve(subject.scenario()), directory);
        return ScenarioFile.textWithFlags(file, test.plan(), test.scenario().orElseThrow());
    }

    private void restore(Subject subject) throws IOException {
        checks.clear();
        Files.deleteIfExists(directory.resolve(KNOWN));
        Files.writeString(directory.resolve("counter.yaml"), "question: Does it count?\n" + subject.yaml + "#more\n");
        Files.writeString(directory.resolve("workload.yaml"), WORKLOAD);
        Files.writeString(directory.resolve("pairs.yaml"), WORKLOAD.replace("counter", "{serial: {volatile: [add]}}"));
        assertTrue(Files.writeString(directory.resolve("counter.py"), Files.readString(NODE))
                .toFile()
                .setExecutable(true));
    }

    private void edit(String file, String before, String after) throws IOException {
        String text = Files.readString(directory.resolve(file));
        assertTrue(text.contains(before), () -> file + " lacks " + before);
        Files.writeString(directory.resolve(file), text.replace(before, after));
    }

    private Printed run(String command) throws Exception {
        return glomers.run(List.of(command.split(" ", -1)));
    }

    private Outcome simulate(Subject subject) {
        return Simulation.of(SavedTests.load(directory.resolve(subject.scenario()), directory)
                        .plan())
                .run();
    }

    /** Defers the assertion, so that a failure lists all commands that were silent. */
    private void expectNoSilentPass(String command, String warning) throws Exception {
        Printed printed = run(command);

        checks.add(() -> assertTrue(
                printed.exitCode() != 0 || (!warning.isEmpty() && warns(printed, warning)),
                () -> command + " passed silently: " + printed));
    }

    private static boolean warns(Printed printed, String words) {
        return (printed.out() + printed.err())
                .toLowerCase(Locale.ROOT)
                .lines()
                .anyMatch(line -> (line.contains("warning") || line.startsWith("! "))
                        && line.contains(words.toLowerCase(Locale.ROOT)));
    }
}
