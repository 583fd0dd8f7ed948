package dev.glomers.runner.cli;

import static dev.glomers.bench.needs.Need.needs;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.bench.needs.Need;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.experiment.Git;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Somebody's node passed last week, and fails today. */
final class BisectCommandIT {
    private static final String NODE = """
        #!/usr/bin/env bash
        # Change %s
        while IFS= read -r line; do
          [[ $line =~ \\"src\\":\\"([^\\"]*)\\" ]] && src=${BASH_REMATCH[1]}
          [[ $line =~ \\"msg_id\\":([0-9]+) ]] && id=${BASH_REMATCH[1]}
          if [[ $line == *'"type":"init"'* ]]; then
            body='"type":"init_ok"'
          else
            [[ $line =~ \\"echo\\":\\"([^\\"]*)\\" ]] && echo=${BASH_REMATCH[1]}
            %s
            body="\\"type\\":\\"echo_ok\\",\\"echo\\":\\"$echo\\""
          fi
          printf '{"src":"n0","dest":"%%s","body":{%%s,"in_reply_to":%%s}}\\n' "$src" "$body" "$id"
        done
        """;

    @TempDir
    private Path folder = Path.of("");

    @TempDir
    private Path results = Path.of("");

    private String git(String... arguments) {
        List<String> line = new ArrayList<>(List.of("-c", "user.name=Ada", "-c", "user.email=x@localhost"));
        line.addAll(List.of(arguments));
        return Git.ask(folder, line.toArray(String[]::new)).orElseThrow();
    }

    @BeforeEach
    void needGit() throws IOException {
        needs(Need.GIT);
        git("init", "-q");
        Files.writeString(folder.resolve("mine.yaml"), """
            question: Does it echo?
            workload: echo
            node: ./node.sh
            options: {node-count: 1, time-limit: 1, rate: 10}
            expectations: {verdict: valid}
            """);
    }

    /** Fourteen commits. The eleventh breaks the node, and the two in the middle can't run at all. */
    private void commits(String bug) throws IOException {
        for (int i = 1; i <= 14; i++) {
            String node =
                    i == 7 || i == 8 ? "#!/usr/bin/env bash\nexit 3 # " + i : NODE.formatted(i, i < 11 ? "" : bug);
            assertTrue(
                    Files.writeString(folder.resolve("node.sh"), node).toFile().setExecutable(true));
            git("add", ".");
            git("commit", "-qm", "Change " + i);
        }
    }

    private Printed glomers(String command, String... more) {
        List<String> line = new ArrayList<>(List.of(
                command,
                folder.resolve("mine.yaml").toString(),
                "--engine",
                "simulator",
                "--results",
                results.toString()));
        line.addAll(List.of(more));
        return Printed.by(line);
    }

    private static void assertFound(Printed said) {
        assertEquals(ExitCode.MET.code(), said.exitCode(), said::toString);
        assertTrue(said.out().contains("\nThe first bad commit: "), said::toString);
        assertTrue(said.out().contains(" \"Change 11\", Ada, 20"), said::toString);
    }

    @Test
    @Tag("short")
    void theCommitIsNamedWithACommandThatShowsTheFailure() throws IOException {
        needs(Need.VIRTUAL_TIME);
        commits("echo=wrong");
        String before = git("status", "--porcelain", "--ignored") + git("for-each-ref");

        Printed said = glomers("bisect", "--good", "HEAD~13");

        assertFound(said);
        assertTrue(said.out().contains("\nHEAD fails with 5 of 5 seeds."), said::toString);
        assertTrue(said.out().contains("\n    skipped: "), said::toString);
        assertEquals(before, git("status", "--porcelain", "--ignored") + git("for-each-ref"));
        Matcher again = Pattern.compile("(?m)^See the failure: .* (--cell .*)$").matcher(said.out());
        assertTrue(again.find(), said::toString);
        assertEquals(
                ExitCode.MISSED.code(),
                glomers("run", again.group(1).split(" ")).exitCode());
        assertEquals(ExitCode.MET.code(), glomers("run", "--revision", "HEAD~4").exitCode());

        Printed fromArchive = glomers("bisect");
        assertFound(fromArchive);
        assertTrue(fromArchive.out().contains("\n4 commits after the last run that passed"));
        assertTrue(fromArchive.out().contains(" unchanged since "), fromArchive::toString);
    }

    @Test
    @Tag("long")
    void aFailureWithFewSeedsIsFoundWithMany() throws IOException {
        commits("[[ $echo == *\" 9\"? ]] && echo=wrong");
        Printed said = glomers("bisect", "--good", "HEAD~13");
        assertFound(said);
        assertFalse(said.out().contains(" 5 of 5 seeds"), said::toString);
    }

    /** One commit for each text. A node that is slow starts so late that its tests are undecided. */
    private void commitsWithFlaws(String... flaws) throws IOException {
        needs(Need.VIRTUAL_TIME, Need.PYTHON);
        Files.copy(
                Path.of("src/test/resources/outcomes/flawed.py"),
                folder.resolve("node.py"),
                StandardCopyOption.COPY_ATTRIBUTES);
        Files.writeString(folder.resolve("mine.yaml"), """
            question: Are the ids unique after a kill?
            workload: unique-ids
            node: ./node.py
            options: {node-count: 1, concurrency: 10, rate: 10, time-limit: 4, nemesis: kill, nemesis-interval: 1, nemesis-timing: regular}
            """);
        for (int i = 0; i < flaws.length; i++) {
            Files.writeString(folder.resolve("flaws.txt"), flaws[i]);
            git("add", ".");
            git("commit", "--allow-empty", "-qm", "Change " + (i + 1));
        }
    }

    @Test
    void undecidedCommitsAreSkipped() throws IOException {
        commitsWithFlaws("", "forgets", "forgets slow", "forgets slow", "forgets");

        Printed said = glomers("bisect", "--good", "HEAD~4", "--seeds", "3");

        assertEquals(ExitCode.MET.code(), said.exitCode(), said::toString);
        assertTrue(said.out().matches("(?s).*The first bad commit: \\w+ \"Change 2\".*"), said::toString);
    }

    @Test
    void anUndecidedCommitIsNeitherGoodNorBad() throws IOException {
        commitsWithFlaws("", "forgets slow", "forgets");

        Printed between = glomers("bisect", "--good", "HEAD~2", "--seeds", "3");
        Printed asGood = glomers("bisect", "--good", "HEAD~1", "--seeds", "3");
        Printed asBad = glomers("bisect", "--good", "HEAD~2", "--bad", "HEAD~1", "--seeds", "3");

        assertEquals(ExitCode.NOT_JUDGED.code(), between.exitCode(), between::toString);
        assertTrue(between.out().contains("\"Change 2\"") && between.out().contains("\"Change 3\""));
        assertTrue(asGood.err().startsWith("--good: found HEAD~1, which is undecided"), asGood::toString);
        assertTrue(asBad.err().startsWith("--bad: found HEAD~1, which is undecided"), asBad::toString);
    }

    @Test
    void anEndThatIsNotAsTheUserSaysIsAMistake() throws IOException {
        commits("echo=wrong");
        for (var mistake : Map.of(
                        "--good HEAD~2", "--good: found HEAD~2, which fails, too",
                        "--good HEAD~9 --bad HEAD~5 --seeds 3", "--bad: found HEAD~5, which passes 3 tests",
                        "--good v1", "--good: found \"v1\", which git does not know in ",
                        "--good HEAD", "--good: found HEAD, which is not older than HEAD",
                        "--good HEAD~9 --limit 5", "--limit: found \"5\"",
                        "--seeds 3", "--good: found no run in ")
                .entrySet()) {
            Printed said = glomers("bisect", mistake.getKey().split(" "));
            assertEquals(ExitCode.BAD_INPUT.code(), said.exitCode(), said::toString);
            assertTrue(said.err().startsWith(mistake.getValue()), said::toString);
        }
    }
}
