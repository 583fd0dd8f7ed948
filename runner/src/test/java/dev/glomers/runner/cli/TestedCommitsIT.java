package dev.glomers.runner.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tables name each node and its own commit, and a history follows only known ancestry. */
final class TestedCommitsIT {
    private static final String RUN = "\"$GLOMERS\" run echo.yaml --no-shrink --results ../results";

    private GitProject project = new GitProject(Path.of(""));

    @BeforeEach
    void createProject(@TempDir Path machine) throws IOException, InterruptedException {
        project = GitProject.in(machine);
    }

    private String glomers(String... words) {
        Printed printed = Printed.by(Stream.concat(
                        Stream.of(words),
                        Stream.of("--results=" + project.machine().resolve("results")))
                .toList());
        assertEquals(0, printed.exitCode(), printed::toString);
        return printed.out();
    }

    private String commit(String revision) throws IOException, InterruptedException {
        return project.shell("git rev-parse " + revision).strip();
    }

    /** The names and subjects in the rows of the history. */
    private List<String> history() {
        return Pattern.compile("(?m)^[ ✗]+(\\S+) \\p{XDigit}{7}\\S* \\((\\w+)\\)")
                .matcher(glomers("show", "echo", "--by=run"))
                .results()
                .map(row -> row.group(1) + " " + row.group(2))
                .toList();
    }

    @Test
    @Tag("short")
    void eachTestIsExportedWithTheCommitOfItsNode() throws Exception {
        String nodes = "nodes: {now: ./node.py, before: {git: HEAD~1, command: [./node.py]}}";
        project.start("sed 's,^node:.*," + nodes.replace(",", "\\,") + ",' echo.yaml >both.yaml && "
                        + RUN.replace("echo", "both"))
                .expect(1);

        assertEquals(
                List.of("node,git_commit", "before," + commit("HEAD~1"), "now," + commit("HEAD")),
                glomers("query", "select node, git_commit from cells order by node", "--format=csv")
                        .lines()
                        .toList());
        String export = glomers("query", "--format=csv");
        assertTrue(export.contains("," + commit("HEAD~1") + ",false,"), export);
    }

    @Test
    void anExperimentOfOursIsExportedWithTheCommitOfTheUsersNode() throws Exception {
        project.start("\"$GLOMERS\" run gossip-glomers --node ./node.py --only 1 --quick --race-budget 0 --no-shrink"
                        + " --results ../results")
                .expect(1);

        for (String table : List.of(
                glomers("query", "--format=csv"),
                glomers("query", "--format=json"),
                glomers("query", "select git_commit from runs", "--format=csv"),
                glomers("list", "--format=json"))) {
            assertTrue(table.contains(commit("HEAD")), table);
        }
    }

    @Test
    void aNodeKeepsItsNameAndALaterCommitStaysLastInAShallowCloneAndAfterASquash() throws Exception {
        project.shell("""
                git -C library checkout -q HEAD~1 && git commit -qam third
                RUN
                git commit -q --allow-empty -m shallow
                git clone -q --depth 1 --recurse-submodules "file://$PWD" ../job
                (cd ../job && RUN --node 'python3 node.py')
                RUN --node ./node.py --revision HEAD~3
                git reset -q --soft HEAD~3 && git commit -q --amend -m squashed
                RUN --node ./node.py --build true
                """.replace("RUN", RUN));

        assertEquals(List.of("node.py right", "node.py third", "node.py shallow", "node.py squashed"), history());
    }
}
