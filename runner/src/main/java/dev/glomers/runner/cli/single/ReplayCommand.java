package dev.glomers.runner.cli.single;

import dev.glomers.bench.cli.common.OrdersSummary;
import dev.glomers.bench.cli.common.SearchFlags;
import dev.glomers.bench.hunt.orders.Orders;
import dev.glomers.bench.process.SearchBudget;
import dev.glomers.bench.regression.OldFailure;
import dev.glomers.bench.support.TimeWithUnit;
import dev.glomers.checkers.Validity;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.report.command.NextStep;
import dev.glomers.runner.run.Timing;
import dev.glomers.runner.support.UserError;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "replay",
        customSynopsis = "glomers replay TEST [OPTIONS] [-- ARGUMENT...]",
        description = """
                Run a stored test or a scenario again.

                A scenario is a text file that scripts the requests, faults and message delays of a test. If TEST is
                an experiment, the command replays a test of its newest run. Flags override the settings of the
                stored test, so --node tries a fixed program with the same requests and faults.

                The command says whether the test reproduced its stored history. On the real clock, or if that
                history was not kept, it compares only the verdicts.

                The exit code is 0 if the new test passes, 1 if it fails, and 4 if there is no verdict, or if
                --all-orders did not finish. See docs/hunt.md.
                """,
        footer = """
                glomers replay results/tests/store/latest --node ./fixed.py
                glomers replay my-experiment.yaml --cell nemesis=partition
                glomers replay shrunk.txt --all-orders
                """)
public final class ReplayCommand extends SingleTestCommand {
    private static final List<String> FLAGS_OF_ORDERS = List.of("--late", "--budget", "--trials", "--scenario-out");

    @Mixin
    private final VerdictFormat format = new VerdictFormat();

    @Option(
            names = "--all-orders",
            description = "Explore all interleavings of a short scenario: replay it in every order in which its"
                    + " messages can arrive. Ops, faults and timers keep their times. --budget and --trials"
                    + " limit this search.")
    private boolean exploresOrders;

    @Option(
            names = "--late",
            paramLabel = "TIME",
            description =
                    "With --all-orders, let a message arrive up to this much later than in the scenario." + DEFAULT)
    private String late = "100ms";

    @Mixin
    private final SearchFlags search = new SearchFlags();

    @Option(
            names = "--scenario-out",
            paramLabel = "FILE",
            description = "With --all-orders, write the first interleaving that fails to this file." + DEFAULT)
    private Path scenarioOut = Path.of(OrdersSummary.DEFAULT_FILE);

    @Override
    boolean isText() {
        return format.isText();
    }

    @Override
    void checkFlags() {
        for (String flag : FLAGS_OF_ORDERS) {
            boolean isGiven = spec().commandLine().getParseResult().hasMatchedOption(flag);
            UserError.require(exploresOrders || !isGiven, flag, "no --all-orders beside it", "both, or neither");
        }
        UserError.require(
                !exploresOrders || format.get() != VerdictFormat.Format.edn,
                "--format",
                "edn",
                "text or json with --all-orders");
    }

    @Override
    LoadedTest load(TestLoader loader) {
        return loader.stored();
    }

    @Override
    ExitCode run(LoadedTest loaded) throws IOException, InterruptedException {
        if (!exploresOrders) {
            // Whoever chooses a seed wants to see that one.
            Optional<OldFailure> old =
                    loaded.stored().filter(stored -> arguments.seed == null).flatMap(StoredFailure::ofAnotherVersion);
            return singleRun(format).replay(loaded, old);
        }
        Duration maxLate = TimeWithUnit.parse(late)
                .orElseThrow(() -> UserError.badValue("--late", "\"" + late + "\"", TimeWithUnit.EXPECTED));
        Path file = writable(scenarioOut);
        SearchBudget limits = search.budget();
        if (loaded.test().scenario().isEmpty()) {
            throw new UserError("--all-orders: found a whole test, which has too many interleavings;"
                    + " expected a short scenario"
                    + "\n    glomers shrink reduces a failing test to a scenario");
        }
        terminal().text("Exploring all interleavings of its messages, for at most " + Timing.show(limits) + ".");
        OrdersSummary summary = new OrdersSummary(Orders.explore(loaded.test(), maxLate, limits), file);
        summary.saveFailure();
        if (format.isText()) {
            VerdictScreen screen = new VerdictScreen(terminal());
            summary.print(screen, Path.of("").toAbsolutePath());
            if (summary.validity() == Validity.INVALID) {
                screen.next(NextStep.of("replay", file));
            }
        } else {
            VerdictJson.print(summary.toJson(), out());
        }
        return CheckCommand.exitCode(summary.validity());
    }
}
