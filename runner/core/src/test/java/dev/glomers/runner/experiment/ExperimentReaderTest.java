package dev.glomers.runner.experiment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.nemesis.Fault;
import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.support.yaml.Problem;
import dev.glomers.runner.archive.CellStatus;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.archive.RunManifest.PublishedRecord;
import dev.glomers.runner.experiment.Experiment.MemoryRequest;
import dev.glomers.runner.experiment.ExperimentReader.ReadResult;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ExperimentReaderTest {
    private static ReadResult read(String yaml) {
        return new ExperimentReader(new ExperimentFiles(Path.of("experiments"))).read(Path.of("x.yaml"), yaml);
    }

    private static Experiment experiment(String yaml) {
        ReadResult result = read(yaml);
        return assertInstanceOf(ReadResult.Accepted.class, result, result::toString)
                .experiment();
    }

    private static List<Cell> cells(String yaml) {
        return experiment(yaml).cells();
    }

    private static List<String> ids(String yaml) {
        return cells(yaml).stream().map(Cell::id).toList();
    }

    @Test
    void anExperimentOfOneCellNeedsAQuestionAWorkloadAndANode() {
        Cell cell = cells("""
            question: Does it echo?
            workload: echo
            node: echo
            """).get(0);

        assertEquals("echo", cell.id());
        assertEquals("echo", cell.workload());
        assertEquals(new NodeSpec.Program("echo", List.of()), cell.node());
        assertEquals(Map.of("program", "echo", "workload", "echo"), cell.parameters());
    }

    @Test
    void anExperimentNeedsNoNodeIfTheCommandLineHasOne() {
        String yaml = """
            question: Does it echo?
            cases: [{name: a, workload: echo}, {name: b, workload: eco, options: {rate: 5}}]
            """;
        ExperimentReader reader = new ExperimentReader(new ExperimentFiles(Path.of("experiments")));
        Path file = Path.of("x.yaml");
        assertEquals(
                2, ((ReadResult.Rejected) reader.read(file, yaml)).problems().size());
        assertEquals(
                1,
                ((ReadResult.Rejected) reader.withoutNodes().read(file, yaml))
                        .problems()
                        .size());
        ReadResult right = reader.withoutNodes().read(file, yaml.replace("eco", "echo"));
        Experiment experiment = ((ReadResult.Accepted) right).experiment();
        Path own = Path.of("/my-node");
        assertEquals(
                List.of(new NodeSpec.Command(own, List.of()), new NodeSpec.Command(own, List.of())),
                OwnNodes.in(experiment, List.of(new OwnNodes.Replacement("", own))).experiment().cells().stream()
                        .map(Cell::node)
                        .toList());
    }

    @ParameterizedTest
    // The targets of faults are services, which this experiment does not have.
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NEMESIS_TARGETS")
    void everyOptionOfATestIsAnOptionOfAnExperiment(TestOption option) {
        String names = option == TestOption.NEMESIS
                ? String.join(", ", Fault.labels())
                : !option.isList() && option.expected().startsWith("one of ")
                        ? option.expected().substring(7)
                        : option.defaultValue();
        String example = switch (option) {
            case NEMESIS_SCRIPT -> "2500 kill n0";
            case NEMESIS_AVOID -> "crash:db:right-after:truncates FORMAT";
            case NEMESIS_LEDGER -> "bxkq2";
            default -> "1";
        };
        String needed = switch (option) {
            case LATENCY -> "";
            case NEMESIS_SCRIPT -> "nemesis: kill";
            default -> "latency: 10";
        };
        for (String value : (names.isEmpty() ? example : names).split(", ", -1)) {
            Cell cell = cells("""
                question: q
                workload: broadcast
                node: broadcast
                matrix: {%s: ["%s"]}
                options: {%s}
                """.formatted(option.label(), value, needed)).get(0);
            assertEquals(value, cell.option(option));
        }
    }

    @Test
    void theLastAxisOfAMatrixVariesFastest() {
        List<String> ids = ids("""
            question: q
            workload: broadcast
            node: broadcast
            matrix:
              strategy: [star, flood]
              node-count: [5, 25]
            """);

        assertEquals(
                List.of(
                        "node-count=5,strategy=star",
                        "node-count=25,strategy=star",
                        "node-count=5,strategy=flood",
                        "node-count=25,strategy=flood"),
                ids);
    }

    @Test
    void anArgumentInTheMatrixIsOnTheNodesCommandLine() {
        Cell cell = cells("""
            question: q
            workload: broadcast
            node: {command: /bin/sh, args: {fan-out: 3}}
            options: {rate: 7, nemesis: none}
            matrix: {args.strategy: [star], args.rate: [9]}
            """).get(0);

        assertEquals(
                List.of("--fan-out", "3", "--rate", "9", "--strategy", "star"),
                cell.node().arguments());
        assertEquals(Map.of("rate", "7"), cell.options());
        assertEquals("9", cell.parameters().get("args.rate"));
        assertEquals("none", cell.parameters().get("nemesis"));
    }

    @Test
    void excludesRemoveCellsAndIncludesAddThem() {
        List<String> ids = ids("""
            question: q
            workload: broadcast
            node: broadcast
            matrix: {strategy: [star, flood], node-count: [5, 25]}
            exclude:
              - {strategy: flood, node-count: [25]}
            include:
              - {strategy: star, node-count: 50}
            """);

        assertEquals(
                List.of(
                        "node-count=5,strategy=star",
                        "node-count=25,strategy=star",
                        "node-count=5,strategy=flood",
                        "node-count=50,strategy=star"),
                ids);
    }

    @Test
    void casesCanReplaceSharedKeys() {
        List<Cell> cells = cells("""
            question: q
            workload: broadcast
            node: broadcast
            options: {rate: 10, time-limit: 20}
            expectations: {lost-count: "= 0", stale-count: 0}
            cases:
              - name: a
                options: {rate: 100}
              - name: b
                node: {program: broadcast, args: {strategy: star}}
                expectations: {stale-count: "< 5", verdict: invalid}
            """);

        assertEquals(List.of("a", "b"), cells.stream().map(Cell::id).toList());
        assertEquals(Map.of("rate", "100", "time-limit", "20"), cells.get(0).options());
        assertEquals(List.of("--strategy", "star"), cells.get(1).node().arguments());
        assertEquals(
                List.of("valid", "= 0", "0"),
                cells.get(0).expectations().stream()
                        .map(ExperimentReaderTest::expected)
                        .toList());
        assertEquals(
                List.of("invalid", "= 0", "< 5"),
                cells.get(1).expectations().stream()
                        .map(ExperimentReaderTest::expected)
                        .toList());
    }

    private static String expected(Expectation expectation) {
        return expectation
                .check(CellStatus.UNKNOWN, Collections.emptySortedMap())
                .expected();
    }

    @Test
    void anExpectationIsForTheCellsItNames() {
        List<Cell> cells = cells("""
            question: q
            workload: broadcast
            node: broadcast
            expectations:
              - verdict: any
              - {msgs-per-op: "< 30", cases: [a]}
              - {msgs-per-op: "< 20", when: {node-count: [6, 7]}}
            cases:
              - name: a
              - name: b
                options: {node-count: 6}
            """);

        assertEquals(
                List.of("< 30"),
                cells.get(0).expectations().stream()
                        .map(ExperimentReaderTest::expected)
                        .toList());
        assertEquals(
                List.of("< 20"),
                cells.get(1).expectations().stream()
                        .map(ExperimentReaderTest::expected)
                        .toList());
    }

    @Test
    void repeatsAndSeedsAreRunsOfTheirOwn() {
        assertEquals(List.of("repeat=1", "repeat=2"), ids("question: q\nworkload: echo\nnode: echo\nrepeats: 2\n"));
        List<Cell> seeded = cells("question: q\nworkload: echo\nnode: echo\nseeds: 3..5\n");
        assertEquals(
                List.of("seed=3", "seed=4", "seed=5"),
                seeded.stream().map(Cell::id).toList());
        assertEquals(Optional.of(4L), seeded.get(1).seed());
    }

    @Test
    void aTimeoutHasAUnit() {
        Cell cell = cells("question: q\nworkload: echo\nnode: echo\ntimeout: 5 min\n")
                .get(0);

        assertEquals(Optional.of(Duration.ofMinutes(5)), cell.timeout());
    }

    @Test
    void memoryCanBeLimitedForTheHarnessAndForTheNodes() {
        String echo = "question: q\nworkload: echo\nnode: echo\n";

        assertEquals(MemoryRequest.NONE, experiment(echo).memory());
        assertEquals(
                new MemoryRequest(Optional.of(4096L), Optional.of(512L)),
                experiment(echo + "memory: {harness: 4 GiB, nodes: 512 MiB}\n").memory());
    }

    @Test
    void anExecutableIsFoundFromTheExperimentsFolder() {
        ReadResult result = new ExperimentReader(new ExperimentFiles(Path.of("experiments")))
                .read(
                        Path.of("/bin/x.yaml"),
                        "question: q\nworkload: echo\nnode: {command: [./sh, -c, x], args: {y: 1}}");

        NodeSpec node = assertInstanceOf(ReadResult.Accepted.class, result, result::toString)
                .experiment()
                .cells()
                .get(0)
                .node();
        assertEquals(new NodeSpec.Command(Path.of("/bin/sh"), List.of("-c", "x", "--y", "1")), node);
    }

    @ParameterizedTest
    @ValueSource(strings = {"tr-TR", "de-DE", "ar-EG"})
    void idsAndLimitsAreTheSameInEveryLocale(String language) {
        Locale before = Locale.getDefault();
        try {
            Locale.setDefault(Locale.forLanguageTag(language));
            assertEquals(
                    List.of("latency-dist=uniform,nemesis-interval=1.5"),
                    ids("question: q\n"
                            + "workload: echo\n"
                            + "node: echo\n"
                            + "matrix: {nemesis-interval: [1.5], latency-dist: [uniform]}"));
            assertEquals("1234.50 ms", Limit.show(Metric.STABLE_P50, 1234.5));
        } finally {
            Locale.setDefault(before);
        }
    }

    @Test
    void anIdIsSafeAsAFileNameAndTwoValuesNeverShareOne() {
        List<String> ids = ids("""
            question: q
            workload: echo
            node: /bin/sh
            matrix: {args.name: ["a/b", "a:b", "../..", ""]}
            """);

        assertEquals(4, ids.stream().distinct().count(), ids::toString);
        assertTrue(ids.stream().allMatch(id -> id.matches("[A-Za-z0-9_][A-Za-z0-9._,=+-]*")), ids::toString);
    }

    @Test
    void aLongIdIsCutAndHashed() {
        String longValue = "x".repeat(300);
        String id = ids("question: q\nworkload: echo\nnode: /bin/sh\nmatrix: {args.a: [" + longValue + "]}")
                .get(0);

        assertEquals(129, id.length());
        assertTrue(id.matches("a=x+-[0-9a-f]{8}"), id);
    }

    @Test
    void aMatrixOfAMillionCellsIsRefusedWithoutBeingExpanded() {
        String values = IntStream.rangeClosed(1, 1000).boxed().toList().toString();
        ReadResult result = read(
                "question: q\nworkload: echo\nnode: echo\nmatrix: {rate: " + values + ", latency: " + values + "}");

        String message = assertInstanceOf(ReadResult.Rejected.class, result)
                .problems()
                .get(0)
                .toString();
        assertTrue(message.contains("more than 100000 tests"), message);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "- 1", "a", "question: {a: {b: [1,2", "!!java.lang.Object {}", "&a [*a]", "{? [1] : 2}", "\t"
            })
    void aFileThatIsNotAnExperimentIsRefused(String yaml) {
        ReadResult result = read(yaml);

        List<Problem> problems =
                assertInstanceOf(ReadResult.Rejected.class, result).problems();
        assertTrue(
                problems.stream().noneMatch(problem -> problem.toString().contains("Exception")), problems::toString);
    }

    @Test
    void anAliasHasTheValueOfItsAnchor() {
        List<Cell> cells = cells("""
            question: q
            workload: broadcast
            x-node: &star {program: broadcast, args: {strategy: star}}
            x-rate: &rate 100
            cases:
              - name: a
                node: *star
                options: &options {rate: *rate, time-limit: 20}
              - name: b
                node: *star
                options: *options
            """);

        assertEquals(List.of("--strategy", "star"), cells.get(1).node().arguments());
        assertEquals(Map.of("rate", "100", "time-limit", "20"), cells.get(1).options());
    }

    @Test
    void theEntriesOfAMapWinOverMergedOnes() {
        List<Cell> cells = cells("""
            question: q
            workload: broadcast
            node: broadcast
            x-slow: &slow {rate: 1, latency: 100}
            x-wide: &wide {rate: 2, node-count: 25}
            cases:
              - name: own
                options:
                  rate: 10
                  <<: *slow
              - name: several
                options: {<<: [*wide, *slow]}
              - name: inline
                options: {<<: {rate: 3}}
            """);

        assertEquals(Map.of("rate", "10", "latency", "100"), cells.get(0).options());
        assertEquals(
                Map.of("rate", "2", "node-count", "25", "latency", "100"),
                cells.get(1).options());
        assertEquals(Map.of("rate", "3"), cells.get(2).options());
    }

    @Test
    void aMistakeInAnAnchoredValueIsReportedOnceAtTheAnchor() {
        String problems = assertInstanceOf(ReadResult.Rejected.class, read("""
            question: q
            workload: broadcast
            node: broadcast
            cases:
              - name: a
                options: &options {rate: fast}
              - {name: b, options: *options}
              - {name: c, options: {<<: *options}}
            """))
                .problems()
                .toString();

        assertEquals(
                "[x.yaml:6:30: cases[0].options.rate: found \"fast\"; expected a number of ops per second, 0 or more]",
                problems);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "options:\n\trate: 5 => x.yaml:5:1: found a tab; indent with spaces",
                "options:\n"
                        + "    rate: 5\n"
                        + "  latency: 5 => x.yaml:6:3: found a line that is not indented like those beside it; ",
                "cases:\n"
                        + "- name: a\n"
                        + " options: {} => x.yaml:6:2: found a line that is not indented like those beside it; ",
                "options:\n  rate: 5\n   latency: 5 => x.yaml:6:11: found a colon where no key can be; ",
                "records: does it: work => x.yaml:4:17: found a colon where no key can be; put a string",
                "options\nmatrix: {} => x.yaml:4:1: found a line without a colon; write key: value",
                "records: \"open => x.yaml:4:10: found a quotation mark that is not closed; close it",
                "matrix: {rate: [1, 2} => x.yaml:4:16: found a [ that is not closed; ",
                "matrix: {rate: [1, 2] => x.yaml:4:9: found a { that is not closed; ",
                "expectations:\n  ok-fraction: >= 1 => x.yaml:5:16: found a > or | with text after it; put a limit",
                "records: @home => x.yaml:4:10: found a character that no unquoted string can begin with; put the string in"
                        + " quotes",
                "records: * => x.yaml:4:10: found a * or & without a name; put a string",
                "records: - a => x.yaml:4:10: found a list's - where no list can begin; begin the list",
                "records: \"\\d\" => x.yaml:4:12: found a \\ in double quotes, and no escape; write \\\\",
                "records: !x!y z => x.yaml:4:10: found a string that begins with !; put it in quotes",
                "records: \u0001 => x.yaml:4:10: found the character U+0001, which a text file cannot contain; is this the file"
            })
    void mistakesInYamlHaveAPlainMessage(String linesAndProblem) {
        String[] parts = linesAndProblem.split(" => ", 2);
        ReadResult result = read("question: q\nworkload: echo\nnode: echo\n" + parts[0]);

        String problem = assertInstanceOf(ReadResult.Rejected.class, result)
                .problems()
                .get(0)
                .toString();
        assertTrue(problem.startsWith(parts[1]), problem);
    }

    @Test
    void aRecordIsKeptWithItsCellInTheMetricsOwnUnit() {
        List<Cell> cells = cells("""
            question: q
            workload: broadcast
            node: broadcast
            records: [{metric: ops, value: 7, by: everybody}]
            cases:
              - name: fast
                records:
                  - {metric: stable-latency.max, value: 1.1 s, by: somebody, note: a star, source: "https://example.org/a"}
              - name: slow
            """);

        assertEquals(
                List.of(new PublishedRecord("stable-latency.max", 1100, "somebody", "a star", "https://example.org/a")),
                cells.get(0).planned().records());
        assertEquals(
                List.of(new PublishedRecord("ops", 7, "everybody", "", "")),
                cells.get(1).planned().records());
    }
}
