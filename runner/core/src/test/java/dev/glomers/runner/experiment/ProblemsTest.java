package dev.glomers.runner.experiment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.plan.TestOption;
import dev.glomers.bench.support.yaml.Problem;
import dev.glomers.protocol.Programs;
import dev.glomers.runner.archive.Metric;
import dev.glomers.runner.experiment.ExperimentReader.ReadResult;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The messages, to the letter: they are what a user has to go by. */
final class ProblemsTest {
    private static final String START = "question: q\nworkload: broadcast\nnode: broadcast\n";
    private static final String OPTIONS = String.join(", ", TestOption.labels());

    private static ReadResult read(String yaml) {
        return new ExperimentReader(new ExperimentFiles(Path.of("experiments"))).read(Path.of("x.yaml"), yaml);
    }

    private static String refusal(String yaml) {
        ReadResult result = read(yaml);
        return assertInstanceOf(ReadResult.Rejected.class, result, result::toString).problems().stream()
                .map(Problem::toString)
                .collect(Collectors.joining("\n"))
                // Long lists are folded.
                .replace("\n      ", " ")
                .replace(String.join(", ", Programs.names()), "PROGRAMS");
    }

    private static void assertRefused(String yaml, String expected) {
        assertEquals(expected.strip(), refusal(yaml));
    }

    private static String doubts(String yaml) {
        ReadResult result =
                new ExperimentReader(new ExperimentFiles(Path.of("experiments"))).read(Path.of("x.yaml"), yaml);
        return assertInstanceOf(ReadResult.Accepted.class, result, result::toString).experiment().warnings().stream()
                .map(Problem::toString)
                .collect(Collectors.joining("\n"));
    }

    @Test
    void aLimitOnTheRecoveryOfCellsWithoutFaultsComesWithItsCondition() {
        String matrix = START + "matrix: {nemesis: [none, kill, \"partition,kill\"]}\nexpectations:\n";
        assertEquals("""
                x.yaml:6:5: expectations[0].recovers: found a limit for configurations without faults, which have nothing to recover from; write when: {nemesis: [kill, "partition,kill"]} beside it""", doubts(matrix + "  - recovers: < 2 s\n"));
        assertEquals("", doubts(matrix + "  - {recovers: < 2 s, when: {nemesis: [kill, \"partition,kill\"]}}\n"));
    }

    @Test
    void anUnknownKeyIsReportedWithTheNearestOne() {
        assertRefused(START + "optoins: {}\n", """
            x.yaml:4:1: optoins: found an unknown key; did you mean options?
                expected one of question, challenge, workload, node, nodes, services, compose, faults, scenario, options, matrix, exclude, include, repeats, seeds, timeout, expectations, report, records, tune, memory, race-tests, init, coverage, build-timeout, cases
            """);
    }

    @Test
    void aWorkloadWhoseNameCanBeNoFileIsRefused() {
        String problem = refusal("question: q\nworkload: \"ec\\0ho\"\nnode: echo\n");
        assertTrue(problem.startsWith("x.yaml:2:11: workload: found "), problem);
    }

    @Test
    void aLongListOfNamesFitsIntoATerminalOfEightyColumns() {
        ReadResult result = new ExperimentReader(new ExperimentFiles(Path.of("experiments")))
                .read(Path.of("x.yaml"), START + "optoins: {}\n");
        Problem problem =
                assertInstanceOf(ReadResult.Rejected.class, result).problems().get(0);
        assertEquals("""
            x.yaml:4:1: optoins: found an unknown key; did you mean options?
                expected one of question, challenge, workload, node, nodes, services,
                  compose, faults, scenario, options, matrix, exclude, include, repeats,
                  seeds, timeout, expectations, report, records, tune, memory, race-tests,
                  init, coverage, build-timeout, cases\
            """, problem.toString());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "rate: 5 | rate is a test option: write it below options",
                "msgs-per-op: 5 | msgs-per-op is a metric or a verdict: write it below expectations",
                "verdict: valid | verdict is a metric or a verdict: write it below expectations",
                "strategy: star | strategy is an argument of the node: write it below args in node",
                "sedes: 1..3 | did you mean seeds?"
            })
    void aMisplacedKeyHasAHint(String line, String mend) {
        String key = line.substring(0, line.indexOf(':'));
        assertEquals(
                "x.yaml:4:1: " + key + ": found an unknown key; " + mend,
                refusal(START + line + "\n").lines().findFirst().orElse(""));
    }

    @ParameterizedTest
    @CsvSource({
        "--rate, rate",
        "–rate, rate",
        "nodeCount, node-count",
        "node_count, node-count",
        "time, time-limit",
        "fault, nemesis",
        "ratte, rate"
    })
    void anOptionIsRecognizedInItsOtherSpellings(String written, String meant) {
        assertRefused(
                START + "options: {" + written + ": 5}\n",
                "x.yaml:4:11: options." + written + ": found an unknown key; did you mean " + meant + "?\n"
                        + "    expected one of " + OPTIONS);
    }

    @Test
    void aValueOfTheWrongTypeIsReportedWithItsPlace() {
        assertRefused(START + "options:\n  node-count: many\n", """
            x.yaml:5:15: options.node-count: found "many"; expected a whole number above 0
            """);
    }

    @ParameterizedTest
    @CsvSource({
        "time-limit, 20s, 20",
        "time-limit, 2m, 120",
        "time-limit, 0.5 h, 1800",
        "latency, 1.5 s, 1500",
        "nemesis-interval, 500 ms, 0.5"
    })
    void aTimeOptionTakesADurationAsItsFlagDoes(String option, String duration, String number) {
        ReadResult result = read(START + "options: {" + option + ": " + duration + "}\n");

        Experiment experiment =
                assertInstanceOf(ReadResult.Accepted.class, result).experiment();
        assertEquals(number, experiment.cells().get(0).options().get(option));
    }

    @ParameterizedTest
    @CsvSource({"time-limit: 20 seconds, 20", "latency: 1 sec, 1000", "rate: 5 hz, 5"})
    void anUnneededUnitIsReportedWithTheRightValue(String option, String value) {
        String first = refusal(START + "options: {" + option + "}\n")
                .lines()
                .findFirst()
                .orElse("");
        assertEquals("; write it without a unit: " + value, first.substring(first.lastIndexOf(';')));
    }

    @Test
    void anAmountOfMemoryNeedsItsUnit() {
        assertRefused(START + "memory: {harness: 4, node: 1 GiB}\n", """
            x.yaml:4:19: memory.harness: found 4; expected an amount of memory from 64 MiB to 1024 GiB, such as 512 MiB or 4 GiB
            x.yaml:4:22: memory.node: found an unknown key; did you mean nodes?
                expected one of harness, nodes
            """);
    }

    @Test
    void anEmptyMatrixIsAMistake() {
        assertRefused(START + "matrix: {}\n", """
            x.yaml:4:9: matrix: found an empty matrix; add a list such as node-count: [5, 25], or remove the key
                expected at least one parameter
            """);
        assertRefused(START + "matrix: {latency: []}\n", """
            x.yaml:4:19: matrix.latency: found an empty list; expected a list of at least one value, such as [5, 25]
            """);
    }

    @Test
    void valuesOfTheWrongKindAreReportedWithTheFix() {
        assertRefused(START + "options: [rate: 5]\n", """
            x.yaml:4:10: options: found a list; write a map: a line key: value for each, without a - before it
                expected a map from test options to values, such as {rate: 100, time-limit: 20}
            """);
        assertRefused(START + "matrix: {rate: 5}\n", """
            x.yaml:4:16: matrix.rate: found 5; write a list: [5]
                expected a list of at least one value, such as [5, 25]
            """);
        assertRefused(START + "cases: {name: a}\n", """
            x.yaml:4:8: cases: found a map of name; write a list: begin each item with a -
                expected a list of cases, such as [{name: small}, {name: large, options: {node-count: 25}}]
            """);
        assertRefused(START + "options:\n", """
            x.yaml:4:9: options: found nothing; indent the lines that belong to it by two spaces more than it
                expected a map from test options to values, such as {rate: 100, time-limit: 20}
            """);
        assertRefused(START + "options:\n  rate:5\n", """
            x.yaml:5:3: options: found "rate:5"; put a space after the colon: rate: 5
                expected a map from test options to values, such as {rate: 100, time-limit: 20}
            """);
        assertRefused(START + "expectations: valid\n", """
            x.yaml:4:15: expectations: found "valid"; write {verdict: valid}
                expected a map of a verdict and limits, or a list of maps, such as {msgs-per-op: "< 30"}
            """);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '#',
            value = {
                "seeds: 5 # 4:8: seeds: found 5; write 1..5 for that many seeds, or [5] for that one seed",
                "seeds: 1-5 # 4:8: seeds: found \"1-5\"; write 1..5",
                "seeds: many # 4:8: seeds: found \"many\"; write a list: [many]",
                "options: {availability: 99%} # 4:25: options.availability: found \"99%\"; write it as a fraction:"
                        + " 0.99",
                "options: {log-stderr: yes} # 4:23: options.log-stderr: found \"yes\"; write true",
                "options: {log-net-send: off} # 4:25: options.log-net-send: found \"off\"; write false",
                "options: {concurrency: 2 n} # 4:24: options.concurrency: found \"2 n\"; write it without a space: 2n",
                "options: {nemesis: [partition, kill]} # 4:20: options.nemesis: found a list; write \"partition,"
                        + " kill\" for several at once; or write it below matrix, to run with each of the values",
                "options: {rate: [1, 2]} # 4:17: options.rate: found a list; write it below matrix, to run with each"
                        + " of the values",
                "expectations: [verdict valid] # 4:16: expectations[0]: found \"verdict valid\"; put a colon after the"
                        + " key: verdict: valid",
                "expectations: {cases: [a], verdict: valid} # 4:23: expectations.cases: found \"a\"; remove the key,"
                        + " since there are no cases",
                "matrix: {fan-out: [3]} # 4:10: matrix.fan-out: found an unknown key; it is an argument of broadcast,"
                        + " which this experiment does not run",
                "node = echo # 4:1: found a line without a colon; write key: value, with a space after the colon",
                "options: {rate: 5, # 4:19: found the file's end within a [ or {; close it",
                "options: {rate: ]} # 4:17: found nothing where a value belongs; write a value there, or put a string"
                        + " that begins with a special character in quotes"
            })
    void theFixSaysWhatToWrite(String line, String problem) {
        String refusal = refusal("question: q\nworkload: echo\nnode: echo\n" + line);
        assertEquals("x.yaml:" + problem, refusal.lines().findFirst().orElse(""));
    }

    @Test
    void aWorkloadThatIsAListIsOneMistake() {
        assertRefused("question: q\nworkload: [echo, broadcast]\nnode: echo\n", """
            x.yaml:2:11: workload: found a list; several go into matrix: {workload: [echo, broadcast]}
                expected a workload's name, a YAML file or a definition, such as broadcast
            """);
    }

    @Test
    void aTextInsteadOfAMapIsReportedWithItsBeginning() {
        assertRefused("question = q\n", """
            x.yaml:1:1: found "question = q"; write a line key: value for each, the first as question: What do you want to know?
                expected a map of question, workload, node, options, matrix and so on
            """);
    }

    @Test
    void eitherAProgramOrACommandRuns() {
        assertRefused("question: q\nworkload: echo\nnode: {program: echo, command: /bin/sh}\n", """
            x.yaml:3:7: node: found both program and command; remove one of them: program names an example node, and command any executable
                expected one of them; the example nodes are PROGRAMS
            """);
        assertRefused("question: q\nworkload: echo\nnode: {}\n", """
            x.yaml:3:7: node: found neither program nor command; add program: with the name of an example node, or command: ./your-node
                expected one of them; the example nodes are PROGRAMS
            """);
    }

    @Test
    void aDuplicateKeyIsAMistake() {
        assertRefused(START + "node: echo\n", """
            x.yaml:4:1: node: found a duplicate key; the first is in line 3
                expected each key once
            """);
    }

    @Test
    void anUnknownMetricAndAWrongLimitAreReported() {
        assertRefused(START + "expectations: {stable-latency.p50: \"< 400\"}\n", """
            x.yaml:4:36: expectations.stable-latency.p50: found "< 400"; expected a limit with a unit such as "< 400 ms" or "<= 1.5 s"
            """);
        assertRefused(START + "expectations: {verdict: vaild}\n", """
            x.yaml:4:25: expectations.verdict: found "vaild"; did you mean valid?
                expected valid, invalid, unknown, hung, crashed, timed-out or any
            """);
    }

    @Test
    void anExpectationThatMatchesNoCellIsAMistake() {
        assertRefused(START + "expectations: [{lost-count: 0, when: {nemesis: partition}}]\n", """
            x.yaml:4:17: expectations[0].lost-count: found an expectation that matches no configuration; compare them with the names of cases and the values in matrix
                expected cases and when to match at least one configuration
            """);
    }

    @Test
    void anUnknownProgramOrArgumentIsReportedWithTheKnownOnes() {
        assertRefused("question: q\nworkload: echo\nnode: ecko\n", """
            x.yaml:3:7: node: found the unknown program "ecko"; did you mean echo?
                expected one of PROGRAMS
            """);
        assertRefused("question: q\nworkload: echo\nnode: broadcast --strategy star\n", """
            x.yaml:3:7: node: found the unknown program "broadcast --strategy star"; put arguments below args: {program: broadcast, args: {...}}
                expected one of PROGRAMS
            """);
        assertRefused(START + "matrix: {strategy: [star, moon]}\n", """
            x.yaml:4:27: matrix.strategy[1]: found --strategy moon; broadcast: expected --strategy to be flood|gossip|tree|star|epoch|relay, found "moon"
                expected an argument that broadcast takes
            """);
        assertRefused("question: q\nworkload: broadcast\nnode: {program: broadcast, args: {node-count: 3}}\n", """
            x.yaml:3:47: node.args.node-count: found --node-count 3; node-count is a test option: write it below options
                expected an argument that broadcast takes
            """);
        assertRefused("question: q\nworkload: echo\nnode: {program: broadcast, strategy: star}\n", """
            x.yaml:3:28: node.strategy: found an unknown key; write an argument of the node below args
                expected one of program, command, args, challenges, cwd, env, user, build, git
            """);
    }

    @Test
    void mistakesBesideAMissingExecutableAreReportedAtTheSameTime() {
        String refusal = refusal("question: q\nworkload: eco\nnode: /no/such/node\noptions: {rat: 3}\n");
        assertTrue(refusal.contains("did you mean echo?"), refusal);
        assertTrue(refusal.contains("found no file at /no/such/node"), refusal);
        assertTrue(refusal.contains("did you mean rate?"), refusal);
    }

    @Test
    void aMissingExecutableIsReportedWithItsPath() {
        assertRefused("question: q\nworkload: echo\nnode: /no/such/node\n", """
            x.yaml:3:7: node: found no file at /no/such/node; a path is relative to the experiment's directory; did you build it?
                expected an executable
            """);
        assertRefused("question: q\nworkload: echo\nnode: /bin/sh --loud\n", """
            x.yaml:3:7: node: found no file at /bin/sh --loud; put arguments into a list: {command: [/bin/sh, --loud]}
                expected an executable
            """);
        assertRefused("question: q\nworkload: echo\nnode: [/bin/sh, --loud]\n", """
            x.yaml:3:7: node: found a list; write it as {command: [./your-node, ...]}
                expected an example node's name, a path, a java command or a map, such as {command: [./my-node, --verbose]}
            """);
        for (String node : new String[] {"sh -c x", "{command: sh -c x}"}) {
            String line = refusal("question: q\nworkload: echo\nnode: " + node + "\n");
            assertTrue(line.matches("(?s).*; put arguments into a list: \\{command: \\[/\\S*/sh, -c, x]}\n.*"), line);
        }
        assertTrue(refusal("question: q\nworkload: echo\nnode: sh\n").contains("\"sh\"; write the absolute path: /"));
    }

    @Test
    void aFlagThatIsSetElsewhereHasAHint() {
        assertRefused(START + "options: {seed: 3}\n", """
            x.yaml:4:11: options.seed: found a flag that is not set here; write seeds: beside options
                expected one of %s
            """.formatted(OPTIONS));
    }

    @Test
    void aValueThatTheBenchWouldRefuseIsRefusedBeforeTheRun() {
        assertRefused(
                START + "options: {jitter: 5000, stall: 60001, clock-drift: 100001, latency-dist: exponential}\n", """
                x.yaml:4:19: options.jitter: found 5000; expected a number of milliseconds from 0 to 1000, or such a time with its unit, as in 2s
                x.yaml:4:32: options.stall: found 60001; expected a whole number of milliseconds from 0 to 60000, or such a time with its unit, as in 2s
                x.yaml:4:52: options.clock-drift: found 100001; expected a whole number of millionths (ppm) from 0 to 100000
                """);
        assertRefused(START + "options: {latency-dist: exponential}\n", """
            x.yaml:4:25: options.latency-dist: found "exponential"; set a latency above 0
                expected another distribution if the latency is 0
            """);
    }

    @Test
    void everyNameOfAConsistencyModelIsValid() {
        String yaml = START + "options: {consistency-models: \"PL-2, snapshot-isolation\"}\n";
        assertInstanceOf(
                ReadResult.Accepted.class,
                new ExperimentReader(new ExperimentFiles(Path.of("experiments"))).read(Path.of("x.yaml"), yaml));
    }

    @Test
    void allProblemsAreReportedInTheOrderOfTheFile() {
        assertRefused("workload: brodcast\nnode: broadcast\noptions: {latency: -1}\nexclude: [{latency: 5}]\n", """
            x.yaml:1:1: found no question; begin the file with question: What do you want to know?
                expected a sentence that says what the experiment asks
            x.yaml:1:11: workload: found "brodcast"; did you mean broadcast?
                expected one of bank, broadcast, echo, fifo-queue, g-counter, g-set, kafka, leader, lin-kv, lock, log, lww-map, names, or-set, pn-counter, queue, txn-list-append, txn-rw-register, unique-ids; or a YAML file with one of your own
            x.yaml:3:20: options.latency: found -1; expected a whole number of milliseconds, 0 or more, or such a time with its unit, as in 2s
            x.yaml:4:12: exclude[0].latency: found a parameter that does not vary; expected a matrix with it: there is none
            """);
    }

    @Test
    void consequencesOfOtherMistakesAreNotReported() {
        assertRefused(START + "exclude: [{latency: 5}]\nmatrix: {latency: [6]}\n", """
            x.yaml:4:11: exclude[0]: found an exclude that matches no combination; compare it with the lists in matrix, or remove it
                expected values that the matrix has
            """);
    }

    /** In workflows of GitHub, exclude belongs into the matrix. */
    @Test
    void aKeyOfTheExperimentInAnotherMapIsToldItsPlace() {
        assertRefused("""
            question: q
            workload: echo
            node: echo
            options: {expectations: [{verdict: valid}]}
            matrix:
              rate: [10, 20]
              exclude: [{rate: 20}]
              nodes: [2, 4]
            """, """
            x.yaml:4:11: options.expectations: found a key of the experiment; write expectations beside options, not in it
                expected names such as node-count
            x.yaml:7:3: matrix.exclude: found a key of the experiment; write exclude beside matrix, not in it
                expected names such as node-count
            x.yaml:8:3: matrix.nodes: found a key of the experiment; write nodes beside matrix, not in it, or write node-count for the number of nodes
                expected names such as node-count
            """);
    }

    @Test
    void anUnknownParameterIsReportedOnce() {
        StringBuilder cases = new StringBuilder("""
            question: q
            workload: echo
            node: /bin/sh
            matrix: {student: [ann, bob], nemesis: [none, partition]}
            exclude: [{student: ann, nemesis: partition}]
            expectations: [{verdict: valid, when: {student: bob}}]
            cases:
            """);
        for (int i = 0; i < 38; i++) {
            cases.append("- name: c").append(i).append('\n');
        }
        assertRefused(cases.toString(), """
            x.yaml:4:10: matrix.student: found an unknown key; write args.student if it is an argument of your node
                expected one of %s, workload, args.NAME, env.NAME; the same name is in lines 5 and 6
            """.formatted(OPTIONS));
    }

    @Test
    void aMistakeInASharedKeyIsReportedOnce() {
        String cases = "cases: [{name: a}, {name: b}, {name: c}]\n";
        assertRefused("question: q\nworkload: echo\n" + cases, """
            x.yaml:1:1: found no node; add node: broadcast for an example node, or node: ./your-node
                expected the key node
            """);
        assertRefused("question: q\nnode: echo\n" + cases, """
            x.yaml:1:1: found no workload; add a line such as workload: echo
                expected one of bank, broadcast, echo, fifo-queue, g-counter, g-set, kafka, leader, lin-kv, lock, log, lww-map, names, or-set, pn-counter, queue, txn-list-append, txn-rw-register, unique-ids; or a YAML file with one of your own
            """);
        assertRefused(START + "timeout: 5\noptions: {rate: fast}\nrepeats: 0\n" + cases, """
            x.yaml:4:10: timeout: found 5; expected a time with its unit, such as 500 ms, 90 s, 5 min or 1 h
            x.yaml:5:17: options.rate: found "fast"; expected a number of ops per second, 0 or more
            x.yaml:6:10: repeats: found 0; expected a whole number from 1 to 100000
            """);
        assertRefused(START + "repeats: 3\nseeds: 1..3\n" + cases, """
            x.yaml:5:1: seeds: found seeds beside repeats; remove repeats: each seed is a run of its own already
                expected one of them
            """);
    }

    @Test
    void aProbableMistakeIsAWarning() {
        assertEquals("", doubts(START + "options: {rate: 10}\nexpectations: {lost-count: 0, msgs-per-op: \"= 3\"}\n"));
        assertEquals(
                "x.yaml:4:17: options.rate: found a rate of 0; clients make only the final reads; rate: 10 means ten"
                        + " ops a second",
                doubts(START + "options: {rate: 0}\n"));
        assertEquals(
                "x.yaml:4:29: expectations.msgs-per-op: found 30, which only exactly this value meets; write \"< 30\" if less"
                        + " is as good, or \"= 30\"",
                doubts(START + "expectations: {msgs-per-op: 30}\n"));
        String command = "question: q\nworkload: echo\nnode: {command: [/bin/sh, %s]%s}\n";
        assertEquals(
                "x.yaml:3:27: node.command[1]: found \"--node-count\" among the node's arguments, where the engine"
                        + " does not see it; write options: {node-count: 2} for the engine",
                doubts(command.formatted("--node-count, 2", "")));
        assertEquals(
                "x.yaml:3:27: node.command[1]: found \"–-nemesis\" among the node's arguments, where the engine does"
                        + " not see it; write options: {nemesis: partition} for the engine",
                doubts(command.formatted("–-nemesis, partition", "")));
        assertEquals(
                "x.yaml:3:38: node.args.rate: found \"rate\" among the node's arguments, where the engine does not"
                        + " see it; write options: {rate: 5} for the engine",
                doubts(command.formatted("x", ", args: {rate: 5}")));
        assertEquals("", doubts(command.formatted("-c, rate, echo", ", args: {fan-out: 5}")));
    }

    @Test
    void anArgumentIsWrittenWithoutItsHyphens() {
        assertRefused("question: q\nworkload: echo\nnode: {command: /bin/sh, args: {--fan-out: 3}}\n", """
            x.yaml:3:33: node.args.--fan-out: found "--fan-out"; write fan-out: Glomers adds the --
                expected a name
            """);
    }

    @Test
    void mistakesInRecordsAreReported() {
        assertRefused(START + """
            records:
              - {metric: msgs-per-opp, value: 1, by: a}
              - {metric: stable-latency.p50, value: 1, by: a}
              - {metric: ops, value: "< 1", note: n, who: a}
              - {metric: ops, value: 1, by: a, source: www.example.org}
            """, """
            x.yaml:5:14: records[0].metric: found "msgs-per-opp"; did you mean msgs-per-op?
                expected one of METRICS
            x.yaml:6:41: records[1].value: found 1; expected a number with its unit such as 764 ms
            x.yaml:7:5: records[2]: found no by; add it, as in {metric: msgs-per-op, value: 1.92, by: teivah/gossip-glomers}
                expected the key by
            x.yaml:7:26: records[2].value: found "< 1"; expected a number such as 1.92
            x.yaml:7:42: records[2].who: found an unknown key; expected one of metric, value, by, note, source
            x.yaml:8:44: records[3].source: found "www.example.org"; remove the key if there is none, and say so in note
                expected an address that begins with https://
            """.replace(
                "METRICS", Arrays.stream(Metric.values()).map(Metric::label).collect(Collectors.joining(", "))));
    }
}
