package dev.glomers.runner.cli.single;

import dev.glomers.bench.debug.DebugException;
import dev.glomers.bench.debug.Investigation;
import dev.glomers.bench.debug.Moments;
import dev.glomers.bench.debug.Reference;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.session.divergence.HistoryDifference;
import dev.glomers.checkers.picture.Finding;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.debug.DebugPrompt;
import dev.glomers.runner.cli.debug.PromptCommand;
import dev.glomers.runner.support.UserError;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "debug",
        customSynopsis = "glomers debug TEST [--at MOMENT] [OPTIONS] [-- ARGUMENT...]",
        description = """
                Replay a test to a moment, stop the whole system there, and look inside.

                At the prompt, you can see stacks, attach gdb or Delve, write a core file, copy a node's files, run a
                command in a node, and go to another moment. Virtual time stands still while you look. TEST is what
                `glomers replay` takes. The prompt's command `help` lists its commands.

                The exit code is 0 if all commands were carried out, and 4 if the test has no failure to stop at, or
                its replays differ. See docs/hunt.md.
                """,
        footer = """
                glomers debug results/tests/store/latest
                glomers debug shrunk.txt --at op:12 -c 'gdb n1'
                glomers debug shrunk.txt --at 7s -c 'run n0 redis-cli -h n2 role'
                """)
public final class DebugCommand extends SingleTestCommand {
    @Option(
            names = "--at",
            paramLabel = "MOMENT",
            description = "Stop at this moment, which is " + Moments.FORMS + ". Times count from the first op, as in"
                    + " explanations. Default: `failure`, which is just before the op that went wrong.")
    private String moment = Moments.FAILURE;

    @Option(
            // shell: this flag is named as in psql, and its text goes to our own prompt.
            names = {"-c", "--command"},
            paramLabel = "COMMAND",
            description = "Execute this command of the prompt, instead of reading commands from stdin. Repeat the flag"
                    + " for several commands.")
    private List<String> commands = List.of();

    private List<PromptCommand.Call> calls = List.of();

    @Override
    boolean isText() {
        return true;
    }

    @Override
    void checkFlags() {
        try {
            Moments.checkForm(moment);
            calls = commands.stream()
                    .flatMap(line -> PromptCommand.parse(line).stream())
                    .toList();
        } catch (DebugException e) {
            throw new UserError(String.valueOf(e.getMessage()));
        }
    }

    @Override
    LoadedTest load(TestLoader loader) {
        return loader.stored();
    }

    @Override
    boolean needsFailure() {
        return true;
    }

    @Override
    ExitCode run(LoadedTest loaded) throws IOException, InterruptedException {
        if (loaded.test().plan().clock() != TestPlan.Clock.VIRTUAL) {
            throw new UserError("This test runs on the real clock, so it cannot be stopped or repeated."
                    + "\n    glomers debug needs virtual time: see docs/concepts.md");
        }
        Reference reference = Reference.of(loaded.test());
        boolean isStored = new StoredComparison(loaded, Path.of(arguments.target()), reference).print(terminal());
        if (reference.isValid() && moment.equals(Moments.FAILURE)) {
            String status = reference.result().status().label();
            terminal().text("The test is " + status + ", so it has no failure to stop at. Name a moment with --at.");
            return ExitCode.NOT_JUDGED;
        }
        reference.finding().ifPresent(this::print);
        try (Investigation investigation = new Investigation(reference)) {
            DebugPrompt prompt = new DebugPrompt(investigation, terminal());
            prompt.goTo(moment);
            if (commands.isEmpty()) {
                prompt.readCommands();
            }
            for (PromptCommand.Call call : calls) {
                if (!prompt.execute(call)) {
                    break;
                }
            }
            return finish(investigation, isStored ? "the stored one" : "that of the first replay");
        } catch (DebugException e) {
            throw new UserError(String.valueOf(e.getMessage()));
        }
    }

    private void print(Finding finding) {
        List<String> ops = finding.ops().stream().map(op -> "op:" + op.index()).toList();
        terminal()
                .text("Wrong: " + finding.words().lines().findFirst().orElse("")
                        + (ops.isEmpty() ? "" : " (" + String.join(", ", ops) + ")"));
    }

    private ExitCode finish(Investigation investigation, String other) throws InterruptedException {
        if (investigation.isChanged()) {
            terminal().text("A command has changed this run, so its history is not compared.");
            return ExitCode.MET;
        }
        Optional<HistoryDifference> difference = investigation.finish();
        if (difference.isEmpty()) {
            terminal().text("Looking has not changed the run: its history is identical to " + other + ".");
            return ExitCode.MET;
        }
        terminal()
                .println(
                        terminal()
                                .warning(
                                        "The history differs from " + other + " at op "
                                                + difference.get().index()
                                                + ". To see whether the test reproduces without a debugger, run it with glomers test --twice."));
        return ExitCode.NOT_JUDGED;
    }
}
