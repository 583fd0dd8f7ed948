package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HuntCommandIT {
    @TempDir
    private Path folder = Path.of("");

    private Printed hunt(String experiment, String... flags) throws IOException {
        Path file = Files.writeString(folder.resolve("hunt.yaml"), experiment);
        List<String> line = new ArrayList<>(List.of(
                "hunt", file.toString(), "--results", folder.resolve("results").toString()));
        line.addAll(List.of(flags));
        return Printed.by(line);
    }

    private static String echo(String expectation) {
        return """
                question: Does echo echo?
                workload: echo
                node: echo
                options: {node-count: 1, time-limit: 1, rate: 20}
                expectations: {%s}
                """.formatted(expectation);
    }

    @Test
    void aProgramThatHoldsIsExitCodeZero() throws IOException {
        Printed printed = hunt(echo("verdict: valid"), "--seeds", "4");
        assertEquals(0, printed.exitCode(), printed.err());
        assertTrue(printed.out().contains("echo              4/4  100 % (51–100)"), printed.out());
        assertTrue(printed.out().contains("✓ Nothing new in 4 tests; all seeds were tried."), printed.out());
    }

    @Test
    void aMissedLimitIsExitCodeOneAndItsCommandHuntsWithTheSameSeed() throws IOException {
        Printed printed = hunt(echo("ops: \"< 1\""), "--seeds", "2", "--from", "17", "--jobs", "1");
        assertEquals(1, printed.exitCode(), printed.err());
        assertTrue(printed.out().contains("seed 17: ops is "), printed.out());
        // Only the experiment knows the limit. ExperimentOfPlanIT runs such a command.
        assertTrue(printed.out().contains(" --cell echo --from 17 --seeds 1"), printed.out());
    }

    private int exitCodeOf(String command) {
        return Printed.by((command + " --results " + folder.resolve("again")).split(" ", -1))
                .exitCode();
    }

    private List<Path> scenarios() throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(".txt")).toList();
        }
    }

    @Test
    @Tag("short")
    void eachFindIsMadeSmall() throws IOException {
        String wrong = echo("verdict: valid").replace("node: echo", "node: unique-ids");
        Printed printed = hunt(wrong, "--seeds", "3", "--jobs", "1");
        assertTrue(printed.out().contains("\n    Shrunk to 1 op, 0 fault events"), printed.out());
        assertEquals(1, scenarios().size());
        Path scenario = scenarios().get(0);
        assertTrue(printed.out().contains("glomers replay " + scenario), printed.out());
        Path hunt = scenario.resolveSibling("..").normalize();
        assertTrue(Files.readString(hunt.resolve("report.html")).contains(".scenario(Path.of(\"" + scenario + "\"))"));
        assertTrue(Files.readString(hunt.resolve("report.md")).contains(Files.readString(scenario)));
        assertTrue(Files.readString(hunt.resolve("report.html")).contains("finds/echo%2Cseed%3D1.svg"));
        assertEquals(1, exitCodeOf("replay " + scenario));
    }

    @Test
    void aLimitThatIsMissedIsMissedByWhatIsLeft() throws IOException {
        Printed printed = hunt(echo("ops: \"< 3\""), "--seeds", "1");
        assertTrue(printed.out().contains("\n    Shrunk to 3 ops, "), printed.out());
    }

    @Test
    void shrinkingStatesItsBudgetAndEndsWithIt() throws IOException {
        Printed printed = hunt(echo("ops: \"< 3\""), "--seeds", "1", "--shrink-budget", "1ms-cpu");
        String text = printed.out().replaceAll("\\s+", " ");
        assertTrue(text.contains(" of CPU time (--shrink-budget). Ctrl-C keeps"), text);
        assertTrue(text.contains("a longer --shrink-budget may shrink it further"), text);
    }

    @Test
    void aMistakeInTheWorkloadIsNotShrunk() throws IOException {
        String workload = "workload: {requests: {echo: {send: {type: echo, echo: 1}, reply: {echo: any},"
                + " result: $reply.echo.id}}, check: unique-ids}";
        Printed printed = hunt(echo("verdict: valid").replace("workload: echo", workload), "--seeds", "1");
        assertTrue(printed.out().contains("The test has no verdict"), printed::toString);
        assertFalse(printed.out().contains("Shrunk to"), printed::toString);
    }

    @Test
    void findsAreLeftAsTheyAreIfThatIsWished() throws IOException {
        Printed printed = hunt(echo("ops: \"< 3\""), "--seeds", "1", "--no-shrink");
        assertEquals(1, printed.exitCode(), printed.err());
        assertEquals(List.of(), scenarios());
    }

    @Test
    void aNodeIsBuiltOnceBeforeTheHunt() throws IOException {
        Files.writeString(folder.resolve("source"), "#!/bin/sh\necho the built node ran >&2\nexit 7\n");
        String node = "node: {command: ./built, build: 'echo >> builds && cp source built && chmod +x built'}";

        Printed printed = hunt(echo("verdict: valid").replace("node: echo", node), "--seeds", "2", "--no-shrink");

        assertEquals(1, printed.exitCode(), printed.err());
        assertTrue(printed.out().contains("the built node ran"), printed.out());
        assertEquals(1, Files.readAllLines(folder.resolve("builds")).size());
    }

    @Test
    void aBuildThatFailsEndsTheHuntBeforeItsFirstTest() throws IOException {
        Printed printed = hunt(echo("verdict: valid").replace("node: echo", "node: {command: ./built, build: exit 9}"));

        assertEquals(2, printed.exitCode(), printed.out());
        assertTrue(printed.err().contains("builds/node.log"), printed.err());
    }

    @Test
    void aNodeOfYoursIsPlayedAgainOnTheRealClockAndLeavesWhatItDid() throws IOException {
        Path node = Files.writeString(folder.resolve("my-node"), "#!/bin/sh\nexit 7\n");
        assertTrue(node.toFile().setExecutable(true));
        Printed printed = hunt(
                echo("verdict: valid").replace("node: echo", "node: ./my-node"), "--seeds", "1", "--clock", "real");
        assertEquals(1, printed.exitCode(), printed.err());
        assertTrue(printed.out().contains("On the real clock, it fails in 5 of 5 tests"), printed.out());
        assertTrue(printed.out().contains("files of the test: "), printed.out());
    }

    @Test
    void aNodeOfYoursInVirtualTimeIsShrunkToACommand() throws IOException {
        needs(Need.VIRTUAL_TIME);
        Path node = Path.of("../bench/src/test/resources/nodes/sends-once.sh");
        Printed printed = hunt("""
                question: Does my node lose values?
                workload: broadcast
                node: %s
                options: {node-count: 2, time-limit: 5, rate: 10, nemesis: partition, nemesis-interval: 1}
                """.formatted(node.toAbsolutePath().normalize()), "--failures", "1");
        assertEquals(1, printed.exitCode(), printed.err());
        assertTrue(printed.out().contains("    Shrunk to 2 ops, "), printed.out());
        assertFalse(printed.out().contains("real clock"), printed.out());
        assertFalse(printed.out().contains("@Test"), printed.out());
        Matcher replay = Pattern.compile("glomers (replay .*)").matcher(printed.out());
        assertTrue(replay.find(), printed.out());
        assertEquals(1, exitCodeOf(replay.group(1)));
    }

    @Test
    void whatIsKnownIsNoNewsUntilItIsMended() throws IOException {
        Path known = Files.writeString(
                folder.resolve("known-failures.yaml"), "- {kind: errors, why: issue 7, since: 1.0}\n");
        String wrong = echo("verdict: valid").replace("node: echo", "node: unique-ids");
        Printed printed = hunt(wrong, "--seeds", "3");
        assertEquals(4, printed.exitCode(), "no test has passed");
        assertTrue(printed.out().contains("\nKnown: errors, since 1.0.\n"), printed.out());

        Files.writeString(known, "- {seed: 7, why: issue 7, since: 1.0}\n");
        assertTrue(hunt(wrong, "--seeds", "3").out().contains("Known: seed 7, since 1.0."), "any play of its kind");
        Printed mended = hunt(echo("verdict: valid"), "--seeds", "3");
        assertTrue(mended.out().contains("Passes now: seed 7. Remove it from known-failures.yaml."), mended.out());

        Files.writeString(folder.resolve("old.txt"), "seed 1\n");
        Files.writeString(known, "- {scenario: old.txt, why: issue 7, since: 1.0}\n");
        Printed refused = hunt(wrong, "--seeds", "3");
        assertEquals(2, refused.exitCode());
        assertTrue(
                refused.err().contains("known-failures.yaml:1:3: found a test that cannot be replayed"), refused.err());
    }

    @Test
    void aHuntGoesOnAndIsShownAndRemoved() throws IOException {
        String results = folder.resolve("results").toString();
        assertEquals(0, hunt(echo("verdict: valid"), "--seeds", "2").exitCode());
        Printed more = hunt(echo("verdict: valid"), "--seeds", "5", "--resume");
        assertTrue(more.out().contains(", after 2 tests"), more.out());
        assertTrue(more.out().contains("Tried: 5 tests"), more.out());
        assertEquals(2, hunt(echo("verdict: valid"), "--seeds", "5", "--resume").exitCode(), "it is done");

        String listed = Printed.by("list", "--results", results).out();
        Matcher hunt = Pattern.compile("hunt/hunt-\\S+").matcher(listed);
        assertTrue(hunt.find(), listed);
        assertTrue(listed.contains("nothing new"), listed);
        assertTrue(Printed.by("show", hunt.group(), "--results", results).out().contains("Tried: 5 tests"));
        assertTrue(Files.readString(folder.resolve("results/index.html")).contains(hunt.group()));
        assertEquals(
                0,
                Printed.by("clean", "--remove", "--yes", hunt.group(), "--results", results)
                        .exitCode());
        assertEquals(
                "No runs in", Printed.by("list", "--results", results).out().substring(0, 10));
    }

    @Test
    void whatTwoMachinesPlayedIsMergedIntoTheHuntOfOne() throws IOException {
        String wrong = echo("verdict: valid").replace("node: echo", "node: unique-ids");
        Path results = folder.resolve("results");
        for (String shard : List.of("1/2", "2/2")) {
            Printed part =
                    hunt(wrong, "--seeds", "5", "--failures", "1", "--jobs", "1", "--shard", shard, "--resume=auto");
            assertTrue(part.out().contains("Tried: 1 test "), "another's is not gone on with: " + part.out());
        }
        Printed merged = Printed.by(
                "merge",
                results.toString(),
                "--results",
                folder.resolve("merged").toString());
        assertEquals(1, merged.exitCode(), merged.err());
        assertTrue(merged.out().contains("✗ 1 failure in 2 of 2 tests"), merged.out());
    }

    @Test
    void aBudgetWithoutAUnitIsRefusedBeforeAnythingRuns() throws IOException {
        Printed printed = hunt(echo("verdict: valid"), "--budget", "5");
        assertEquals(2, printed.exitCode());
        assertTrue(printed.err().contains("--budget: found \"5\""), printed.err());
        assertFalse(printed.out().contains("plays"), printed.out());
    }

    @Test
    void aBudgetThatEndsBeforeTheFirstTestStillFindsItsFailure() throws IOException {
        String wrong = echo("verdict: valid").replace("node: echo", "node: unique-ids");
        Printed printed = hunt(wrong, "--budget", "1ms-cpu", "--jobs", "1", "--no-shrink");
        assertEquals(1, printed.exitCode(), printed::toString);
    }

    @Test
    void aHuntNamesTheCellThatItsBudgetDidNotReach() throws IOException {
        String twoCells = echo("verdict: valid") + "matrix: {latency: [0, 5]}\n";
        Printed printed = hunt(twoCells, "--budget", "1ms-cpu", "--jobs", "1");
        assertTrue(printed.out().contains("Not decided for the configuration latency=5:"), printed::toString);
        assertEquals(4, printed.exitCode());
    }

    @Test
    void theFilesForCiFollowTheVerdictOfEachHunt() throws IOException {
        Path junit = folder.resolve("junit.xml");
        Path summary = folder.resolve("summary.md");
        String[] flags = {"--seeds", "1", "--no-shrink", "--junit", junit.toString(), "--summary", summary.toString()};

        assertEquals(0, hunt(echo("verdict: valid"), flags).exitCode());
        assertTrue(Files.readString(summary).startsWith("### ✓"));
        assertFalse(Files.readString(junit).contains("<failure "));

        assertEquals(1, hunt(echo("ops: '< 1'"), flags).exitCode());
        assertTrue(Files.readString(summary).startsWith("### ✗"));
        assertTrue(Files.readString(junit).contains("<failure "));
    }

    @Test
    void aMisspeltKindIsRefusedWithTheNearestName() throws IOException {
        Printed printed = hunt(echo("verdict: valid"), "--until", "wrong-ecko");
        assertEquals(2, printed.exitCode());
        assertTrue(printed.err().contains("did you mean wrong-echo?"), printed.err());
    }

    @Test
    void aMisspeltKnownFailureGetsAWarning() throws IOException {
        Files.writeString(folder.resolve("known-failures.yaml"), "- {kind: wrong-ecko, why: harmless, since: today}\n");
        Printed printed = hunt(echo("verdict: valid"), "--seeds", "1");
        assertEquals(0, printed.exitCode());
        assertTrue(printed.out().contains("did you mean wrong-echo?"), printed.out());
    }

    @Test
    void aKnownFailureOfAMisspeltCellIsNamedBesideTheNewFailure() throws IOException {
        Files.writeString(
                folder.resolve("known-failures.yaml"),
                "- {cell: ecko, signature: wrong-*, why: harmless, since: today}\n");
        Printed printed = hunt(echo("ops: '< 1'"), "--seeds", "1", "--no-shrink");
        assertFalse(printed.out().contains("ecko"), printed.out());

        Files.writeString(
                folder.resolve("known-failures.yaml"),
                "- {cell: ecko, signature: misses *, why: harmless, since: today}\n");
        printed = hunt(echo("ops: '< 1'"), "--seeds", "1", "--no-shrink");
        assertEquals(1, printed.exitCode());
        assertTrue(printed.out().contains("\"ecko\""), printed.out());
    }

    @Test
    void aKnownSeedDoesNotPassOnlyBecauseAnotherMethodRunsIt() throws IOException {
        // With an even seed, a swarm test has other conditions, and so no limits.
        Files.writeString(folder.resolve("known-failures.yaml"), "- {seed: 2, why: harmless, since: today}\n");
        Printed printed = hunt(echo("ops: '< 1'"), "--seeds", "1", "--hunt", "swarm", "--no-shrink");
        assertTrue(printed.out().contains("Known, but not seen this time: seed 2."), printed.out());
    }

    @Test
    void aSeedThatTheArchiveCannotHoldIsRefused() throws IOException {
        Printed printed = hunt(echo("verdict: valid"), "--from", "1798562256000000000");
        assertEquals(2, printed.exitCode());
        assertTrue(printed.err().contains("at most 18 digits"), printed.err());
    }

    @Test
    void aReplayOfAnExperimentThatOnlyHasAHuntNamesThatHunt() throws IOException {
        assertEquals(1, hunt(echo("ops: '< 1'"), "--seeds", "1", "--no-shrink").exitCode());
        Path results = folder.resolve("results");

        Printed replay = Printed.by("replay", folder.resolve("hunt.yaml").toString(), "--results", results.toString());

        assertEquals(2, replay.exitCode());
        assertTrue(replay.err().contains(results.resolve("hunt/hunt-").toString()), replay.err());
    }

    private static String behaviours(Printed printed) {
        Matcher line = Pattern.compile("(?s)Behaviours: .*?\\n[✓✗?]").matcher(printed.out());
        assertTrue(line.find(), printed.out());
        return line.group();
    }

    @Test
    void theBehavioursDoNotDependOnCoresShardsOrResuming() throws IOException {
        String gossip = """
                question: Do values arrive?
                workload: broadcast
                node: broadcast
                options: {node-count: 2, time-limit: 1, rate: 10, nemesis: "partition,loss", nemesis-interval: 0.3}
                """;
        hunt(gossip, "--seeds", "20", "--jobs", "1", "--shard", "2/2");
        hunt(gossip, "--seeds", "20", "--jobs", "1", "--shard", "1/2");
        Printed merged = Printed.by(
                "merge",
                folder.resolve("results").toString(),
                "--results",
                folder.resolve("merged").toString());
        hunt(gossip, "--seeds", "5", "--jobs", "1");
        Printed resumed = hunt(gossip, "--seeds", "20", "--jobs", "3", "--resume");

        assertEquals(behaviours(merged), behaviours(resumed));
    }

    @Test
    void aHuntSaysThatItFindsNothingNewAnyMore() throws IOException {
        Printed printed = hunt(echo("verdict: valid"), "--seeds", "24");

        assertTrue(behaviours(printed).contains("and no new one in the last "), printed.out());
        assertTrue(printed.out().contains("Next: try other faults"), printed.out());
    }
}
