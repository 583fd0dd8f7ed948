package dev.glomers.bench.cli;

import dev.glomers.bench.cli.common.ScenarioOut;
import dev.glomers.bench.cli.screen.ExitCodes;
import dev.glomers.bench.cli.screen.TestScreen;
import dev.glomers.bench.input.InvalidTestException;
import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.input.TestFlags;
import dev.glomers.bench.plan.TestPlan.Clock;
import dev.glomers.bench.session.output.StoreDetail;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

@Command(
        name = "test",
        mixinStandardHelpOptions = true,
        description = """
                Run a test, check its history, and write its store.

                The store is a directory with the history, logs and pictures of the test, and `store/latest` links to
                the newest one. As in Maelstrom, the last value of a repeated flag wins.
                """,
        footer = """
                bench test -w broadcast --bin ./my-node --node-count 5 --nemesis partition
                bench test --scenario shrunk.txt
                """,
        customSynopsis = "bench test [OPTIONS] [-- ARGUMENT...]")
final class TestCommand implements BenchCommand {
    @Mixin
    final TestFlags flags = new TestFlags();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    private ArgumentWarnings.Found words = ArgumentWarnings.Found.nothing(List.of());

    void warn(ArgumentWarnings.Found found) {
        words = found;
    }

    @Override
    public int run(Path directory, PrintStream out) throws IOException, InterruptedException {
        PreparedTest read = BenchCommand.prepare(flags, spec, directory, out);
        if (read.scenarioOut().isPresent() && read.plan().clock() == Clock.REAL) {
            throw new InvalidTestException(
                    "--scenario-out needs virtual time, in which a test is deterministic. Leave out"
                            + " --clock real, or pass --clock virtual to see why virtual time is not available.");
        }
        read.scenarioOut().ifPresent(ScenarioOut::checked);
        // Our own programs check their arguments themselves.
        List<String> notes = read.plan().hasProcesses() ? words.all() : words.notes();
        PreparedTest test = read.withNotes(notes);
        int count = flags.testCount();
        int code = Bench.VALID;
        for (int i = 0; i < count && code == Bench.VALID; i++) {
            code = ExitCodes.of(
                    TestScreen.run(test, directory, StoreDetail.ALL, out).result());
        }
        return code;
    }
}
