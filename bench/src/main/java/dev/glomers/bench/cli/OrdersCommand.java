package dev.glomers.bench.cli;

import dev.glomers.bench.cli.common.OrdersSummary;
import dev.glomers.bench.cli.common.ScenarioOut;
import dev.glomers.bench.cli.common.Screen;
import dev.glomers.bench.cli.common.SearchFlags;
import dev.glomers.bench.hunt.orders.Orders;
import dev.glomers.bench.input.BenchHints;
import dev.glomers.bench.input.InvalidTestException;
import dev.glomers.bench.input.PreparedTest;
import dev.glomers.bench.input.TestFlags;
import dev.glomers.bench.plan.TestPlan.Clock;
import dev.glomers.bench.process.SearchBudget;
import dev.glomers.bench.process.tracer.TracerProgram;
import dev.glomers.checkers.Validity;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
        name = "orders",
        mixinStandardHelpOptions = true,
        customSynopsis = "bench orders SCENARIO [OPTIONS] [-- ARGUMENT...]",
        description = """
                Explore all interleavings of a short scenario.

                A scenario is a text file that scripts a test, such as the result of `bench shrink`. The command
                replays the scenario in every order in which its messages can arrive. Ops, faults and timers keep
                their times. The first interleaving that fails is written to `order.txt`, or to the file of
                --scenario-out.

                The exit code is 0 if all interleavings pass, 1 if one fails, and 2 if the budget ran out or the
                checkers could not decide.
                """,
        footer = """
                bench orders shrunk.txt --late 200
                """)
final class OrdersCommand implements BenchCommand {
    @Mixin
    private final TestFlags flags = new TestFlags();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private final SearchFlags search = new SearchFlags();

    /** If messages may arrive later, many nodes resend them, which gives thousands of interleavings. */
    @Option(
            names = "--late",
            paramLabel = "MS",
            description = "Let a message arrive up to this many milliseconds later than in the scenario."
                    + " Default: ${DEFAULT-VALUE}.")
    private int late = 100;

    @Override
    public int run(Path directory, PrintStream out) throws IOException {
        if (flags.scenario(directory)
                .filter(scenario -> !scenario.events().isEmpty())
                .isEmpty()) {
            throw new InvalidTestException("Expected a scenario with ops, as in bench orders shrunk.txt");
        }
        PreparedTest test = BenchCommand.prepare(flags, spec, directory, out);
        if (test.plan().clock() == Clock.REAL) {
            throw new InvalidTestException(
                    "bench orders needs virtual time, in which it can decide when each message arrives"
                            + TracerProgram.ourProblem()
                                    .map(problem -> ": " + problem)
                                    .orElse("; leave out --clock real"));
        }
        if (late < 0) {
            throw InvalidTestException.ofFlag("--late", late, "Must be a whole number, 0 or more");
        }
        SearchBudget budget = search.budget();
        test.notes().forEach(note -> out.println("Warning: " + note));
        out.println("Exploring all interleavings, for at most " + budget.time().toSeconds() + " s"
                + (budget.isCpuTime() ? " of CPU time" : ""));
        Path file = ScenarioOut.checked(test.scenarioOut().orElse(directory.resolve(OrdersSummary.DEFAULT_FILE)));
        OrdersSummary summary = new OrdersSummary(Orders.explore(test, Duration.ofMillis(late), budget), file);
        summary.saveFailure();
        summary.print(new Screen.Plain(out), directory);
        if (summary.validity() == Validity.INVALID) {
            out.println("Replay it: " + BenchHints.replay(file));
        }
        return Bench.exitCode(summary.validity());
    }
}
