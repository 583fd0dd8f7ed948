package dev.glomers.runner.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.cli.Printed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the overview of a real run says first. */
final class ConclusionsIT {
    @TempDir
    private Path results = Path.of("");

    private Printed run(String experiment) {
        String file = "src/test/resources/verdicts/" + experiment;
        Printed printed =
                Printed.by("run", file, "--seed", "7", "--engine", "simulator", "--results", results.toString());
        assertEquals(0, printed.exitCode(), printed::toString);
        return printed;
    }

    private String read(String file) throws IOException {
        return Files.readString(Archive.open(results).runs().get(0).resolve(file));
    }

    @Test
    void theOverviewShowsThatPartitionsCostRaftOutages() throws IOException {
        run("summary-denies-partition-effect/raft.yaml");
        Printed shown = Printed.by("show", "raft", "--metric=downtime", "--by=nemesis", "--results=" + results);
        assertTrue(shown.out().contains("Under partition, the time without service"), shown::toString);
    }

    @Test
    void theOverviewShowsTheWarningsOfTheTerminal() throws IOException {
        Printed printed = run("html-report-hides-warnings/raft.yaml");
        Matcher warning = Pattern.compile("warning: (.* late: \\d+ response)").matcher(printed.out());
        assertTrue(warning.find(), printed::toString);
        String withoutData = read("report.html").replaceAll("(?s)<script.*?</script>", "");
        assertTrue(withoutData.contains(warning.group(1)), warning.group(1));
    }

    @Test
    void theOverviewShowsTheWarningsAboutTheExperimentFile(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("idle.yaml"), """
                question: Does an idle cluster converge?
                workload: g-counter
                node: {program: g-counter}
                options: {node-count: 1, time-limit: 1, rate: 0}
                """);
        Printed printed = Printed.by("run", file.toString(), "--engine", "simulator", "--results", results.toString());
        String warning = "found a rate of 0";
        assertTrue(printed.err().contains(warning), printed::toString);
        assertTrue(read("report.html").contains(warning));
        assertTrue(read("report.md").contains(warning));
    }
}
