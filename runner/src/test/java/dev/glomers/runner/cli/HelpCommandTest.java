package dev.glomers.runner.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.cli.help.Catalog;
import dev.glomers.runner.cli.help.EntryText;
import dev.glomers.runner.cli.help.Topic;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HelpCommandTest {
    @ParameterizedTest
    @CsvSource({
        "repeats, repeats (key of an experiment)",
        "env-files, env-files (key of the map `compose`)",
        "sql-request.weight, weight (key of a request to a Maelstrom node)",
        "--node-count, node-count (test option)",
        "SET-FULL, set-full (check)",
        "PL-SI, snapshot-isolation (consistency model)",
        "start-partition, partition (fault)",
        "stable_latency_max, stable-latency.max (metric)",
        "msgs/op, msgs-per-op (metric)",
        "G-single, G-single-item (anomaly)",
        "timed-out, timed-out (status of a test)",
        "postgres, postgres (ready-made service)",
        "runs, runs (table of glomers query)",
        "4, 4 (exit code)",
        "faults, Faults:"
    })
    void aNameLeadsToItsEntryHoweverItIsSpelled(String name, String title) {
        assertEquals(title, help(name).lines().findFirst().orElseThrow());
    }

    @Test
    void aNameShowsAllItsMeaningsUnlessItIsQualified() {
        assertContains(help("echo"), "echo (built-in workload)", "← {\"type\":\"echo_ok\"", "echo (check)");
        assertFalse(help("check.echo").contains("(built-in workload)"));
        assertContains(help("http"), "several meanings", "\n  mock.http ", "\n  login.http ");
    }

    @Test
    void aFlagIsNotMistakenForTheKeyOfTheSameName() {
        assertContains(help("--seed"), "(flag of run");
        assertFalse(help("--seed").contains("(key of"));
        assertContains(help("seed"), "(key of a known failure)", "`glomers help --seed`");
    }

    @Test
    void aKeyWithAMapNamesTheKeysOfThatMap() {
        assertContains(help("services"), "`glomers help map.service`", "`stop-grace-period`");
        assertContains(help("map.service"), "\n  - `stop-grace-period`: ");
    }

    @Test
    void aCommandHasItsUsualHelpAndMentionsOtherMeanings() {
        assertEquals(Printed.by("hunt", "--help"), Printed.by("help", "hunt"));
        assertContains(Printed.by("help", "baseline", "set").out(), "Usage: glomers baseline set");
        assertContains(help("check"), "Usage: glomers check", "glomers help workload.check");
        Stream.of(Topic.values()).map(Topic::label).forEach(list -> assertContains(help("help"), list));
    }

    @ParameterizedTest
    @CsvSource({
        "partiton, Related names: partition",
        "options.rate, Related names: rate",
        "3C, Related names: challenge",
        "strategy, node.args",
        "zzzz, 'Lists of names: all, keys'"
    })
    void anUnknownNameGetsAdvice(String name, String advice) {
        Printed printed = Printed.by("help", name);
        assertEquals(2, printed.exitCode(), printed::toString);
        assertContains(printed.err(), advice);
    }

    @Test
    void allEntriesAndListsArePlainTextForEightyColumns() {
        Catalog catalog = Catalog.load();
        Stream<String> entries = catalog.entries().stream()
                .flatMap(entry -> EntryText.ofMeanings(List.of(entry)).lines())
                // Examples and addresses are not wrapped.
                .filter(line -> !line.startsWith("      ") && !line.startsWith("  See "));
        Stream<String> lists = Stream.of(Topic.values())
                .flatMap(topic -> EntryText.ofTopic(catalog, topic).lines());

        assertEquals(
                List.of(),
                Stream.concat(entries, lists)
                        .filter(line -> line.length() > 80 || line.contains("](") || line.contains("```"))
                        .toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            rate: 5                                                | map.experiment
            repeats: many                                          | repeats
            options: {rat: 5}                                      | options
            options: {rate: fast}                                  | rate
            cases: [{name: a, options: {nemesis: kil}}]            | faults
            expectations: {msg-per-op: < 5}                        | metrics
            services: {redis: {command: [sh], ready: {prot: 80}}}  | ready
            """)
    void aMistakeInAnExperimentPointsToAnEntry(String line, String name, @TempDir Path directory) throws IOException {
        String node = line.startsWith("services") ? "" : "node: echo\n";
        Path file = Files.writeString(directory.resolve("x.yaml"), line + "\nquestion: Why?\nworkload: echo\n" + node);

        assertContains(Printed.by("run", file.toString(), "--dry-run").err(), "`glomers help " + name + "`");
        assertFalse(help(name).isBlank());
    }

    @Test
    void aWrongFlagAndAnAnomalyPointToTheirEntries(@TempDir Path directory) throws IOException {
        String history =
                Files.writeString(directory.resolve("history.edn"), """
                {:type :invoke, :f :dequeue, :value nil, :process 0}
                {:type :ok, :f :dequeue, :value 7, :process 0}
                """).toString();

        assertContains(Printed.by("check", history, "--checker", "queue").out(), "`glomers help unexpected-value`");
        assertContains(Printed.by("check", history, "--checker", "qeue").err(), "`glomers help checks`");
        assertContains(
                Printed.by("test", "echo", "--program", "echo", "--nemesis", "kil")
                        .err(),
                "`glomers help faults`");
    }

    private static String help(String name) {
        Printed printed = Printed.by("help", name);
        assertEquals(0, printed.exitCode(), printed::toString);
        return printed.out();
    }

    private static void assertContains(String text, String... parts) {
        for (String part : parts) {
            assertTrue(text.contains(part), () -> part + " is not in:\n" + text);
        }
    }
}
