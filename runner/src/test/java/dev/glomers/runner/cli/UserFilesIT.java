package dev.glomers.runner.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Each command leaves every byte of a project as it is, apart from the archive and the files that it is asked to create. */
final class UserFilesIT {
    /** Uncommitted work, and files that resemble those of Glomers. */
    private static final String FILES_OF_USER = """
            git config --global submodule.recurse true
            echo staged >staged.txt && git add staged.txt
            echo '# unstaged' >>echo.yaml
            echo untracked >library/untracked.txt
            sed 's/^race-tests.*/tune: {env.MORE: ["1", "2"]}/; s/^node:.*/node: {command: [.\\/node.py], git: HEAD~1}/' \\
                echo.yaml >tuned.yaml
            printf 'student,grade\\nfirst,A\\n' >marks.csv
            printf 'base_url: http://localhost\\nrun: make\\n' >settings.yaml
            printf 'test -w echo --program echo\\n' >by-hand.txt
            mkdir -p results/thesis/.work results/thesis/.removed-chapters results/thesis/1/cells/a/.work results/.known
            cd results
            for file in index.html .known/notes thesis/.work/draft thesis/.removed-chapters/one \\
                thesis/.draft.999999999-1.tmp thesis/1/cells/a/.work/draft; do
              echo mine >$file
              touch -t 202001010000 $file
            done
            echo '{"status": "COMPLETED"}' >thesis/1/run.json
            """;

    private static final String FILES_IN_FIRST_RUN = """
            cd results/echo/2*
            echo mine | tee notes.md report-for-paper.svg "$(echo cells/*)/notes.md"
            """;

    private static final String OF_USER_IN_ARCHIVE =
            "results/(thesis/.*|index.html|.*/notes(.md)?|.*/report-for-paper.svg)";

    private static final String FIRST_RUN = "$(ls -d results/echo/2* | head -1)";
    private static final String STORE = "results/tests/store/latest";

    /**
     * @param line what follows {@code glomers}, for a shell
     * @param created a pattern for the new files outside the archive
     * @param lastWords for a command that does not end by itself, what it prints once it has done its work
     */
    private record Step(int exitCode, String line, String created, String lastWords) {
        Step(int exitCode, String line) {
            this(exitCode, line, "", "");
        }

        Step creating(String files) {
            return new Step(exitCode, line, files, lastWords);
        }

        static Step stoppedAfter(String lastWords, String line) {
            return new Step(0, line, "", lastWords);
        }
    }

    private static final List<Step> STEPS = List.of(
            new Step(1, "run echo.yaml --no-shrink --junit junit.xml --summary summary.md")
                    .creating("junit.xml|summary.md"),
            new Step(0, "run echo.yaml --revision HEAD~1 --build 'touch built'"),
            new Step(0, "bisect echo.yaml --good HEAD~1 --seeds 1"),
            new Step(0, "tune tuned.yaml --minimize msgs-per-op --seeds 1 --check 1 --trials 2"),
            new Step(1, "hunt echo.yaml --seeds 1 --shrink-budget 1s"),
            Step.stoppedAfter("Ctrl-C", "watch ./node.py --only 1 --quick"),
            new Step(0, "init new.yaml --node ./node.py --workload echo").creating("new.yaml"),
            new Step(2, "init echo.yaml --node ./node.py --workload echo"),
            new Step(1, "test echo.yaml"),
            new Step(2, "test echo.yaml --scenario-out by-hand.txt"),
            new Step(1, "replay " + STORE),
            new Step(1, "check " + STORE + " --out checked").creating("checked/.*"),
            new Step(0, "logs " + STORE),
            new Step(0, "debug " + STORE + " --at op:1 -c quit"),
            new Step(0, "import " + STORE + "/"),
            new Step(0, "shrink " + STORE + " --trials 2").creating("shrunk\\..*"),
            new Step(0, "keep shrunk.txt --trials 1 --variations 1").creating("regressions/.*"),
            new Step(0, "list"),
            new Step(0, "show echo"),
            Step.stoppedAfter("http://", "serve --port 0"),
            new Step(0, "query --format csv --output all.csv").creating("all.csv"),
            new Step(2, "query --format csv --output marks.csv"),
            new Step(0, "compare " + FIRST_RUN + " echo --output comparison.md").creating("comparison.md.*"),
            new Step(2, "compare " + FIRST_RUN + " echo --output settings.yaml"),
            new Step(0, "baseline set tuned-tune"),
            new Step(0, "baseline list tuned-tune"),
            new Step(1, "run echo.yaml --no-shrink --shard 1/1 --results ../shard"),
            new Step(1, "merge ../shard"),
            new Step(0, "report " + FIRST_RUN),
            new Step(0, "doctor"),
            new Step(3, "image"),
            new Step(3, "image build"),
            new Step(0, "install --prefix ../installed"),
            new Step(0, "uninstall --prefix ../installed"),
            new Step(0, "completion bash"),
            new Step(0, "schema experiment"),
            new Step(0, "library python"),
            new Step(0, "help run"),
            new Step(0, "clean"),
            new Step(0, "clean --cache"),
            new Step(0, "clean --pack " + FIRST_RUN),
            new Step(0, "clean --unpack " + FIRST_RUN),
            new Step(0, "clean --yes --stores " + FIRST_RUN),
            new Step(2, "clean --yes --remove thesis/1"),
            new Step(0, "clean --yes --remove " + FIRST_RUN),
            new Step(0, "clean --yes --keep 0"));

    @Test
    void eachCommandHasAStep() {
        PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
        List<String> missing = namesBelow(Main.commandLine(nowhere, nowhere))
                .filter(name -> STEPS.stream().noneMatch(step -> (step.line() + " ").startsWith(name + " ")))
                .toList();

        assertEquals(List.of(), missing);
    }

    private static Stream<String> namesBelow(CommandLine parent) {
        return parent.getSubcommands().values().stream()
                .filter(command -> !command.getCommandSpec().usageMessage().hidden())
                .flatMap(command -> Stream.concat(
                        Stream.of(command.getCommandSpec().qualifiedName().replaceFirst("glomers ", "")),
                        namesBelow(command)));
    }

    @Test
    @Timeout(900)
    void noCommandChangesAFileOfTheUser(@TempDir Path machine) throws Exception {
        GitProject project = GitProject.in(machine);
        project.shell(FILES_OF_USER);
        List<String> findings = new ArrayList<>();
        for (Step step : STEPS) {
            project.touchFiles();
            SortedMap<String, String> before = project.files();
            before.keySet().removeIf(UserFilesIT::isOfGlomers);

            run(step, project, findings);

            project.changesSince(before).stream()
                    .filter(name -> before.containsKey(name) || !name.matches(step.created()))
                    .forEach(name -> findings.add(step.line() + ": has changed " + name));
            if (step.equals(STEPS.get(0))) {
                project.shell(FILES_IN_FIRST_RUN);
            }
        }
        // The last step has deleted all runs and hunts but the baseline.
        project.files().keySet().stream()
                .filter(name -> isOfGlomers(name) && name.matches("results/(?!tuned-tune/)[^/]+/(hunt-)?2.*"))
                .forEach(name -> findings.add("clean has left " + name));

        assertTrue(findings.isEmpty(), () -> String.join("\n", findings));
    }

    private static boolean isOfGlomers(String name) {
        return name.startsWith("results/") && !name.matches(OF_USER_IN_ARCHIVE);
    }

    private static void run(Step step, GitProject project, List<String> findings)
            throws IOException, InterruptedException {
        RunnerProcess command = project.start("exec \"$GLOMERS\" " + step.line());
        Process process = command.process();
        try {
            while (process.isAlive()) {
                if (!step.lastWords().isEmpty()
                        && Files.readString(command.output()).contains(step.lastWords())) {
                    return;
                }
                Thread.sleep(20);
            }
        } finally {
            process.destroy();
            process.waitFor();
        }
        if (process.exitValue() != step.exitCode() || !step.lastWords().isEmpty()) {
            findings.add("%s: has ended with %s: %s"
                    .formatted(step.line(), process.exitValue(), Files.readString(command.output())));
        }
    }
}
