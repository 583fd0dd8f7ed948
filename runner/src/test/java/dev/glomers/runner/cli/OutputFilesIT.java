package dev.glomers.runner.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.glomers.runner.archive.Archive;
import dev.glomers.runner.cli.common.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.io.FileUtils;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No output replaces an input, or another file of the user. */
final class OutputFilesIT {
    private static final String EXPERIMENT = """
            question: Does it echo?
            workload: echo
            node: echo
            options: {node-count: 1, time-limit: 2}
            """;
    private static final List<String> FILES_OF_USER = List.of(
            EXPERIMENT,
            "#!/usr/bin/env python3\nimport json, sys\n",
            "### Notes: what we tried\n",
            "<?xml version=\"1.0\"?><testsuites><testsuite name=\"pytest\"/></testsuites>\n",
            "<!DOCTYPE html>\n<title>Mine</title>\n",
            "student,grade\nfirst,A\n",
            "status\nmine\n",
            "[\n{\"name\": \"shop\"}\n]\n",
            "base_url: http://localhost\nrun: make\n",
            "# Notes\n\n# echo: runs compared\n\nI think that it is faster.\n1 row\n",
            "{\"name\": \"shop\"}\n");

    @TempDir
    private Path directory = Path.of("");

    @BeforeEach
    void writeExperiment() throws IOException {
        Files.writeString(directory.resolve("echo.yaml"), EXPERIMENT);
    }

    /** Bars separate the arguments, and an at sign stands for the directory. */
    private Printed glomers(ExitCode expected, String line) {
        List<String> arguments =
                new ArrayList<>(List.of(line.replace("@", directory + "/").split("\\|", -1)));
        arguments.addAll(List.of("--results", directory.resolve("results").toString()));
        Printed printed = Printed.by(arguments);
        assertEquals(expected.code(), printed.exitCode(), printed::toString);
        return printed;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "run|@echo.yaml|--junit",
                "run|@echo.yaml|--summary",
                "compare|old|new|--format|text|--output",
                "compare|old|new|--format|html|--output",
                "compare|old|new|--format|markdown|--output",
                "compare|old|new|--format|csv|--output",
                "compare|old|new|--format|json|--output",
                "query|select status from cells|--output",
                "query|select status from cells|--format|json|--output",
                "query|--format|csv|--output"
            })
    void anOutputReplacesOnlyAnEmptyFileOrAnEarlierOutput(String command) throws IOException {
        glomers(ExitCode.MET, "run|@echo.yaml|--label|old");
        glomers(ExitCode.MET, "run|@echo.yaml|--label|new");
        Path file = directory.resolve("out");
        Files.createSymbolicLink(directory.resolve("link"), file);
        for (String text : FILES_OF_USER) {
            Files.writeString(file, text);
            glomers(ExitCode.BAD_INPUT, command + "|@out");
            glomers(ExitCode.BAD_INPUT, command + "|@link");
            assertEquals(text, Files.readString(file));
        }

        Files.writeString(file, "");
        glomers(ExitCode.MET, command + "|@out");
        assertTrue(Files.size(file) > 0);
        glomers(ExitCode.MET, command + "|@out");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "run|@echo.yaml|--summary|@out.md",
                "compare|echo|echo|--output|@out.md",
                "query|--format|csv|--output|@out.md"
            })
    void anOutputThatTheUserHasEditedStays(String command) throws IOException {
        glomers(ExitCode.MET, "run|@echo.yaml");
        glomers(ExitCode.MET, command);
        Path file = Files.writeString(directory.resolve("out.md"), "My conclusion.\n", StandardOpenOption.APPEND);

        glomers(ExitCode.BAD_INPUT, command);

        assertTrue(Files.readString(file).endsWith("My conclusion.\n"));
    }

    @Test
    void aQueryReplacesNoTableOfTheUserOrOfARun() throws IOException {
        glomers(ExitCode.MET, "run|@echo.yaml|--repeats|2");
        Path marks = Files.writeString(directory.resolve("marks.csv"), "student,grade\nfirst,A\n");
        Path run = Archive.open(directory.resolve("results")).runs().get(0);

        for (Path table : List.of(marks, run.resolve("groups.csv"), run.resolve("cells.csv"))) {
            String before = Files.readString(table);
            glomers(ExitCode.BAD_INPUT, "query|select 1|--format|csv|--output|" + table);
            assertEquals(before, Files.readString(table));
        }
    }

    @Test
    void aQueryReplacesItsEarlierResultWhenRowsAndColumnsHaveChanged() throws IOException {
        glomers(ExitCode.MET, "run|@echo.yaml");
        glomers(ExitCode.MET, "query|--format|csv|--output|@all.csv");
        FileUtils.deleteDirectory(directory.resolve("results").toFile());
        Files.writeString(directory.resolve("echo.yaml"), EXPERIMENT + "matrix: {rate: [5, 7]}\n");
        glomers(ExitCode.MET, "run|@echo.yaml");

        glomers(ExitCode.MET, "query|--format|csv|--output|@all.csv");

        assertEquals(3, Files.readAllLines(directory.resolve("all.csv")).size());
        Files.move(directory.resolve("all.csv"), directory.resolve("moved.csv"));
        glomers(ExitCode.MET, "query|--format|csv|--output|@moved.csv");
    }

    @Test
    void theIndexGoesBesideAPageOfTheUser() throws IOException {
        Path own = Files.createDirectory(directory.resolve("results")).resolve("index.html");
        Files.writeString(own, "<h1>My own results</h1>");

        glomers(ExitCode.MET, "run|@echo.yaml");
        Printed second = glomers(ExitCode.MET, "run|@echo.yaml");

        assertEquals("<h1>My own results</h1>", Files.readString(own));
        assertTrue(second.toString().contains("index-2.html"), second::toString);
        assertTrue(Files.readString(own.resolveSibling("index-2.html")).contains("Does it echo?"));
    }

    @Test
    void aWrongQueryLeavesTheEarlierResult() throws IOException {
        glomers(ExitCode.MET, "run|@echo.yaml");
        glomers(ExitCode.MET, "query|select status from cells|--output|@out");
        glomers(ExitCode.BAD_INPUT, "query|select nonsense|--output|@out");
        assertTrue(Files.readString(directory.resolve("out")).contains("valid"));
    }

    @Test
    void twoOutputsDoNotShareAFile() {
        glomers(ExitCode.BAD_INPUT, "run|@echo.yaml|--junit|@out|--summary|@./out");
    }

    @Test
    void theSummaryOfAStepOnGitHubKeepsWhatOthersHaveWritten() throws Exception {
        Path summary = Files.writeString(directory.resolve("step"), "The build passed.\n");
        ProcessBuilder run = new ProcessBuilder(
                Path.of("../glomers").toAbsolutePath().toString(), "run", "echo.yaml", "--summary", summary.toString());
        run.directory(directory.toFile()).environment().put("GITHUB_STEP_SUMMARY", summary.toString());

        assertEquals(
                0, run.redirectOutput(ProcessBuilder.Redirect.DISCARD).start().waitFor());
        assertTrue(Files.readString(summary).startsWith("The build passed.\n### "));
    }
}
