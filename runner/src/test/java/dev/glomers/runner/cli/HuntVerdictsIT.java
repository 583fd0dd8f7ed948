package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.bench.scenario.Scenario;
import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.archive.HuntFailure;
import dev.glomers.runner.archive.HuntRecord;
import dev.glomers.runner.archive.InjectionFile;
import dev.glomers.runner.report.hunt.HuntJUnitXml;
import dev.glomers.runner.report.hunt.HuntReport;
import dev.glomers.runner.report.hunt.ReportedFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A known failure hides no new bug, a backlog is no loss, and each failure gets its scenario. */
@Tag("long")
final class HuntVerdictsIT {
    private static final Path NODE = Path.of("src/test/resources/hunted/set.py").toAbsolutePath();
    private static final String SET = """
            workload:
              requests:
                add: {value: $unique, send: {type: add, element: $value}}
                read: {read-only: true, at-end: only, send: {type: read}, reply: {value: [int]}, result: $reply.value}
              check: set
              recovery-limit: 20 s
            """;
    private static final String CALM = SET + "options: {node-count: 1, time-limit: 1, rate: 10}\n";
    private static final String KILLS =
            SET + "options: {node-count: 1, time-limit: 3, rate: 10, nemesis: kill, nemesis-interval: 1}\n";
    private static final String HUNT = "hunt --hunt swarm --seeds 1 --no-shrink";

    @TempDir
    private Path folder = Path.of("");

    @BeforeEach
    void needsVirtualTime() {
        needs(Need.NAMESPACES, Need.PYTHON);
    }

    private String glomers(int exitCode, String command, String experiment, String traits) throws IOException {
        String node = "node: {command: [/usr/bin/python3, -BS, \"%s\", %s]}".formatted(NODE, traits);
        return glomers(exitCode, command, node + "\n" + experiment);
    }

    private String glomers(int exitCode, String command, String experiment) throws IOException {
        Path file = Files.writeString(folder.resolve("x.yaml"), "question: Is it right?\n" + experiment);
        List<String> line = new ArrayList<>(List.of(command.split(" ", -1)));
        line.addAll(
                1,
                List.of(
                        file.toString(),
                        "-j",
                        "1",
                        "--results",
                        folder.resolve("results").toString()));
        Printed printed = Printed.by(line);
        assertEquals(exitCode, printed.exitCode(), printed::toString);
        return printed.out();
    }

    private HuntRecord lastHunt() {
        return HuntRecord.read(Archive.open(folder.resolve("results")).hunts().get(0));
    }

    private List<String> news() {
        return lastHunt().news().stream().flatMap(find -> find.names().stream()).toList();
    }

    private void known(String entry) throws IOException {
        Files.writeString(folder.resolve("known-failures.yaml"), "- {" + entry + ", why: harmless, since: today}\n");
    }

    @Test
    void theReportsEntryForALossAfterAKillAcceptsNoLossWithoutOne() throws IOException {
        glomers(1, HUNT, KILLS, "");
        assertEquals(List.of("lost-element (after kill)"), news());
        Files.writeString(
                folder.resolve("known-failures.yaml"),
                new ReportedFailure(lastHunt(), lastHunt().news().get(0)).entry());

        glomers(0, HUNT, KILLS, "");
        glomers(1, HUNT, KILLS, "forgets");
        assertEquals(List.of("lost-element"), news());
    }

    @ParameterizedTest
    @ValueSource(strings = {"signature: lost-element", "kind: lost", "seed: 1", "seed: 1, signature: lost-element"})
    void anEntryWithoutFaultsAcceptsItsOwnFailureButNoHuntPassesWithAnother(String entry) throws IOException {
        known(entry);

        String screen = glomers(0, HUNT, KILLS, "");
        assertTrue(screen.contains("known-failures.yaml:1: "), screen);
        glomers(4, "hunt --seeds 2 --no-shrink", KILLS, "forgets");
        glomers(1, HUNT, KILLS, "invents");
    }

    @Test
    void aSingleSeedMayFailAsItsEntrySays() throws IOException {
        known("signature: lost-element");

        glomers(0, HUNT, CALM, "forgets");
    }

    @Test
    void aResumedHuntNoLongerAcceptsTheFailureOfARemovedEntry() throws IOException {
        known("signature: lost-element (after kill)");
        glomers(0, HUNT, KILLS, "");
        Files.delete(folder.resolve("known-failures.yaml"));

        glomers(1, "hunt --seeds 2 --no-shrink --failures 1 --resume", KILLS, "");

        assertEquals(1, lastHunt().news().get(0).seed());
    }

    @Test
    void aCellThatIsExpectedToBeInvalidMayHaveOnlyItsFailure() throws IOException {
        String experiment = CALM + "expectations: {verdict: invalid, failure: lost-element}\n";

        glomers(0, "run", experiment, "forgets");
        glomers(0, HUNT, experiment, "forgets");
        glomers(1, "run", experiment, "invents");
        glomers(1, HUNT, experiment, "forgets, invents");
        assertEquals(List.of("unexpected-value"), news());
        glomers(2, "run", CALM + "expectations: {failure: lost-element}\n", "forgets");
    }

    @Test
    void theBacklogOfADenseTestIsNoLossEvenIfNoReadShowsProgress() throws IOException {
        String slow = SET + "options: {node-count: 1, time-limit: 4, rate: 2, nemesis: pause, nemesis-interval: 1}\n";
        String dense = "hunt --hunt swarm --from 6 --seeds 1 --no-shrink";

        glomers(0, dense, slow, "batches");
        assertTrue(lastHunt().evidence().okOps() > 60, "The batch must take longer than the limit.");
        glomers(1, dense, slow, "batches, forgets");
    }

    @Test
    void aReadThatOnlyTheLatencyOfTheHuntMakesTooSlowIsNoOutage() throws IOException {
        Files.copy(NODE.resolveSibling("chatty.py"), folder.resolve("chatty.py"));
        String system = """
                services:
                  db: {command: [/usr/bin/python3, -BS, chatty.py, echo], ready: 8080}
                  app: {command: [/usr/bin/python3, -BS, chatty.py, %s], serves-clients: true}
                workload:
                  requests:
                    add: {value: $unique, http: POST /$value}
                    read: {read-only: true, at-end: only, http: GET /, result: $reply, timeout: 200 ms}
                  check: set
                  recovery-limit: 1 s
                faults: {kill: app}
                options: {concurrency: 1, time-limit: 3, rate: 10, nemesis-interval: 1}
                """;

        String slow = glomers(0, HUNT + " --control off", system.formatted("correct"));
        assertTrue(slow.contains("ran again with your latency"), slow);

        String wedged = glomers(1, HUNT, system.formatted("wedges"));
        assertEquals(List.of("no-final-read (after kill)"), news(), wedged);
        assertFalse(wedged.contains("ran again with your latency"), wedged);
    }

    @Test
    void aDuplicateBeforeALateCrashGetsAScenarioOfItsOwn() throws IOException {
        glomers(
                1,
                "hunt --seeds 1 --shrink-budget 3s-cpu",
                "workload: unique-ids\noptions: {node-count: 1, rate: 50, time-limit: 1}\n",
                "aborts");

        HuntFailure find = lastHunt().news().get(0);
        assertEquals(
                List.of("duplicate-id"),
                find.others().stream().map(HuntFailure.Other::signature).toList());
        Path finds = lastHunt().findsFolder();
        Path scenario =
                finds.resolve(find.name() + find.endingOfOther(find.others().get(0)) + ".txt");
        assertEquals(2, Scenario.read(scenario).events().size());

        String[] shrink = {
            "shrink",
            finds.resolve(find.name() + ".json").toString(),
            "--trials",
            "4",
            "--scenario-out",
            folder.resolve("small.txt").toString()
        };
        Path second = Files.writeString(folder.resolve("small-2.txt"), "my notes");
        assertEquals(2, Printed.by(shrink).exitCode());
        assertEquals("my notes", Files.readString(second));
        Files.delete(second);
        assertEquals(0, Printed.by(shrink).exitCode());
        assertEquals(2, Scenario.read(second).events().size());
        assertEquals(
                2,
                Printed.by("shrink", second.toString(), "--scenario-out", second.toString())
                        .exitCode());
    }

    @Test
    void laterTestsLearnTheSameAfterAResumptionAndWithMoreJobs() throws IOException {
        String pauses = KILLS.replace("kill", "pause");
        glomers(0, "hunt --seeds 2", pauses, "");
        glomers(0, "hunt --seeds 4 --resume", pauses, "");
        Map<Long, List<InjectionFile.Count>> resumed = injectionsBySeed();

        Printed parallel = Printed.by(
                "hunt",
                folder.resolve("x.yaml").toString(),
                "--seeds",
                "4",
                "-j",
                "3",
                "--results",
                folder.resolve("results").toString());
        assertEquals(0, parallel.exitCode(), parallel::toString);
        assertEquals(resumed, injectionsBySeed());

        glomers(0, "hunt --from 3 --seeds 2", pauses, "");
        resumed.keySet().removeAll(List.of(1L, 2L));
        assertNotEquals(resumed, injectionsBySeed(), "Without the earlier tests, the same seeds strike elsewhere.");
    }

    private Map<Long, List<InjectionFile.Count>> injectionsBySeed() {
        Map<Long, List<InjectionFile.Count>> injections = new TreeMap<>();
        InjectionFile.read(
                lastHunt(),
                row -> injections.put(
                        row.seed(),
                        row.points().stream()
                                .filter(count -> count.struck() > 0)
                                .toList()));
        return injections;
    }

    @Test
    void aHuntThatPassesShowsTheWarningsOfATest() throws IOException {
        String screen = glomers(0, HUNT, CALM, "complains");

        HuntRecord hunt = lastHunt();
        String report = Files.readString(hunt.directory().resolve("report.html"));
        for (String text : List.of(screen, report, HuntReport.summary(hunt), HuntJUnitXml.of(hunt))) {
            assertTrue(text.contains("OSError"), text);
        }
    }
}
