package dev.glomers.bench.cli;

import dev.glomers.bench.cli.common.ScenarioOut;
import dev.glomers.bench.cli.common.Screen;
import dev.glomers.bench.cli.common.ShrinkFlags;
import dev.glomers.bench.cli.common.ShrinkSummary;
import dev.glomers.bench.hunt.shrink.ShrinkOptions;
import dev.glomers.bench.hunt.shrink.ShrinkResult;
import dev.glomers.bench.hunt.shrink.Shrinker;
import dev.glomers.bench.input.BenchHints;
import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.input.TestFlags;
import dev.glomers.bench.plan.TestPlan;
import dev.glomers.bench.plan.TestPlan.Clock;
import dev.glomers.bench.process.program.Launchers;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

@Command(
        name = "shrink",
        mixinStandardHelpOptions = true,
        description = """
                Reduce a failing test to a small scenario.

                A scenario is a text file that scripts the requests, faults and message delays of a test. Name the
                failing test by its store, by --scenario, or by its flags and its --seed. The command removes parts of
                the test for as long as the test fails in the same way. Each smaller scenario is written to
                `shrunk.txt`, or to the file of --scenario-out, so you can stop the search at any time.

                The exit code is 0 if a scenario was written, and 2 if the test does not fail.
                """,
        footer = """
                bench shrink store/latest --budget 300
                """,
        customSynopsis = "bench shrink [STORE] [OPTIONS] [-- ARGUMENT...]")
final class ShrinkCommand implements BenchCommand {
    @Mixin
    private final TestFlags flags = new TestFlags();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private final ShrinkFlags shrinking = new ShrinkFlags();

    @Override
    public int run(Path directory, PrintStream out) throws IOException {
        PreparedTest test = BenchCommand.prepare(flags, spec, directory, out);
        TestPlan plan = test.plan();
        if (flags.isStored()) {
            out.println(StoredTest.HEADING + StoredTest.describe(test));
        }
        if (flags.isStored() || test.scenario().isPresent()) {
            test.notes().forEach(note -> out.println("Warning: " + note));
        }
        Path file = ScenarioOut.checked(test.scenarioOut().orElse(directory.resolve(ShrinkFlags.DEFAULT_FILE)));
        ScenarioOut.checkIsNotInput(file, test.scenario(), directory);
        ShrinkOptions options = shrinking.options(plan.clock()).savingTo(file);
        ShrinkSummary summary = new ShrinkSummary(new Screen.Plain(out));
        if (!(Shrinker.shrink(plan, test.scenario(), options, summary) instanceof ShrinkResult.Shrunk shrunk)) {
            summary.printNoFailure(plan, flags.isStored());
            return Bench.UNKNOWN;
        }
        List<ShrinkResult.Shrunk> others = Shrinker.shrinkOthers(
                plan, test.scenario(), options, summary, shrunk, shrunk.kind().signatures());
        summary.print(shrunk, file, directory);
        summary.printOthers(others, file, directory);
        out.println("Replay it: " + BenchHints.replay(file));
        if (plan.clock() == Clock.VIRTUAL) {
            out.println("After a fix, try every order of its messages: " + BenchHints.orders(file));
        }
        String unitTest = shrunk.smallest().unitTest(Path.of(Launchers.argument(directory, file)));
        if (!unitTest.isEmpty()) {
            out.println("Or in a unit test:\n\n" + unitTest);
        }
        return Bench.VALID;
    }
}
